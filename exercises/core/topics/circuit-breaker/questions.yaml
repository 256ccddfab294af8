questions:
  - id: slow-or-dead
    kind: choice
    difficulty: beginner
    prompt: |
      A service has 100 worker threads and handles 200 requests a second. Each request calls a dependency that normally answers in 50 ms. The calls time out after 3 s,
      and there is no circuit breaker. Which of these failures of the dependency hurts the most?
    options:
      - text: It refuses every connection at once.
        note: The refusal comes back within milliseconds. Requests fail or degrade, but they don't hold a thread.
      - text: It answers every call with an error after 50 ms.
        note: Each call holds its thread exactly as long as on a good day, so nothing piles up.
      - text: It accepts connections and answers after 4 s.
        right: true
        note: Each call holds a thread until the timeout. At 200 a second for 3 s, that takes 600 threads, and there are 100.
      - text: It answers every second call with an error after 50 ms.
        note: Half of the results are missing, but each thread is free again after 50 ms.
    solution: |
      By Little's law the number of calls in flight is their rate times their duration. On a good day that is 200 × 0.05 = 10 threads. If every
      call runs into its timeout, it is 200 × 3 = 600. The pool of 100 is exhausted after half a second, and from then on, even requests that don't
      need the dependency fail.
    references:
      - "Nygard, Release It!, second edition, chapters 4 and 5"

  - id: what-trips-it
    kind: choice
    difficulty: intermediate
    prompt: |
      A circuit breaker guards an order service's calls to a payment provider. Which results should count as failures of the provider?
    options:
      - text: The call timed out.
        right: true
        note: The provider didn't answer in time. Meanwhile, the call tied up a worker.
      - text: The provider answered 503 Service Unavailable.
        right: true
        note: The provider itself says that it can't serve the request.
      - text: The provider answered 402, because the card was declined.
        note: The provider is working. One customer's empty account must not keep the others from paying.
      - text: The provider answered 400, because the order service sent a malformed amount.
        note: The bug is in the order service. An open breaker would only hide it.
      - text: The breaker rejected the call, because it was open.
        note: The call never reached the provider. If rejected calls counted, an open breaker would keep itself open.
    solution: |
      The question is whether the *dependency is able to serve*. Timeouts and 5xx answers suggest that it isn't. A deliberate refusal, such as a declined card, shows
      that it is, so count it as a success or not at all.

      Libraries often count *every* exception as a failure unless told otherwise.
    references:
      - "resilience4j user guide, CircuitBreaker, configuration of recorded and ignored exceptions"

  - id: order-of-an-outage
    kind: order
    difficulty: beginner
    prompt: A dependency fails, and recovers a few seconds later. Put the steps of its circuit breaker in order.
    items:
      - It lets calls through, and the failure rate in its window rises.
      - The failure rate gets too high, and the breaker opens.
      - It rejects calls without making them.
      - The waiting time is over, and it lets the next few calls through as probes.
      - The probes succeed, and the breaker closes with an empty window.
      - It lets all calls through again and records their results.
    solution: |
      The breaker needs no timer to go from open to half-open: it can look at the clock when the next call
      arrives. And the window starts *empty* after closing. With the old results still in it, the first failure
      would open the breaker again, whatever the probes have shown.
    references:
      - "Fowler, CircuitBreaker (2014)"

  - id: stampede-of-probes
    kind: short-answer
    difficulty: advanced
    prompt: |
      ```ts
      async call<T>(work: () => Promise<T>): Promise<T> {
        if (this.state === 'open' && this.now() - this.openedAt >= this.wait) this.state = 'half-open';
        if (this.state === 'open') throw new OpenError();
        try {
          const result = await work();
          this.state = 'closed';
          return result;
        } catch (error) {
          this.state = 'open';
          this.openedAt = this.now();
          throw error;
        }
      }
      ```

      This breaker opens on the first failure. What else goes wrong when many calls run at the same time? Name four bugs, and how you'd fix them.
    rubric:
      - In the half-open state every call passes, so the full load hits a dependency that is just recovering.
      - A success that began before the outage closes the circuit when it returns late.
      - A failure that began before the outage opens it again, or moves openedAt and so extends the wait, although probes succeed.
      - A call that never settles never counts as a failure, so a dependency that hangs doesn't open the breaker.
      - Counts probes when it admits them, not when they finish.
      - Attributes each result to the state, or generation, in which the call was admitted, and ignores late ones.
    solution: |
      1. **No limit in half-open.** The first call after the wait sets `half-open`, and all that follow before it returns pass as well. A counter of admitted
         probes, raised *before* `await`, restores the limit.
      2. **Late successes.** A call admitted while the circuit was closed may return during `open` or `half-open` and set `closed`, although
         newer calls have shown that the dependency is failing.
      3. **Late failures.** Fifty calls that time out one after another each set `openedAt` again. The wait starts over with each, long after the first
         opened the circuit. A late failure can also end a half-open phase that is going well.
      4. **Calls that hang.** If `work` never settles, it never counts as a failure. Give each call a timeout. Once probes are limited, you need it even more, or a stuck probe keeps its place forever.

      To fix 2 and 3, give the breaker a *generation*: a number that goes up with each change of state. Each call remembers the generation in which it was
      admitted, and its result is recorded only if it is still the current one.

      JavaScript's single thread doesn't protect you from any of this. The state may change at each `await`.
    references:
      - "resilience4j user guide, CircuitBreaker"

  - id: breaker-arithmetic
    kind: short-answer
    difficulty: intermediate
    prompt: |
      A breaker counts the last 20 calls, with a minimum volume of 10 and a threshold of 50%. It was just closed, so its window is empty. Then come
      4 successes, 5 failures, and after that successes and failures in turn, beginning with a success.

      At which call does it open, if a rate equal to the threshold is enough? At which call, if the rate has to be above it? And at which call would it have opened without a minimum volume?
    rubric:
      - After 9 calls the rate is 5 of 9, about 56%, but the volume of 10 is not reached.
      - The 10th call is a success, which gives 5 of 10, exactly 50%.
      - If a rate equal to the threshold is enough, it opens at the 10th call, although that call succeeded.
      - Without a minimum volume it opens at the 8th call, with 4 of 8.
      - If the rate has to be above the threshold, it opens at the 11th call, with 6 of 11.
    solution: |
      | call | result | failures of calls | rate |
      | --- | --- | --- | --- |
      | 4 | success | 0 of 4 | 0% |
      | 8 | failure | 4 of 8 | 50% |
      | 9 | failure | 5 of 9 | 56% |
      | 10 | success | 5 of 10 | 50% |

      Without a minimum volume the threshold is reached at call 8. With it, the rate counts from call 10 on, and there it is exactly 50%.
      In resilience4j the circuit opens when the rate is equal to the threshold or greater, so it opens at call 10, *on a success*.

      If the rate has to be greater than the threshold, call 10 doesn't open it. Call 11 does: it's a failure, and makes it 6 of 11. Without a minimum volume, it's call 9.
    references:
      - "resilience4j user guide, CircuitBreaker, failure rate threshold"

  - id: design-checkout
    kind: design
    difficulty: advanced
    prompt: |
      A checkout calls four services: stock (10 ms, must answer), fraud scoring (80 ms, usually available), shipping prices (120 ms, change daily), and loyalty points (40 ms).
      It runs on 60 instances with 300 requests a second in all. Last month fraud scoring became slow for 20 minutes and the whole checkout was down.

      For each of the four calls, design what happens when its service is slow, fails, and recovers. Give parameters, and say what you'd monitor.
    rubric:
      - Gives each call a timeout that is derived from its latency, and an overall deadline.
      - Limits the calls in flight for each dependency with a bulkhead, so that one slow service can't take all workers.
      - Computes the rate per instance (5 requests a second) and chooses window and minimum volume to fit it.
      - Decides for each dependency what the checkout answers while the breaker is open, and sees that there is no honest substitute for stock.
      - Treats the fallback for fraud as a business decision with a limit, for example small orders accepted and others held for review.
      - Uses cached shipping prices with an age limit, and makes reading the cache the normal path, so that it's exercised every day.
      - Bounds retries with a retry budget or token bucket, and does not retry rejections.
      - Plans for recovery with few probes, and adds jitter to the waiting times so that 60 instances don't probe in step.
      - Names the signals and alerts, such as state changes, rejected calls, and degraded orders.
    solution: |
      **Rate first.** 300 requests a second over 60 instances is 5 a second for each. A window of 100 calls spans 20 s there, and with the common default of 100 for the minimum volume,
      the breaker can't open in the first 20 s after a deployment. A time window of 10 s holds 50 calls; with a threshold of 50% and a minimum volume of 20 it opens
      about 5 s after a total failure begins. Until then, only timeouts and bulkheads protect the checkout, so they come first. The whole checkout gets a deadline of 1 s, retries included.

      | call | timeout | most calls in flight | while the breaker is open |
      | --- | --- | --- | --- |
      | stock | 100 ms | 10 | an error: without stock there is no sale |
      | fraud | 300 ms | 10 | small orders accepted up to a total per hour, the rest held for review |
      | shipping | 400 ms | 10 | the last known price, at most a day old |
      | loyalty | 150 ms | 5 | no points shown; they are credited later from a queue |

      **Why it went down.** With a long timeout a slow fraud service held each worker for its duration: at 5 requests a second and 10 s that is 50 workers for each instance.
      The bulkhead alone would have confined it to 10.

      **Stock** gains little from a breaker: users see an error either way.

      **Fallbacks.** "Accept everything while fraud is down" is a decision that attackers will find. It needs a limit and an owner in the business. Cached prices are a
      healthier sort of fallback: if you *always* read the cache and refresh it in the background, you use the emergency path every day.

      **Retries.** One retry for idempotent reads, from a token bucket that earns a tenth of a token for each call; none for rejections.

      **Recovery.** Three probes, a waiting time of 10 s with a jitter of 20%. Without jitter all 60 instances probe in step, since they opened together.

      **Signals.** State changes by dependency, the share of degraded orders, and the age of cached prices. Alert when the breakers of many instances are open at once, not for a single one.
    references:
      - "Nygard, Release It!, second edition, chapter 5"
      - "Brooker, Timeouts, retries, and backoff with jitter"
      - "Gabrielson, Avoiding fallback in distributed systems"
