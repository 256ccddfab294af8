challenges:
  - id: busiest-symbol
    kind: load
    defining: true
    title: Everybody trades one symbol
    subject: Hot keys
    settles:
      order-matching:
        opening: Say that the matching keeps up. Now the server that does it crashes. How do you get exactly the same trades afterward, and how soon?
    dive: order-matching
    situation: Brokers send {orders} orders a second, and 10% of them are for one symbol. That symbol's orders have to match one after another, and each has to be durable before you acknowledge it. A database commit takes 2 ms.
    numbers: { orders: [50000, 200000] }
    seconds: 20
    boxes:
      - id: book
        ask: Which box holds a symbol's order book while an order is matched against it?
        by: [server, cache, database]
        needs: { what: a store or a matching engine, by: [database, cache], words: [match*, engine, book*, memory] }
        words: [order book*, book*, matching, engine]
        takes: { unit: orders, keyRate: 500 }
        instead:
          - { by: [cache, server], takes: { unit: orders, keyRate: 100000 } }
        allows: { batch: 100, priority: false }
      - id: journal
        ask: Which box has an order durably when you acknowledge it?
        by: [queue, database, server]
        needs: { what: a durable log or a database, by: [queue, database], words: [log, journal, wal, raft, sequencer, aeron] }
        words: [journal, order log, wal, kafka, raft, log, sequencer]
        takes: { unit: orders, keyRate: 100000 }
    traffic:
      - { name: order, does: writes, rate: orders, hot: 0.1, patience: 1, reaches: [journal, book], words: [buy, sell, order], goals: { errors: 0.01, done: 5 } }
    rulesOut: [split]
    because:
      servers: One symbol's book lives on one shard.
      split: With several books for a symbol, an order can miss the best price, which is in another one.
      priority: Orders match in the order in which they arrive.
      fallback: An order that skips the book doesn't trade.
    harms:
      order:
        errors: { name: Orders that are accepted, harm: "When one symbol is busy, too many orders fail." }
        done: { name: Time to match an order, harm: "When one symbol is busy, orders wait too long to be matched." }
    points: [2]
    hint: How many orders a second can one symbol take, if each holds its book until a commit has finished?
    fix: Append the orders to a replicated log, which commits many at once. Let one thread for each symbol match them in memory, in the log's order.
    practice: { topic: estimation, question: hot-counter }
    cost: A symbol can never use more than one core. The book is only in memory, so the engine has to be deterministic, and a standby has to replay the same log.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            brokers[Clients] --> api[Order service x40] --> db[(PostgreSQL order books, 64 shards)]
        answers: { journal: db }
      alternative:
        drawing: |
          flowchart LR
            brokers[Clients] --> api[Order service] --> log[[Kafka]] --> engine[Matching engine] --> books[(Redis order books)]

  - { id: matching, kind: dive, defining: true, title: Trades that an auditor can reproduce, subject: Ordering, dive: order-matching }

  - { id: earnings, kind: dive, title: One company surprises the market, subject: Ordering, dive: ordering }

  - { id: resent-order, kind: dive, title: A broker sends an order again, subject: Idempotency, dive: duplicates }
