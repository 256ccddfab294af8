deepDives:
  - dive: candidate-ranking
    defining: true
    skip: [cores, fallback]

  - dive: index-freshness
    opening: A shopper views a product, and that has to affect their recommendations within a minute. How does the view get into the features that you score with, even if the feature store was down at that moment?
    with:
      record: shopper profile
      index: feature store
      rate: 20000
      records: 200000000
      freshSeconds: 60
      rebuildRate: 50000

  - dive: backpressure
    opening: You lose half of your scoring servers for a minute. Pages send {arrivals} requests a second, and the remaining servers can score {capacity}. What happens to the other requests, and how does every page still load in time?
    with:
      work: requests
      bottleneck: the scoring fleet
      arrivals: 10000
      capacity: 6000
      urgent: checkout pages
    unfit:
      buffer: A page waits only 150 ms for its scores, so a queued request is answered too late to be shown.
      isolate: That protects one class of pages, but {arrivals - capacity} requests a second still wait in the other pools, and those pages load late.
      admission: A shopper's page has to load within 150 ms, so it can't wait for a turn.
