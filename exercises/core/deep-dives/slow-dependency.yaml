title: A slow payment provider
topic: circuit-breaker
defaults:
  slowSeconds: 20
  cap: 400
vary:
  slowSeconds: [10, 25]
  cap: [500, 800]
opening: The provider slows from 0.4 to {slowSeconds} seconds a call. You get 300 payments a second, and the whole site shares 2,000 request slots. How do you keep the store up?
hint: Work out how many slots the waiting payments take. Do they have to wait in those?

approaches:
  - id: queue
    name: Charging in the background
    says: I save the order as pending, and answer at once. Workers call the provider from a durable queue, with a limit on concurrent calls.
    when: This is the default. You keep taking orders, but customers see a pending state, and some learn only later that their card was declined.
    probes: [slots, pending, timed-out, turned-away, half-open, slow-success]

  - id: breaker
    name: A bulkhead and a circuit breaker
    says: I cap the slots that payments may use, set a timeout, and open a circuit breaker that fails fast while the provider is unhealthy.
    when: Right when customers need the result at once. Browsing survives, but you turn most orders away until the provider recovers.
    probes: [turned-away, slow-success, half-open, slots, timed-out]

  - id: retry
    name: Timeouts and retries
    says: I call the provider within the request, with a 30-second timeout, and make up to three attempts with backoff and jitter.
    exposedBy: How many request slots do the payments hold now?
    unfit: Each payment holds a slot for {slowSeconds} seconds, so they need {300 * slowSeconds}, and you have 2,000. None is left for customers who only browse.

  - id: more-servers
    name: More servers
    says: I keep calling the provider within the request, and autoscale the site on its request slots, so that enough are always free.
    exposedBy: The provider slows down within a second. When do your 2,000 slots run out, and when do new servers arrive?
    unfit: The slots are gone in about seven seconds, and new servers take minutes. Until then, customers who only browse get errors too.

probes:
  - id: slots
    ask: How many calls have to be open at once to keep up with 300 payments a second, at {slowSeconds} seconds each?
    number: 300 * slowSeconds
    hint: Use Little's law.
    because: Rate times duration makes {answer} open calls. That's cheap if the calls don't each block a thread, and if the provider allows that many.

  - id: turned-away
    ask: Suppose the provider cuts you to {cap} calls at once, and each takes {slowSeconds} seconds. What percentage of the 300 payments a second can you complete?
    number: cap / slowSeconds / 3
    unit: "%"
    hint: Throughput is concurrency divided by latency.
    because: You complete {cap / slowSeconds} a second, which is {answer}%. The limit protects the rest of the site, but the other payments wait or fail.

  - id: pending
    ask: An order is saved, and its charge is still in the queue. Which steps of the order can safely go ahead?
    right: You can reserve the goods, since a reservation can be undone.
    wrong:
      - text: Shipping the goods, since the queue is durable.
        note: The queue only guarantees that you'll try the charge, and the card may be declined.
      - text: Sending the customer a receipt for the payment.
        note: The card hasn't been charged yet, and may be declined.
      - text: Offering a second card, to speed things up.
        note: The first charge is still going to run, so the customer could pay twice.
    hint: The card may still be declined.
    because: The card may still be declined, so do only what you can undo until the provider has said yes.

  - id: slow-success
    ask: A breaker opens at 50% errors, and the timeout is 30 seconds. Every call now succeeds after {slowSeconds} seconds. What does the breaker do?
    right: The breaker stays closed, and keeps letting every call through.
    wrong:
      - text: It opens once half of the slots are occupied.
        note: This breaker counts only errors, however many calls are waiting.
      - text: It goes half-open, and lets a few calls through.
        note: A breaker goes half-open only after it has been open.
      - text: It opens after the first 30 seconds of this.
        note: The timeout applies to each call, and none reaches it.
    hint: Does any of these calls count as an error?
    because: The calls are slow but successful, so the breaker sees no errors. Count slow calls as failures, and limit the number of open calls too.

  - id: half-open
    ask: You've stopped calling the provider during its outage. How do you start again?
    right: Send a few real calls and ramp up for as long as they succeed.
    wrong:
      - text: Resume in full when its health endpoint answers.
        note: A health endpoint doesn't show that the provider can charge cards under load.
      - text: Resume in full after a fixed cooldown of one minute.
        note: The provider may still be down after that minute.
      - text: Wait until the measured error rate has dropped.
        note: You aren't making any calls to measure.
    hint: A recovering service is easy to knock over.
    because: A few real calls show whether payments work again, without overloading a provider that's still recovering. That's a breaker's half-open state.

  - id: timed-out
    ask: A charge times out, and you have a second provider. Can you send this payment there?
    right: Only once the first provider has confirmed that the charge was declined or canceled.
    wrong:
      - text: Yes, if it has the same idempotency key as the first call.
        note: The second provider has never seen the first one's keys.
      - text: Only once the breaker for the first provider has opened.
        note: An open breaker says nothing about whether this charge went through.
      - text: Yes, after I've closed the connection to the first provider.
        note: The provider may finish the charge anyway.
    hint: What does a timeout say about the charge?
    because: The first provider may still charge the card, and the customer would pay twice. Send only new payments to the second provider.

references:
  - title: "Polly documentation: Circuit breaker, on the failure ratio and the half-open state"
    url: https://www.pollydocs.org/strategies/circuit-breaker.html
