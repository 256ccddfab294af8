challenges:
  - { id: fresh-pages, kind: dive, defining: true, title: Fast pages with changing prices, subject: Caching, replaces: [deal], dive: catalog-reads }

  - id: feed
    kind: load
    title: A seller uploads 10 million updates
    subject: Overload
    dive: index-freshness
    situation: One seller's feed of 10 million rows arrives at {rows} rows a second. Meanwhile, the other sellers make {edits} edits a second, which it must not delay, so the database needs some headroom.
    numbers: { rows: [10000, 15000, 20000], edits: [2000, 2500, 1500], capacity: [3900, 4400, 3400] }
    boxes:
      - id: store
        ask: Which box is the source of truth for prices?
        by: [database]
        words: [offer, price, product, catalog]
        takes: { unit: updates, servers: 1, rate: capacity }
        utilization: { below: 0.95 }
        allows: { priority: false }
      - { id: intake, ask: Which box is the first to read the rows of a feed?, by: [server], words: [feed, import*, bulk, ingest*, seller, listing, api] }
    traffic:
      - { name: edit, does: writes, rate: edits, reaches: [store], words: [listing, live, seller], goals: { errors: 0.01, done: 5 } }
      - { name: feed row, does: writes, rate: rows, mayWait: true, from: intake, reaches: [store], words: [feed, bulk, import*], goals: { total: { of: 10000000, within: 9000 } } }
    because:
      servers: That is all the write capacity that you pay for, and a faster feed would use up whatever you add.
      priority: A database serves its connections in the order in which they ask.
      batch: Each row changes a different offer, so a batch only saves round trips.
    hint: Where does an edit wait behind the feed's rows, and how fast does the feed really have to go?
    fix: Give feeds a queue of their own, and drain it at a rate that meets the deadline and still leaves the database room for the edits.
    practice: { topic: autoscaling, question: workers-for-a-backlog }
    sizing:
      fix: Divide the rows by the deadline for the lowest rate. For the highest, take 95% of the database's capacity and subtract the edits.
      practice: { topic: overload, question: pace-for-a-job }
    cost: A feed takes hours, so shoppers see a mix of old and new prices. One of its rows can also arrive after a newer edit, and must not overwrite it.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Clients] --> api[API] --> queue[[Kafka]] --> worker[Worker] --> db[(MongoDB)]
        answers: { rate-limit queue: "3,200" }
      alternative:
        drawing: |
          flowchart LR
            users[Clients] --> api[API] --> live[[Live queue]] & bulk[[Bulk queue]] --> worker[Worker] --> db[(MongoDB)]
        answers: { rate-limit bulk: "1,300" }

  - id: two-prices
    kind: race
    title: A price changes twice in a second
    subject: Ordering
    settles:
      index-freshness:
        approaches:
          - id: change-log
            statements: [consumer]
            recap: A consumer applies each change to the search index.
        opening: Suppose the search index is down for half an hour, while sellers keep editing. How does it find out what it has missed?
    replaces: [propagate]
    sameAs: { tables: store, reprice: edit }
    hint: What tells search about a change if the server dies right after the commit? And what if the older change arrives last?
    fix: Raise a version with each price, and feed search from the table's change stream. The indexer writes only if the version is newer.
    drills:
      reprice: [cqrs/index-follows-the-database]
    cost: Search lags behind the database, every change carries a version, and a removed product needs a tombstone so that a late update can't bring it back.
