challenges:
  - { id: fresh-pages, kind: dive, defining: true, title: Fast pages with changing prices, subject: Caching, dive: catalog-reads }

  - id: feed
    kind: load
    title: A seller uploads a huge feed
    subject: Overload
    dive: index-freshness
    situation: One seller's feed of {feed} rows arrives at {rows} rows a second, and may take about three hours, or roughly 10,000 s. Meanwhile, the other sellers make {edits} edits a second, which it must not delay.
    numbers: { feed: [10000000, 100000000, 1000000], rows: [10000, 100000, 1000], edits: [2000, 20000, 200], capacity: [5000, 50000, 500] }
    boxes:
      - id: store
        ask: Which box is the source of truth for prices?
        by: [database]
        words: [offer, price, product, catalog]
        takes: { unit: updates, servers: 1, rate: capacity }
        sized: true
        allows: { priority: false }
      - { id: intake, ask: Which box is the first to read the rows of a feed?, by: [server], words: [feed, import*, bulk, ingest*, seller, listing, api] }
    traffic:
      - { name: edit, does: writes, rate: edits, reaches: [store], words: [listing, live, seller], goals: { errors: 0.01, done: 5 } }
      - { name: feed row, does: writes, rate: rows, mayWait: true, from: intake, reaches: [store], words: [feed, bulk, import*], goals: { total: { of: feed, within: 10800 }, slack: 0.25 } }
    because:
      servers: That is all the write capacity that you pay for, and a faster feed would use up whatever you add.
      priority: A database serves its connections in the order in which they ask.
      batch: Each row changes a different offer, so a batch only saves round trips.
    harms:
      edit:
        errors: { name: Edits that succeed, harm: "While one seller uploads a feed, too many edits by other sellers fail." }
        done: { name: Time for an edit, harm: One seller's feed delays the other sellers' edits. }
      feed row:
        total: { name: Time for the whole feed, harm: The seller's feed doesn't finish in time. }
    hint: Where does an edit wait behind the feed's rows, and how fast does the feed really have to go?
    fix: Give feeds a queue of their own, and drain it at a rate that meets the deadline and still leaves the database room for the edits.
    practice: { topic: autoscaling, question: workers-for-a-backlog }
    sizing:
      fix: A background job's rate has a floor, which is its size divided by its deadline, and a ceiling, which is the capacity minus the live traffic. Pick a round number well between them.
      practice: { topic: overload, question: pace-for-a-job }
    cost: A feed takes hours, so shoppers see a mix of old and new prices. One of its rows can also arrive after a newer edit, and must not overwrite it.
    proofs:
      scale: { rate-limit: [1, 10, 0.1] }
      tempting:
        drawing: |
          flowchart LR
            users[Clients] --> api[API] --> queue[[Kafka]] --> worker[Worker] --> db[(MongoDB)]
        answers: { rate-limit queue: "4,000" }
      alternative:
        drawing: |
          flowchart LR
            users[Clients] --> api[API] --> live[[Live queue]] & bulk[[Bulk queue]] --> worker[Worker] --> db[(MongoDB)]
        answers: { rate-limit bulk: "2,000" }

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
    sameAs: { tables: store, reprice: edit }
    points: [5]
    hint: What tells search about a change if the server dies right after the commit? And what if the older change arrives last?
    fix: Raise a version with each price, and feed search from the table's change stream. The indexer writes only if the version is newer.
    drills:
      reprice: [cqrs/index-follows-the-database]
    cost: Search lags behind the database, every change carries a version, and a removed product needs a tombstone so that a late update can't bring it back.
