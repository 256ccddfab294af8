challenges:
  - { id: celebrities, kind: dive, defining: true, title: Awards night, subject: Fan-out, dive: fan-out }

  - id: viral-post
    kind: load
    title: One post goes viral
    subject: Hot keys
    dive: hot-reads
    situation: One public post is embedded on news sites, and your 200 servers load it {reads} times a second. If its author deletes it, it has to be gone within two seconds.
    numbers: { reads: [300000, 200000, 500000] }
    seconds: 30
    boxes:
      - id: posts
        ask: Which box do your servers ask first for a post's text?
        by: [cache, database]
        words: [post cache, redis + post, post]
        takes: { unit: reads, keyRate: 10000 }
        inMemory: { unit: reads, keyRate: 100000 }
        allows: { split: 100 }
    traffic:
      - { name: load the post, does: reads, rate: reads, hot: 1, hitRate: 0.99, cachedBy: [cdn, local copy], copies: 200, reaches: [posts], goals: { errors: 0.01, p99: 0.5, fresh: 2 } }
    because:
      servers: One key lives on one shard, however many shards there are.
    hint: All these reads go to one key on one server. Where else could a copy live?
    fix: Keep the post in each server's memory or in a CDN for a second, or copy its key to several shards.
    cost: An edit or a deletion has to reach every copy, so readers can see the old post until the copies expire.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> cache[(Redis post cache x50)] & db[(Cassandra)]
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> cache[(Memcached post cache x12)] & db[(MySQL)]
        mechanisms: [{ mechanism: split, box: cache, value: "8" }]

  - { id: freshness, kind: dive, title: Keeping the feeds up to date, subject: Derived data, dive: index-freshness }
