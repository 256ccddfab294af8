decisions:
  - title: Check the clock instead of setting a timer
    explanation: >-
      An open breaker only stores the time at which it may probe again, and the first call after that time makes it
      half-open. Nobody can observe the state between calls, so a timer would add nothing except a callback to cancel.
  - title: Count a probe when it's admitted
    explanation: >-
      Suppose that ten calls reach a half-open breaker before any probe has finished. If the breaker counted only
      finished probes, it would send all ten to a dependency that has barely recovered. The solution therefore counts
      admitted probes and successful probes separately.
  - title: Ignore results from an earlier state
    explanation: >-
      A slow call can begin while the breaker is closed and finish after it has opened and closed again, so comparing
      the names of the two states isn't enough. Each call remembers the exact state in which it began, by object
      identity or by a generation number. If there has been a transition since, the caller gets the result, but the
      breaker doesn't count it.
followUps:
  - explain-circuit-breakers
  - cascading-failures
  - retries/choosing-timeouts
