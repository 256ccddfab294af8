deepDives:
  - dive: top-k
    defining: true
    opening: Each category needs its top {k} products of the last 24 hours, and {items} different products sell in a day. How do you count the sales, and keep the lists at most a minute old?
    with:
      item: product
      event: sale
      window: the last 24 hours
      items: 5000000
      events: 300000000
      k: 100
    unfit:
      batch: One run over a day's {events} sales takes many minutes, and the lists may be only a minute old.
      sketch: Sellers check the ranks against their own sales, and a sketch only estimates. In a small category, its error is larger than the counts themselves.
    goals:
      batch/batch-age: 1

  - dive: duplicates
    opening: The order system reports a sale, gets no answer, and reports it again. How do you make sure that it counts only once?
    with:
      request: sale
      sender: order system
      effect: each sale counts only once
      rate: 3500

  - dive: hot-writes
    with:
      key: product
      writes: sales
      hotRate: 2000
    estimates:
      hotRate: hot
