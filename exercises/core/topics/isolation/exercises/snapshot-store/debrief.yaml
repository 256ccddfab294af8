decisions:
  - title: Keep a version of each key for every commit that writes it
    explanation: >-
      This is multiversion concurrency control (MVCC): a snapshot is just the number of the last commit when the
      transaction began, and a read picks the newest version up to that number. Nothing is copied, and readers never
      block writers. Reading the latest version instead would give you read committed, where a report can see half of a
      transfer.
  - title: Buffer writes until the whole transaction is validated
    explanation: >-
      Writes stay private until `commit()` has checked every key, and then they all get the same commit number. There
      are no dirty reads, and an abort has nothing to undo. If the store checked and wrote key by key, a conflict on the
      second key would leave the first one written.
  - title: Detect conflicts by commit number, not by value
    explanation: >-
      Suppose that two transactions read a counter of 5, and both write 6. The value that the second wants to write is
      already there, but an increment would be lost, and a value can also change and then change back. The solution asks
      only whether the key has a version that is newer than the snapshot.
  - title: Track every read, including those that find nothing
    explanation: >-
      In write skew, the transactions write different keys, so only the read set reveals the conflict. A missing key
      belongs in that set too, because a transaction may act on its absence. Otherwise, two transactions could each see
      that the other's booking doesn't exist, and both book the same room.
followUps:
  - isolation-levels
  - optimistic-or-pessimistic
  - consistency-models/linearizable-or-serializable
