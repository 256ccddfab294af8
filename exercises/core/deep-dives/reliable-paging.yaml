title: Paging when things are broken
topic: failure-detection
defaults:
  pendingSeconds: 45
  rules: 60000
vary:
  pendingSeconds: [30, 60]
  rules: [120000, 150000]
opening: The outage that you have to report can also take down the servers that evaluate alerts and send pages. How does the phone still ring within two minutes, and not once for each replica?
hint: Which is worse, a duplicate page or a missing one?

approaches:
  - id: active-active
    name: Active-active, deduplicated at the end
    says: Servers in separate sites all evaluate every alert rule. They tell each other which pages they've sent, and page anyway when in doubt.
    when: This is the default. There's no failover to go wrong. It doubles the queries, and sometimes pages twice.
    probes: [partition, delay, watchdog, no-data, fingerprint]

  - id: standby
    name: An active server with a standby
    says: One site evaluates and pages. A standby elsewhere copies its alert state, and takes over by itself when the heartbeats stop.
    when: Right when the rules' queries are too expensive to run twice. Noticing that the active site is down uses up part of the two minutes, and the failover path is rarely exercised.
    probes: [delay, watchdog, partition, no-data, fingerprint]

  - id: consensus
    name: Exactly once, through consensus
    says: The servers elect a leader, which commits each page to a strongly consistent store before it calls, so that none goes out twice.
    unfit: In a network outage, the leader may not reach a majority, so it can't commit the page. No phone rings, just when you need it to.

probes:
  - id: partition
    ask: Two notifiers, the servers that send pages, can't reach each other. Both know of a firing alert. What should happen?
    right: Both of them page the on-call engineer.
    wrong:
      - text: The one with the lower ID pages, and the other doesn't.
        note: If the notifier with the lower ID is dead, no page goes out.
      - text: Whichever gets a lock in the database pages.
        note: The same failure may have cut off the database, and then neither one pages.
      - text: Both hold the page until they've compared logs.
        note: They can compare logs only once the network is back, so no one is paged during the outage.
    hint: Can either notifier tell whether the other is cut off or dead?
    because: Neither notifier can know whether the other has paged. A duplicate page is only annoying, while a missed one prolongs an outage.

  - id: delay
    ask: Metrics arrive 15 seconds late, and a rule runs every 15. Suppose this one fires after being true for {pendingSeconds} seconds. Grouping adds 5, and covering for a dead notifier 20. At worst, after how many seconds is the call placed?
    number: 55 + pendingSeconds
    unit: s
    hint: In the worst case, the problem shows up just after the rule has run.
    because: The metric is 15 seconds late, and waits 15 for the rule's next run. Adding {pendingSeconds}, 5 and 20 makes {answer} seconds before the phone rings.

  - id: watchdog
    ask: A bad configuration silently stops all notifiers from sending pages. How do you find out?
    right: A test alert fires all the time, and an outside service raises the alarm when it stops receiving that alert.
    wrong:
      - text: A rule fires when the rate of sent pages drops to zero.
        note: The broken notifiers would have to deliver that alert.
      - text: The notifiers check each other's health endpoints.
        note: The notifiers are all up and look healthy, although none can send.
      - text: An outside service pings each notifier's port.
        note: The notifiers are running, so their ports still answer.
    hint: The broken system can't report on itself.
    because: The test alert takes the same path as real ones, so whatever blocks real alerts also stops the test alert, and the outside service notices. That's a dead man's switch.

  # Only for interviews that have stopped at it.
  - id: cores
    ask: Say two sites each run all {rules} alert rules every 30 seconds, at 5 ms each. How many evaluations are running at once, in total?
    number: rules / 3000
    hint: Multiply the rate by the duration.
    because: That's {rules / 15} evaluations a second of 5 ms each, so only {answer} run at once. Running every rule twice is cheap.

  - id: no-data
    ask: A rule says "more than 1% of orders fail". The order service dies, and reports nothing. What does the rule do?
    right: It stays quiet, since it has no data to compare.
    wrong:
      - text: It fires, since all of the orders are now failing.
        note: The dead service reports no metrics, so the rule sees no failures.
      - text: It fires once its pending period has passed.
        note: That waiting period starts only once the rule sees failures, and the dead service reports none.
    hint: Who counts the failures?
    because: The dead service was the one that counted the failures, so the rule has nothing to evaluate. Alert on missing data too, and probe the service from outside.

  - id: fingerprint
    ask: Two replicas evaluate the same alert rule, and both report a problem. How do you recognize that it's the same one?
    right: By a fingerprint of the rule and its labels, which leaves out the replica's name.
    wrong:
      - text: The rule and the time at which it started to fire.
        note: The two replicas run the rule at different moments, so their times differ.
      - text: A UUID that the evaluator attaches to each new alert.
        note: Each replica would make a different UUID.
      - text: A hash of the message, with the measured value.
        note: The two replicas measure slightly different values, so their hashes differ.
    hint: What's the same in both reports?
    because: Both reports name the same rule and labels, such as the failing service. The replica's name and the timestamp differ between them, so a fingerprint that included either would make one problem look like two.

references:
  - title: "Alertmanager documentation: High Availability, on preferring a duplicate page to a missed one"
    url: https://github.com/prometheus/alertmanager/blob/main/docs/high_availability.md
