challenges:
  - id: last-room
    kind: race
    defining: true
    title: The last room, and a payment at the deadline
    subject: Races
    replaces: [last-room]
    hint: A stay needs all of its nights or none. And when the payment and the expiry both find the booking held, which single write decides between them?
    fix: Store the booking under its request ID and take all nights in one transaction, with an update that checks the allotment. Before you charge, move the hold to a state that can't expire, and use an idempotency key.
    drills:
      book: [isolation/saleor-oversells, idempotency/retry-finds-its-own-seat]
      pay: [saga/woocommerce-cancels-paid-order, idempotency/key-saved-after-the-charge]
    cost: Overlapping stays wait for each other's locks. A payment that stops the expiry can tie up a room, so it needs its own time limit. If you refund instead, a guest who paid can lose the room.

  - id: search-peak
    kind: load
    title: Everybody plans their summer
    subject: Indexing
    replaces: [find-hotels]
    dive: index-freshness
    situation: Guests make {searches} searches a second, each for {nights} nights. A search matches 200 hotels with five room types each, and shows the cheapest that are free. Only one search in five repeats a recent one. You can afford 12 servers for availability.
    numbers: { searches: [4900, 4000, 6000], nights: [3, 5, 4] }
    seconds: 30
    boxes:
      - id: availability
        ask: Which box tells a search which hotels are free on its dates?
        by: [database, cache]
        words: [availability, calendar, search, elasticsearch, inventory]
        takes: { unit: records, rate: 300000 }
        allows: { servers: 12 }
    choices:
      - id: layout
        ask: What does a search read there?
        options:
          - id: rows
            label: Inventory rows, through an index on hotel, room type and night
            numbers: { records: { times: [200, 5, nights] } }
            means: Each search reads {records} rows.
          - id: counters
            label: Counters of free rooms by room type and night, in one multi-get
            numbers: { records: { times: [200, 5, nights] } }
            means: One round trip still reads {records} counters.
          - id: calendars
            label: Calendars by hotel and month, with the free rooms and prices
            words: [calendar]
            numbers: { records: 230 }
            means: Each search reads 200 calendars, or 400 if the stay spans two months.
          - id: documents
            label: The hotels' search documents, which list free dates and prices
            numbers: { records: 200 }
            means: Each search reads 200 documents. This run doesn't check the reindexing after a price change.
    traffic:
      - { name: search, does: reads, rate: searches, hitRate: 0.2, reaches: [availability], work: { availability: records }, words: [search], goals: { errors: 0.01, p99: 0.5 } }
    because:
      servers: That is the budget.
      batch: A batch saves round trips, but reads the same records.
    hint: Count the records that one search reads. Results may be a minute old, so do they need the same layout as bookings?
    cost: Search reads a copy that every booking and price change has to update. A guest can see a room that is gone, so the booking has to check again.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Guests] --> api[Search service] --> cache[(Redis result cache)] & db[(MySQL inventory, 12 shards)]
        answers: { layout: rows }
      alternative:
        drawing: |
          flowchart LR
            users[Guests] --> api[Search service] --> index[(Elasticsearch x10)]
        answers: { layout: documents }

  - id: failover
    kind: incident
    title: The booking database dies
    subject: Failover
    situation: You're confirming {bookings} bookings a second when the machine that records them dies for good. A failover takes {failover} s. If you forget a booking, its guest finds out at the front desk.
    numbers: { bookings: [100, 200], failover: [10, 15] }
    seconds: 40
    boxes:
      - id: record
        ask: Which box has a booking when you confirm it?
        by: [database, cache, queue]
        words: [reservation, booking, inventory]
    traffic:
      - { name: book, does: writes, rate: bookings, reaches: [record], goals: { errors: 0.01, kept: true } }
    incident: { box: record, fault: failover, seconds: failover }
    hint: The new primary sells whatever it believes is free. Does it know about every booking that you confirmed?
    cost: A booking holds the locks on its nights for a round trip to another zone, and guests can't book until the standby is promoted.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Guests] --> api[Booking service] --> db[(MySQL with 2 read replicas)]
        answers: { replication: asynchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Guests] --> api[Booking service] --> db[(DynamoDB bookings)]

  - { id: stays, kind: dive, title: Stays that overlap, subject: Reservations, dive: room-inventory }
