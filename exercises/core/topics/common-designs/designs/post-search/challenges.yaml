challenges:
  - id: five-years
    kind: load
    defining: true
    title: Searching five years of posts
    subject: Partitioning
    replaces: [match-words]
    dive: inverted-index
    situation: The index fills 1,000 shards, and you can afford 4,000 cores for it. Each second brings {searches} searches for the newest posts with two given words, and 3,000 new posts of 30 words each. For 95% of the searches, all 20 results are less than a week old.
    numbers: { searches: [4000, 5000, 3500] }
    seconds: 30
    boxes:
      - id: index
        ask: Which box finds the posts that contain a word?
        by: [database, cache, server]
        needs: { what: an inverted index, words: [index, inverted, posting, lucene, elasticsearch, opensearch, solr, vespa, gin, full text, shard, search + node, search + cluster, search + engine] }
        words: [inverted, elasticsearch, opensearch, search index]
        takes: { unit: shard requests, servers: 1, rate: 400000 }
    choices:
      - id: sharding
        ask: How is the index sharded and searched?
        options:
          - id: document
            label: By a hash of the post ID, merging each shard's top 20
            numbers: { perSearch: 1000, perPost: 1 }
            means: Any shard can have a match, so a search asks all 1,000.
          - id: author
            label: By a hash of the author or their region, with hedged requests
            numbers: { perSearch: 1000, perPost: 1 }
            means: A search names neither, so it asks all 1,000 shards.
          - id: all-weeks
            label: By week and then post ID, searching the weeks in parallel
            numbers: { perSearch: 1000, perPost: 1 }
            means: A search asks all 1,000 shards, although few of them have posts that are new enough for the page.
          - id: newest-first
            label: By week and then post ID, searching further back as needed
            words: [newest week first]
            numbers: { perSearch: 58, perPost: 1 }
            means: A search asks about eight recent shards, and 5% go on to at most 1,000. That's 58 on average.
          - id: term
            label: By a hash of the word, intersecting the lists in a service
            words: [by term, by keyword]
            numbers: { perSearch: 180, perPost: 30 }
            means: A word that's in 1% of posts has a 3.6 GB list. We assume that the 5% of searches that go further back each fetch one, at 1 MB per shard request. That's 180 requests on average.
    traffic:
      - { name: search, does: reads, rate: searches, hitRate: 0.3, reaches: [index], work: { index: perSearch }, words: [query], goals: { errors: 0.01, p99: 0.5 } }
      - { name: post, does: writes, rate: 3000, reaches: [index], work: { index: perPost }, words: [ingest*, indexer, indexing, index worker, cdc], goals: { errors: 0.01 } }
    because:
      servers: At 10 ms for each shard request, the cluster already has 4,000 cores. That is the budget.
      batch: A shard still has to run each search in a batch.
    hint: Multiply the searches by the shards that each one asks. How many of those shards contribute to the page?
    cost: The newest shards take all new posts and need many replicas, and a rare word still asks every shard. Sorting by likes needs a separate index of popular posts.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> cache[(Redis)] & index[(Elasticsearch x200)]
        answers: { sharding: term }
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> index[(OpenSearch weekly indexes)]
        answers: { sharding: newest-first }

  - { id: matching, kind: dive, defining: true, title: Two words among 180 billion posts, subject: Indexing, dive: inverted-index }

  - id: search-down
    kind: incident
    title: Search goes down, and people keep posting
    subject: Derived data
    dive: index-freshness
    situation: The index is unreachable for {outage} s, while people write {posts} posts a second. Posting has to work as usual, and none of those posts may be missing from the results afterward.
    numbers: { posts: [3000, 4000], outage: [20, 25] }
    boxes:
      - { id: index, ask: Which box finds the posts that contain a word?, by: [database, cache, server], needs: { what: a store or a service that keeps the index, by: [database, cache], words: [memory, index, lucene, shard, search + node] }, words: [inverted, elasticsearch, opensearch, search index] }
    traffic:
      - { name: post, does: writes, rate: posts, reaches: [index], words: [ingest*, indexer, indexing, index worker, cdc], goals: { errors: 0.01, p99: 1, kept: true } }
    incident: { box: index, fault: down, seconds: outage }
    because:
      fallback: A post that skips the index never shows up in a search.
    hint: When the index comes back, how does it learn what it missed?
    cost: Search lags behind posting, and a stalled indexer causes no errors, so you have to monitor the lag. Changes can arrive twice or late, so each needs a version.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[Post service] --> db[(MySQL)]
            api -- timeout 200 ms, circuit breaker --> index[(Elasticsearch)]
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[Post service] --> db[(PostgreSQL with outbox)]
            worker[Indexer] --> db & index[(OpenSearch)]

  - { id: likes, kind: dive, title: Likes pour in for one post, subject: Hot keys, dive: hot-writes }
