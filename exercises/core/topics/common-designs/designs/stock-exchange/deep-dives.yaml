deepDives:
  - dive: order-matching
    defining: true
    about: [match]

  - dive: ordering
    about: [sequence]
    with:
      event: trade request
      scope: symbol
      reader: replica of the matching engine
    unfit:
      counter: Requests take turns on that counter, for milliseconds each. That allows a few hundred a second, and the busiest symbol gets 5,000.

  - dive: duplicates
    with:
      request: limit order
      sender: broker
      effect: the order executes only once
      rate: 10000
