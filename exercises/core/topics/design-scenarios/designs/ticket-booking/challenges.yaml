challenges:
  - id: one-seat
    kind: race
    defining: true
    title: Two fans, one seat, and a late payment
    subject: Races
    replaces: [one-buyer, charge-once]
    hint: A hold can expire between your check and the provider's answer. What keeps the seat during the charge, or returns the money if the seat is gone?
    fix: Hold the seat with one conditional write that accepts the holder's own retry. Charge with an idempotency key, sell only if the holder is unchanged, and refund otherwise.
    drills:
      hold: [isolation/last-seat-in-a-transaction, idempotency/retry-finds-its-own-seat]
      pay: [saga/woocommerce-cancels-paid-order, idempotency/key-saved-after-the-charge]
    cost: If paying stops the expiry, a silent provider ties up seats until a job resolves them. If you refund or void instead, a fan sees a charge and gets no seat.

  - id: on-sale
    kind: load
    title: The sale opens
    subject: Overload
    replaces: [absorb-crowd]
    dive: backpressure
    situation: The sale opens, and fans try to hold {attempts} seats a second. Not all of them need an answer now, but the sale has to move, and fans who already have a hold must be able to check out.
    numbers: { attempts: [7000, 9000, 6000], capacity: [2000, 2500, 1500] }
    seconds: 30
    boxes:
      - id: seats
        ask: Which box decides who holds a seat?
        by: [database, cache]
        words: [hold, lock, seat + table, ticket, booking]
        takes: { unit: updates, rate: capacity, servers: 1 }
        inMemory: { unit: updates, rate: 50000, servers: 1 }
    traffic:
      - { name: checkout, does: writes, rate: 100, reaches: [seats], words: [customer, fan, checkout, order, booking, reservation], goals: { errors: 0.01, done: 2 } }
      - { name: hold, does: writes, rate: attempts, mayWait: true, reaches: [seats], words: [customer, fan, waiting room, admission, hold, booking, reservation], goals: { rate: 30 } }
    because:
      servers: That rate is all that you can afford for one concert.
      split: The attempts are already spread over 10,000 seats.
      local-copy: A cached seat map can't decide who gets a seat.
      fallback: A hold that isn't recorded gives one seat to two fans.
    hint: Nineteen of twenty fans won't get a seat. Do they all have to reach the database in the first half minute?
    cost: A waiting room is one more service, and it has to keep places fairly, because plain rejections reward bots that retry. Holds in memory are fast, but a failover can forget them, so the sale has to check again.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Fans] --> cdn[CDN] --> api[Booking service x100] --> db[(PostgreSQL with 5 read replicas)]
      alternative:
        drawing: |
          flowchart LR
            users[Fans] --> api[Booking service] --> redis[(Redis seat holds)] & db[(MySQL)]

  - id: slow-provider
    kind: incident
    title: Payments slow down mid-sale
    subject: Slow dependencies
    dive: side-effects
    situation: At {payments} payments a second, the provider starts to take {slow} s for each one. Payments may wait or fail, but other fans still have to get their holds.
    numbers: { payments: [100, 150], slow: [30, 25] }
    threads: 1000
    boxes:
      - { id: provider, ask: Which box is the payment provider?, by: [outside service], words: [payment, stripe, psp, adyen], takes: { seconds: 1 } }
      - { id: booking, ask: Which service takes a request for a hold?, by: [server], words: [booking, reservation, hold, seat, api] }
    traffic:
      - { name: hold, does: writes, rate: 500, reaches: [booking], words: [customer, fan], goals: { errors: 0.01, p99: 2 } }
      - { name: pay, does: writes, rate: payments, mayWait: true, reaches: [provider], words: [customer, fan, checkout, payment] }
    incident: { box: provider, fault: slow, seconds: slow }
    because:
      fallback: No default can stand in for a charge.
    hint: How many payments are in flight at once, and what does each of them occupy that a hold needs too?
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
