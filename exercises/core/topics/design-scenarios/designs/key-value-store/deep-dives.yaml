deepDives:
  - dive: replication
    defining: true
    about: [replicate, handle-loss]
    with:
      item: write
      writes: 50000
      nodeTb: 2
    unfit:
      erasure: Values are only 1 KB, and they get overwritten. Each read would touch several servers, and the load already needs almost as many servers as three full copies do.

  - dive: key-placement
    about: [partition]

  - dive: hot-reads
    about: [partition]
    opening: Suppose one team's key is suddenly read {hotRate} times a second, and they accept a slightly old value. Its server can spare {nodeLimit} reads a second. What do you do?
    with:
      key: key
      hotRate: 60000
      nodeLimit: 10000
