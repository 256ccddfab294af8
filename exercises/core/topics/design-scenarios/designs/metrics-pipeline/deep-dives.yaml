deepDives:
  - dive: time-series
    defining: true
    skip: [disk]

  - dive: alert-path

  - dive: leases
    opening: "An evaluator takes a group of alert rules and goes silent. It may be dead, or just slow: a heavy group takes {longSeconds} seconds. How do those alerts still fire, without two evaluators corrupting each other's state?"
    with:
      task: rule group
      worker: evaluator
      longSeconds: 20
      leaseSeconds: 5
    vary:
      longSeconds: [15, 18]

  - dive: backpressure
    retired: true
    opening: For five minutes, the time-series store takes only {capacity} samples a second, while {arrivals} keep arriving. What happens to the rest, and how do alerts still fire within a minute?
    with:
      work: values
      bottleneck: the time-series store
      arrivals: 500000
      capacity: 200000
      burstSeconds: 300
      urgent: alarm checks
    estimates:
      arrivals: values

  - dive: hot-writes
    retired: true
    opening: A dashboard shows one request count for the whole fleet. All 10,000 servers add to it, which makes {hotRate} updates a second. Say one record takes {keyLimit}. What do you do?
    with:
      key: metric
      writes: reports
      hotRate: 1000
      keyLimit: 250
