import java.util.List;
import java.util.Map;

/** An event store for anything: gift cards, bookings, bank accounts. */
class EventStore {
  private final Dsim.Store store;
  private final Model model;

  /**
   * Made when the process starts, and again after each crash. Only what is
   * synced to the store survives.
   */
  EventStore(Dsim.Store store, Model model) {
    this.store = store;
    this.model = model;
  }

  /**
   * Adds events to a stream, all or none.
   *
   * @param expected how many events the stream has, as far as the caller knows
   * @return whether they are stored: false if the stream has changed
   */
  boolean append(String stream, int expected, List<Event> events) {
    throw new UnsupportedOperationException(
        "append() is yours to write: begin with one stream and one event.");
  }

  /** What the events of a stream add up to. */
  Loaded load(String stream) {
    return new Loaded(0, null);
  }

  /**
   * Loads a stream, decides, and appends. Returns the events that are stored
   * now.
   */
  List<Event> handle(String stream, Object command) {
    return List.of();
  }

  /** For read models: the events of all streams after a position, in order. */
  List<Recorded> readAll(int after) {
    return List.of();
  }
}

/**
 * Something that has happened.
 *
 * @param format events have changed their shape over the years, and this says
 *     which one it is: 1, 2, 3 …
 * @param data whatever else it holds, which is up to the model
 */
record Event(
    String type, int format, @Dsim.OtherFields Map<String, Object> data) {}

/**
 * The business logic, which is given. States and commands are plain data that
 * you can store.
 */
interface Model {
  /** Goes up with each deployment that changes {@code evolve}. */
  int release();

  /** The format that {@code evolve} understands and {@code decide} writes. */
  int format();

  /** The state before the first event. */
  Object initial();

  /** The state after one more event. */
  Object evolve(Object state, Event event);

  /**
   * What comes of a command: no events if it is refused. It takes a few
   * milliseconds, since it asks other services.
   */
  List<Event> decide(Object state, Object command);

  /** Turns an event into the next format: 1 into 2, or 2 into 3. */
  Event upcast(Event event);
}

/**
 * @param position its place in the whole store: 1, 2, 3 …
 * @param version its place in its stream: 1, 2, 3 …
 */
record Recorded(int position, String stream, int version, Event event) {}

/** @param version how many events the stream has */
record Loaded(int version, Object state) {}
