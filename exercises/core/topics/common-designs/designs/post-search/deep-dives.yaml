deepDives:
  - dive: inverted-index
    defining: true
    skip: [fan-out, likes]

  - dive: index-freshness
    with:
      record: post
      index: search index
      rate: 3000
      records: 180000000000
      freshSeconds: 60
      rebuildRate: 1000000

  - dive: hot-writes
    opening: Results can be sorted by likes. Say one viral post gets {hotRate} likes a second, and a single record takes {keyLimit} updates a second. How do you keep its count?
    with:
      key: post
      writes: likes
      hotRate: 5000
