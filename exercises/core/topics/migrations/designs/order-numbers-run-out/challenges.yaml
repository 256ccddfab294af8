challenges:
  - { id: rollout, kind: dive, defining: true, title: The first number that doesn't fit, subject: Migrations, dive: compatibility }

  - id: backfill
    kind: load
    title: Converting every row while the store is open
    subject: Migrations
    dive: live-migration
    situation: You start converting {total} existing orders, with a job that can send {rows} rows a second. You have about a month, or roughly 2.5 million seconds. Customers read and write {live} rows a second in the same database, and must not notice.
    estimate: pace
    numbers: { total: [1900000000, 200000000], rows: [20000, 2000], live: [500, 50], capacity: [8000, 800] }
    seconds: 20
    boxes:
      - id: orders
        ask: Which box holds the orders today?
        by: [database]
        words: [old, primary, order]
        takes: { unit: rows, servers: 1, rate: capacity }
        sized: true
        allows: { priority: false }
      - { id: job, ask: Which box converts the existing rows?, by: [server], words: [backfill, migrat*, job, worker] }
    traffic:
      - { name: use the store, does: writes, rate: live, reaches: [orders], words: [customer, shop, checkout], goals: { errors: 0.01, done: 2 } }
      - { name: convert a row, does: writes, rate: rows, mayWait: true, from: job, reaches: [orders], words: [backfill], goals: { total: { of: total, within: 2592000 }, slack: 0.25 } }
    because:
      servers: Every write goes to the one primary, and sharding it would be a second migration.
      priority: A database serves its connections in the order in which they ask.
      batch: The limit already assumes batches. Each row still has to be rewritten, logged and replicated.
    harms:
      use the store:
        errors: { name: Customer requests that succeed, harm: "While the rows are converted, too many customers get errors." }
        done: { name: Time for a customer's request, harm: Converting the rows slows down the store. }
      convert a row:
        total: { name: Time to convert all rows, harm: The conversion doesn't finish in time. }
    hint: How much of the database is left after the customers' share, and what keeps the job within that?
    fix: Pace the job between the rate that meets the deadline and what the database has left after the customers.
    practice: { topic: autoscaling, question: workers-for-a-backlog }
    sizing:
      fix: A background job's rate has a floor, which is its size divided by its deadline, and a ceiling, which is the capacity minus the live traffic. Pick a round number well between them.
      practice: { topic: overload, question: pace-for-a-job }
    cost: The backfill takes days, and new writes have to fill both columns for all that time. A fixed rate wastes the quiet hours, so real jobs adjust it to the replication lag.
    proofs:
      scale: { rate-limit: [1, 0.1] }
      tempting:
        drawing: |
          flowchart LR
            users[Customers] --> shop[Shop service] --> db[(PostgreSQL)]
            job[Backfill worker x16] -- batches of 1000 --> db
      alternative:
        drawing: |
          flowchart LR
            users[Customers] --> shop[Shop service] --> db[(MySQL)]
            job[Migration job] --> ranges[[SQS]] --> worker[Worker] --> db
        answers: { rate-limit ranges: "2,000" }

  - { id: switch, kind: dive, title: Changing the primary key without downtime, subject: Migrations, dive: live-migration }
