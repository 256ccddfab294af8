// Retries calls when that can help, and only then.

/**
 * All durations are in milliseconds.
 *
 * @param attempts the most attempts at one call, the first included
 * @param base the longest wait before the first retry; it doubles with each further one
 * @param cap no wait gets longer than this by doubling
 * @param tokens the most tokens there can be, and how many there are at first
 * @param perRetry what a retry costs
 * @param perSuccess what a final answer earns
 */
record RetryOptions(int attempts, long base, long cap, double tokens, double perRetry, double perSuccess) {}

/** @param retryAfter if the server says so: how long to wait at least; otherwise null */
record Answer(int status, Long retryAfter) {}

interface Send {
  /**
   * Makes one attempt.
   *
   * @throws Dsim.RemoteError when there is no answer in time: then you don't know whether the request was carried out
   */
  Answer attempt();
}

/**
 * @param isIdempotent whether it does no harm to carry it out twice
 * @param deadline from this moment on (in the time of {@code Dsim.now()}) nobody waits for the answer
 */
record Request(boolean isIdempotent, long deadline) {}

class Retrier {
  Retrier(RetryOptions options) {}

  /**
   * @return the last answer
   * @throws Dsim.RemoteError that of the last attempt, if it got no answer
   */
  Answer call(Send send, Request request) {
    // One attempt is a start. Dsim.now(), Dsim.random() and Dsim.sleep() are yours to use.
    return send.attempt();
  }
}
