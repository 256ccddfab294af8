import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What a cart saves and sends to other devices. Its components are up to you.
 * It travels as JSON, so build it from records, lists, sets, strings, numbers,
 * and maps whose keys are strings or numbers.
 */
record State(Set<String> items) {}

/** A shopping cart that a customer changes on several devices, even offline. */
class Cart {
  private final String device;
  private final Set<String> items = new HashSet<>();

  /**
   * @param device a name that no other device has
   * @param saved what {@code state()} returned before the app was closed, or
   *     null at the first start
   */
  Cart(String device, State saved) {
    this.device = device;
    if (saved != null) items.addAll(saved.items());
  }

  List<String> items() {
    return List.copyOf(items);
  }

  void add(String item) {
    items.add(item);
  }

  void remove(String item) {
    items.remove(item);
  }

  State state() {
    return new State(new HashSet<>(items));
  }

  /** @param other the state of another device, perhaps an old one */
  void merge(State other) {
    // This keeps everything that either device has, so removed items come back.
    items.addAll(other.items());
  }
}
