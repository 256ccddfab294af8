title: Distributed rate limits
topic: overload
blanks:
  client: Who is limited, such as "customer".
  limit: Requests that each may make in one period.
  servers: How many servers enforce it.
defaults:
  client: customer
  limit: 1000
  servers: 20
  period: second
  floodRate: 5000
  requests: requests
  batchTokens: 4
vary:
  batchTokens: [3, 6, 8]
opening: Each {client} may have {limit} {requests} a {period}, and those can go through any of {servers} servers. How do the servers enforce one limit together?
hint: Either the count lives in one place, or each server has a part. What does each cost?

approaches:
  - id: central
    name: A shared counter
    says: Every server checks a counter or token bucket for that {client} in a shared in-memory store, once for each request.
    when: This is the default. It's accurate and simple, but adds a round trip to each request, and you have to decide what happens when the store is down.
    needs: [cache, database]
    probes: [flood-load, counter-race, store-down, held-tokens]

  - id: local-sync
    name: Local counts, synchronized in batches
    says: Each server decides from its own memory, and syncs its counts with a shared store in the background, several times a second.
    when: Right when latency matters more than precision. No request waits for the store, but a burst can exceed the limit until the next sync.
    probes: [overshoot, lease-tokens, store-down]

  - id: batches
    name: Tokens reserved in batches
    says: Each server takes a few tokens at a time from a shared bucket, and spends them from its own memory before it asks again.
    when: Right for high limits and heavy traffic. The long-run rate is exact, but a burst can exceed the limit by the tokens that servers already hold.
    needs: [cache, database]
    probes: [held-tokens, counter-race, store-down, flood-load]

  - id: owner
    name: One owner for each key
    says: I route everything for one {client} to the same server by consistent hashing, so that server can count in its own memory.
    when: Right when you control the routing. It's exact without a round trip, but a busy {client} loads one server, and counts are lost when another server takes over.
    topic: load-balancing
    probes: [window-edge, owner-moves, owner-hot]

  - id: divide
    name: A fixed share for each server
    says: I divide the limit by the number of servers. Each one enforces its own share in memory, so they never have to coordinate.
    exposedBy: All of one {client}'s traffic goes through two servers. How much of its limit does it get?
    unfit: Each server's share is only {limit / servers} a {period}. A {client} whose traffic goes through just a few servers is throttled far below its limit.

  - id: read-then-write
    name: Reading, then writing a counter
    says: Each server reads the counter from Redis, compares it with the limit, and writes it back plus one if there's room left.
    exposedBy: Ten servers read the counter at the same moment. What does it say after they have all written?
    unfit: They all read the same value and write the same result, so ten {requests} count as one. The limit leaks most during a burst.

