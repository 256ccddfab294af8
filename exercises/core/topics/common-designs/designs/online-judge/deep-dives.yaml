deepDives:
  - dive: sandbox
    defining: true
    skip: [cores]

  - dive: leases
    opening: A worker goes silent while it judges a submission. It may be dead, or just slow, since a long run takes {longSeconds} seconds. How does the user still get exactly one verdict?
    with:
      task: submission
      longSeconds: 120

  - dive: backpressure
    opening: You scaled up before the contest, but practice traffic spikes too. For {burstSeconds} seconds, {arrivals} submissions a second arrive, and the runners can judge {capacity}. How do contestants still get a verdict within ten seconds?
    with:
      work: submissions
      bottleneck: the runner fleet
      arrivals: 800
      capacity: 270
      urgent: contest submissions
    unfit:
      buffer: In one queue, contestants wait up to {(arrivals - capacity) * burstSeconds / capacity} seconds along with practice runs, and they expect a verdict within ten.
      admission: That only moves the queue outside your system. Unless contestants can skip it, they still wait up to {(arrivals - capacity) * burstSeconds / capacity} seconds behind practice runs.
    goals:
      buffer/last-wait: 10
