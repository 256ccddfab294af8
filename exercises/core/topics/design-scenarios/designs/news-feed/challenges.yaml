challenges:
  - id: awards-night
    kind: load
    defining: true
    title: Awards night
    subject: Fan-out
    settles:
      fan-out:
        approaches:
          - id: hybrid
            answers: { copied: [small] }
            recap: You copy the posts of small accounts into feeds, and merge in the large accounts' posts on each read.
        opening: Suppose that you can afford only a dozen cache servers, and the largest account still has 30 million followers. When do you do the work for a post, and where does it go?
    replaces: [celebrities, precompute]
    dive: fan-out
    situation: It's awards night. People write {posts} posts a second, for 200 followers on average. Every 30 seconds, a star with 30 million followers posts too. Meanwhile, users open {reads} feeds a second, and each user follows 200 accounts. Your budget pays for up to {budget} servers to read from.
    numbers:
      posts: [350, 120]
      reads: [18000, 6000]
      inserts: 100000
      budget: 100
      # 200 for the post itself, plus its share of the stars' million inserts a second.
      toAll: [3057, 8533]
    seconds: 30
    spike: { box: fan-out, what: a star's post, work: starCopies }
    boxes:
      - id: fan-out
        ask: Which box does the work that gets a new post to its readers?
        by: [server]
        words: [fan out, fanout, feed + worker, timeline + worker, worker, consumer, post, tweet, api]
        takes: { unit: feed inserts, servers: 1, rate: inserts }
        landsOn: feeds
        allows: { priority: false }
      - id: feeds
        ask: Where does a feed get its list of posts?
        by: [cache, database]
        words: [feed*, timeline*, inbox, redis, post, tweet]
        takes: { unit: lookups, rate: 10000 }
        inMemory: { unit: lookups, rate: 100000 }
        allows: { servers: budget, priority: false }
    choices:
      - id: copied
        ask: Whose posts are copied into their followers' feeds?
        upFront: true
        options:
          - id: all
            label: Every account's
            numbers: { copies: 200, starCopies: 30000000, lookups: 1 }
            means: A post takes one insert for each follower, and posts wait in one line.
          - id: lanes
            label: Every account's, with a separate queue for large ones
            numbers: { copies: toAll, starCopies: 0, lookups: 1 }
            means: A queue of their own lets small posts pass, but each star's post still takes 30 million inserts. This run spreads them over the 30 seconds, and counts both queues as one.
          - id: small
            label: Only those of accounts below a follower count
            words: [celebrit*, hybrid, threshold]
            numbers: { copies: 200, starCopies: 0, lookups: 2 }
            means: A star's post is stored once. A feed takes one lookup for its own list, and one batched lookup for its stars.
          - id: none
            label: No account's; a feed is built when it's opened
            numbers: { copies: 1, starCopies: 0, lookups: 200 }
            means: A feed takes 200 lookups and waits for the slowest, which this run doesn't measure.
    traffic:
      - { name: open the feed, does: reads, rate: reads, reaches: [feeds], work: { feeds: lookups, fan-out: 0 }, words: [feed service, feed api, timeline service, read, merge], goals: { errors: 0.01 } }
      - { name: post, does: writes, rate: posts, reaches: [fan-out], work: { fan-out: copies, feeds: 0 }, words: [create, publish, write, fan out, fanout], goals: { errors: 0.01, done: 10 } }
    because:
      servers: Your budget pays for {inserts} inserts a second in the feed store, however it's sharded, so more workers would only wait for it. The budget also limits the servers to read from.
      batch: The rate of inserts already assumes batches.
      split: The inserts go to millions of different feeds, so no key is hot.
      priority: The stars' posts have the same deadline as all others.
      local-copy: No two users have the same feed.
    harms:
      open the feed:
        errors: { name: Feeds that open, harm: "On awards night, too many feeds fail to open." }
      post:
        errors: { name: Posts that succeed, harm: "On awards night, too many posts fail." }
        done: { name: Time until a post is in the feeds, harm: "On awards night, posts take too long to reach their followers." }
    points: [4]
    hint: How many inserts does one star's post cause, and how many seconds of your capacity is that?
    fix: Fan out on write only for accounts below a follower threshold. Store a larger account's post once, and merge it in when a follower opens the feed.
    practice: { topic: real-time-delivery, question: celebrity-post }
    cost: A hybrid has two code paths, and an account can move from one to the other. Each star's latest posts also become a hot key, which every feed server has to cache.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> db[(Cassandra posts)]
            api --> queue[[Kafka]] --> worker[Fan-out worker x50] --> feeds[(Redis feeds x20)]
            api --> feeds
        answers: { copied: all }
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[Post service] --> db[(MySQL posts)]
            api --> recent[(Redis timelines of authors x60)]
            users --> reader[Feed service] --> recent
        answers: { copied: none }

  - id: lost-post
    kind: race
    title: A server crashes while posting
    subject: Derived data
    settles:
      index-freshness:
        approaches:
          - id: change-log
            statements: [consumer]
            recap: A consumer takes each stored post into the feeds.
        opening: Suppose the feed store is down for half an hour, while people keep posting. How does it find out what it has missed?
    tables: { ask: Which box is the source of truth for posts? }
    words: { tables: [post*, tweet*] }
    sameAs: { feed: feeds }
    hint: The server dies right after the database has the post. What else still knows that the feeds need it?
    fix: Make one write, and derive the other from it. Either let the fan-out follow the database's change stream or outbox, or publish first and let a consumer store the post. Key each feed entry by the post's ID.
    drills:
      post: [messaging/announce-every-order]
    cost: A change stream or an outbox relay is one more thing to run, and when it stalls, nothing returns an error. It also delivers a post twice now and then, so the insert has to be idempotent.

  - { id: celebrities, kind: dive, title: Two paths for a post, subject: Fan-out, dive: fan-out }

  - { id: viral-post, kind: dive, title: One post goes viral, subject: Hot keys, dive: hot-reads }
