title: Live migration
topic: migrations
blanks:
  old: Where the data is, with its article, such as "the old database".
  new: Where it goes, with its article, such as "the new column".
  rows: How many rows there are.
  copyRate: Rows a second that you can copy.
  writes: Changes a second.
defaults:
  checkPercent: 1
vary:
  checkPercent: [2, 5]
opening: You have to get {rows} rows from {old} into {new}, while they change {writes} times a second. How do you get the two to agree, and then switch?
hint: There are the rows that exist, and the changes that happen while you copy. What carries each of them?

approaches:
  - id: change-log
    name: A backfill and change data capture
    says: I copy a snapshot, and replay the database's change log from that point. When the copy has caught up, I switch over.
    when: This is the default between databases. No writer has to change, and the log keeps the changes in order. The cutover needs a short pause, and the log has to be retained for as long as the copy takes.
    probes: [log-retention, cutover, way-back, sample-check, copy-pace, copy-resume]

  - id: dual-write
    name: Dual writes and a backfill
    says: I first make every write go to both places, then backfill the older rows, compare the two, and move the reads over.
    when: Right when both writes fit in one transaction, as with a new column. Across two stores, the copies can diverge, so you need versions and a repair job.
    probes: [backfill-race, backfill-time, verify, sample-check, copy-pace, copy-resume]

  - id: in-slices
    name: Moving one slice at a time
    says: "I move one small slice at a time: block its writes, copy it, verify it, and record that it now lives in the new place."
    when: Right when the data divides cleanly and a short pause is acceptable. Each step is small, but every access has to look up where its slice lives now.
    topic: sharded-sql
    probes: [slice-pause, stale-router, way-back, sample-check, copy-pace, copy-resume]

  - id: one-shot
    name: One big copy
    says: I run one bulk copy in a single transaction during the quietest hours, and deploy the new code as soon as it has finished.
    exposedBy: How long does that copy take, and what happens to the writes meanwhile?
    unfit: At {copyRate} rows a second, that takes {rows / copyRate / 3600} hours. Either writes are blocked for that long, or the copy misses them.

