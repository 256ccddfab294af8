challenges:
  - id: one-seat
    kind: race
    defining: true
    title: Two fans, one seat, and a late payment
    subject: Races
    settles:
      reservations:
        opening: Suppose a fan holds a seat, and closes the tab. After five minutes, what makes that seat free again?
      side-effects:
        approaches:
          - id: provider-key
            statements: [idempotency key]
            recap: You send an idempotency key with the charge, so that you can retry it.
        opening: Suppose a charge is still without an answer after an hour, and its buyer has long gone. How do you get it to a definite outcome?
    sameAs: { tables: orders, takeover: hold }
    points: [2, 5]
    hint: A hold can expire between your check and the provider's answer. What keeps the seat during the charge, or returns the money if the seat is gone?
    fix: Hold the seat with one conditional write that accepts the holder's own retry. Charge with an idempotency key, sell only if the holder is unchanged, and refund otherwise.
    skippedCall:
      fix: A server can crash between updating the seat and charging the card. A retry that finds its own update has to go on and charge, with the same idempotency key.
      practice: { topic: saga, question: release-the-seat-after-a-decline }
    drills:
      hold: [isolation/last-seat-in-a-transaction, idempotency/retry-finds-its-own-seat]
      pay: [saga/woocommerce-cancels-paid-order, idempotency/key-saved-after-the-charge]
    cost: If paying stops the expiry, a silent provider ties up seats until a job resolves them. If you refund or void instead, a fan sees a charge and gets no seat.

  - id: on-sale
    kind: load
    title: The sale opens
    subject: Overload
    settles:
      backpressure:
        approaches:
          - id: admission
            mechanisms: { rate-limit: [] }
            recap: You let in {rate-limit} fans a second, and the others wait.
        opening: Now suppose that the database slows to half its speed in the middle of the sale. What happens to the fans who are still arriving?
    dive: backpressure
    situation: The sale opens, and {fans} fans arrive at {attempts} a second. Wherever you keep the holds, each fan who gets in costs five queries on the database server that has this concert, and so does a checkout. Fans may wait about 20 minutes for their turn, but the {checkouts} a second who already have a hold must be able to check out.
    estimate: holds
    numbers: { fans: [200000, 20000], attempts: [8000, 800], checkouts: [100, 10], capacity: [15000, 1500] }
    seconds: 30
    boxes:
      - id: orders
        ask: Which box keeps the seats that are sold?
        by: [database]
        words: [seat + table, order, ticket, booking]
        takes: { unit: queries, rate: capacity, servers: 1, seconds: 0.04 }
        sized: true
        allows: { priority: false }
    traffic:
      - { name: checkout, does: writes, rate: checkouts, reaches: [orders], work: { orders: 5 }, words: [customer, fan, checkout, order, booking, reservation], goals: { errors: 0.01, done: 2 } }
      - { name: hold, does: writes, rate: attempts, mayWait: true, reaches: [orders], work: { orders: 5 }, words: [customer, fan, waiting room, admission, hold, booking, reservation], goals: { total: { of: fans, within: 1200 }, slack: 0.25 } }
    because:
      servers: The rest of the database is taken by other events.
      priority: A database serves its connections in the order in which they ask.
      split: The attempts are already spread over 10,000 seats.
      local-copy: A cached seat map can't decide who gets a seat.
      fallback: A hold that isn't recorded gives one seat to two fans.
    harms:
      checkout:
        errors: { name: Checkouts that succeed, harm: "When the sale opens, too many fans with a hold can't check out." }
        done: { name: Time for a checkout, harm: "When the sale opens, checking out takes too long." }
      hold:
        total: { name: The last fan's wait, harm: "When the sale opens, fans wait too long for their turn." }
    hint: Most fans won't get a seat. Do they all have to reach the database in the first half minute?
    fix: Put a waiting room in front of the sale, and admit fans at a rate that leaves the database room for checkouts.
    practice: { topic: overload, question: where-to-shed }
    sizing:
      fix: Work out what the bottleneck can do, subtract the traffic that must not suffer, and admit comfortably less than the rest.
      practice: { topic: overload, question: admission-rate }
    cost: A plain rate limit protects the database, but rejected fans retry, and the fastest bots get the seats. So put a waiting room in front, which keeps each fan's place. That's one more service, and it has to take the whole crowd.
    proofs:
      scale: { rate-limit: [1, 0.1] }
      tempting:
        drawing: |
          flowchart LR
            users[Fans] --> cdn[CDN] --> api[Booking service x100] --> db[(PostgreSQL with 5 read replicas)]
      alternative:
        drawing: |
          flowchart LR
            users[Fans] --> gate[API gateway] --> api[Booking service] --> redis[(Redis seat holds)] & db[(MySQL)]
        mechanisms: [{ mechanism: rate-limit, box: gate, value: "500" }]

  - id: slow-provider
    kind: incident
    title: Payments slow down mid-sale
    subject: Slow dependencies
    dive: side-effects
    situation: At {payments} payments a second, the provider starts to take {slow} s for each one. Payments still succeed if you wait for them. Some may wait or fail, but other fans still have to get their holds.
    numbers: { payments: [100, 150], slow: [30, 25] }
    threads: 1000
    seconds: 150
    boxes:
      - { id: provider, ask: Which box is the payment provider?, by: [outside service], words: [payment, stripe, psp, adyen], takes: { seconds: 1 } }
      - { id: booking, ask: Which service takes a request for a hold?, by: [server], words: [booking, reservation, hold, seat, api] }
    traffic:
      - { name: hold, does: writes, rate: 500, reaches: [booking], words: [customer, fan, waiting room, admission], goals: { errors: 0.01, p99: 2 } }
      - { name: pay, does: writes, rate: payments, mayWait: true, patience: 60, reaches: [provider], words: [customer, fan, checkout, payment], goals: { rate: 12 } }
    incident: { box: provider, fault: slow, seconds: slow }
    because:
      fallback: No default can stand in for a charge.
    harms:
      hold:
        errors: { name: Holds that succeed, harm: "When payments are slow, too many other fans can't hold a seat." }
        p99: { name: Time for a hold (p99), harm: "When payments are slow, holding a seat gets slow too." }
      pay:
        rate: { name: Payments that go through, harm: "When the provider is slow, too few payments get through." }
    hint: How many payments are in flight at once, and what does each of them occupy that a hold needs too?
    fix: "Take payments off the threads that serve holds: charge from workers behind a queue, use non-blocking calls, or cap them with a bulkhead."
    practice: { topic: circuit-breaker, question: slow-or-dead }
    sizing:
      fix: Size the limit with Little's law. It has to hold the payments that you want to complete times the seconds that each takes, and leave threads for the holds.
      practice: { topic: estimation, question: in-flight }
    cost: A payment in the background leaves the order pending, and the hold has to outlast it. A bulkhead turns away fans whose holds are running out, and a charge that timed out may still go through.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Fans] --> api[Booking service] -- timeout 60 s --> stripe[Stripe]
      alternative:
        drawing: |
          flowchart LR
            users[Fans] --> api[Booking service, non-blocking] -- timeout 60 s --> stripe[Stripe]

  - { id: no-answer, kind: dive, title: The provider never answers, subject: Idempotency, dive: side-effects }
