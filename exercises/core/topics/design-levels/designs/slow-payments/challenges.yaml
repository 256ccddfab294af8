challenges:
  - id: bad-day
    kind: incident
    defining: true
    title: The provider has a bad day
    subject: Slow dependencies
    settles: { slow-dependency: [] }
    replaces: [isolate]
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
      - { name: pay, does: writes, rate: payments, mayWait: true, patience: 60, reaches: [provider], words: [checkout, order, charge], goals: { rate: 12 } }
    incident: { box: provider, fault: slow, seconds: slow }
    because:
      fallback: No default can stand in for a charge.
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
    settles: { side-effects: [which-key], duplicates: [] }
    replaces: [charge-once]
    tables: { ask: Which box keeps the orders? }
    words: { tables: [order, payment] }
    hint: After a crash, only the provider knows whether the card was charged. How can it recognize the second call?
    fix: Store the order under its request ID, and send the same ID to the provider as the idempotency key. An outbox finishes the charge after a crash.
    skippedCall:
      fix: A stored order doesn't prove that the card was charged, because the first attempt can crash in between. Let a retry repeat the call with the same idempotency key, or charge from an outbox.
      practice: { topic: messaging, question: announce-every-order }
    drills:
      pay: [idempotency/key-saved-after-the-charge]
    cost: The client has to reuse its key, you store each key with its result, and the provider only remembers keys for a limited time.

  - { id: unknown-outcome, kind: dive, title: A charge with an unknown outcome, subject: Idempotency, dive: side-effects }
