title: Counts that you can bill
topic: stream-processing
defaults:
  checkpointSeconds: 30
  lateHours: 24
vary:
  checkpointSeconds: [20, 45]
  lateHours: [12, 36]
opening: Advertisers want their numbers within a minute, and an exact invoice. Clicks arrive twice, or a day late, and your workers crash. How do you count each click once?
hint: A quick number and a final number needn't come from the same place. What do you keep, so that you can count again?

approaches:
  - id: two-paths
    name: A stream for charts, and a batch for invoices
    says: I log the raw clicks. A stream job deduplicates and counts them by event time, and a batch job recounts them for the invoice.
    when: The default. The stream's state stays small, and bugs can be repaired. You maintain two computations.
    probes: [sink, ids, watermark, replayed, resent, midnight]

  - id: one-stream
    name: One stream with allowed lateness
    says: One stream job deduplicates by ID, and keeps its event-time windows open for late clicks. I keep the log to replay it.
    when: Right when you want one code path. It holds more than a day of IDs and windows as state.
    probes: [ids, sink, resent, replayed, watermark, midnight]

  - id: counters
    name: A counter for each ad
    says: The click service checks each ID in a cache, and atomically increments the ad's counter for that minute. Invoices add those up.
    unfit: A crash between the two writes loses a click or counts it twice. And with only sums, you have nothing to show an auditor.

probes:
  - id: sink
    ask: The job crashes, and replays from its checkpoint. How does it write to the reporting table, so that nothing counts twice?
    right: It overwrites the total for each ad and minute.
    wrong:
      - text: It atomically adds each batch to the ad's count.
        note: The replay adds those batches again.
      - text: It adds only clicks that aren't in its set of IDs.
        note: The set of IDs is also restored from the checkpoint, so the replayed clicks look new.
      - text: It commits its offset before each write.
        note: A crash after the commit and before the write would lose clicks.
    hint: The table isn't rolled back with the job.
    because: The replay computes the same total and writes it to the same row, so repeating the write changes nothing.

  - id: ids
    ask: Suppose the stream remembers each click's ID for {lateHours} hours, at 23,000 clicks a second and 40 bytes an entry. How many GB of state is that?
    number: 23000 * 3600 * lateHours * 40 / 1000000000
    unit: GB
    hint: The job can't know which clicks will be repeated, so it keeps every ID.
    because: That's {answer} GB of state to checkpoint and restore. If a batch job recounts for the invoice, the stream job can forget IDs much sooner.

  - id: watermark
    ask: A click from Monday 23:50 arrives on Tuesday at noon. What do you do with it?
    right: Add it to Monday, which stays open until a cutoff.
    wrong:
      - text: Add it to Tuesday, so published totals never change.
        note: Then a click could be billed in the wrong month, or after its campaign has ended.
      - text: Drop it, as the chart for Monday is already out.
        note: The invoice has to be exact, so that click has to count.
      - text: Publish nothing for Monday until it has arrived.
        note: Advertisers want their numbers within a minute.
    hint: On which day did the click happen, and when does a day's total become final?
    because: Count by event time, publish early numbers as provisional, and bill after a stated cutoff.

  - id: replayed
    ask: The job checkpoints every {checkpointSeconds} seconds, and crashes just before one. It's back a minute later. At 23,000 clicks a second, how many does it process for the second time?
    number: 23000 * checkpointSeconds
    hint: Clicks that arrived while it was down are new to it.
    because: The job processes {answer} clicks again. Exactly-once means that each click counts once, not that it's processed once.

  - id: resent
    ask: A phone sends the same click twice. What identifies the two as one?
    right: A signed ID that the ad server issued with the impression.
    wrong:
      - text: The sequence number of the idempotent producer.
        note: The producer gets two separate requests, so it gives them two sequence numbers.
      - text: The combination of the user's ID and the ad's ID.
        note: A user may see and click the same ad again next week.
      - text: A UUID that the click service assigns to it.
        note: The service would give the repeated request a different UUID.
    hint: The ID has to exist before the phone's first attempt.
    because: The impression's ID is the same on each retry, and its signature keeps clients from inventing more.

  - id: midnight
    ask: One impression is tapped at 23:59:59 and again at 00:00:01. You deduplicate within each day. What's billed?
    right: Two clicks, because each day sees only one.
    wrong:
      - text: One click, because both have the same ID.
        note: The taps fall on different days, so no check sees both.
      - text: One click, on whichever day is counted first.
        note: Each day is deduplicated by itself, so the second day doesn't know of the first tap.
      - text: No click, with each day deferring to the other.
        note: Neither day knows about the other's tap, so neither would defer.
    hint: Which records are compared with each other?
    because: Each day sees its tap as the first. So deduplicate over the impression's whole lifetime, and assign the click to a day afterward.

references:
  - title: "Kafka Streams documentation: Core Concepts, on event time, out-of-order records and exactly-once processing"
    url: https://kafka.apache.org/documentation/streams/core-concepts
