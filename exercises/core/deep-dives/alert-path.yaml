title: Alerts despite a slow store
topic: stream-processing
defaults:
  slowMinutes: 5
vary:
  slowMinutes: [10, 15]
opening: During an incident, everyone opens dashboards, and for {slowMinutes} minutes the store takes only 200,000 of your 500,000 samples a second. What happens to the rest, and how do alerts still fire within a minute?
hint: A buffer saves the samples. Where do the alert rules read from?

approaches:
  - id: stream
    name: Rules on the stream
    says: Samples go into a durable log. The store and the rule workers each read it at their own pace, so alerts don't need the store.
    when: This is the default. The rule workers are a second query engine to run, and rules that look far back still need the store.
    probes: [lag, groups, restart]

  - id: own-store
    name: A small store for alerts
    says: Samples go into a durable log, which also feeds a second, small store with the last hour's samples. Only alert rules may query it.
    when: Right when you want the same query language for alerts and dashboards. You ingest the samples twice.
    probes: [lag, groups, restart]

  - id: buffer
    name: A buffer alone
    says: Samples wait in a durable log until the store can take them, so none is lost. Alert rules query a read replica of the store.
    exposedBy: After {slowMinutes} minutes, how old is the newest sample that your rules can see?
    unfit: The store takes only 40% of the samples, so it and its replica fall {slowMinutes * 0.6} minutes behind. Your alerts would fire that late too.

probes:
  - id: lag
    ask: Suppose the store ingests in order, and slows to 40% of the arrival rate. After {slowMinutes} minutes, how many seconds old is its newest sample?
    number: slowMinutes * 36
    unit: s
    hint: How much has the store ingested in that time?
    because: In {slowMinutes * 60} seconds, the store gets through only {slowMinutes * 24} seconds of samples, so its newest one is {answer} seconds old.

  - id: groups
    ask: How do the store's writers and the alert path read the same Kafka topic?
    right: In two consumer groups, so each has its own offsets.
    wrong:
      - text: In one consumer group, so both stay at the same offset.
        note: Members of one group split the partitions, so each would see only some samples.
      - text: From separate partitions, with half for each of them.
        note: Each would get only half of the samples, and both need all of them.
      - text: In a chain, with the writers passing samples on.
        note: Alerts would then get each sample only after the slow store has taken it.
    hint: Both need every sample, each at its own pace.
    because: Each consumer group tracks its own position, so the store can lag while the alerts stay current.

  - id: restart
    ask: A server on the alert path restarts with empty memory. Its rules look back five minutes. Where does it start reading?
    right: It rewinds the log by a little more than five minutes, and replays from there.
    wrong:
      - text: At the last offset that it committed.
        note: Its rules need the five minutes before that offset, which were only in memory.
      - text: At the newest entry in each partition.
        note: With no earlier samples, its rules couldn't look back for the next five minutes.
      - text: At the oldest entry that the log still has.
        note: It would read hours of old samples before any new alert could fire.
    hint: Which samples did it have in memory?
    because: Rereading the last five minutes gives the rules their full window back within moments.

  # Only for interviews that have stopped at it.
  - id: drain
    ask: Suppose the store fell behind by 300,000 samples a second for {slowMinutes} minutes. Now it takes 600,000, while 500,000 arrive. How many minutes until it's current?
    number: slowMinutes * 3
    unit: minutes
    hint: Only the spare capacity drains the backlog.
    because: The store has only 100,000 a second to spare, so each minute of falling behind takes three to make up, or {answer} in all.

references:
  - title: "Apache Kafka documentation: Design, on the offsets of consumer groups"
    url: https://kafka.apache.org/documentation/#design
