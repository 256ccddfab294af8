deepDives:
  - dive: replication
    defining: true
    with:
      item: write
      writes: 50000
      nodeTb: 2
    unfit:
      erasure: Each read of a 1 KB value would have to collect fragments from several servers. You'd save disk space, but need as many servers for the load.
    skip: [read-quorum]

  - dive: key-placement
    with:
      reads: 400000
    skip: [neighbor]

  - dive: hot-reads
    skip: [cache-key, layered-age]
    opening: Suppose one team's key is suddenly read {hotRate} times a second, and they accept a slightly old value. Its server can spare {nodeLimit} reads a second. What do you do?
    with:
      key: key
      hotRate: 60000
      nodeLimit: 10000
