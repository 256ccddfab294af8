decisions:
  - title: Check the version and append in one atomic step
    explanation: >-
      Nothing waits between the version check and the writes, because two writers could otherwise both pass the check
      and spend the same balance. A single sync then covers all events of the append. With one sync per event, a crash
      could leave half of a command in the stream.
  - title: Decide again after a conflict
    explanation: >-
      A conflict means that the command was decided on a stale state, so `handle()` reloads the stream and runs the
      business logic again. Appending the same events with a newer version would defeat optimistic concurrency control.
      For example, two redemptions of 70 would both succeed on a card that holds 100.
  - title: Upcast on read, and never rewrite an event
    explanation: >-
      The solution converts an old event one format at a time whenever it's read, so the business logic only has to know
      the current format. Saving the converted event would destroy whatever that format leaves out, which a later
      release may need.
  - title: Treat snapshots as a cache that belongs to one release
    explanation: >-
      The events are the source of truth, so a snapshot needs no sync of its own, and losing one only costs a replay.
      Each snapshot records the release that computed it, and other releases ignore it. Otherwise, a bug in `evolve`
      would live on in the snapshots after you had fixed it.
followUps:
  - explain-event-sourcing
  - forget-me
  - cqrs/explain-cqrs
