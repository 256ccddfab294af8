deepDives:
  - dive: fan-out
    defining: true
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
      on-read: Each feed then takes {sources} lookups, one for each account that the user follows, and waits for the slowest. At the peak, that's 3.6 million lookups a second.
      on-write: At {writeRate} writes a second, one post takes {most / writeRate} seconds to reach {most} followers, and it has to be there within ten.
    goals:
      on-write/last-reader: 10

  - dive: hot-reads
    opening: The most popular account posts, and that post is read {hotRate} times a second. Say the node that holds it can spare {nodeLimit} reads a second. What do you do?
    with:
      key: post
      hotRate: 20000
      nodeLimit: 5000
    unfit:
      edge: The post is served inside each user's own feed. No two feeds are the same, so a cache in front can't reuse a response.

  - dive: index-freshness
    opening: The feed store is down for a while, and people keep posting. How does each of those posts still reach its readers afterward?
    with:
      record: post
      index: feed store
      rate: 120
      records: 300000000
      freshSeconds: 10
    unfit:
      rebuild-delta: You'd rebuild 50 million feeds over and over, and you'd still need a way to get each new post into the small store of recent changes in time.
