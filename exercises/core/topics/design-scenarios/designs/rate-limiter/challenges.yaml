challenges:
  - { id: flood, kind: dive, defining: true, title: One customer ignores every 429, subject: Hot keys, dive: rate-limits }

  - id: slow-counters
    kind: incident
    title: The counters slow down
    subject: Slow dependencies
    dive: rate-limits
    situation: At {calls} requests a second, a network fault makes every call to the shared counters take {slow} ms. The limit is for fairness, not for billing. While this lasts, the limiter may add up to 50 ms, but the API has to stay up.
    numbers: { calls: [200000, 300000], slow: [400, 300] }
    seconds: 30
    boxes:
      - { id: counters, ask: Which box has the count that all servers share?, by: [cache, database, server], needs: { what: a store or a service that keeps the counts in memory, by: [database, cache], words: [memory, count*, limit*, bucket, quota] }, words: [counter, redis, bucket, memcached], takes: { seconds: 0.0005 }, allows: { fallback: true } }
    traffic:
      - { name: call, does: reads, rate: calls, reaches: [counters], goals: { errors: 0.01, p99: 0.05 } }
    incident: { box: counters, fault: slow, seconds: { times: [slow], over: [1000] } }
    because:
      servers: The fault affects every shard.
      local-copy: Tokens in memory soon run out. If a server then counts on its own, that is a fallback.
      batch: A batch of tokens soon runs out, and the next one is just as slow.
    hint: How long does a request wait for the count, and what does the server decide without it?
    fix: Give the call to the counters a timeout well below 50 ms, and fail open, with a rough limit in each server's memory.
    cost: While you fail open, customers can exceed their limits, so each server needs a rough limit of its own. A limit that protects sign-in should fail closed instead.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Customers] --> api[API, fails open] -- timeout 1 s --> redis[(Redis)]
      alternative:
        drawing: |
          flowchart LR
            users[Customers] --> gate[API gateway, falls back to its own count] -- timeout 3 ms, circuit breaker --> cache[(Memcached)]

  - id: last-token
    kind: race
    title: Two servers want the last token
    subject: Races
    replaces: [atomic-update]
    sameAs: { tables: counters, admit: call }
    hint: What can the other server do between your read of the bucket and your write?
    fix: Check and take the token in one atomic step, such as a conditional update, a Redis script or INCR.
    drills:
      admit: [overload/last-slot-of-a-rate-limit]
    cost: The check runs inside the store, which serializes a customer's updates. A Redis script blocks its whole shard, so it has to stay short.

  - { id: bursts, kind: dive, title: A customer sends in bursts, subject: Overload, dive: limit-algorithm }
