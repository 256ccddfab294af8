challenges:
  - { id: my-rank, kind: dive, defining: true, title: A player in the middle wants their rank, subject: Indexing, dive: exact-rank }

  - id: retried-result
    kind: race
    title: A game server reports a result again
    subject: Idempotency
    settles:
      duplicates:
        approaches:
          - id: same-transaction
            statements: [transaction, insert]
            recap: You record a result's ID in the transaction that adds its points.
        opening: A season has billions of results, and a game server may resend one a day later. What do you keep about each result, and where?
    tables: { ask: Which box holds the true total of each player's points? }
    words: { report: [score, result, ingest*, game server] }
    sameAs: { report: report a result }
    points: [4]
    hint: An atomic increment still runs twice. What remembers the result, and what if the server crashes between remembering it and adding the points?
    fix: Record the result's ID and add the points in one transaction or script, on a store that doesn't lose confirmed writes.
    drills:
      report: [isolation/lago-lost-credit, idempotency/top-up-exactly-once]
    cost: You keep a row for every result while it can still be retried, on the same shard as the player's score so that both commit together.

  - { id: freshness, kind: dive, title: The ranking and the scores disagree, subject: Derived data, dive: index-freshness }
