deepDives:
  - dive: contention
    defining: true
    with:
      record: auction
      writes: bids
      rule: a lower bid never replaces a higher one
      hotRate: 800
      lockMs: 2
    skip: [unknown-outcome, plain-transaction]
    estimates:
      lock-throughput: limit

  - dive: real-time
    with:
      update: highest bid
      client: watcher
      clients: 500000
      deadlineSeconds: 1

  - dive: scheduling
    opening: Say {burst} auctions end at 8 p.m. on Sunday. Each winner should hear within a minute, even if servers die. How do you find the auctions that are due to close?
    with:
      task: closing job
      burst: 1000000
      lateSeconds: 60
