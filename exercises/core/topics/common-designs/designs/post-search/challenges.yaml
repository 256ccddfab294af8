challenges:
  - { id: matching, kind: dive, defining: true, title: Two words among 180 billion posts, subject: Indexing, dive: inverted-index }

  - id: search-down
    kind: incident
    title: Search goes down, and people keep posting
    subject: Derived data
    settles:
      index-freshness:
        approaches:
          - id: change-log
            queued: { post: [queue, pub/sub] }
            recap: New posts wait in a queue until the index can take them.
        opening: After an outage, how does the indexer know which posts are new, edited or deleted?
    dive: index-freshness
    situation: The index is unreachable for {outage} s, while people write {posts} posts a second. Posting has to work as usual, and none of those posts may be missing from the results afterward.
    numbers: { posts: [3000, 4000], outage: [20, 25] }
    boxes:
      - { id: index, ask: Which box finds the posts that contain a word?, by: [database, cache, server], needs: { what: an inverted index, words: [index, inverted, posting, lucene, elastic*, opensearch, solr, vespa, gin, full text, shard, search] }, words: [inverted, elasticsearch, opensearch, search index] }
    traffic:
      - { name: post, does: writes, rate: posts, reaches: [index], words: [ingest*, indexer, indexing, index worker, change data capture], goals: { errors: 0.01, p99: 1, kept: true } }
    incident: { box: index, fault: down, seconds: outage }
    because:
      fallback: A post that skips the index never shows up in a search.
    harms:
      post:
        errors: { name: Posts that succeed, harm: "While search is down, too many people can't post." }
        p99: { name: Time to post (p99), harm: "While search is down, posting is too slow." }
        kept: { name: Posts missing from search, harm: Some of the posts written during the outage never show up in search. }
    points: [5]
    hint: When the index comes back, how does it learn what it missed?
    fix: Write each post only to its database, and let an indexer follow that database's change stream or outbox, so that it catches up after the outage.
    practice: { topic: messaging, question: publish-inside-the-transaction }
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
