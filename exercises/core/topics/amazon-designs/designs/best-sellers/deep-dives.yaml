deepDives:
  - dive: top-k
    defining: true
    about: [count-windows]
    opening: Each category needs its top {k} products of the last 24 hours, and {items} different products sell in a day. How do you count the sales, and keep the lists at most a minute old?
    with:
      item: product
      event: sale
      window: the last 24 hours
      items: 5000000
      events: 300000000
      k: 100
    unfit:
      batch: A run over {events} sales takes many minutes, and a sale has to show within one.
      sketch: Sellers compare the ranks with their own numbers, so the counts have to be exact. In a small category, the sketch's error is larger than the counts themselves.
    goals:
      batch/batch-age: 1

  - dive: duplicates
    about: [count-once]
    flow: true
    opening: The order system reports a sale, gets no answer, and reports it again. How do you make sure that it counts only once?
    with:
      request: sale
      sender: order system
      effect: each sale counts only once
      rate: 3500

  - dive: hot-writes
    about: [count-windows]
    with:
      key: product
      writes: sales
      hotRate: 2000
    estimates:
      hotRate: hot
