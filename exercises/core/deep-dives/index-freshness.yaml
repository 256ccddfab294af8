title: Keeping an index fresh
topic: search-and-location
blanks:
  record: What is written, such as "post".
  index: The derived copy, such as "search index".
  rate: Changes a second.
  records: How many the index holds.
  freshSeconds: How soon a change has to show.
defaults:
  record: record
  index: search index
  rate: 2000
  records: 200000000
  freshSeconds: 10
  outageMinutes: 30
  rebuildRate: 20000
vary:
  outageMinutes: [10, 15, 45]
opening: A {record} is saved, and has to show in the {index} within {freshSeconds} seconds. How does it get there, even if the {index} was down at that moment?
hint: What remembers that the {index} still needs the change?

approaches:
  - id: change-log
    name: Change data capture or an outbox
    says: Each commit also leaves a durable event, in the database's log or an outbox table. A consumer applies the events to the {index}.
    when: This is the usual choice, because nothing is lost, and a write doesn't wait for the derived copy. You run a pipeline, and have to watch its lag and keep each record's changes in order.
    topic: messaging
    probes: [catch-up, out-of-order, rebuild, bulk-lag, measure-lag, bad-record]

  - id: poll
    name: Polling for changed rows
    says: A job regularly asks the source for everything that has been modified since its last run, and updates the {index}.
    when: Right for modest rates, or a source without a change log. It needs no new infrastructure, but misses deletes and slow commits unless you plan for them.
    probes: [missed-row, deleted-row, catch-up, bulk-lag, measure-lag, bad-record]

  - id: rebuild-delta
    name: Periodic rebuilds with a small live layer
    says: I rebuild the whole {index} on a schedule. Recent changes go into a small second index, the live layer, and queries merge the two.
    when: Right when the main index is expensive to update in place. Each rebuild repairs any differences from the source, but queries have to merge two indexes.
    probes: [rebuild-time, hide-deleted, drop-delta, bulk-lag, measure-lag, bad-record]

  - id: dual-write
    name: Dual writes
    says: The service writes to the source and then to the {index} in the same request, and retries if the second write fails.
    exposedBy: The server crashes between the two writes. What happens to that {record}?
    unfit: If the server crashes between the two writes, nothing is left to retry the second, so that {record} never reaches the {index}.
    topic: messaging

  - id: write-then-publish
    name: Writing, then publishing an event
    says: The service commits the {record}, and then publishes an event to Kafka. A consumer applies those events to the {index}.
    exposedBy: The server crashes after the commit, just before it publishes the event. What happens to that {record}?
    unfit: That's a dual write. The {record} is saved, but no event exists and nothing is left to retry it, so it never reaches the {index}.
    topic: messaging

