challenges:
  - { id: politeness, kind: dive, defining: true, title: Most links lead to the same site, subject: Overload, dive: crawl-frontier }

  - id: seen
    kind: load
    title: Fifty links on every page
    subject: Capacity
    replaces: [remember-urls]
    dive: seen-urls
    situation: You extract {links} links a second, and check each against 10 billion known URLs of 100 bytes each. Four in five turn out to be known. You can afford ten servers for this.
    numbers: { links: [19000, 25000, 30000] }
    seconds: 30
    boxes:
      - id: seen
        ask: Which box knows whether you've seen a URL?
        by: [database, cache, server]
        words: [seen, visited, bloom, dedup*]
        takes: { unit: random disk reads, rate: 5000 }
        allows: { servers: 10 }
      - { id: parser, ask: Which box extracts the links?, by: [server], words: [extract*, parse*, crawler, fetcher, worker] }
    choices:
      - id: check
        ask: How does it check a URL?
        options:
          - id: table
            label: In a unique index of the normalized URLs, on disk
            numbers: { reads: 1 }
            means: The index takes a terabyte, so we count one disk read for each check.
          - id: confirmed
            label: In a Bloom filter, confirming each hit on disk
            numbers: { reads: 0.8 }
            means: The filter only rules out new URLs. The four in five that are known still cost a disk read.
          - id: filter
            label: In a Bloom filter, whose answer is taken as final
            numbers: { reads: 0 }
            means: A check reads no disk. With 12 GB of memory, the filter mistakes about 1% of new URLs for known ones.
          - id: hashes
            label: In a set of the URLs' 64-bit hashes, in memory
            needs:
              seen: { what: a set in memory, by: [database, cache, server], unless: [postgres*, postgis, mysql, aurora, cassandra, scylla*, dynamodb, mongo*, elasticsearch] }
            words: [exact hashes]
            numbers: { reads: 0 }
            means: A check reads no disk. The hashes need at least 80 GB of memory, which this run doesn't check.
    traffic:
      - { name: check a link, does: reads, rate: links, hitRate: 0.5, from: parser, reaches: [seen], work: { seen: reads }, goals: { errors: 0.01, p99: 1 } }
    because:
      servers: That is the budget.
      batch: A small batch still reads a different disk page for each URL. For merging large sorted batches, choose "Something else".
    hint: How many of the checks reach a disk? And how few bytes are enough to recognize a URL?
    cost: A set in memory has to be restored after a crash, in step with the frontier. A Bloom filter alone skips some pages forever. An index on disk is exact, but needs several servers for its reads.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            queue[[Frontier]] --> crawler[Crawler] --> db[(PostgreSQL seen URLs)]
        answers: { check: confirmed, servers db: "2" }
      alternative:
        drawing: |
          flowchart LR
            queue[[Frontier]] --> crawler[Crawler] --> db[(Cassandra seen URLs x8)]
        answers: { check: table }

  - { id: silent-fetcher, kind: dive, title: A fetcher goes silent, subject: Leases, dive: leases }
