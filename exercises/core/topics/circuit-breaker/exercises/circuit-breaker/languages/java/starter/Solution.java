import java.util.concurrent.Callable;

// A circuit breaker: it stands in front of a dependency, notices when the
// dependency fails, and then spares both sides the calls. Nygard: "Release It!"
// (2nd edition, 2018), section "Circuit Breaker".

/**
 * All durations are in milliseconds.
 *
 * @param failureRate the share of failed calls, above 0 and at most 1, at which
 *     the breaker opens
 * @param window how long a finished call stays in the window
 * @param minimumCalls with fewer calls than this in the window, the breaker
 *     stays closed
 * @param slowCall a call that takes longer has failed, even if it succeeds in
 *     the end
 * @param openTime how long the breaker stays open
 * @param probes how many calls it lets through while half-open
 */
record CircuitBreakerOptions(
    double failureRate,
    long window,
    int minimumCalls,
    long slowCall,
    long openTime,
    int probes) {}

/** The breaker has refused a call. */
class CircuitOpenException extends RuntimeException {
  CircuitOpenException(String message) {
    super(message);
  }
}

class CircuitBreaker {
  private final CircuitBreakerOptions options;

  CircuitBreaker(CircuitBreakerOptions options) {
    this.options = options;
  }

  /**
   * Calls the action, unless the breaker refuses.
   *
   * @return the result of the action
   * @throws CircuitOpenException if the breaker refused the call
   * @throws Exception that of the action
   */
  <T> T execute(Callable<T> action) throws Exception {
    // A breaker that never opens. Dsim.now() and Dsim.sleep() are yours to use.
    return action.call();
  }
}
