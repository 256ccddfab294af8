deepDives:
  - dive: log-index
    defining: true
    skip: [scan, trace-id]

  - dive: backpressure
    opening: One service starts to flood you. For {burstSeconds} seconds, {arrivals} batches a second arrive, and storage takes {capacity}. What happens to the rest, and how do the other services' logs stay searchable?
    with:
      work: log batches
      bottleneck: the storage tier
      arrivals: 17000
      capacity: 2880
      urgent: the logs of other services
    unfit:
      buffer: In one queue, every service's logs wait up to {(arrivals - capacity) * burstSeconds / capacity} seconds behind the flood. They have to be searchable within 30.
    goals:
      buffer/last-wait: 30
    skip: [one-sender]

  - dive: replication
    with:
      item: log batch
      writes: 2000
      nodeTb: 4
