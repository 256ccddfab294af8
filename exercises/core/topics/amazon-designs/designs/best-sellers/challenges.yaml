challenges:
  - id: peak-views
    kind: load
    defining: true
    title: Every category page shows a list
    subject: Derived data
    replaces: [serve-lists]
    dive: top-k
    situation: Shoppers view {views} lists a second, across 20,000 categories. In the last 24 hours, an average category had {sales} sales across 1,000 products, and each product's sales fell into 20 different minutes. Lists have to be fresh, so a cache of responses can answer only 90% of the views.
    numbers: { views: [30000, 25000, 35000], sales: [40000, 30000, 50000] }
    seconds: 20
    boxes:
      - id: lists
        ask: Which box is a list read from, if the response isn't cached?
        by: [database, cache, object store, server]
        needs: { what: a store or a service that keeps the lists in memory, by: [database, cache, object store], words: [memory, local cache, precomputed, heap, flink, top + service] }
        words: [top + table, sorted set, zset, olap, list, top]
        takes: { unit: rows or entries, rate: 15000000, servers: 1 }
    choices:
      - id: query
        ask: What does a view read there?
        options:
          - id: sales
            label: The category's sales, through an index on category and time
            numbers: { rows: sales }
            means: The index finds the sales, but each list still adds up {sales} of them.
          - id: minutes
            label: The category's rollups, with one row for each product and minute
            numbers: { rows: 20000 }
            means: Each list adds up 20 rollups for each of 1,000 products.
          - id: totals
            label: The category's running totals, which it passes through a heap
            numbers: { rows: 1000 }
            means: Each list reads the totals of 1,000 products.
          - id: sorted
            label: The category's first entries in a sorted set or an index of totals
            needs:
              lists: { what: a box with a sorted index, by: [database, cache, server] }
            words: [sorted set, zset]
            numbers: { rows: 100 }
            means: Each list reads 100 entries. This run doesn't check how old sales leave the totals.
          - id: stored
            label: The category's last result, which a job rewrites every few seconds
            words: [precomputed]
            numbers: { rows: 100 }
            means: Each list reads 100 entries. This run doesn't check the job that ranks them.
    traffic:
      - { name: view, does: reads, rate: views, hitRate: 0.9, reaches: [lists], work: { lists: rows }, words: [shopper, list, query], goals: { errors: 0.01, p99: 0.1 } }
    because:
      servers: That rate is for all the servers that you can afford.
      batch: A batch saves round trips, but reads the same rows.
    hint: Multiply the views by the rows that each one reads. How much of that work could be done once, when a sale arrives?
    cost: You maintain totals even for lists that no shopper opens, and have to subtract sales as they age out. Only the windows that you chose in advance are fast.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Shoppers] --> cdn[CDN] --> api[API] --> db[(PostgreSQL rollups)]
        answers: { lists: db, query: minutes }
      alternative:
        drawing: |
          flowchart LR
            users[Shoppers] --> api[API] --> redis[(Redis sorted set per category)]

  - { id: window, kind: dive, defining: true, title: The last 24 hours keep moving, subject: Derived data, dive: top-k }

  - id: promotion
    kind: load
    title: The deal of the day
    subject: Hot keys
    dive: hot-writes
    situation: For several hours, one product has {sales} sales a second. The lists may be at most a minute old, so the counting has to keep up.
    numbers: { sales: [2000, 3000, 4000] }
    seconds: 40
    boxes:
      - id: counts
        ask: Which box do you write the counts or the ranks to?
        by: [database, cache, object store]
        words: [count*, total, sorted set, top]
        takes: { unit: updates, keyRate: 1000 }
        inMemory: { unit: updates, keyRate: 50000 }
        allows: { split: 100, batch: 10000 }
    choices:
      - id: counting
        ask: How does a sale get into that box?
        options:
          - id: increment
            label: As an atomic increment of the product's total or score
            numbers: { skew: 1, writes: 1 }
            means: Each sale is one update of the product's total.
          - id: minute
            label: As an upsert of the product's one-minute bucket, which has a TTL
            numbers: { skew: 1, writes: 1 }
            means: All of the product's current sales go to the same bucket.
          - id: sums
            label: As part of a running result that workers write every few seconds
            words: [pre aggregat*]
            numbers: { skew: 1, writes: { times: [20], over: [sales] } }
            means: Even 100 workers that each write every 5 s make only 20 updates a second for the product.
          - id: rows
            label: As a row under its own ID, so that the sales can be added up later
            numbers: { skew: 0, writes: 1 }
            means: No two sales share a key. This run doesn't check what the sums cost.
    traffic:
      - { name: sale, does: writes, rate: sales, hot: skew, reaches: [counts], work: { counts: writes }, words: [order, count*, flink, aggregat*], goals: { errors: 0.01, rate: { times: [sales, 0.9] } } }
    because:
      servers: One key lives on one shard, however many shards there are.
      fallback: Sellers compare the ranks with their own numbers, so every sale has to count.
    hint: A list may be a minute old. How often does this product's total really have to change?
    cost: Pre-aggregation uses up part of the minute, and unsent sums have to survive a crash. A split counter has to be added up before it can be ranked.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Clients] --> queue[[Kinesis]] --> worker[Worker x20] --> db[(DynamoDB)]
        answers: { counting: minute }
      alternative:
        drawing: |
          flowchart LR
            users[Clients] --> queue[[SQS]] --> worker[Worker] --> redis[(Redis sorted sets)]
        answers: { counting: increment }

  - { id: repeated-sale, kind: dive, title: A sale is reported twice, subject: Idempotency, dive: duplicates }
