deepDives:
  - dive: fan-out
    defining: true
    about: [precompute]
    with:
      item: post
      source: account
      reader: follower
      most: 30000000
      reads: 5800
      sources: 200
      writeRate: 100000
    estimates:
      reads: feeds
      lookups: on-read
    unfit:
      on-read: At the peak, that's 3.6 million lookups a second, and each feed waits for the slowest of its {sources}. It has to open within 500 ms.
      on-write: One post to {most} followers takes at least {most / writeRate} seconds, and it has to be in their feeds within ten.
    goals:
      on-write/last-reader: 10

  - dive: hot-reads
    opening: The most popular account posts, and that post is read {hotRate} times a second. Say the node that holds it can spare {nodeLimit} reads a second. What do you do?
    with:
      key: post
      hotRate: 20000
      nodeLimit: 5000
    unfit:
      edge: The post is read while your servers assemble each user's own feed. No two of those responses are the same, so a cache in front can't share them.

  - dive: index-freshness
    about: [keep-posts]
    opening: A post is saved, and has to be in its readers' feeds within {freshSeconds} seconds. How does it get there, even if the feed store was down at that moment?
    with:
      record: post
      index: feed store
      rate: 120
      records: 300000000
      freshSeconds: 10
    unfit:
      rebuild-delta: You'd rebuild 50 million feeds over and over, and the live layer would still need each post delivered to it within ten seconds.