probes:
  - id: log-retention
    ask: Suppose you copy {rows} rows at {copyRate} a second, and only then replay the log, which grows by {writes} changes a second. How many hours of log do you need to keep, at least?
    number: rows / copyRate / 3600
    unit: hours
    hint: The replay starts at the position where the copy began.
    because: The replay needs every change since the copy began, so keep {answer} hours, plus a margin for a restart.

  - id: cutover
    ask: The new side replays the old side's changes, and stays a second behind. How do you switch the writes without losing any?
    right: Stop writes to the old side, wait for the replay to finish, and then switch.
    wrong:
      - text: Flip a feature flag for all servers at once, at the moment when the lag is lowest.
        note: Servers see the flag at different times, so for a while both sides take writes.
      - text: Shift the writes gradually, from 1% of the requests to all of them.
        note: Then one row is written on both sides, and the replay overwrites newer data.
      - text: Switch now, and let the replay deliver the rest afterward.
        note: A replayed old change can then overwrite a newer write.
    hint: At any moment, a row may have only one side that takes its writes.
    because: The pause lets the new side get every change before it takes over. The old side keeps refusing writes, so that a late write fails instead of getting lost.

  - id: way-back
    ask: An hour after the switch, you find a serious bug on the new side. What lets you go back without losing that hour?
    right: Reverse replication, which has been copying every change back to the old side since the cutover.
    wrong:
      - text: The old side was kept intact and read-only, as a fallback.
        note: The old side is intact, but it lacks the last hour's writes.
      - text: A snapshot was taken right before the switch, for point-in-time recovery.
        note: That snapshot doesn't have the last hour's writes.
      - text: The switch is behind a flag that can be flipped back at once.
        note: The flag sends the traffic back, but not the last hour's data.
    hint: Where are the last hour's writes?
    because: The old side then has the last hour's writes too, so going back loses nothing.

  - id: backfill-race
    ask: The backfill reads a row. A user then changes it, in the old and the new place. Then the backfill writes what it read. How do you prevent the damage?
    right: The backfill uses a conditional write, which skips a row if the new place already has a newer version.
    wrong:
      - text: The backfill reads from a consistent snapshot of the source.
        note: A snapshot makes the backfill's copy of the row even older.
      - text: The backfill uses idempotent upserts that are safe to repeat.
        note: Even an idempotent upsert overwrites the user's change with the older row.
      - text: The backfill finishes before the dual writes are turned on.
        note: Then a change to a row that's already copied never reaches the new place.
    hint: Which of the two writes should win, and how can the store tell?
    because: The backfill's copy is older than the user's change, so a write that's conditional on the version skips it. A deleted row has to leave its version behind, or the backfill would bring it back.

  - id: backfill-time
    ask: Suppose the backfill can do {copyRate} rows a second, but may run only during the eight quiet hours of each day. How many days do {rows} rows take?
    number: rows / copyRate / 28800
    unit: days
    hint: Work out how many rows one night covers.
    because: The backfill takes {answer} days, so it has to be able to stop and resume.

  - id: verify
    ask: The backfill is done, and writes go to both sides. What convinces you that it's safe to move the reads?
    right: Comparing the values in every row, and rechecking mismatches.
    wrong:
      - text: Equal row counts on both sides, taken at the same instant.
        note: A row with an outdated value still counts as one row.
      - text: A week in which the dual writes have logged no errors.
        note: A writer that you've overlooked never does dual writes, so it logs no errors.
      - text: A canary that serves 1% of the reads with a normal error rate and latency.
        note: A wrong value isn't an error. The canary would return it with a 200.
    hint: What would reveal a writer that you forgot?
    because: A wrong value causes no error, so you find it only by comparing. Check each mismatch again, since the row may just have been changing.

  - id: slice-pause
    ask: You have {rows} rows. Suppose a slice is copied at {copyRate} rows a second. Verifying a slice takes as long as copying it. A slice may be blocked for 4 seconds. How many slices do you need?
    number: rows / (copyRate * 2)
    hint: How many rows can you copy and verify within the pause?
    because: In 4 seconds, you can copy and verify {copyRate * 2} rows, so you need {answer} slices.

  - id: stale-router
    ask: A slice has moved, but one server still has the old routing cached, and writes to the old place. What prevents a lost write?
    right: The old place itself refuses writes for a slice that has moved.
    wrong:
      - text: The routing table is kept in a strongly consistent store.
        note: That server isn't reading the table. It's using its cache.
      - text: The move waits for one cache TTL before it unblocks the slice.
        note: A paused server can wake up after that wait, and still write to the old place.
      - text: Each server checks the routing again right before it writes.
        note: The slice can move between that check and the write.
    hint: Which of the two places is sure to see that write?
    because: Any server's routing can be out of date, so the old place has to check each write itself. The refused server then reloads its routing.

  - id: sample-check
    ask: One row in a million was copied wrongly, out of {rows}. You compare a sample of {checkPercent * 10}%, and fix what you find. How many bad rows remain?
    number: rows / 1000000 * (1 - checkPercent / 10)
    hint: The sample contains only its share of the bad rows.
    because: You fix only the bad rows that are in the sample, so about {answer} remain. Only a full comparison finds them all.

  - id: copy-pace
    ask: The copy slows down production at unpredictable times. How do you pace it?
    right: Throttle it adaptively, based on production's latency and replication lag.
    wrong:
      - text: At a fixed rate that passed a load test in staging.
        note: Production's load keeps changing, so at a busy moment that rate is too much.
      - text: In much larger transactions, which need fewer commits.
        note: Larger transactions hold their locks longer, and reach the replicas in bursts.
      - text: By the CPU utilization of the workers that do the copying.
        note: It's production that slows down, not the workers that copy.
    hint: What tells you how much headroom production has right now?
    because: The copy speeds up while production is healthy, and backs off as soon as latency or lag rises.

  - id: copy-resume
    ask: The copy crashes after two days. How does it find its place again?
    right: It resumes after the last primary key that it saved as a checkpoint.
    wrong:
      - text: It skips as many rows as it has copied, with OFFSET.
        note: Deleted rows shift the positions, and OFFSET has to read every row that it skips.
      - text: It goes on after the highest key on the new side.
        note: Live writes reach the new side too, so its highest key can be far ahead of the copy.
    hint: Which position is still valid after rows are added and deleted?
    because: A primary key marks the same place however the table changes. Rows after the checkpoint may be copied twice, so make copying a row idempotent.

references:
  - title: "GitHub: gh-ost, on following the binary log and throttling the copy"
    url: https://github.com/github/gh-ost
