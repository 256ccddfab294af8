challenges:
  - id: bad-day
    kind: incident
    defining: true
    title: The provider has a bad day
    subject: Slow dependencies
    settles:
      slow-dependency:
        approaches:
          - id: queue
            queued: { pay: [] }
            recap: You accept the order first, and charge the card in the background.
          - id: breaker
            mechanisms: { bulkhead: [] }
            recap: You cap the slots that payments may use.
          - id: breaker
            mechanisms: { breaker: [] }
            recap: You have a circuit breaker on the calls to the provider.
        opening: Now the provider doesn't answer at all for ten minutes. What happens to a customer who presses Pay in that time?
    dive: slow-dependency
    situation: At {payments} payments a second, the provider starts to take {slow} s for each charge. Charges still succeed if you wait for them, and you want some revenue. Other payments may wait or fail, but the checkout page and the status of orders have to stay fast.
    numbers: { payments: [300, 500, 400], slow: [20, 15, 10] }
    seconds: 120
    threads: 2000
    boxes:
      - { id: provider, ask: Which box is the payment provider?, by: [outside service], words: [payment, stripe, psp, adyen], takes: { seconds: 0.4 } }
      - { id: pages, ask: Which box serves the checkout page and an order's status?, by: [server], words: [checkout, order, shop, store, web, api] }
    traffic:
      - { name: view the order, does: reads, rate: 2700, reaches: [pages], goals: { errors: 0.01, p99: 0.5 } }
      - { name: pay, does: writes, rate: payments, mayWait: true, patience: 60, reaches: [provider], words: [checkout, order, charge], goals: { rate: 12, slack: 0.3 } }
    incident: { box: provider, fault: slow, seconds: slow }
    because:
      fallback: No default can stand in for a charge.
    harms:
      view the order:
        errors: { name: Order pages that load, harm: "When the provider is slow, too many order pages fail to load." }
        p99: { name: Time for an order page (p99), harm: "When the provider is slow, order pages get slow too." }
      pay:
        rate: { name: Payments that go through, harm: "When the provider is slow, too few payments get through." }
    points: [3]
    hint: Multiply the payments a second by the time that each one holds a thread.
    fix: "Keep slow charges away from the threads that serve pages: send them from workers behind a queue, or cap them with a bulkhead that is large enough for payments to go on."
    practice: { topic: circuit-breaker, question: slow-or-dead }
    sizing:
      fix: Size the limit with Little's law. It has to hold the payments that you want to complete times the seconds that each takes, and leave threads for the pages.
      practice: { topic: estimation, question: in-flight }
    cost: With a queue, the customer sees "pending", and may hear about a declined card later. With a timeout or a bulkhead, you lose sales, and a charge that timed out may still go through.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> shop[Shop service] -- timeout 2 s, circuit breaker --> stripe[Stripe]
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> shop[Shop service] -- timeout 30 s, bulkhead of 500 --> stripe[Stripe]

  - id: pay-again
    kind: race
    defining: true
    title: The customer presses Pay again
    subject: Idempotency
    settles:
      side-effects:
        approaches:
          - id: provider-key
            statements: [idempotency key]
            recap: You send an idempotency key with the charge, so that you can retry it.
        opening: Suppose a charge is still without an answer after an hour, and its customer has long gone. How do you get it to a definite outcome?
      duplicates:
        approaches:
          - id: natural
            statements: [insert]
            recap: You store the order under an ID that a second press has too.
        opening: Suppose a browser sends the same order again a day later. What do you keep, so that you still recognize it?
    tables: { ask: Which box keeps the orders? }
    words: { tables: [order, payment] }
    points: [6]
    hint: After a crash, only the provider knows whether the card was charged. How can it recognize the second call?
    fix: Store the order under its request ID, and send the same ID to the provider as the idempotency key. An outbox finishes the charge after a crash.
    skippedCall:
      fix: A stored order doesn't prove that the card was charged, because the first attempt can crash in between. Let a retry repeat the call with the same idempotency key, or charge from an outbox.
      practice: { topic: messaging, question: announce-every-order }
    drills:
      pay: [idempotency/key-saved-after-the-charge]
    cost: The client has to reuse its key, you store each key with its result, and the provider only remembers keys for a limited time.

  - { id: unknown-outcome, kind: dive, title: A charge with an unknown outcome, subject: Idempotency, dive: side-effects }
