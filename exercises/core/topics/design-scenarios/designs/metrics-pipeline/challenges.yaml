challenges:
  - id: dashboards
    kind: incident
    defining: true
    title: Everybody opens a dashboard
    subject: Slow dependencies
    settles:
      alert-path:
        approaches:
          - id: stream
            boxes: { samples: [queue, pub/sub] }
            recap: Your alert rules get their samples from a queue, without the dashboards' store.
          - id: own-store
            recap: Your alert rules get their samples from a store of their own.
    dive: alert-path
    situation: During an outage, hundreds of engineers open dashboards, and every call to the store behind them takes {slow} s. Charts may be late. But agents have to keep reporting, and your {checks} rule evaluations a second each need fresh samples before the next round, ten seconds later.
    numbers: { slow: [30, 20, 25], checks: [500, 1000, 800] }
    seconds: 60
    boxes:
      - id: store
        ask: Which box do dashboards read samples from?
        by: [database, object store, cache]
        words: [series, tsdb, mimir, prometheus, influxdb, metrics]
        takes: { seconds: 0.1 }
      - { id: rules, ask: Which box evaluates the alert rules?, by: [server], words: [rule, evaluator, flink, alert] }
      - { id: samples, ask: Which box do the rules get their samples from?, by: [database, cache, queue, pub/sub], words: [alert, recent, stream] }
    traffic:
      - { name: evaluate a rule, does: reads, rate: checks, from: rules, reaches: [samples], goals: { errors: 0.01, p99: 10 } }
      - { name: report, does: writes, rate: 1000, reaches: [store], fills: [samples], words: [agent, ingestion, collector], goals: { errors: 0.01, p99: 1 } }
    incident: { box: store, fault: slow, seconds: slow }
    rulesOut: [local-copy]
    because:
      servers: New shards would first have to copy data from the overloaded ones.
      fallback: A rule that assumes a value either misses the outage or pages everyone.
      local-copy: A cached result doesn't have the samples that show the outage.
    harms:
      evaluate a rule:
        errors: { name: Alert rules evaluated, harm: "When everybody opens a dashboard, too many alert rules go unchecked." }
        p99: { name: Time to evaluate a rule (p99), harm: "When everybody opens a dashboard, alerts come late." }
      report:
        errors: { name: Agents' reports accepted, harm: "When everybody opens a dashboard, too many of the agents' reports fail." }
        p99: { name: Time for a report (p99), harm: "When everybody opens a dashboard, agents wait too long to report." }
    points: [5]
    hint: An urgent rule only needs the last few minutes. Where else are those samples, or where could they be?
    fix: Put a log behind ingestion, and give the alert rules a consumer of their own, so that their samples never wait for the dashboards' store.
    practice: { topic: circuit-breaker, question: slow-or-dead }
    cost: You run a second query engine or a second store, and an alert can disagree with its chart. Rules that look back for days still depend on the main store.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            agents[Clients] --> api[Ingestion service] --> log[[Kafka]] --> writer[Worker] --> db[(Time series database)]
            rules[Rule service] -- timeout 5 s, circuit breaker --> db
        answers: { samples: db }
      alternative:
        drawing: |
          flowchart LR
            agents[Clients] --> api[Ingestion service] --> log[[Kafka]]
            log --> writer[Storage worker] --> db[(Time series database)]
            log --> window[Window worker] --> recent[(Redis with recent samples)]
            rules[Rule service] --> recent

  - { id: series, kind: dive, defining: true, title: Five million series and growing, subject: Storage, dive: time-series }

  - { id: silent-evaluator, kind: dive, title: An evaluator goes silent, subject: Leases, dive: leases }
