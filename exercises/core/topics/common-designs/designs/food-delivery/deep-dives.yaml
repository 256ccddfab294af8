deepDives:
  - dive: order-workflow
    defining: true
    about: [advance]

  - dive: dispatch
    about: [dispatch]

  - dive: side-effects
    flow: true
    with:
      provider: payment provider
      action: card authorization
      rate: 500
    unfit:
      at-least-once: Here, a duplicate is a second hold on a customer's card, and no customer may be charged twice.

  - dive: proximity
    about: [locate]
    with:
      thing: courier
      things: 1500000
      radiusKm: 2
      moves: 300000
      density: 100
    estimates:
      moves: locations
    unfit:
      spatial-index: The database would log, replicate and reindex {moves} positions a second, each of which is obsolete five seconds later.
