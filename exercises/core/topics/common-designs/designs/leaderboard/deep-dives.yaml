deepDives:
  - dive: exact-rank
    defining: true
    skip: [memory, replayed]

  - dive: duplicates
    with:
      request: result
      sender: game server
      effect: its points count only once
      rate: 2000
    skip: [late-repeat, concurrent-retry]

  - dive: index-freshness
    with:
      record: score
      index: ranking
      rate: 2000
      records: 50000000
      freshSeconds: 5
      rebuildRate: 100000
    unfit:
      rebuild-delta: A player whose score has changed is then in both rankings, so they're counted twice, and the ranks below them are wrong.

  - dive: hot-reads
    opening: The season is ending, and the top 100 is read {hotRate} times a second. Say its node can spare {nodeLimit} of those reads a second. What do you do?
    with:
      key: list
      hotRate: 90000
      nodeLimit: 10000
