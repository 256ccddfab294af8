deepDives:
  - dive: catalog-reads
    defining: true
    skip: [old-price, feed-time]

  - dive: index-freshness
    with:
      record: product
      index: search index
      rate: 2000
      records: 500000000
      freshSeconds: 300
    skip: [out-of-order, bulk-lag]

  - dive: cache-invalidation
    retired: true
    with:
      value: product
      change: price change
      staleSeconds: 60
      copies: 1000000

  - dive: hot-reads
    retired: true
    with:
      key: product
      hotRate: 9000
      nodeLimit: 3000
    estimates:
      hotRate: hottest
