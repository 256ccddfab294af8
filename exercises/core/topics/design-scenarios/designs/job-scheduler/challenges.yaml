challenges:
  - id: on-the-hour
    kind: load
    defining: true
    title: The clock strikes nine
    subject: Capacity
    settles:
      scheduling:
        approaches:
          - id: memory-timers
            answers: { key: [ahead] }
            recap: You read the runs five minutes early, and start them from memory.
          - id: delay-queue
            boxes: { due: [queue] }
            recap: Each run waits in a queue until it is due.
          - id: poll-index
            recap: You search a store for the runs that are due.
    dive: scheduling
    situation: At 9:00, {runs} runs become due in the same second, a third of them for one customer's project. Here, a run is done once it starts. A worker can start {starts} runs a second. Only workers that are already running count.
    numbers: { runs: [800000, 1000000], starts: [500, 5000] }
    seconds: 30
    boxes:
      - id: due
        ask: Which box do you search for runs that are due?
        by: [database, queue, cache]
        needs: { what: a store that can find runs by their due time, by: [database, cache, queue], unless: [kafka, kinesis] }
        words: [due, run, execution, schedule, job]
        takes: { unit: runs, keyRate: 10000 }
        inMemory: { unit: runs, keyRate: 50000 }
        allows: { split: 1000 }
      - id: workers
        ask: Which box calls the customers' URLs?
        by: [server]
        needs: { what: a pool of workers, by: [server], unless: [api] }
        words: [worker, executor, runner]
        takes: { unit: runs, rate: starts }
        sized: true
    choices:
      - id: key
        ask: What decides a run's partition in the box that you search?
        upFront: true
        options:
          - id: minute
            label: Its due minute
            numbers: { hottest: 1 }
            means: All {runs} runs have the same key.
          - id: customer
            label: Its customer or project
            words: [by customer, by tenant]
            numbers: { hottest: 0.33 }
            means: A third of the runs have the same key.
          - id: job
            label: Its job ID
            words: [by job, partition key job]
            numbers: { hottest: 0 }
            means: The runs are spread evenly, so no key is hot, but every partition has to be searched for due runs.
          - id: ahead
            label: Its due minute, which is read five minutes early
            words: [prefetch]
            numbers: { hottest: 0 }
            means: Loading ahead takes about 3,000 runs a second from that key, so it isn't hot at 9:00.
    traffic:
      - { name: run, does: writes, rate: runs, seconds: 1, hot: hottest, from: due, reaches: [workers], goals: { errors: 0.01, done: 10 } }
    because:
      servers: One key lives on one shard.
      batch: The store's rate already assumes batched claims, and each run needs its own HTTP call.
    harms:
      run:
        errors: { name: Runs that start, harm: "At 9:00, too many runs never start." }
        done: { name: The last run's delay, harm: "At 9:00, some runs start too late." }
    hint: Divide the runs by ten seconds. How many partitions hand out that many a second, and how many workers start them?
    fix: Spread the due runs over partitions by job ID, or load them ahead of time. Size the workers to start them all well before their deadline.
    practice: { topic: dynamodb-partitions, question: throttled-at-ten-percent }
    sizing:
      fix: Divide a burst by its deadline, and by what one worker or one partition can take. Then double that, so that you can lose a zone.
      practice: { topic: estimation, question: workers-for-a-burst }
    cost: You size the shards and workers for ten seconds of each hour, at about 70 times the average load. Jitter would be far cheaper, but it changes your promise to customers.
    proofs:
      scale: { servers: [1, 0.125] }
      tempting:
        drawing: |
          flowchart LR
            users[Customers] --> api[API] --> db[(Cassandra runs x64)]
            worker[Worker x300] -- polls --> db
        answers: { key: minute }
      alternative:
        drawing: |
          flowchart LR
            users[Customers] --> api[API] --> db[(DynamoDB runs)]
            poller[Dispatcher service] -- polls --> db
            poller --> queue[[SQS]] --> worker[Executor service x250]
        answers: { due: db, key: minute }
        mechanisms: [{ mechanism: split, box: db, value: "20" }]

  - id: paused-worker
    kind: race
    defining: true
    title: A worker wakes up too late
    subject: Leases
    settles:
      leases:
        opening: Most jobs take a second, and some take ten minutes. How do you tell a worker that has died from one that's still busy?
      side-effects:
        approaches:
          - id: provider-key
            statements: [idempotency key]
            recap: You send an idempotency key to the customer's endpoint, so that you can call it again.
        opening: Suppose your worker is fine, but the customer's endpoint takes the request and never answers. What do you do with that run, and what do you tell customers to expect?
    tables: { ask: Which box records who has claimed a run? }
    words: { tables: [claim, execution, run] }
    sameAs: { tables: due, work: run, takeover: run }
    jobs: [work, takeover]
    points: [5]
    hint: A paused worker doesn't know that it has lost the run. What can its last update compare to find out?
    fix: Claim the run with a conditional update that raises the attempt number. That number is a fencing token, which the final update checks.
    drills:
      work: [leases-and-fencing/paused-lock-holder]
    cost: Fencing protects your record of the run, but the customer can still be called twice, and has to deduplicate by run ID. After a crash, the run waits until its lease expires.

  - { id: unknown-outcome, kind: dive, title: The customer's endpoint doesn't answer, subject: Idempotency, dive: side-effects }