probes:
  - id: flood-load
    ask: Take a store with 10 shards, keyed by {client}, which share {floodRate * 4} checks a second evenly. Then another {floodRate} a second arrive for a single {client}, and you reject nearly all of those. How many checks a second does the busiest shard get?
    number: floodRate * 1.4
    unit: /s
    hint: A rejected request needs a check too. Where do that {client}'s checks go?
    because: The whole flood lands on one shard, on top of its usual {floodRate * 0.4}, which makes {answer}. To protect that shard, servers can remember a rejection for a moment, and reject further requests without asking.

  - id: counter-race
    ask: Each server reads a token bucket from a shared store, computes the refill and writes the new count back. Under load, too many {requests} get through. What's the fix?
    right: Run the read, the refill and the write as one atomic script inside the store, such as a Lua script in Redis.
    wrong:
      - text: Pipeline the read and the write in a single round trip.
        note: You need the read's result before you can write, and another server can still get in between.
      - text: Use a store that runs its commands on a single thread.
        note: Each command is atomic. Another server's commands still run between yours.
      - text: Read from the primary, and replicate synchronously.
        note: Two servers can still both read "one token left" before either writes.
    hint: Two servers read "one token left" at the same moment.
    because: Two servers can both read the last token, and both spend it. The store runs a script atomically, so nothing can come between its read and its write.

  - id: store-down
    ask: The store with the shared counts hangs. The limiter must not take the service down, or leave it unprotected. What do the servers do?
    right: Time out quickly, and fall back to an approximate limit in local memory.
    wrong:
      - text: Retry with exponential backoff until the store answers again.
        note: Every request waits for that, so the limiter has become the outage.
      - text: Time out quickly, and reject every request until the store is back again.
        note: Then the limiter has taken the whole service down.
      - text: Fail open, once the standard 30-second timeout has passed.
        note: Each request hangs for 30 seconds first, and then nothing is limited.
    hint: How long does a request wait, and what still limits a flood?
    because: A short timeout keeps requests from hanging on the store. The local limit is imprecise, but it still stops a flood.

  - id: overshoot
    ask: A {client} has used nothing so far. Right after a sync, it floods all {servers} servers at once. Each server admits whatever it believes is left of the {limit}. At worst, how many get through before the next sync?
    number: limit * servers
    hint: What does each server know about the others until then?
    because: Until the next sync, each server believes that all {limit} are left, so {answer} get through.

  - id: lease-tokens
    ask: Servers count locally and sync afterward, so they can overshoot the limit. You need a hard bound, still without a round trip for most requests. What do you change?
    right: Each server reserves a batch of tokens from the shared bucket before it spends them.
    wrong:
      - text: Servers gossip their counts to each other, instead of using the store.
        note: The servers would still learn of each other's spending only afterward.
      - text: Servers keep the count in a CRDT that merges all increments.
        note: By the time the counts merge, the extra requests have already been admitted.
      - text: Servers use a local sliding-window log, which is exact.
        note: That log sees only one server's requests, so together they still overshoot.
    hint: Reporting what you've spent comes too late.
    because: Each token is handed to one server before it's spent, so the total can't pass the limit. The cost is that unused tokens on one server can throttle a {client} early.

  - id: window-edge
    ask: A server counts in fixed windows, and resets the count at the start of each {period}. With a limit of {limit}, what's the most that can get through within any span of one {period}?
    number: limit * 2
    hint: The span doesn't have to line up with a window.
    because: A full allowance at the end of one window and another at the start of the next make {answer}. A sliding window closes that gap.

  - id: owner-moves
    ask: A hash ring gives each {client} an owner, one of {servers} servers, which keeps its count in memory. You add a server. What happens to the limits?
    right: A small share of {client}s start over with a fresh allowance.
    wrong:
      - text: Nearly all {client}s start over with a fresh allowance.
        note: On a ring, the new server takes over only its own share, so most {client}s keep their owner.
      - text: All {client}s keep their counts, which move with the ring.
        note: The ring only reroutes requests. The counts stay behind in the old owner's memory.
      - text: A small share of {client}s are blocked until their counts are rebuilt.
        note: The new owner has no count for those {client}s, so it starts from zero.
    hint: Which keys move, and what does their new owner know?
    because: About one {client} in {servers + 1} moves to the new server, which counts from zero. So such a {client} may briefly get twice its limit, which is usually acceptable.

  - id: owner-hot
    ask: All traffic for one {client} goes to one server, its owner, and is more than it can even reject. Others on that server suffer. What helps?
    right: Throttle that {client} upstream, at the edge or the load balancer, so that the flood never reaches its owner.
    wrong:
      - text: Add virtual nodes to the ring, and spread the load more evenly over it.
        note: That {client} is a single key, so all of its traffic still goes to one server.
      - text: Lower that {client}'s limit on its owner for a while.
        note: The owner is overloaded just by rejecting requests, and a lower limit won't stop them from arriving.
      - text: Scale out the fleet, so that each server owns fewer keys.
        note: This one {client} overloads a server by itself, however few other keys are there.
    hint: The flood has to stop before it reaches one server.
    because: Even rejecting a request takes work. The upstream layer has many machines, which share that work, so the owner is left free for its other traffic.

  - id: held-tokens
    ask: Suppose {servers} servers reserve tokens in batches. Each may hold {batchTokens} unspent tokens of one {client}, while the shared bucket refills. By how many {requests} can a burst exceed the bucket?
    number: servers * batchTokens
    hint: The bucket refills even though the servers still hold tokens from it.
    because: A burst can spend the refilled bucket plus the {answer} tokens that the servers still hold. So keep the batches small.

references:
  - title: "Gubernator: Architecture, on one owner for each limit"
    url: https://github.com/gubernator-io/gubernator/blob/master/docs/architecture.md
