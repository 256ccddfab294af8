title: Paging when things are broken
topic: failure-detection
defaults:
  pendingSeconds: 45
  rules: 60000
vary:
  pendingSeconds: [30, 60]
  rules: [120000, 150000]
opening: The outage that you have to report can take your own evaluators and notifiers with it. How does the phone still ring within two minutes, and not once for each replica?
hint: Compare the cost of a duplicate page with that of a missing one. What may paging depend on?

approaches:
  - id: active-active
    name: Active-active, deduplicated at the end
    says: Evaluators in separate sites all run every rule. Notifiers tell each other what they've sent, and page anyway when in doubt.
    when: The default. There's no failover to go wrong. It doubles the queries, and sometimes pages twice.
    probes: [partition, delay, watchdog, cores, no-data, fingerprint]

  - id: standby
    name: An active server with a standby
    says: One site evaluates and pages. A standby elsewhere copies its alert state, and takes over by itself when the heartbeats stop.
    when: Right when queries are expensive. Detection uses up part of the two minutes, and the failover path is rarely exercised.
    probes: [delay, watchdog, partition, cores, no-data, fingerprint]

  - id: consensus
    name: Exactly once, through consensus
    says: The servers elect a leader, which commits each page to a strongly consistent store before it calls, so that none goes out twice.
    unfit: When the network fails, there may be no quorum. Paging then stops just when you need it.

probes:
  - id: partition
    ask: Two notifiers can't reach each other, and both know of a firing alert. What should happen?
    right: Both of them page the on-call engineer.
    wrong:
      - text: The one with the lower ID pages, and the other doesn't.
        note: If the notifier with the lower ID is dead, no page goes out.
      - text: Whichever gets a lock in the database pages.
        note: The same failure may have cut off the database.
      - text: Both hold the page until they've compared logs.
        note: They can compare logs only after the outage is over.
    hint: Can either notifier tell whether the other is cut off or dead?
    because: Neither notifier can know whether the other has paged. A duplicate page is only annoying, while a missed one prolongs an outage.

  - id: delay
    ask: Metrics arrive 15 seconds late, and a rule runs every 15. It fires after being true for {pendingSeconds} seconds. Grouping adds 5, and covering for a dead notifier 20. At worst, after how many seconds is the call placed?
    number: 55 + pendingSeconds
    unit: s
    hint: In the worst case, the problem shows up just after the rule has run.
    because: The call is placed after {answer} of your 120 seconds. Every delay that you add to reduce noise comes out of that time.

  - id: watchdog
    ask: A bad configuration silently stops all notifiers from sending. How do you find out?
    right: An outside service stops receiving a test alert that always fires.
    wrong:
      - text: A rule fires when the rate of sent pages drops to zero.
        note: The broken notifiers would have to deliver that alert.
      - text: The notifiers check each other's health endpoints.
        note: The notifiers are all up and look healthy, although none can send.
      - text: An outside service pings each notifier's port.
        note: The notifiers are running, so their ports still answer.
    hint: The broken system can't report on itself.
    because: The test alert takes the same path as real ones, and the outside service pages you when it stops arriving. That's a dead man's switch.

  - id: cores
    ask: Say two sites each run all {rules} rules every 30 seconds, at 5 ms each. How many evaluations are running at once, in total?
    number: rules / 3000
    hint: Multiply the rate by the duration.
    because: Only {answer} evaluations run at once. So running every rule twice costs very little, compared with one missed outage.

  - id: no-data
    ask: A rule says "more than 1% of orders fail". The order service dies, and reports nothing. What does the rule do?
    right: It stays quiet, since it has no data to compare.
    wrong:
      - text: It fires, since all of the orders are now failing.
        note: The dead service reports no metrics, so the rule sees no failures.
      - text: It fires once its pending period has passed.
        note: The pending period starts only once the condition is true.
      - text: It flaps between firing and resolved.
        note: Without data, the rule never fires.
    hint: Who counts the failures?
    because: The dead service was the one that counted the failures, so the rule has nothing to evaluate. Alert on missing data too, and probe the service from outside.

  - id: fingerprint
    ask: Two evaluators report the same problem. By what does a notifier recognize that?
    right: The rule and its labels, without the replica's name.
    wrong:
      - text: The rule and the time at which it started to fire.
        note: The two evaluators run at different moments, so their times differ.
      - text: A UUID that the evaluator attaches to each new alert.
        note: Each evaluator would make a different UUID.
      - text: A hash of the message, with the measured value.
        note: The two evaluators measure slightly different values.
    hint: What's the same in both evaluators' reports?
    because: Both evaluators report the same rule with the same labels. Anything that depends on who saw the problem, or when, would differ.

references:
  - title: "Alertmanager documentation: High Availability, on preferring a duplicate page to a missed one"
    url: https://github.com/prometheus/alertmanager/blob/main/docs/high_availability.md
