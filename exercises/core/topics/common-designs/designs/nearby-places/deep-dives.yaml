deepDives:
  - dive: proximity
    defining: true
    with:
      thing: place
      things: 100000000
      radiusKm: 2
      moves: 100
    skip: [index-size]

  - dive: index-freshness
    with:
      record: place
      index: search index
      rate: 100
      records: 100000000
      freshSeconds: 300

  - dive: hot-reads
    with:
      key: place
      hotRate: 60000
      nodeLimit: 20000
