deepDives:
  - dive: multi-item-orders
    defining: true
    skip: [last-unit, overtaken]

  - dive: side-effects
    opening: You hand a confirmed order to a warehouse's system, and the call times out. Or your own server crashes in the middle of it. How do you make sure that the order ships exactly once?
    with:
      provider: warehouse's system
      action: shipment
      rate: 50
      outageMinutes: 60
    unfit:
      at-least-once: If the first call got through, calling again ships a second parcel.

  - dive: duplicates
    with:
      request: order
      sender: app
      effect: there's only one order
      rate: 300
    skip: [late-repeat]

  - dive: contention
    retired: true
    opening: Two orders want the last unit in a warehouse at the same instant, on different servers. How do you make sure that only one gets it?
    with:
      record: stock row
      writes: reservations
      rule: no unit is promised twice
      hotRate: 400
