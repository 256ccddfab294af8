challenges:
  - id: resent-click
    kind: race
    defining: true
    title: A click arrives twice
    subject: Idempotency
    replaces: [count-once]
    hint: Both the phone and the queue can repeat a click. What recognizes the repeat, and can a crash separate that record from the count?
    fix: Record the click's ID and raise the count in one transaction, and acknowledge the message only after the commit.
    drills:
      click: [kafka/offsets-and-producer-retries]
    cost: You store every ID for as long as its click can come again, which is 32 GB for one day. The IDs and the counts also have to commit together.

  - id: popular-ad
    kind: load
    title: One ad runs during the World Cup final
    subject: Hot keys
    dive: hot-writes
    situation: One ad gets {clicks} clicks a second for a whole evening. Its advertiser is watching the chart, so the counting has to keep up.
    numbers: { clicks: [7000, 5000, 9000] }
    seconds: 40
    boxes:
      - id: counts
        ask: Which box is the advertiser's chart read from?
        by: [database, cache]
        words: [olap, clickhouse, druid, pinot, aggregat*, count*]
        takes: { unit: updates, keyRate: 1000 }
        inMemory: { unit: updates, keyRate: 50000 }
        allows: { split: 100, batch: 10000 }
    choices:
      - id: counting
        ask: How does a click get into that box?
        options:
          - id: increment
            label: As an atomic increment of the ad's counter, sharded by ad
            numbers: { skew: 1, writes: 1 }
            means: Each click is one update of the ad's counter.
          - id: minute
            label: As an upsert of the row for its ad and minute, sharded by both
            numbers: { skew: 1, writes: 1 }
            means: The key changes every minute, but all of the ad's current clicks still share it.
          - id: sums
            label: As part of a sum that each worker writes every few seconds
            words: [pre aggregat*, tumbling]
            numbers: { skew: 1, writes: { times: [20], over: [clicks] } }
            means: Even 100 workers that each write every 5 s make only 20 updates a second for the ad.
          - id: rows
            label: As a row under its own ID, which the store sums later
            numbers: { skew: 0, writes: 1 }
            means: No two clicks share a key. This run doesn't check what the sums cost.
    traffic:
      - { name: click, does: writes, rate: clicks, hot: skew, reaches: [counts], work: { counts: writes }, words: [click, flink, aggregat*], goals: { errors: 0.01, rate: { times: [clicks, 0.9] } } }
    because:
      servers: One key lives on one shard, however many shards there are.
      fallback: A click that you skip is missing from the chart.
    hint: A queue absorbs a burst, but this load doesn't stop. Does the chart need one update for each click?
    cost: Pre-aggregation delays the chart by one interval, and a replay must not add a sum twice. With split counters or raw rows, every query has more to add up.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[Click API] --> kafka[[Kafka]] --> worker[Worker x50] --> db[(DynamoDB)]
        answers: { counting: minute }
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[Click API] --> stream[[Kinesis]] --> worker[Lambda] --> db[(DynamoDB, split into 20 keys)]
        answers: { counting: increment }

  - id: bad-deployment
    kind: incident
    title: A deployment breaks the counting
    subject: Durable messaging
    dive: click-counting
    situation: At {clicks} clicks a second, a bad deployment takes down the code that counts them for {outage} s. Charts may lag, but you have to keep accepting clicks, and each one is money.
    numbers: { clicks: [23000, 70000], outage: [20, 15] }
    boxes:
      - { id: counter, ask: Which box counts the clicks?, by: [server, database], words: [aggregat*, flink, count*, stream, spark] }
    traffic:
      - { name: click, does: writes, rate: clicks, reaches: [counter], goals: { errors: 0.01, kept: true } }
    incident: { box: counter, fault: down, seconds: outage }
    because:
      fallback: A click that you acknowledge and then skip is never billed.
    hint: Where is an acknowledged click while nothing is there to count it?
    cost: The log has to retain clicks for longer than your worst outage, and the consumers need spare capacity to catch up. They also see some clicks twice.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[Click API] --> channel[[Redis Pub/Sub]] --> worker[Counting worker] --> db[(ClickHouse)]
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[Click API] --> queue[[SQS]] --> worker[Counting Lambda] --> db[(DynamoDB)]

  - { id: invoice, kind: dive, title: A live chart and an exact invoice, subject: Derived data, dive: click-counting }
