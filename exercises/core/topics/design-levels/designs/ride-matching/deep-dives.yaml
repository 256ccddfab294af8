deepDives:
  - dive: proximity
    defining: true
    opening: There are {things} drivers on the road, and each reports a position every four seconds. How do you find those within {radiusKm} km of a rider?
    with:
      thing: driver
      things: 1000000
      radiusKm: 2
      moves: 250000
      density: 100
    estimates:
      moves: positions
    unfit:
      spatial-index: The database would write {moves} positions a second to disk and reindex them, although each is obsolete four seconds later.
    vary:
      density: [60, 150, 200]
    skip: [cell-shards, index-size]

  - dive: reservations
    opening: Two riders are matched to the same driver at the same instant. The driver has {holdSeconds} seconds to accept an offer, and may never answer. How do you hold the driver for one rider, and how do they become free again?
    with:
      item: driver
      holder: rider
      step: acceptance
      holdSeconds: 15
      holdRate: 800
      confirmSeconds: 10
      sweepSeconds: 5
    skip: [idle-holds, own-hold]
