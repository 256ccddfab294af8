challenges:
  - { id: matching, kind: dive, defining: true, title: Trades that an auditor can reproduce, subject: Ordering, dive: order-matching }

  - id: earnings
    kind: load
    defining: true
    title: One company surprises the market
    subject: Hot keys
    replaces: [book, matching]
    dive: order-matching
    situation: After an earnings report, one symbol gets {orders} orders a second. They have to become durable in one order, so each commit waits for the one before it, and takes 2 ms. Risk checks leave you 36 ms of the 50 for an acknowledgment, and the network takes about 25 of those.
    numbers: { orders: [5000, 4500, 6000] }
    seconds: 20
    boxes:
      - id: log
        ask: Which box makes an order durable before you acknowledge it?
        by: [queue, database, server]
        needs: { what: a store or a service that keeps a log, by: [database, queue], words: [log, journal, sequencer, wal, raft, match*, engine] }
        words: [order log, journal, wal, sequencer, log, kafka]
        takes: { unit: commits, keyRate: 500, seconds: 0.002 }
        allows: { batch: 1000 }
    traffic:
      - { name: order, does: writes, rate: orders, hot: 1, reaches: [log], words: [sequencer, order], goals: { errors: 0.01, p99: 0.036, done: 0.036 } }
    rulesOut: [split]
    because:
      servers: One symbol's orders take turns, however many servers there are.
      split: With two books for one symbol, an order can miss the best price.
    hint: Does each order need a commit of its own? And how long does the first one wait for the others?
    fix: "Use group commit: append the orders to a log in batches that are large enough for the commits to keep up, and small enough to fill within the latency budget."
    cost: Every order waits for its batch to fill. Matching one symbol is still limited to one core, and has to be deterministic so that a replay of the log gives the same trades.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Clients] --> api[Order API] -- batches of 100 --> db[(PostgreSQL journal)]
      alternative:
        drawing: |
          flowchart LR
            users[Clients] --> api[Order API] -- batches of 22 --> db[(PostgreSQL journal)]

  - { id: resent-order, kind: dive, title: A broker sends an order again, subject: Idempotency, replaces: [failover], dive: duplicates }
