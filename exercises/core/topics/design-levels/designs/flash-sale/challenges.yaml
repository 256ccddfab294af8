challenges:
  - id: noon
    kind: load
    defining: true
    title: Everybody wants the same product
    subject: Hot keys
    replaces: [spread-stock]
    dive: flash-stock
    situation: It's noon, and {orders} buyers a second try to reserve the console. They may wait their turn, but the sale has to move, and customers who order anything else must not notice it.
    numbers: { orders: [8300, 5000, 7000], row: [500, 400, 450] }
    seconds: 40
    boxes:
      - id: stock
        ask: Which box decides whether a console is left?
        by: [database, cache]
        words: [stock, inventory, counter, token, reservation]
        takes: { unit: updates, keyRate: row, servers: 1, concurrency: 200 }
        inMemory: { unit: updates, keyRate: 50000 }
        allows: { split: 50000, batch: 100 }
    traffic:
      - { name: other order, does: writes, rate: 300, reaches: [stock], words: [regular, normal, other], goals: { errors: 0.01, done: 3 } }
      - { name: console order, does: writes, rate: orders, hot: 1, mayWait: true, reaches: [stock], words: [sale, waiting room, admission, reserve], goals: { rate: 250 } }
    because:
      servers: One row lives on one shard, however many shards there are.
      fallback: Confirming an order without checking the stock oversells.
      local-copy: A cached count can't decide who gets the last console.
    hint: Every buyer who waits for the row's lock holds a connection. Can there be more rows, or fewer buyers at a time?
    cost: With split stock, a buyer can hit an empty row while others still have consoles. A waiting room keeps one exact count, but the sale takes minutes. A count in memory is fast, but a failover can forget reservations.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[Order service x40] --> db[(MySQL, 16 shards)]
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> gate[API gateway] --> order[Order Lambda] --> db[(DynamoDB)]
        mechanisms: [{ mechanism: rate-limit, box: gate, value: "350" }]

  - id: expiry
    kind: race
    defining: true
    title: The last console
    subject: Races
    replaces: [never-oversell]
    hint: Which single statement decides who has the console, and what does the loser do next?
    fix: Store the reservation under its request ID and decrement the stock conditionally, in one transaction. Before you charge, move the reservation to a state that can't expire, and use an idempotency key.
    drills:
      reserve: [isolation/saleor-oversells, idempotency/retry-finds-its-own-seat]
      pay: [saga/woocommerce-cancels-paid-order, idempotency/key-saved-after-the-charge]
    cost: A buyer whose payment is under way keeps the console past the deadline, so that state needs a time limit and a job that asks the provider what happened.

  - id: failover
    kind: incident
    title: The inventory database dies mid-sale
    subject: Failover
    situation: You're confirming {orders} reservations a second when the machine that records them dies for good. Promoting a standby takes {failover} s. A forgotten reservation is a console that is sold twice.
    numbers: { orders: [400, 300], failover: [10, 15] }
    seconds: 40
    boxes:
      - { id: record, ask: Which box has a reservation when you confirm it?, by: [database, cache, queue], words: [reservation, stock, inventory, order] }
    traffic:
      - { name: console order, does: writes, rate: orders, reaches: [record], goals: { errors: 0.01, kept: true } }
    incident: { box: record, fault: failover, seconds: failover }
    hint: Which machines have the reservation at the moment the buyer sees "reserved"?
    cost: Each commit holds its row lock for a round trip to another zone, so a hot row gets slower. Orders still fail until the standby is promoted.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> redis[(Redis stock counter)] -.-> db[(PostgreSQL)]
        answers: { replication: asynchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> redis[(Redis)] & db[(DynamoDB reservations)]

  - { id: holds, kind: dive, title: Buyers who never pay, subject: Reservations, dive: reservations }
