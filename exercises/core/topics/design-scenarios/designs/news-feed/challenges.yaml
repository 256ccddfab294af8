challenges:
  - id: celebrities
    kind: load
    defining: true
    title: Awards night
    subject: Fan-out
    replaces: [celebrities]
    dive: fan-out
    situation: During an awards show, people open {opens} feeds and write 350 posts a second. Once a second, the author is a celebrity with {followers} followers. An ordinary account has 200 followers and follows 200 accounts. You can afford 16 servers for the feeds.
    numbers: { opens: [18000, 15000, 20000], followers: [30000000, 10000000, 20000000] }
    seconds: 30
    boxes:
      - id: feeds
        ask: Which box is a feed read from?
        by: [cache, database]
        words: [feed, timeline, inbox]
        takes: { unit: list operations, rate: 25000 }
        inMemory: { unit: list operations, rate: 100000 }
        allows: { servers: 16 }
    choices:
      - id: delivery
        ask: How does a post get into a feed?
        options:
          - id: push
            label: Workers push it to each follower's list, in parallel batches
            numbers: { reads: 1, writes: { times: [followers], over: [350] } }
            means: A celebrity's post is written to {followers} lists.
          - id: active
            label: Workers push it to the lists of recently active followers, and others pull it
            numbers: { reads: 1, writes: { times: [followers, 0.4], over: [350] } }
            means: Even if only 40% of the followers are active, a celebrity's post is written to millions of lists.
          - id: pull
            label: Readers pull it from the author's list, and merge the lists
            words: [fan out on read]
            numbers: { reads: 200, writes: 1 }
            means: Each feed reads the lists of 200 authors.
          - id: hybrid
            label: Workers push it if the author has few followers, and readers pull the rest
            words: [hybrid, celebrit*]
            numbers: { reads: 6, writes: 200 }
            means: An ordinary post is written to 200 lists. Each feed reads its own list and those of about five celebrities.
    traffic:
      - { name: open the feed, does: reads, rate: opens, reaches: [feeds], work: { feeds: reads }, words: [feed service, timeline service], goals: { errors: 0.01, p99: 0.5 } }
      - { name: post, does: writes, rate: 350, reaches: [feeds], work: { feeds: writes }, words: [fan out, publish], goals: { errors: 0.01, done: 10 } }
    because:
      servers: That is the budget.
      batch: A batch saves round trips, but each list still has to change.
    hint: Count the list operations for one celebrity post, and for one second of feeds. Do all authors need the same treatment?
    cost: There are two code paths, every read has to merge, and an account that crosses the threshold needs care so that no post is missed or shown twice.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> kafka[[Kafka]] --> worker[Fan-out worker] --> feeds[(Redis feeds x16)]
            api -- reads --> feeds
        answers: { delivery: active }
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> queue[[SQS]] --> worker[Fan-out Lambda] --> feeds[(Cassandra timelines x10)]
            api -- reads --> feeds
        answers: { delivery: hybrid }

  - id: viral-post
    kind: load
    title: One post goes viral
    subject: Hot keys
    dive: hot-reads
    situation: One public post is embedded on news sites, and is loaded by its URL {reads} times a second. Its text may be a second out of date.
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
      - { name: load the post, does: reads, rate: reads, hot: 1, hitRate: 0.99, cachedBy: [cdn, local copy], reaches: [posts], goals: { errors: 0.01, p99: 0.5 } }
    because:
      servers: One key lives on one shard, however many shards there are.
    hint: All these reads go to one key on one server. Where else could a copy live?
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
