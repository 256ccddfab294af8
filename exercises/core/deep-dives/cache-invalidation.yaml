title: Cache invalidation
topic: caching
blanks:
  value: What is cached, such as "session".
  change: What makes a copy wrong, such as "sign-out".
  staleSeconds: How long an old copy may be used.
  copies: How many cached copies are in constant use.
defaults:
  value: record
  change: write
  staleSeconds: 10
  copies: 1000000
opening: You answer from a cached {value}, and then there's a {change}. After {staleSeconds} seconds, nothing may use the old copy anymore. How do you make sure of that?
hint: A copy can expire by itself, or you can tell the cache to drop it. What if that message is lost?

approaches:
  - id: ttl
    name: Expiry alone
    says: Each copy is valid for a short time, and is then fetched again from the source. I don't send any invalidations.
    when: The default when bounded staleness is enough. No message can be lost, but a shorter lifetime means more load on the source, and more dependence on it.
    probes: [refresh-load, source-down, lagging-source]

  - id: delete
    name: Invalidation on write
    says: The code that makes the change updates the database, and then deletes the cached copy. A TTL is the backstop.
    when: Right for a shared cache whose entries should usually be fresh at once. It's a dual write with a race, so it still needs a TTL as a backstop.
    probes: [stale-set, flow, lost-delete, miss-storm]

  - id: stream
    name: A stream of changes
    says: Every change goes into an ordered stream. Whoever holds copies follows that stream, and updates or drops them.
    when: Right for many copies, or data that's read far more than it changes. Reads stay local, but each follower has to notice when it has fallen behind.
    topic: messaging
    probes: [silent-stream, snapshot-gap, stream-bound]

  - id: write-both
    name: Writing to both
    says: The code that makes the change writes the new value to the database and to the cache, so copies never need to expire.
    unfit: Two writers reach the database in one order, and the cache in the other. The cache now has the older value, and nothing ever corrects it.

