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
hint: Either the count lives in one place, or each server has a part of the allowance. What does each cost?

approaches:
  - id: central
    name: A shared counter
    says: Every server checks a counter or token bucket for that {client} in a shared in-memory store, once for each request.
    when: The default. It's accurate and simple, but adds a round trip to each request, and you have to decide what happens when the store is down.
    needs: [cache, database]
    probes: [flood-load, flow, counter-race, store-down, held-tokens]

  - id: local-sync
    name: Local counts, synchronized in batches
    says: Each server decides from its own memory, and settles up with a shared store in the background, several times a second.
    when: Right when latency matters more than precision. The store is off the request path, and a burst can overshoot until the next sync.
    probes: [overshoot, flow, lease-tokens, store-down]

  - id: batches
    name: Tokens reserved in batches
    says: Each server takes a few tokens at a time from a shared bucket, and spends them from its own memory before it asks again.
    when: Right for high limits and heavy traffic. The long-run rate is exact, but tokens that servers hold make bursts less so.
    needs: [cache, database]
    probes: [held-tokens, flow, counter-race, store-down, flood-load]

  - id: owner
    name: One owner for each key
    says: I route everything for one {client} to the same server by consistent hashing, so that server can count in its own memory.
    when: Right when you control the routing. It's exact without a round trip, but a busy {client} loads one server, and counts are lost when ownership moves.
    topic: load-balancing
    probes: [window-edge, owner-moves, owner-hot]

  - id: divide
    name: A fixed share for each server
    says: I divide the limit by the number of servers. Each one enforces its own share in memory, so they never have to coordinate.
    unfit: Each server's share is {limit / servers} a {period}. That works only if every {client}'s traffic is spread evenly. One that goes through only a few servers is throttled far below its limit.

probes:
  - id: flow
    ask: Now show me in your flow. Change its steps so that two servers can't both take the last token.
    flow: true
    hint: Look between reading the count and writing it.
    because: The check and the update have to be one atomic operation in the store.

  - id: flood-load
    ask: Your store has 10 shards, keyed by {client}, and {floodRate * 4} checks a second are spread evenly over them. Then another {floodRate} a second arrive for a single {client}, and you reject nearly all of those. How many checks a second does the busiest shard get?
    number: floodRate * 1.4
    unit: /s
    hint: A rejected request needs a check too. Where do that {client}'s checks go?
    because: The whole flood lands on one shard, on top of its usual {floodRate * 0.4}, which makes {answer}. Servers should remember a rejection locally for a moment.

  - id: counter-race
    ask: A token bucket reads the tokens, computes the refill and writes the new count back. Under load, too many {requests} get through. What's the fix?
    right: Run all three steps as one script inside the store.
    wrong:
      - text: Pipeline the read and the write in a single round trip.
        note: The write depends on the read, and pipelining doesn't keep other clients out.
      - text: Use a store that runs its commands on a single thread.
        note: Each command is atomic. Another server's commands still run between yours.
      - text: Read from the primary, and replicate synchronously.
        note: Two servers still read the same fresh value.
    hint: Two servers read "one token left" at the same moment.
    because: Two servers can both read the last token, and both spend it. The store runs a script atomically, so nothing can come between its read and its write.

  - id: store-down
    ask: The shared store stops answering, and calls to it hang. The limiter must not take the service down, or leave it unprotected. What do the servers do?
    right: Time out quickly, and fall back to an approximate limit in local memory.
    wrong:
      - text: Retry with exponential backoff until the store answers again.
        note: Every request waits for that, so the limiter has become the outage.
      - text: Time out quickly, and reject every request until the store is back again.
        note: Then the limiter has taken the whole service down.
      - text: Fail open, once the standard 30-second timeout has passed.
        note: Each request hangs for 30 seconds first, and then nothing is limited.
    hint: Think about how long a request waits, and about what still limits a flood.
    because: A short timeout keeps requests from hanging on the store. The local limit is imprecise, but it still stops a flood.

  - id: overshoot
    ask: A {client} has used nothing so far. Right after a sync, it floods all {servers} servers at once. Each server admits whatever it believes is left of the {limit}. At worst, how many get through before the next sync?
    number: limit * servers
    hint: What does each server know about the others until then?
    because: Each server admits the whole allowance, so {answer} get through. Frequent syncs limit how long an overshoot lasts, but not how large it is.

  - id: lease-tokens
    ask: You need a hard upper bound, and still no round trip for most requests. What do you change?
    right: Servers reserve tokens in batches, so none is spent twice.
    wrong:
      - text: Servers gossip their counts to each other, instead of using the store.
        note: The servers would still learn of each other's spending only afterward.
      - text: Servers keep the count in a CRDT that merges all increments.
        note: The count converges after the requests have been admitted.
      - text: Servers use a local sliding-window log, which is exact.
        note: That log is exact about only one server's traffic.
    hint: If servers report what they've spent only afterward, it's too late to refuse.
    because: Each token is handed to one server before it's spent, so the total can't pass the limit. The cost is that unused tokens on one server can throttle a {client} early.

  - id: window-edge
    ask: The owner counts in fixed windows, and resets the count at the start of each {period}. With a limit of {limit}, what's the most that can get through within any span of one {period}?
    number: limit * 2
    hint: The span doesn't have to line up with a window.
    because: A full allowance at the end of one window and another at the start of the next make {answer}. A sliding window closes that gap.

  - id: owner-moves
    ask: You add one server to the ring of {servers}. What happens to the limits?
    right: A small share of {client}s start over with a fresh allowance.
    wrong:
      - text: Nearly all {client}s start over with a fresh allowance.
        note: That's what hashing modulo the number of servers would do.
      - text: All {client}s keep their counts, which move with the ring.
        note: The ring moves the routing. The counts are in the old owner's memory.
      - text: A small share of {client}s are blocked until their counts are rebuilt.
        note: The new owner has no count for those {client}s, so it starts from zero.
    hint: Which keys move, and what does their new owner know?
    because: About one {client} in {servers + 1} gets a new owner, and may briefly get twice its limit. That's usually acceptable, so the counts needn't be replicated.

  - id: owner-hot
    ask: The traffic for one {client} is more than its owner can even reject. Others on that server suffer. What helps?
    right: Block that {client} in the layer in front, so it never arrives.
    wrong:
      - text: Add virtual nodes to the ring, and spread the load more evenly over it.
        note: That {client} is one key, which still has one owner.
      - text: Lower that {client}'s limit on its owner for a while.
        note: The owner is already rejecting nearly all of it.
      - text: Scale out the fleet, so that each server owns fewer keys.
        note: This server is overloaded by a single key.
    hint: The flood has to stop before it's concentrated on one server.
    because: Even rejecting a request takes work. So the owner tells the routers to block that {client} for a short time, and they share that work.

  - id: held-tokens
    ask: Say servers reserve tokens in batches. Each of the {servers} may hold {batchTokens} unspent tokens of one {client}, while the shared bucket refills. By how many {requests} can a burst exceed the bucket?
    number: servers * batchTokens
    hint: The bucket refills even though the servers still hold tokens from it.
    because: A burst can exceed the bucket by {answer}, the tokens that the servers hold. Keep batches small, and route each {client} to only a few servers.

references:
  - title: "Gubernator: Architecture, on one owner for each limit"
    url: https://github.com/gubernator-io/gubernator/blob/master/docs/architecture.md
