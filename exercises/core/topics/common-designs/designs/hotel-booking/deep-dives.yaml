deepDives:
  - dive: room-inventory
    defining: true
    skip: [partial, rows, expiry]

  - dive: side-effects
    with:
      provider: payment provider
      action: charge
      rate: 100
    unfit:
      at-least-once: If the first call got through, calling again charges the guest twice.
    skip: [which-key, catch-up]

  - dive: index-freshness
    with:
      record: room rate
      index: search cache
      rate: 1000
      records: 500000000
      freshSeconds: 60

  - dive: contention
    retired: true
    with:
      record: room type
      writes: bookings
      rule: no night is oversold
      hotRate: 2000
