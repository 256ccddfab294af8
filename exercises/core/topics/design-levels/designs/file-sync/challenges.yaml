challenges:
  - { id: small-edit, kind: dive, defining: true, title: A small edit to a large file, subject: Storage, dive: delta-sync }

  - id: two-laptops
    kind: race
    defining: true
    title: Two laptops save the same file
    subject: Races
    settles:
      concurrent-edits:
        approaches:
          - id: versions
            recap: You accept only one of two saves of the same version, and the other laptop gets a conflict.
    tables: { ask: Which box keeps each file's current version? }
    words: { save: [commit, metadata, sync, file], tables: [metadata] }
    sameAs: { save: commit an edited file }
    points: [6]
    hint: Can the version change between your check and your write? And what does the winner hear when it retries?
    fix: Write only if the version is still the one that was edited, and record the request ID in the same transaction, so that the winner's retry succeeds.
    drills:
      save: [isolation/lago-lost-credit, idempotency/retry-finds-its-own-seat]
    cost: The loser gets a conflicted copy, which a person has to merge. You also have to remember each commit, so that a retry isn't mistaken for a conflict.

  - { id: other-devices, kind: dive, title: Ten million devices wait for a change, subject: Real-time delivery, dive: real-time }
