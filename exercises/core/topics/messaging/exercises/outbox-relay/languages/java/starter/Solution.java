import java.util.List;
import java.util.Optional;

/** An order service that publishes what it saves, by way of a transactional outbox. */
class OrderService {
  private final Broker broker;
  private final Dsim.Store store;

  /** Made when the process starts, and again after each crash. Only what is synced to the store survives. */
  OrderService(Broker broker, Dsim.Store store) {
    this.broker = broker;
    this.store = store;
  }

  /** Publishes what is waiting, and from then on whatever is placed. It may run for as long as the process lives. */
  void start() {
    // Yours to write, once place() saves orders. Dsim.async() starts work in the background.
  }

  /** Returns once the order is saved, whatever the broker does. */
  void place(Order order) {
    throw new UnsupportedOperationException("place() is yours to write: save the order, and its message.");
  }

  Optional<Order> find(String id) {
    return Optional.empty();
  }

  /** The ids of the orders whose message the broker has refused. */
  List<String> deadLetters() {
    return List.of();
  }
}

record Order(String id, String customer, String item) {}

/** @param id yours to choose: no other message has it, and it stays the same however often the message is published */
record Message(String id, Order order) {}

enum Answer {
  CONFIRMED,
  REFUSED
}

interface Broker {
  /** @throws Dsim.RemoteError if there is no answer in time: then you don't know whether the broker has the message */
  Answer publish(Message message);
}
