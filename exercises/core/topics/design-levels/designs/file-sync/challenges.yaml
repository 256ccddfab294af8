challenges:
  - { id: small-edit, kind: dive, defining: true, title: A small edit to a large file, subject: Storage, dive: delta-sync }

  - id: two-laptops
    kind: race
    defining: true
    title: Two laptops save the same file
    subject: Races
    hint: Can the version change between your check and your write? And what does the winner hear when it retries?
    fix: Write only if the version is still the one that was edited, and record the request ID in the same transaction, so that the winner's retry succeeds.
    drills:
      save: [isolation/lago-lost-credit, idempotency/retry-finds-its-own-seat]
    cost: The loser gets a conflicted copy, which a person has to merge. You also have to remember each commit, so that a retry isn't mistaken for a conflict.

  - id: saved-version
    kind: incident
    title: The bytes are safe, but a database dies
    subject: Failover
    situation: One shard commits {saves} new versions a second when its primary dies for good. Replacing it takes {failover} s. The uploaded bytes survive, but a laptop that shows "Up to date" won't commit its version again.
    numbers: { saves: [300, 900], failover: [10, 15] }
    seconds: 40
    boxes:
      - { id: record, ask: Which box records that a file has a new version?, by: [database, cache, queue], words: [metadata, journal, version, file] }
    traffic:
      - { name: commit, does: writes, rate: saves, reaches: [record], goals: { errors: 0.01, kept: true } }
    incident: { box: record, fault: failover, seconds: failover }
    hint: Bytes that no version refers to are garbage. How many machines know about the version when you confirm it?
    cost: Every commit waits for another zone, which is little next to the upload. That shard's users can't save until the failover is over, so their laptops have to retry.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Laptops] --> api[Sync service] --> db[(MySQL metadata)] & files[(S3)]
        answers: { replication: asynchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Laptops] --> api[Commit Lambda] --> db[(DynamoDB metadata)]
            users --> files[(S3)]

  - { id: other-devices, kind: dive, title: Ten million devices wait for a change, subject: Real-time delivery, dive: real-time }