probes:
  - id: flow
    ask: Now show me in your flow. Change its steps so that an old {value} can't stay in the cache for good.
    flow: true
    hint: Let a slow reader load the old value just before the write.
    because: A fill can arrive after the invalidation, so the cache needs a version, a lease or an expiry.

  - id: refresh-load
    ask: There are {copies} copies in constant use, and each lives for the full {staleSeconds} seconds. Now the product wants changes to take effect five times as fast. How many refreshes a second does the source get then?
    number: copies / (staleSeconds / 5)
    unit: /s
    hint: Each copy is fetched once in each lifetime, whether or not it has changed.
    because: Refreshes go from {copies / staleSeconds} to {answer} a second. With a TTL alone, you refetch every copy even when nothing has changed.

  - id: source-down
    ask: The source is unreachable for ten minutes. Can you keep answering, and still keep your staleness bound?
    right: No. Once the copies expire, I have to give up one of the two.
    wrong:
      - text: Yes, by serving stale copies while I revalidate in the background.
        note: Revalidation fails too, so the copies get ten minutes old.
      - text: No, unless a circuit breaker opens in front of the source.
        note: A breaker only makes the fetch fail sooner.
      - text: Yes, by refreshing each copy early, before it expires.
        note: An early refresh needs the source too.
    hint: What does a holder do when its copy expires?
    because: With no source, you can either fail requests or serve old data. Decide which for each kind of data, before the outage.

  - id: lagging-source
    ask: To spare the primary, refreshes now read from a replica. The TTL is {staleSeconds} seconds. What's the bound on staleness now?
    right: The TTL plus however far the replica is lagging behind.
    wrong:
      - text: Still the TTL, within which every copy is fetched again.
        note: The new copy is already as old as the replica's lag.
      - text: The larger of the TTL and the lag, as the two run in parallel.
        note: They don't run in parallel. The TTL starts only when you fetch the replica's old value.
      - text: Twice the TTL, if one refresh misses the change.
        note: A stuck replica makes every refresh miss the change.
    hint: The TTL counts from the fetch, and the value may already be old by then.
    because: A value can be old when you fetch it, and then stays cached for the whole TTL. So stop reading from a replica that lags too far.

  - id: stale-set
    ask: Suppose the TTL were a day. No server crashed and no message was lost, but the cache has had the old {value} for an hour. How did it get there?
    right: A reader loaded it before the write, and stored it after the delete.
    wrong:
      - text: A reader hit the cache between the database's commit and the delete.
        note: That reader sees the old value once. Then the delete removes it.
      - text: Two writers sent their deletes in the opposite order of their commits.
        note: Deletes give the same result in any order.
      - text: A stampede of readers all filled the cache after the delete.
        note: They loaded after the commit, so they all have the new value.
    hint: A reader that misses first loads the value, and then stores it. What can happen in between?
    because: The delete came too early to remove the reader's old value. This race is the stale set, and a lease or a version check lets the cache refuse that value.

  - id: lost-delete
    ask: The server commits the {change}, and crashes before the delete. What makes sure that the delete still happens?
    right: A separate process tails the commit log and sends deletes.
    wrong:
      - text: The server deletes the copy first, and commits only afterward.
        note: A reader between the two steps puts the old value back.
      - text: The server retries the delete with backoff until it succeeds.
        note: The server has crashed, so it can't retry anything.
      - text: The server sends the delete from inside the transaction.
        note: The cache isn't part of the transaction. A reader can refill it before the commit.
    hint: What's the only durable trace of the change?
    because: The commit log survives the crash, so a process that follows it sends a delete for every change. That's change data capture.

  - id: miss-storm
    ask: Your hit ratio is 98%. A bulk update invalidates so much that it drops to 80%. By what factor do the database's reads grow?
    number: 20 / 2
    hint: The database sees only the misses.
    because: Misses go from 2% to 20%, which is {answer} times the load. Pace bulk invalidations.

  - id: silent-stream
    ask: A follower hasn't received anything for five minutes. How does it know whether its copies are current?
    right: It relies on heartbeats that carry the stream's position.
    wrong:
      - text: It checks that its TCP connection is still open.
        note: A connection can be half open, or the publisher behind it can be stuck.
      - text: It can rely on the stream's at-least-once delivery.
        note: At-least-once delivery says that a change will arrive, but not when.
      - text: It checks the sequence numbers that it has received for any gaps in between.
        note: A gap shows only when a later message arrives.
    hint: "\"Nothing has changed\" and \"I'm cut off\" look the same."
    because: Without heartbeats, a quiet stream looks like a broken one. A follower that misses them has to reload, or stop trusting its copies.

  - id: snapshot-gap
    ask: A new server starts empty. It loads a snapshot, and then follows the stream. Where in the stream does it begin?
    right: At the position that the snapshot was taken at.
    wrong:
      - text: At the newest entry, once the snapshot has finished loading.
        note: You'd miss the changes made while it loaded.
      - text: At the time on its own clock when it began to load.
        note: The snapshot may be older than that, and clocks differ.
      - text: At the offset that its consumer group committed last.
        note: That offset is another server's progress. It says nothing about what this snapshot contains.
    hint: Every change has to be either in the snapshot or in the part of the stream that you read.
    because: The snapshot has to record its stream position. If you start later than that, you miss changes for good. Starting earlier is harmless if changes have versions.

  - id: stream-bound
    ask: Heartbeats come every {staleSeconds / 20} seconds. A follower that has missed eight in a row reloads everything, which takes {staleSeconds / 5} seconds. It's cut off right after a heartbeat. For how many seconds can it use an old copy?
    number: staleSeconds * 0.6
    unit: s
    hint: The follower keeps answering while it waits for heartbeats, and while it reloads.
    because: Noticing takes {staleSeconds * 0.4} seconds, and with the reload it's {answer}. That's within your {staleSeconds}, as long as the source survives all followers reloading at once.

references:
  - title: "Redis documentation: Client-side caching, on invalidation races, lost connections and TTLs"
    url: https://redis.io/docs/latest/develop/reference/client-side-caching/
