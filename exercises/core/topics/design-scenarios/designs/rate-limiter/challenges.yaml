challenges:
  - { id: flood, kind: dive, defining: true, title: One customer ignores every 429, subject: Hot keys, dive: rate-limits }

  - id: last-token
    kind: race
    title: Two servers want the last token
    subject: Races
    tables: { ask: Which box counts the requests of each customer?, by: [cache, database] }
    words: { admit: [limit*, check], tables: [count*, bucket, token] }
    sameAs: { admit: check a request against its limit }
    points: [6]
    hint: What can the other server do between your read of the bucket and your write?
    fix: Check and take the token in one atomic step, such as a conditional update, a Redis script or INCR.
    drills:
      admit: [overload/last-slot-of-a-rate-limit]
    cost: The check runs inside the store, which serializes a customer's updates. A Redis script blocks its whole shard, so it has to stay short.

  - { id: bursts, kind: dive, title: A customer sends in bursts, subject: Overload, dive: limit-algorithm }
