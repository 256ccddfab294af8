challenges:
  - { id: matching, kind: dive, defining: true, title: Trades that an auditor can reproduce, subject: Ordering, dive: order-matching }

  - id: earnings
    kind: load
    defining: true
    title: One company surprises the market
    subject: Hot keys
    dive: order-matching
    situation: After an earnings report, one symbol gets {orders} orders a second, which have to match by price and then by time. Say a durable commit takes 2 ms, and a network round trip 0.25 ms.
    numbers: { orders: [5000, 4000, 8000] }
    seconds: 20
    boxes:
      - id: book
        ask: Which box matches a symbol's orders?
        by: [server, database, cache]
        words: [matching, matcher, engine, order book]
        takes: { unit: orders, keyRate: capacity }
        allows: { batch: 100 }
    choices:
      - id: matching
        ask: How does it process the orders for one book?
        options:
          - id: transaction
            label: Any server matches an order, in a serializable database transaction
            numbers: { capacity: 500 }
            means: Orders compete for the best price, so each commit waits for the one before it. That allows {capacity} commits a second.
          - id: lock
            label: Any server takes the symbol's lock in Redis, and updates the book there
            numbers: { capacity: 1000 }
            means: Locking, reading, writing and unlocking take four round trips, which allows {capacity} turns a second.
          - id: commit
            label: One thread matches in memory, and commits each result before the next
            needs:
              book: { what: a matching engine, words: [match*, engine, book, single writer, lmax], unless: [postgres*, postgis, mysql, aurora, cassandra, scylla*, dynamodb, mongo*, elasticsearch] }
            numbers: { capacity: 500 }
            means: The thread spends its time waiting for commits, and finishes {capacity} a second.
          - id: log
            label: One thread matches in memory, and reads its orders from a committed log
            needs:
              book: { what: a matching engine, words: [match*, engine, book, single writer, lmax], unless: [postgres*, postgis, mysql, aurora, cassandra, scylla*, dynamodb, mongo*, elasticsearch] }
            words: [sequencer + log, lmax]
            numbers: { capacity: 100000 }
            means: The log commits many orders at once, and the thread never waits for I/O. At 10 µs each, it matches {capacity} a second.
    traffic:
      - { name: order, does: writes, rate: orders, hot: 1, reaches: [book], words: [sequencer, order], goals: { errors: 0.01, p99: 0.05, done: 1 } }
    because:
      servers: One symbol's orders take turns, however many servers there are.
      split: With two books for one symbol, an order can miss the best price.
    hint: One book handles one order at a time. What does each order wait for during its turn, and could that happen beforehand?
    cost: Matching one symbol is limited to one core. A book in memory has to be rebuilt by replay, so matching has to be deterministic, without clocks or random numbers.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Clients] --> api[Order API] --> kafka[[Kafka]] --> engine[Matching worker x16] --> db[(PostgreSQL)]
        answers: { matching: commit }
      alternative:
        drawing: |
          flowchart LR
            users[Clients] --> api[Order API] -- batches of 50 --> engine[Matching service] --> db[(PostgreSQL)]
        answers: { matching: commit }

  - id: failover
    kind: incident
    title: A machine dies during trading
    subject: Failover
    situation: You're acknowledging {orders} orders a second when the machine that records them dies for good. Trading may halt for the {failover} s of a failover, but brokers have already acted on every acknowledgment.
    numbers: { orders: [50000, 10000], failover: [5, 10] }
    seconds: 40
    boxes:
      - id: record
        ask: Which box has an order when you acknowledge it?
        by: [database, cache, queue, server]
        needs: { what: a store or a service that keeps a log, by: [database, cache, queue], words: [log, journal, sequencer, wal, raft, match*, engine] }
        words: [order log, journal, wal, sequencer, log]
    traffic:
      - { name: order, does: writes, rate: orders, reaches: [record], goals: { errors: 0.01, kept: true } }
    incident: { box: record, fault: failover, seconds: failover }
    hint: A standby can only replay what has reached it. Where is an order when the broker gets the acknowledgment?
    cost: Every acknowledgment waits for a second data center, which rules out latencies of microseconds. Without a majority, you have to halt trading.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Clients] --> engine[Matching service] --> db[(Redis order book)]
        answers: { record: db, replication: asynchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Clients] --> api[Order API] --> kafka[[Kafka]] --> engine[Matching worker]
        answers: { record: kafka, replication: synchronous }

  - { id: resent-order, kind: dive, title: A broker sends an order again, subject: Idempotency, dive: duplicates }