probes:
  - id: catch-up
    ask: The {index} is down for {outageMinutes} minutes, while {rate} changes a second keep coming. Afterward, you can apply {rate * 1.2} a second, in order. How many minutes until it's current again?
    number: outageMinutes * 5
    unit: minutes
    hint: Only the spare capacity works off the backlog.
    because: You have only {rate * 0.2} changes a second to spare, so each minute of the outage takes five to make up, or {answer} in all.

  - id: out-of-order
    ask: One {record} is changed twice in a row. Because of a retry, the first change reaches the {index} last. How do you keep it from winning?
    right: Send the source's version along, and have the {index} refuse older ones.
    wrong:
      - text: Make each update an idempotent upsert, keyed by the {record}'s ID.
        note: The late upsert would still overwrite the newer contents with the older ones.
      - text: Stamp each update with the consumer's clock, and let the last write win.
        note: The retry runs later, so the older change gets the later timestamp.
      - text: Deduplicate the events by their ID before they're applied.
        note: The two changes have different IDs, so both are applied, still in the wrong order.
    hint: Who knows the true order of the two changes?
    because: The late change carries a lower version than the one that the {index} already has, so it's ignored.

  - id: rebuild
    ask: You have to build a new {index} from scratch, while writes go on. The change log keeps only the last week. What are the steps?
    right: Record the change log's position, backfill from a snapshot, replay the log from that position, and then switch the queries over.
    wrong:
      - text: Copy everything, then follow the log from its newest entry, and switch.
        note: You'd miss changes that were made during the copy to rows that you had already copied.
      - text: Switch first, follow the log from there, and then copy all the old data in.
        note: Queries see an almost empty index for the whole copy.
      - text: Replay the log from its oldest retained entry, and switch.
        note: The log covers a week, so you'd miss everything older.
    hint: The copy takes hours, and rows change behind it.
    because: The replay brings in whatever changed during the copy, so the new {index} misses nothing.

  - id: missed-row
    ask: A job polls for rows whose modification time is after the newest one that it has seen. Now and then, it misses a change, even with perfect clocks. Why?
    right: A transaction got its timestamp early, and committed after the job had passed it.
    wrong:
      - text: The index on the modification time is updated asynchronously, after the commit.
        note: A relational database updates its indexes in the same transaction as the row, so they never lag.
      - text: The row was changed twice between runs, so the job saw only one change.
        note: The job would still have seen the row's latest state, which is all that it needs.
      - text: The job's snapshot blocks the writer, which then rolls back.
        note: A snapshot read blocks no writer, and a rollback leaves no change to miss.
    hint: When does a changed row become visible?
    because: The row becomes visible only at the commit, and by then the job is asking for later timestamps. So have each run start a few minutes before the newest timestamp that the job has seen.

  - id: deleted-row
    ask: A job polls the source for rows with a recent modification time. How does it find out that one was deleted?
    right: It can't, unless you use soft deletes, which leave the row in place with a deleted flag.
    wrong:
      - text: The delete updates the modification time, like any change.
        note: The row is gone, and its modification time with it.
      - text: The job sees the gap in the sequence of primary keys.
        note: Unchanged rows are missing from the job's results too, so a gap doesn't mean a delete.
      - text: A read at repeatable read still returns the deleted row.
        note: Only a transaction that began before the delete still sees the row, and it looks unchanged there.
    hint: What does the job's query return for a row that's gone?
    because: A query can only return rows that exist. So mark a row as deleted, and remove it only after the job has seen the mark.

  - id: rebuild-time
    ask: A rebuild reads a snapshot of {records} entries at {rebuildRate} a second, and the next starts as soon as it ends. A small live layer holds what the serving index lacks. At {rate} changes a second, how many does it hold at most?
    number: records / rebuildRate * 2 * rate
    hint: How old is an index's snapshot just before it's replaced?
    because: An index takes {records / rebuildRate} seconds to build, and then serves queries for just as long, while the next one is built. The live layer holds the changes from both periods, which is {answer}.

  - id: hide-deleted
    ask: Queries merge an immutable main {index} with a small live layer of recent changes. An entry in the main one has to go right now. What do you do?
    right: Add a tombstone for that entry to the live layer.
    wrong:
      - text: Remove it from the live layer, which takes precedence in the merge.
        note: Then the live layer says nothing about the entry, and the main index still returns it.
      - text: Purge it from the result cache on every server.
        note: The next query would find the entry in the main index again.
      - text: Start a rebuild at once, with a higher priority.
        note: Queries would keep returning the entry until that rebuild ends.
    hint: How could the live layer overrule the main one?
    because: A tombstone is a record that says "this entry is deleted", and queries filter their results by it.

  - id: drop-delta
    ask: A live layer holds recent changes, while the main {index} is rebuilt from a snapshot. When that's done, what can you drop from the live layer?
    right: The changes from before the rebuild's snapshot was taken.
    wrong:
      - text: The changes from before the moment when the rebuild finished.
        note: The new index lacks what changed while it was being built.
      - text: All of it, in the same atomic step as the switch.
        note: The new index lacks every change that was made during its build.
      - text: The entries whose IDs also occur in the new one.
        note: The new index may have an older version of those entries, so you'd lose their latest changes.
    hint: Which changes does the new main index contain?
    because: The new index contains the data as of its snapshot, and nothing later. So the live layer has to keep every change since then.

  - id: bulk-lag
    ask: A bulk edit makes {rate * outageMinutes * 60} changes at once. You can apply {rate * 4} a second, in order. How many seconds does the next ordinary change wait?
    number: outageMinutes * 15
    unit: s
    hint: The whole bulk edit is ahead of it.
    because: The change is behind the whole bulk edit, so it waits {answer} seconds. Give bulk edits their own queue.

  - id: measure-lag
    ask: How do you know that changes really reach the {index} in time?
    right: Run a canary that keeps updating a test record and querying for it.
    wrong:
      - text: Track the delay of each change as it's applied.
        note: If the pipeline is stuck, no change is applied, and you measure nothing.
      - text: Compare the number of records on the two sides.
        note: A missed update doesn't change the number of records.
      - text: Alert on the error rate of the writes that feed it.
        note: A stuck job writes nothing, so it has no errors.
    hint: A stalled pipeline reports no errors.
    because: The time until that record's change shows up in a query is your real delay. If the change never shows up, the pipeline has stopped.

  - id: bad-record
    ask: The {index} rejects one malformed {record} every time, and everything behind it waits. What do you do?
    right: Move it to a dead-letter queue and raise an alert, so that the other changes can go on.
    wrong:
      - text: Keep retrying with backoff, so the order is preserved.
        note: That {record} will never succeed, so everything behind it would wait forever.
      - text: Skip ahead to the newest change, and continue there.
        note: That loses all the good changes in between.
      - text: Restart the job from its last checkpoint.
        note: After the restart, the job would get stuck on the same record again.
    hint: Will another attempt ever succeed?
    because: Retrying can't fix a malformed record, so move it out of the way, and index it after you've fixed the cause.

references:
  - title: "Debezium documentation: Outbox Event Router"
    url: https://debezium.io/documentation/reference/stable/transformations/outbox-event-router.html
