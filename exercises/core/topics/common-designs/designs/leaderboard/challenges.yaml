challenges:
  - id: my-rank
    kind: load
    defining: true
    title: A player in the middle wants their rank
    subject: Indexing
    dive: exact-rank
    situation: Each second, {lookups} different players ask for their exact rank among {players}. Scores are spread between zero and a million, and a rank may be five seconds old. You can afford ten servers for the ranking.
    numbers: { lookups: [9000, 6000, 12000], players: [50000000, 20000000, 80000000] }
    seconds: 20
    boxes:
      - id: ranks
        ask: Which box works out a player's rank?
        by: [cache, database, server]
        needs: { what: a store or a service that keeps the ranking in memory, by: [database, cache], words: [memory, rank*, tree, fenwick, skip list, sorted set, histogram] }
        words: [sorted set, zset, redis, rank*]
        takes: { unit: entries, rate: 5000000, servers: 10 }
    choices:
      - id: lookup
        ask: How does it find the rank?
        options:
          - id: index
            label: It counts the higher scores in a covering B-tree index
            numbers: { entries: { times: [players, 0.5] } }
            means: A B-tree doesn't know how many entries precede a key, so an average lookup counts {entries}.
          - id: shards
            label: It counts the higher rows on all shards in parallel, by their sort key
            numbers: { entries: { times: [players, 0.5] } }
            means: The shards share the work, but together they still count {entries} entries for an average lookup.
          - id: histogram
            label: It adds up the higher rows of a table with a player count per score
            numbers: { entries: 500000 }
            means: An average lookup adds up half a million counts.
          - id: ranges
            label: It adds up player counts that are kept for nested ranges of scores
            words: [segment tree, fenwick]
            numbers: { entries: 1000 }
            means: With just two levels of 1,000 ranges, an average lookup adds up 1,000 counts. A deeper tree needs fewer.
          - id: sorted-set
            label: It looks up the player's position in a sorted set of all scores
            needs:
              ranks: { what: a box with sorted sets, by: [database, cache, server], unless: [postgres*, postgis, mysql, aurora, cassandra, scylla*, dynamodb, mongo*, elasticsearch] }
            words: [sorted set, zset, zrevrank]
            numbers: { entries: 100 }
            means: Each link of the skip list records how many players it skips, so a lookup visits at most about 100 entries.
    traffic:
      - { name: rank lookup, does: reads, rate: lookups, reaches: [ranks], work: { ranks: entries }, words: [player, leaderboard], goals: { errors: 0.01, p99: 0.1 } }
    because:
      servers: The run already uses all ten.
      local-copy: Each player asks for a different rank, and it's out of date after five seconds.
      fallback: Every player gets an exact rank.
    hint: An index finds a score quickly. What would it have to store to know how many players are above that score, without visiting them?
    cost: The ranking is a second structure that every result has to update, and that you have to rebuild if it's lost. One sorted set also has to fit on one server.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Players] --> api[API] --> db[(DynamoDB with an index on score)]
        answers: { ranks: db, lookup: shards }
      alternative:
        drawing: |
          flowchart LR
            users[Players] --> api[API] --> db[(PostgreSQL with counts by score range)]
        answers: { ranks: db, lookup: ranges }

  - id: retried-result
    kind: race
    title: A game server reports a result again
    subject: Idempotency
    replaces: [count-once]
    hint: An atomic increment still runs twice. What remembers the result, and what if the server crashes between remembering it and adding the points?
    fix: Record the result's ID and add the points in one transaction or script, on a store that doesn't lose confirmed writes.
    drills:
      report: [isolation/lago-lost-credit, idempotency/top-up-exactly-once]
    cost: You keep a row for every result while it can still be retried, on the same shard as the player's score so that both commit together.

  - id: failover
    kind: incident
    title: A machine dies in the season's last hour
    subject: Failover
    situation: You're acknowledging {results} results a second when the machine that records them dies for good. A failover takes {failover} s. Game servers don't resend what you've acknowledged, and prizes depend on every point.
    numbers: { results: [2000, 3000], failover: [10, 15] }
    seconds: 40
    boxes:
      - id: record
        ask: Which box has a result when you acknowledge it?
        by: [database, cache, queue]
        words: [result, score + table, score + db]
    traffic:
      - { name: result, does: writes, rate: results, reaches: [record], goals: { errors: 0.01, kept: true } }
    incident: { box: record, fault: failover, seconds: failover }
    hint: You can rebuild a ranking from the results. What would you rebuild the last second of results from?
    cost: Each result waits for a second zone, and game servers have to retry during the failover. If the ranking is in another store, it lags behind the scores.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Clients] --> api[Score API] --> redis[(Redis sorted set)]
        answers: { replication: asynchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Clients] --> api[Score API] --> log[[Kafka results]] --> worker[Worker] --> redis[(Redis sorted set)]
        answers: { replication: synchronous }

  - { id: freshness, kind: dive, title: The ranking and the scores disagree, subject: Derived data, dive: index-freshness }
