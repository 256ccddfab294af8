challenges:
  - id: last-room
    kind: race
    defining: true
    title: The last room, and a payment at the deadline
    subject: Races
    settles:
      room-inventory:
        approaches:
          - id: locking
            statements: [row lock]
            operation: book
            recap: You lock a stay's nights before you check them.
          - id: locking
            statements: [version check]
            operation: book
            recap: You take a night only if its row hasn't changed since you read it.
          - id: conditional
            statements: [conditional write]
            operation: book
            recap: You raise each night's count with a write that fails if there's no room.
        opening: Now a festival is announced, and 3,000 guests want the same Saturday at one hotel, with stays of all lengths. How do their bookings take turns?
      side-effects:
        approaches:
          - id: provider-key
            statements: [idempotency key]
            recap: You send an idempotency key with the charge, so that you can retry it.
        opening: Suppose a charge is still without an answer after an hour, and its guest has long gone. How do you get it to a definite outcome?
    tables: { ask: Which box keeps the bookings and the rooms that are left? }
    words: { book: [book*, reservation, guest], pay: [payment provider, pay*, checkout, guest], expire: [expiry], tables: [booking, reservation, inventory] }
    sameAs: { expire: release an unpaid hold }
    jobs: [expire]
    callsOut: [pay]
    points: [3, 5]
    hint: A stay needs all of its nights or none. And when the payment and the expiry both find the booking held, which single write decides between them?
    fix: Store the booking under its request ID and take all nights in one transaction, with an update that checks the allotment. Before you charge, move the hold to a state that can't expire, and use an idempotency key.
    skippedCall:
      fix: A server can crash between updating the booking and charging the card. A retry that finds its own update has to go on and charge, with the same idempotency key.
      practice: { topic: saga, question: release-the-seat-after-a-decline }
    drills:
      book: [isolation/saleor-oversells, idempotency/retry-finds-its-own-seat]
      pay: [saga/woocommerce-cancels-paid-order, idempotency/key-saved-after-the-charge]
    cost: Overlapping stays wait for each other's locks. A payment that stops the expiry can tie up a room, so it needs its own time limit. If you refund instead, a guest who paid can lose the room.

  - { id: search-peak, kind: dive, title: Search shows a room that is gone, subject: Derived data, dive: index-freshness }

  - { id: stays, kind: dive, title: Stays that overlap, subject: Reservations, dive: room-inventory }
