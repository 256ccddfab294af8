deepDives:
  - dive: order-workflow
    defining: true
    skip: [race]
    estimates:
      open-orders: active

  - dive: dispatch
    opening: An order will be ready in {prepMinutes} minutes, and you know which couriers are nearby. How do you choose among them, and make sure that the order gets exactly one?

  - dive: side-effects
    with:
      provider: payment provider
      action: card authorization
      rate: 500
    unfit:
      at-least-once: If the first call got through, calling again holds the money on the customer's card twice.
    skip: [which-key]

  - dive: proximity
    with:
      thing: courier
      things: 1500000
      radiusKm: 2
      moves: 300000
      density: 100
    estimates:
      moves: locations
    unfit:
      spatial-index: Couriers report {moves} positions a second. The database would write each to disk and reindex it, although it's obsolete five seconds later.
