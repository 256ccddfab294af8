challenges:
  - id: deal-of-the-day
    kind: load
    defining: true
    title: The deal of the day
    subject: Derived data
    settles:
      top-k:
        approaches:
          - id: exact-stream
            answers: { ranking: [stream] }
            recap: You count the sales in a stream, and publish the lists every few seconds.
          - id: sorted-set
            answers: { ranking: [sorted] }
            recap: Each sale raises its product's score in a sorted set.
        opening: The last 24 hours keep moving, so old sales have to leave the counts too. What do you keep, so that each category's top 100 stays exact?
      hot-writes:
        approaches:
          - id: split
            mechanisms: { split: [] }
            recap: You split the product's count into {split} rows.
          - id: combine
            mechanisms: { batch: [] }
            recap: You add up {batch} sales before you write their sum.
          - id: combine
            boxes: { counts: [server] }
            recap: You add up the sales in memory before you write them.
        opening: Now suppose that the counts have to live in database rows, each of which takes 500 updates a second. What do you do for the deal's 2,000 sales a second?
    replaces: [count-windows, serve-lists]
    dive: top-k
    situation: The order system reports {sales} sales a second, and 20% of them are for the deal of the day. Meanwhile, shoppers view 30,000 lists a second, and each sale has to show in them within a minute.
    numbers: { sales: [10000, 30000] }
    seconds: 30
    boxes:
      - id: counts
        ask: Which box is the first to add up a product's sales?
        by: [server, cache, database]
        needs: { what: a store or a worker that counts in memory, by: [database, cache], words: [flink, spark, stream*, aggregat*, count*, window*, bucket*, rank*, batch, job, worker, consumer, processor] }
        words: [flink, aggregat*, spark, stream + process*, sorted set, count*, redis]
        takes: { unit: updates, keyRate: 500 }
        instead:
          - { by: [cache, server], words: [clickhouse, druid, pinot, olap], takes: { unit: updates, keyRate: 50000 } }
        allows: { split: 1000, batch: 10000, priority: false }
      - id: lists
        ask: Where does the service that shows a list get it?
        by: [cache, database, object store, server]
        words: [top 100, top k, precomput*, leaderboard, sorted set, redis, list + table, list + store, rank*]
        takes: { unit: operations, servers: 1, rate: 100000 }
        allows: { priority: false }
    choices:
      - id: ranking
        ask: When is a top 100 worked out?
        upFront: true
        options:
          - id: stream
            label: Every few seconds, from running counts
            words: [flink, sliding window*, kafka streams]
            numbers: { delay: 20, reads: 1 }
            means: We assumed that a sale reaches its list in 20 s. This run doesn't check how old sales leave the window.
          - id: sorted
            label: With each sale, in a sorted set or an index
            words: [sorted set*, zset, zincrby]
            numbers: { delay: 1, reads: 1 }
            means: A view reads the top of the set. This run doesn't check how old sales leave the window.
          - id: batch
            label: In a periodic job, from the day's raw sales
            numbers: { delay: 600, reads: 1 }
            means: We assumed that a job over 300 million sales takes ten minutes.
          - id: query
            label: In a query over the counts, when a list is requested
            numbers: { delay: 1, reads: 20 }
            means: A query ranks about 1,000 products. We assumed that it costs as much as 20 reads of a finished list.
    traffic:
      - { name: view, does: reads, rate: 30000, hitRate: 0.9, lag: delay, reaches: [lists], work: { lists: reads }, words: [shopper, read, list api, list service], goals: { errors: 0.01, fresh: 60 } }
      - { name: sale, does: writes, rate: sales, hot: 0.2, reaches: [counts], words: [order, purchase, event, ingest], goals: { errors: 0.01, done: 20 } }
    because:
      servers: One product's count lives on one shard, and the lists have all the capacity that you pay for.
      fallback: Sellers compare the ranks with their own numbers, so no sale may be dropped.
    harms:
      view:
        errors: { name: Lists that load, harm: "During the deal, too many shoppers get an error instead of a list." }
        fresh: { name: Age of a cached list, harm: Shoppers can see a list that is more than a minute old. }
      sale:
        errors: { name: Sales that are counted, harm: "During the deal, too many sales are never counted." }
        done: { name: Time to count a sale, harm: "During the deal, the count falls too far behind the sales." }
    points: [3]
    hint: How many updates a second does the deal's count get? Then add up how long a sale waits in each stage and each cache.
    fix: Add up the sales in a stream processor, so that a hot product becomes one write every few seconds. Publish finished lists from there, and keep the caches' TTLs within what is left of the minute.
    practice: { topic: counting-at-scale, question: exact-top-k }
    cost: The counts are state that you have to checkpoint together with the log's offsets. Each stage and each cache also uses up part of the minute.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            orders[Clients] --> queue[[Kafka]] --> worker[Worker] --> db[(PostgreSQL counts)]
            shoppers[Shoppers] --> api[List service] --> db
        answers: { counts: db, lists: db, ranking: sorted }
      alternative:
        drawing: |
          flowchart LR
            orders[Clients] --> queue[[Kinesis]] --> worker[Worker] --> sets[(Redis sorted sets)]
            shoppers[Shoppers] --> api[List service] --> sets

  - { id: window, kind: dive, defining: true, title: The last 24 hours keep moving, subject: Derived data, dive: top-k }

  - { id: repeated-sale, kind: dive, title: A sale is reported twice, subject: Idempotency, dive: duplicates }

  - { id: promotion, kind: dive, title: One product gets a fifth of all sales, subject: Hot keys, dive: hot-writes }
