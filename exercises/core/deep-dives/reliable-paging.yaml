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
        note: And if that one is dead?
      - text: Whichever gets a lock in the database pages.
        note: The database may be behind the same failure.
      - text: Both hold the page until they've compared logs.
        note: That's when the outage is over.
    hint: Can either tell a partition from a crash?
    because: A duplicate costs some sleep, and a missed page costs an outage. Choose availability.

  - id: delay
    ask: Metrics arrive 15 seconds late, and a rule runs every 15. It fires after being true for {pendingSeconds} seconds. Grouping adds 5, and covering for a dead notifier 20. At worst, after how many seconds is the call placed?
    number: 55 + pendingSeconds
    unit: s
    hint: The problem can show up just after a run.
    because: It takes {answer} of your 120 seconds. Each defense against noise comes out of that budget.

  - id: watchdog
    ask: A bad configuration silently stops all notifiers from sending. How do you find out?
    right: An outside service stops receiving a test alert that always fires.
    wrong:
      - text: A rule fires when the rate of sent pages drops to zero.
        note: Who delivers that alert?
      - text: The notifiers check each other's health endpoints.
        note: They're all up, and none can send.
      - text: An outside service pings each notifier's port.
        note: The ports answer.
    hint: The broken system can't report on itself.
    because: That's a dead man's switch. It tests the whole path, and treats silence as failure.

  - id: cores
    ask: Say two sites each run all {rules} rules every 30 seconds, at 5 ms each. How many evaluations are running at once, in total?
    number: rules / 3000
    hint: Multiply the rate by the duration.
    because: Only {answer}. Running everything twice is cheap next to one missed outage.

  - id: no-data
    ask: A rule says "more than 1% of orders fail". The order service dies, and reports nothing. What does the rule do?
    right: It stays quiet, since it has no data to compare.
    wrong:
      - text: It fires, since all of the orders are now failing.
        note: Which metric says so?
      - text: It fires once its pending period has passed.
        note: That period starts when the condition is true.
      - text: It flaps between firing and resolved.
        note: What would make it fire at all?
    hint: Who counts the failures?
    because: Alert on missing data too, and probe the service from outside.

  - id: fingerprint
    ask: Two evaluators report the same problem. By what does a notifier recognize that?
    right: The rule and its labels, without the replica's name.
    wrong:
      - text: The rule and the time at which it started to fire.
        note: The two run at different moments.
      - text: A UUID that the evaluator attaches to each new alert.
        note: Each makes its own.
      - text: A hash of the message, with the measured value.
        note: They measure slightly different values.
    hint: What's the same on both?
    because: An alert's identity is what it's about, not who saw it or when.
