deepDives:
  - dive: reservations
    defining: true
    with:
      item: seat
      holder: buyer
      step: payment
      holdSeconds: 300
      holdRate: 30
      confirmSeconds: 60
    skip: [late-confirm, own-hold]

  - dive: side-effects
    with:
      provider: payment provider
      action: charge
      rate: 100
    unfit:
      at-least-once: If the first call got through, calling again charges the buyer twice.
    skip: [which-key]

  - dive: backpressure
    opening: The sale opens, and 200,000 people go for the seats within {burstSeconds} seconds. Say the seat database can take {capacity} attempts a second. What happens to the rest, and how do you protect the buyers who are already paying?
    with:
      work: attempts to hold a seat
      bottleneck: the seat database
      arrivals: 7000
      capacity: 1100
      burstSeconds: 30
      urgent: payments
    unfit:
      buffer: The last person then waits almost three minutes in the queue for a seat that's long gone. Buyers need an answer within two seconds.
    goals:
      buffer/last-wait: 2
    skip: [admit-rate]
