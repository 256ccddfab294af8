challenges:
  - id: last-hour
    kind: load
    defining: true
    title: Finding one error in a petabyte
    subject: Indexing
    dive: log-index
    situation: Engineers run {searches} searches a second, each for some text in one service's last hour. You keep 30 days from 1,000 services, and each logs 1.8 GB an hour. You can afford 40 servers for searching.
    numbers: { searches: [10, 20, 15] }
    seconds: 40
    boxes:
      - id: search
        ask: Which box does the work of a search?
        by: [server, database]
        words: [elasticsearch, opensearch, clickhouse, querier, query, search]
        takes: { unit: GB of logs, rate: 8 }
        allows: { servers: 40 }
    choices:
      - id: layout
        ask: What can a search look up, before it has to scan?
        options:
          - id: time
            label: The files of a time range, with lines in order of arrival
            numbers: { scanned: 1800 }
            means: A search scans an hour of all 1,000 services, or 1,800 GB.
          - id: level
            label: The files of a log level, with a directory for each hour
            numbers: { scanned: 1800 }
            means: These searches name no level, so each scans an hour of all services, or 1,800 GB.
          - id: day
            label: The files of a team's ten services, with a directory for each day
            numbers: { scanned: 216 }
            means: By noon, a search scans 12 hours of ten services, or 216 GB.
          - id: labels
            label: The files with a given source label and range of timestamps
            needs:
              search: { what: a query engine or a column store, by: [database], words: [query, querier, search*, scan*, loki, trino, presto, athena], unless: [postgres*, postgis, mysql, aurora] }
            words: [label index, loki, by service + time]
            numbers: { scanned: 1.8 }
            means: A search scans one hour of one service, or 1.8 GB.
          - id: words
            label: The lines with a given word or field, in an index for each day
            needs:
              search: { what: an inverted index, by: [database], words: [index, lucene, search*, query], unless: [postgres*, postgis, mysql, aurora] }
            words: [inverted index, elasticsearch, opensearch]
            numbers: { scanned: 0.18 }
            means: We count a tenth of the 1.8 GB for postings and matches. Indexing a million lines a second needs further servers, which this run leaves out.
    traffic:
      - { name: search, does: reads, rate: searches, reaches: [search], work: { search: scanned }, words: [engineer, query], goals: { errors: 0.01, p99: 5 } }
    because:
      servers: That is the budget.
      local-copy: Each search is for different text, and the last hour keeps changing.
    hint: What does nearly every search tell you besides its text? Count the gigabytes that are left after using that.
    cost: With only labels and time in the index, a search across all services takes minutes. A full-text index makes it fast, but you pay to index and store every line, and most are never read.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Engineers] --> query[Query service x40] --> files[(S3)]
        answers: { layout: day }
      alternative:
        drawing: |
          flowchart LR
            users[Engineers] --> api[API] --> index[(Elasticsearch x30)]

  - id: flood
    kind: load
    defining: true
    title: One service logs a hundred times as much
    subject: Overload
    replaces: [limit]
    dive: backpressure
    situation: A large service is stuck in an error loop, and sends {flood} batches a second instead of {usual}. The others send 2,000, and their lines still have to be searchable in 30 s. The broken service's team needs some of its logs too.
    numbers: { flood: [6000, 8000, 10000], usual: [60, 80, 100] }
    seconds: 90
    boxes:
      - id: writer
        ask: Which box makes new lines searchable?
        by: [server, database]
        words: [elasticsearch, opensearch, clickhouse, indexer, writer, worker, ingester]
        takes: { unit: batches, servers: 24, rate: 150 }
    traffic:
      - { name: normal batch, does: writes, rate: 2000, reaches: [writer], words: [agent, ingest], goals: { errors: 0.01, done: 30 } }
      - { name: noisy batch, does: writes, rate: flood, mayWait: true, reaches: [writer], words: [agent, ingest, overflow, noisy], goals: { rate: 50 } }
    because:
      servers: The flood starts in seconds, and you can't keep a fleet idle for it.
      batch: These are already batches of 500 lines.
      fallback: An acknowledged batch must not be dropped.
    hint: A buffer keeps the flood, but everyone else waits behind it. Where can you still tell the services apart?
    cost: The noisy service's logs are late or incomplete, just when its team needs them. Every service needs a quota, and an operator has to be able to raise it quickly.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            agents[Clients] --> api[Ingest service] --> log[[Kafka]] --> writer[Indexer worker] --> index[(Elasticsearch)]
        answers: { rate-limit log: none }
      alternative:
        drawing: |
          flowchart LR
            agents[Clients] --> api[Collector service] --> log[[Main queue]] & extra[[Overflow queue]] --> writer[Worker] --> db[(ClickHouse)]
        answers: { rate-limit extra: "1,000" }

  - { id: month, kind: dive, title: Keeping 30 days affordable, subject: Storage, dive: log-index }

  - { id: acknowledged, kind: dive, title: A machine dies with acknowledged lines, subject: Replication, dive: replication }
