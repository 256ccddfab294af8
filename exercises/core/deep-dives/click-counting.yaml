title: Counts that you can bill
topic: stream-processing
defaults:
  checkpointSeconds: 30
  lateHours: 24
vary:
  checkpointSeconds: [20, 45]
  lateHours: [12, 36]
opening: Advertisers want their numbers within a minute, and an exact invoice. Clicks arrive twice, or a day late, and your workers crash. How do you count each click once?
hint: Do the quick number and the final one have to come from the same place?

approaches:
  - id: two-paths
    name: A stream for charts, and a batch for invoices
    says: I log the raw clicks. A stream job deduplicates and counts them by event time, and a batch job recounts them for the invoice.
    when: This is the default. The stream's state stays small, and the recount repairs the stream's mistakes. You maintain two computations.
    probes: [sink, ids, watermark, resent, midnight, recount]

  - id: one-stream
    name: One stream with allowed lateness
    says: One stream job deduplicates by ID, and keeps its event-time windows open for late clicks. I keep the raw clicks for replays.
    when: Right when you want one code path. The job has to keep more than a day of click IDs and open windows in its state.
    probes: [ids, sink, resent, watermark, midnight, recount]

  - id: counters
    name: A counter for each ad
    says: The click service checks each ID in a cache, and atomically increments the ad's counter for that minute. Invoices add those up.
    exposedBy: The service crashes between recording an ID and incrementing the counter. What does the invoice say?
    unfit: A crash between recording the ID and incrementing loses a click or counts it twice. And since you keep only the totals, you can't recount.

  - id: increment-each
    name: An increment for each event
    says: Clicks go into Kafka, and workers increment the ad's row for each one, and commit their offsets afterward so that none is lost.
    exposedBy: A worker crashes after its increments, and before it commits the offset. What does the next worker do?
    unfit: It reads the same clicks again, and counts them twice. A click that arrives twice is billed twice, too.

probes:
  - id: sink
    ask: The job that counts clicks crashes, and replays from its checkpoint. How does it write to the reporting table, so that nothing counts twice?
    right: It upserts the full total for each ad and minute, instead of incrementing the count.
    wrong:
      - text: It atomically adds each batch to the ad's count.
        note: The table already has the batches from before the crash, and the replay adds them again.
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
    hint: The job can't know which clicks will be repeated.
    because: The job has to keep all {23000 * 3600 * lateHours} IDs from that time, and at 40 bytes each, that's {answer} GB.

  - id: watermark
    ask: A click from Monday 23:50 arrives on Tuesday at noon. What do you do with it?
    right: Count it by its event time, so it goes to Monday, whose totals stay open for late clicks until a cutoff.
    wrong:
      - text: Add it to Tuesday, so published totals never change.
        note: Then a click could be billed in the wrong month, or after its campaign has ended.
      - text: Drop it, as the chart for Monday is already out.
        note: The advertiser owes you for that click, and it would be missing from the invoice.
      - text: Publish nothing for Monday until it has arrived.
        note: You can't know that a late click is coming, so every day's numbers would have to wait.
    hint: When is a day's total final?
    because: The click belongs to the day when it happened. So publish Monday's numbers as provisional, and bill only after the cutoff for late clicks.

  - id: recount
    ask: A bug in the fraud filter let bot clicks through for three days, and some are on invoices already. How do you correct the counts?
    right: Recount from the raw clicks, and credit the difference.
    wrong:
      - { text: Subtract the usual share of bots from the totals of those days., note: "Bots went after some ads and not others, so an average would bill most advertisers wrongly." }
      - { text: "Replay those days into the running job, which has the fixed filter.", note: "The job drops the replayed clicks as late or duplicate, and nothing subtracts the bots' clicks." }
      - { text: Run the fixed filter over the counts that you have for each minute., note: "A count doesn't say who clicked, so the filter can't find the bots in it." }
    hint: Which data still says who clicked?
    because: Keep the raw events for as long as a bill can be disputed. An invoice that was sent stays as it is, and the correction is an entry of its own.

  # Only for interviews that have stopped at it.
  - id: replayed
    ask: The job checkpoints every {checkpointSeconds} seconds, and crashes just before one. It's back a minute later. At 23,000 clicks a second, how many does it process for the second time?
    number: 23000 * checkpointSeconds
    hint: Clicks that arrived while it was down are new to it.
    because: The job goes back to its last checkpoint, so it repeats {checkpointSeconds} seconds of clicks, which is {answer}.

  - id: resent
    ask: A phone sends the same click twice. What identifies the two as one?
    right: A signed ID that the ad server issued with the impression.
    wrong:
      - text: The sequence number of the idempotent producer.
        note: Your server publishes each of the two requests as a new message, so they get different sequence numbers.
      - text: The combination of the user's ID and the ad's ID.
        note: A user may really click the same ad again next week, and you'd drop that as a repeat.
      - text: A UUID that the click service assigns to it.
        note: The service would give the repeated request a different UUID.
    hint: The ID has to exist before the phone's first attempt.
    because: The phone got that ID when the ad was shown, so both copies carry it. The signature keeps clients from inventing IDs.

  - id: midnight
    ask: A user taps the same ad impression at 23:59:59 and again at 00:00:01. You deduplicate by its ID within each day. What's billed?
    right: Two clicks are billed, because the taps fall into different deduplication windows.
    wrong:
      - text: One click, because both have the same ID.
        note: The taps fall on different days, so no check sees both.
      - text: One click, on whichever day is counted first.
        note: Each day is deduplicated by itself, so the second day doesn't know of the first tap.
      - text: No click, with each day deferring to the other.
        note: Neither day knows about the other's tap, so neither would defer.
    hint: Which records are compared with each other?
    because: Neither day's check sees the other tap. So deduplicate across days first, and assign the click to a day afterward.

references:
  - title: "Kafka Streams documentation: Core Concepts, on event time, out-of-order records and exactly-once processing"
    url: https://kafka.apache.org/documentation/streams/core-concepts
