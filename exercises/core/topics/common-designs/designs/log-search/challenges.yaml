challenges:
  - { id: last-hour, kind: dive, defining: true, title: Finding one error in a petabyte, subject: Indexing, dive: log-index }

  - id: flood
    kind: load
    defining: true
    title: One service logs a hundred times as much
    subject: Overload
    settles:
      backpressure:
        approaches:
          - id: shed
            mechanisms: { rate-limit: [gateway, server] }
            recap: You limit the noisy service to {rate-limit} batches a second.
          - id: isolate
            mechanisms: { rate-limit: [queue, pub/sub] }
            recap: The noisy service's batches wait in a queue, which you drain at {rate-limit} a second.
        opening: Now suppose that fifty services flood you at once, and you can't know in advance which. What decides whose batches get through?
    dive: backpressure
    situation: A large service is stuck in an error loop, and sends {flood} batches a second instead of {usual}. The others send {others}, and their lines still have to be searchable in 30 s. The broken service's team needs at least three times its usual volume, to find the bug.
    numbers: { flood: [10000, 100000, 1000], usual: [100, 1000, 10], others: [2000, 20000, 200], servers: [20, 200, 2] }
    seconds: 90
    boxes:
      - id: writer
        ask: Which box makes new lines searchable?
        by: [server, database]
        words: [elasticsearch, opensearch, clickhouse, indexer, writer, worker, ingester]
        takes: { unit: batches, servers: servers, rate: 200 }
        sized: true
        allows: { priority: false }
    traffic:
      - { name: normal batch, does: writes, rate: others, reaches: [writer], words: [agent, ingest], goals: { errors: 0.01, done: 30 } }
      - { name: noisy batch, does: writes, rate: flood, mayWait: true, reaches: [writer], words: [agent, ingest, overflow, noisy], goals: { rate: { times: [usual, 3] }, slack: 0.25 } }
    because:
      servers: The flood starts in seconds, and you can't keep a fleet idle for it.
      priority: It indexes batches in the order in which they arrive.
      batch: These are already batches of 500 lines.
      fallback: An acknowledged batch must not be dropped.
    harms:
      normal batch:
        errors: { name: Other services' batches accepted, harm: "When one service floods the logs, too many batches from the others are rejected." }
        done: { name: Time until their lines are searchable, harm: "When one service floods the logs, the others' lines take too long to become searchable." }
      noisy batch:
        rate: { name: The broken service's batches kept, harm: The broken service's team gets too few of its logs to find the bug. }
    points: [6]
    hint: A buffer keeps the flood, but everyone else waits behind it. Where can you still tell the services apart?
    fix: Give each service a quota at ingestion, so that the flood is limited or diverted before it gets into the shared log.
    practice: { topic: overload, question: flood-in-a-shared-queue }
    sizing:
      fix: Set a tenant's quota above what it really needs, and well below the capacity that the other tenants leave free.
      practice: { topic: overload, question: pace-for-a-job }
    cost: The noisy service's logs are late or incomplete, just when its team needs them. Every service needs a quota, and an operator has to be able to raise it quickly.
    proofs:
      scale: { rate-limit: [1, 10, 0.1] }
      tempting:
        drawing: |
          flowchart LR
            agents[Clients] --> api[Ingest service] --> log[[Kafka]] --> writer[Indexer worker] --> index[(Elasticsearch)]
        answers: { rate-limit log: none }
      alternative:
        drawing: |
          flowchart LR
            agents[Clients] --> api[Collector service] --> log[[Main queue]] & extra[[Overflow queue]] --> writer[Worker] --> db[(ClickHouse)]
        answers: { rate-limit extra: "500" }

  - { id: acknowledged, kind: dive, title: A machine dies with acknowledged lines, subject: Replication, dive: replication }
