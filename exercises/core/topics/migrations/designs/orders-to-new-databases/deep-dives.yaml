deepDives:
  - dive: live-migration
    defining: true
    with:
      old: the old database
      new: the 16 new ones
      rows: 3000000000
      copyRate: 10000
      writes: 1000
    estimates:
      copyRate: pace
    unfit:
      dual-write: No transaction covers both databases. A crash between the two writes leaves them different, even after you've compared them.
    skip: [log-retention, backfill-time]

  - dive: shard-key

  - dive: index-freshness
    opening: Say the orders are sharded by buyer, and sellers get their own index. How does each change to an order get there, even if that index was down at that moment?
    with:
      record: order
      index: seller index
      rate: 1000
      records: 3000000000
      freshSeconds: 10
      rebuildRate: 10000
