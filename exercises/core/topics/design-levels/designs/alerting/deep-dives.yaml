deepDives:
  - dive: reliable-paging
    defining: true
    skip: [cores]

  - dive: alert-storm
    skip: [escalate]

  - dive: side-effects
    opening: You ask the phone provider to ring the on-call engineer, and the request times out. Or your server crashes in the middle of it. What do you do about ringing twice, and about not ringing at all?
    with:
      provider: phone provider
      action: page
      rate: 4
    unfit:
      reconcile: While you wait to learn what happened, the engineer may not have been called at all. Ringing twice does far less harm than ringing late.

  - dive: leases
    retired: true
    opening: "An evaluator takes a batch of rules and goes silent. It may be dead, or just slow: in an outage, a batch can take {longSeconds} seconds. How do those rules still get checked, without two evaluators corrupting each other's alert state?"
    with:
      task: rule batch
      worker: evaluator
      longSeconds: 40
      leaseSeconds: 10

  - dive: backpressure
    retired: true
    opening: The network fails, and 20,000 rules fire within a minute. Say the phone provider takes {capacity} calls a second. What happens to all of those alerts, and how does an unrelated, critical page still get through?
    with:
      work: alerts
      bottleneck: the phone provider
      arrivals: 330
      capacity: 10
      urgent: critical pages
