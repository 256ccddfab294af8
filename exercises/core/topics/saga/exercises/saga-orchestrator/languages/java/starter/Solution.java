import java.util.List;

// The orchestrator of a saga: Garcia-Molina and Salem, "Sagas" (1987).

enum Action {
  CHARGE,
  REFUND,
  RESERVE,
  RELEASE,
  SHIP,
  DEDUCT
}

enum Reply {
  DONE,
  REFUSED
}

enum Outcome {
  COMPLETED,
  CANCELLED
}

/** @param undo makes up for the action; null where nothing can */
record Step(Action action, Action undo) {
  /** What has to be done for an order, in this order. */
  static final List<Step> ALL =
      List.of(
          new Step(Action.CHARGE, Action.REFUND),
          new Step(Action.RESERVE, Action.RELEASE),
          new Step(Action.SHIP, null),
          new Step(Action.DEDUCT, null));
}

interface Call {
  /**
   * Tells a service to do something for an order.
   *
   * @param key names the operation: when a service has carried out a command,
   *     it repeats its answer for the same key and does nothing else
   * @throws Dsim.RemoteError when there is no answer in time: then you don't
   *     know whether it was done
   */
  Reply send(Action action, String order, String key);
}

class Orchestrator {
  /**
   * Made when the process starts, and again when it restarts after a crash.
   *
   * @param store survives crashes: {@code get}, {@code set} and {@code sync},
   *     without which a crash may undo what was set
   */
  Orchestrator(Call call, Dsim.Store store) {}

  /**
   * Takes an order through its steps, or undoes it.
   *
   * @return how it ended, once it has
   */
  Outcome place(String order) {
    throw new UnsupportedOperationException(
        "place() is yours to write: begin with an order that goes through.");
  }

  /**
   * Called once after a restart. Goes on with every order that has not ended,
   * and returns once all of them have.
   */
  void recover() {
    throw new UnsupportedOperationException(
        "recover() is yours to write: read what the store knows.");
  }
}
