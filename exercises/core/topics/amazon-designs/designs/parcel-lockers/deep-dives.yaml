deepDives:
  - dive: offline-pickup
    defining: true

  - dive: reservations
    opening: Two customers want a site's last compartment at the same instant. Say you hold it for ten minutes while one of them finishes the checkout, which they may never do. How do you hold it, and how does it become free again?
    with:
      item: compartment
      holder: customer
      step: order
      holdSeconds: 600
      holdRate: 200
      confirmSeconds: 60
    skip: [own-hold]

  - dive: duplicates
    opening: A site was offline for hours, and now uploads its drop-offs and pickups. The connection drops before your answer, so it sends them again. How do you make sure that each one counts only once?
    with:
      request: pickup report
      sender: locker site
      effect: each report counts only once
      rate: 100
    skip: [late-repeat, concurrent-retry]
