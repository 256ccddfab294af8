title: The limiting algorithm
topic: overload
defaults:
  burst: 60
vary:
  burst: [30, 80]
opening: A customer may send 100 requests a second, and their traffic comes in bursts. What do you store for each customer, and how do you decide on a request?
hint: Think about what happens around the boundary between two seconds.

approaches:
  - id: bucket
    name: A token bucket
    says: I store a token count and the time of the last refill. A request adds the tokens earned since then, up to a cap, and needs one to pass.
    when: This is the default. It stores only two numbers, and you can set the burst size separately from the rate.
    probes: [most, clock, rejected, idle]

  - id: sliding
    name: A sliding window
    says: I count the requests of the last second, from a log of their times or from two weighted counters, and compare that with the limit.
    when: Right when the limit should hold for any window. A log of request times is exact, but takes more memory. Two counters are small, but only approximate.
    probes: [estimate, rejected, clock, idle]

  - id: leaky
    name: A leaky bucket
    says: I put each customer's requests into a queue, and release one every 10 ms, so that the API sees a perfectly even rate.
    unfit: In a burst of {burst}, the last request waits about {burst * 10} ms, even though the customer may be within their limit. That's too slow for an API call.

  - id: fixed-window
    name: A fixed window
    says: I keep a counter for each customer, and reject requests once the counter reaches 100. It resets at the start of every second.
    exposedBy: A customer sends 100 requests just before the second ends, and 100 just after. How many get through?
    unfit: All 200 get through within a few milliseconds, because they fall into two windows. The API gets twice the limit at once.

probes:
  - id: most
    ask: A token bucket holds {burst} tokens, and refills at 100 a second. After an idle minute, how many requests can pass within half a second?
    number: burst + 50
    hint: The bucket can't hold more than its cap.
    because: The {burst} saved tokens and 50 more from half a second's refill let {answer} requests pass.

  - id: estimate
    ask: A sliding window counter saw {burst * 1.2} requests in the previous second, and 10 so far in the current one, of which 750 ms have passed. How many requests does it estimate for its one-second window?
    number: burst * 0.3 + 10
    hint: How much of the last second is still in the window?
    because: A one-second window still covers a quarter of the previous second. So it counts a quarter of those {burst * 1.2}, plus the 10, which makes {answer}.

  - id: clock
    ask: Servers refill a token bucket in a shared store, each by its own clock. Some customers get far more than their limit. What's the fix?
    right: Use the shared store's clock for every refill, instead of each server's own.
    wrong:
      - text: Use each server's monotonic clock instead.
        note: Each machine's monotonic clock starts from a different point, so they'd disagree even more.
      - text: Use the time in the client's request header.
        note: A customer could then send a later time, and get more tokens.
      - text: Use microseconds instead of milliseconds.
        note: The servers' clocks disagree just as much in microseconds.
    hint: What does the store see as requests alternate between servers?
    because: A server with a slow clock sets the bucket's last refill time back, and a server with a fast clock then adds tokens for the same period again. With one clock, that can't happen.

  - id: rejected
    ask: A customer with a limit of 100 requests a second steadily sends 120, and almost none get through. What's the bug?
    right: The limiter also counts rejected requests against the limit.
    wrong:
      - text: The check and the update aren't one atomic step.
        note: A race would let too many requests through, not too few.
      - text: The customer's key expires too early.
        note: An expired key would give the customer a fresh allowance.
      - text: The count is read from a lagging replica.
        note: A lagging count would let extra requests through at times. It wouldn't keep blocking nearly all of them.
    hint: What else could be using up the allowance?
    because: The rejected requests keep the count above the limit, so it never recovers. Count only the requests that you admit.

  - id: idle
    ask: You store a key with each customer's remaining allowance, and millions are idle. When can you drop a key without changing any decision?
    right: Once the customer's allowance has refilled completely.
    wrong:
      - text: One second after the key was first created.
        note: A busy customer would then get a fresh allowance too early.
      - text: As soon as their allowance is used up.
        note: Their next request would find no key, and get a full allowance.
      - text: When their last connection has closed.
        note: They could reconnect to get a fresh allowance.
    hint: What do you assume when the key is missing?
    because: You treat a missing key as a full allowance, so deleting a key whose allowance is full changes nothing.

references:
  - title: "Redis documentation: Rate limiter, on fixed windows, sliding windows and token buckets"
    url: https://redis.io/docs/latest/develop/use-cases/rate-limiter/
