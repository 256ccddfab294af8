deepDives:
  - dive: key-placement
    defining: true
    skip: [neighbor]

  - dive: hot-reads
    skip: [cache-key, layered-age]
    opening: One {key} is suddenly read {hotRate} times a second. Say its value is 100 kB, so its node's 10 Gbps link has room for only {nodeLimit} of those reads a second. What do you do?
    with:
      key: key
      hotRate: 45000
      nodeLimit: 10000
      servers: 1000
    estimates:
      hotRate: hot

  - dive: cache-invalidation
    opening: A team caches database rows in your cluster, and asks how to keep them fresh. Say an old row may be served for {staleSeconds} seconds after an update, and no longer. What do you tell them?
    with:
      value: row
      change: database update
      staleSeconds: 60
      copies: 600000
    vary:
      copies: [300000, 450000]

  - dive: eviction
    skip: [misses]
