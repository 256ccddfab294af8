challenges:
  - id: noon
    kind: load
    defining: true
    title: Everybody wants the same product
    subject: Hot keys
    settles:
      flash-stock:
        approaches:
          - id: redis
            boxes: { stock: [cache] }
            recap: You keep the count in memory, in front of the database.
          - id: buckets
            mechanisms: { split: [] }
            recap: You split the stock into {split} rows.
          - id: waiting-room
            mechanisms: { rate-limit: [] }
            recap: You let in {rate-limit} buyers a second, and the others wait.
        opening: Now only 100 consoles are left, and thousands of buyers are still trying. What decides who gets them, without selling one too many?
      backpressure:
        approaches:
          - id: buffer
            queued: { console order: [queue, pub/sub] }
            recap: Console orders wait in a queue until the database can take them.
          - id: admission
            mechanisms: { rate-limit: [] }
            recap: You let in {rate-limit} buyers a second, and the others wait.
        opening: Now suppose that the forecast was wrong, and far more orders reach the database than you sized it for. What protects the rest of the shop?
    dive: flash-stock
    situation: It's noon, and {orders} buyers a second try to reserve the console. They may wait their turn, but all 50,000 consoles should be gone in about five minutes. The product page reads the total stock 40 times a second, and the 3,000 customers a second who order anything else must not notice the sale.
    numbers: { orders: [8000, 20000], shard: [1000, 10000] }
    seconds: 40
    boxes:
      - id: stock
        ask: Which box decides whether a console is left?
        by: [database, cache]
        words: [stock, inventory, counter, token, reservation]
        takes: { unit: transactions, keyRate: 500 }
        inMemory: { unit: operations, keyRate: 50000 }
        allows: { split: 50000, batch: 100, priority: false }
      - id: orders
        ask: Which box records each order?
        by: [database]
        words: [order, reservation, stock, inventory]
        takes: { unit: transactions, rate: shard }
        sized: true
        allows: { priority: false }
    traffic:
      - { name: other order, does: writes, rate: 3000, reaches: [orders], words: [regular, normal, other], goals: { errors: 0.01, done: 3 } }
      - { name: console order, does: writes, rate: orders, hot: 1, mayWait: true, reaches: [stock, orders], words: [sale, waiting room, admission, reserve], goals: { total: { of: 50000, within: 300 }, slack: 0.25 } }
      - { name: count the stock, does: reads, rate: 40, wholeKey: true, hitRate: 0.9, cachedBy: [cache, local copy], reaches: [stock] }
    because:
      servers: One row lives on one shard.
      priority: A database serves its connections in the order in which they ask.
      fallback: Confirming an order without checking the stock oversells.
    harms:
      other order:
        errors: { name: Other orders that succeed, harm: "During the sale, too many customers can't order anything else." }
        done: { name: Time for another order, harm: The sale slows down the orders for other products. }
      console order:
        total: { name: Time to sell all consoles, harm: The consoles take too long to sell. }
    points: [4]
    hint: How many rows does the count need, or how many buyers may reach one? Then add up what the database has to do, including the reads of every row.
    fix: Split the stock over enough rows, keep the count in memory, or admit only as many buyers as one row can take. Then size the database for what still reaches it.
    practice: { topic: counting-at-scale, question: counter-shards }
    sizing:
      fix: Divide the rate on a hot key by what one row can take, and all transactions by what one shard can take. Then double both for headroom.
      practice: { topic: estimation, question: shards-for-mixed-work }
    cost: With split stock, a buyer can hit an empty row while others still have consoles. A waiting room keeps one exact count, but the sale takes minutes. A count in memory is fast, but a failover can forget reservations.
    proofs:
      scale: { servers: [1, 0.2], split: [1, 3] }
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[Order service x40] --> db[(MySQL, 16 shards)]
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> gate[API gateway] --> order[Order Lambda] --> db[(DynamoDB)]
        mechanisms: [{ mechanism: rate-limit, box: gate, value: "300" }]
        answers: { servers db: "7" }

  - id: expiry
    kind: race
    defining: true
    title: The last console
    subject: Races
    settles:
      reservations:
        approaches:
          - id: sweeper
            recap: A reservation is a row with a state, and a job puts those that aren't paid back on sale.
    words: { pay: [payment provider, pay*, checkout], expire: [expiry] }
    sameAs: { tables: orders, stock: stock, reserve: console order, expire: release an unpaid reservation }
    jobs: [expire]
    callsOut: [pay]
    points: [3, 7]
    hint: Which single statement decides who has the console, and what does the loser do next?
    fix: Store the reservation under its request ID and decrement the stock conditionally, in one transaction. A reservation can expire while its buyer pays. So before you charge, move it to a state that can't expire, and use an idempotency key. A retry that finds that state has to finish the payment.
    skippedCall:
      fix: A server can crash between updating the reservation and charging the card. A retry that finds its own update has to go on and charge, with the same idempotency key.
      practice: { topic: saga, question: release-the-seat-after-a-decline }
    drills:
      reserve: [isolation/saleor-oversells, idempotency/retry-finds-its-own-seat]
      pay: [saga/woocommerce-cancels-paid-order, idempotency/key-saved-after-the-charge]
    cost: A buyer whose payment is under way keeps the console past the deadline, so that state needs a time limit and a job that asks the provider what happened.

  - { id: holds, kind: dive, title: Buyers who never pay, subject: Reservations, dive: reservations }
