deepDives:
  - dive: order-matching
    defining: true

  - dive: ordering
    opening: Let's step back to before the matching. Two orders for one symbol reach different gateways at almost the same time. What decides which was first, and how does a replica notice that it has missed one?
    with:
      event: trade request
      scope: symbol
      reader: replica of the matching engine
    unfit:
      counter: Each request holds the counter's lock for a few milliseconds. That allows a few hundred requests a second, and the busiest symbol gets 5,000.
    skip: [retry-number]

  - dive: duplicates
    with:
      request: limit order
      sender: broker
      effect: the order executes only once
      rate: 10000
