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
hint: If you tell the cache to drop the copy, what if that message is lost?

approaches:
  - id: ttl
    name: Expiry alone
    says: Each copy is valid for a short time, and is then fetched again from the source. I don't send any invalidations.
    when: This is the default when bounded staleness is enough. No message can be lost, but a shorter lifetime means more load on the source, and more dependence on it.
    probes: [refresh-load, source-down, lagging-source]

  - id: delete
    name: Invalidation on write
    says: The code that makes the change updates the database, and then deletes the cached copy. A TTL is the backstop.
    when: Right for a shared cache whose entries should usually be fresh at once. The delete can fail, or a slow reader can put the old value back, so you still need a TTL.
    probes: [stale-set, lost-delete, miss-storm]

  - id: stream
    name: A stream of changes
    says: Every change goes into an ordered stream. Each server with a cache follows that stream, and updates or drops its copies.
    when: Right for many copies, or data that's read far more than it changes. Reads stay local, but each server has to notice when it has fallen behind.
    topic: messaging
    probes: [silent-stream, snapshot-gap, stream-bound]

  - id: write-both
    name: Writing to both
    says: The code that makes the change writes the new value to the database and to the cache, so copies never need to expire.
    exposedBy: Two writers make different changes at the same time. Which value ends up in the cache?
    unfit: Two writers can reach the database in one order, and the cache in the other. The cache then keeps the older value forever.

  - id: delete-first
    name: Deleting before the write
    says: I delete the cached copy first and then write to the database, so the next read reloads it and copies never need to expire.
    exposedBy: A read comes between your delete and your write. What is in the cache afterward?
    unfit: That read misses, loads the old value, and caches it again. Without an expiry, it stays there until the next change.

probes:
  - id: refresh-load
    ask: There are {copies} copies in constant use, and each lives for the full {staleSeconds} seconds. Now the product wants changes to take effect five times as fast. How many refreshes a second does the source get then?
    number: copies / (staleSeconds / 5)
    unit: /s
    hint: Each copy is fetched once per lifetime, changed or not.
    because: Each copy may now live only {staleSeconds / 5} seconds before it's fetched again, so refreshes go from {copies / staleSeconds} to {answer} a second.

  - id: source-down
    ask: The source is unreachable for ten minutes. Can you keep answering, and still never use a copy that's more than {staleSeconds} seconds old?
    right: No. Once the copies expire, I have to choose between availability and freshness.
    wrong:
      - text: Yes, by serving stale copies while I revalidate in the background.
        note: Revalidating needs the source too, so the copies get ten minutes old.
      - text: No, unless a circuit breaker opens in front of the source.
        note: A breaker only makes the fetch fail sooner. It doesn't get you a fresh copy.
      - text: Yes, by refreshing each copy early, before it expires.
        note: An early refresh needs the source too.
    hint: What does a server do when its cached copy expires?
    because: You can't refresh an expired copy, so you either fail the request or serve old data. Make that choice before an outage happens.

  - id: lagging-source
    ask: Cached copies are now refreshed from a replica. The TTL is {staleSeconds} seconds. How stale can a copy get?
    right: The TTL plus however far the replica is lagging behind.
    wrong:
      - text: Still the TTL, within which every copy is fetched again.
        note: Fetching again doesn't make it current, because the replica itself may be behind.
      - text: The larger of the TTL and the lag, as the two run in parallel.
        note: They don't run in parallel. The TTL starts only when you fetch the replica's old value.
      - text: Twice the TTL, if one refresh misses the change.
        note: A replica that's far behind can make many refreshes in a row miss the change.
    hint: How old can a value be when you fetch it?
    because: A value can already be old when you fetch it, and then stays cached for the whole TTL.

  - id: stale-set
    ask: Each write commits, and then deletes the cached copy. The TTL is a day. Nothing crashed or got lost, but the cache has had the old {value} for an hour. How?
    right: A slow reader loaded the old value before the write, and put it into the cache after the delete.
    wrong:
      - text: A reader hit the cache between the database's commit and the delete.
        note: That reader sees the old value once. Then the delete removes it.
      - text: Two writers sent their deletes in the opposite order of their commits.
        note: The copy is gone after both deletes, whichever comes first.
      - text: A stampede of readers all filled the cache after the delete.
        note: They loaded after the commit, so they all have the new value.
    hint: What can happen while a reader fills the cache?
    because: The delete came before the reader stored its old value, so nothing removes that value. A version check would let the cache refuse it.

  - id: lost-delete
    ask: The server commits the {change}, and crashes before it deletes the cached copy. What makes sure that the delete still happens?
    right: A separate process tails the database's commit log, and sends the deletes to the cache.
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
    because: The database gets only the misses, and those go from 2% to 20% of reads, which is {answer} times as many.

  - id: silent-stream
    ask: A server updates its cache from a stream of changes, and has received nothing for five minutes. How does it know whether its copies are current?
    right: The publisher sends heartbeats with the stream's latest position, and the server compares that with its own.
    wrong:
      - text: It checks that its TCP connection is still open.
        note: The connection can stay open while the publisher at the other end is stuck.
      - text: It can rely on the stream's at-least-once delivery.
        note: At-least-once delivery says that a change will arrive, but not when.
      - text: It checks the sequence numbers that it has received for any gaps in between.
        note: You see a gap only when a later message arrives, and none has.
    hint: "\"Nothing has changed\" and \"I'm cut off\" look the same."
    because: Heartbeats arrive even when nothing changes, so the server can tell a quiet stream from a broken one.

  - id: snapshot-gap
    ask: A new server loads a snapshot into its empty cache, and then follows the stream of changes. Where in the stream does it begin?
    right: At the stream's offset from when the snapshot was taken, which is stored with the snapshot.
    wrong:
      - text: At the newest entry, once the snapshot has finished loading.
        note: You'd miss the changes made while it loaded.
      - text: At the time on its own clock when it began to load.
        note: The snapshot may be older than that, so you'd miss the changes in between.
      - text: At the offset that its consumer group committed last.
        note: That offset is another server's progress. It says nothing about what this snapshot contains.
    hint: No change may fall between the snapshot and the stream.
    because: The snapshot has every change up to that offset, and the stream has the rest, so the server misses none.

  - id: stream-bound
    ask: A server updates its cache from a stream, which sends a heartbeat every {staleSeconds / 20} seconds. After missing eight in a row, the server reloads everything, which takes {staleSeconds / 5} seconds. It's cut off right after a heartbeat. For how many seconds can it use an old copy?
    number: staleSeconds * 0.6
    unit: s
    hint: It keeps answering while it waits, and while it reloads.
    because: Missing eight heartbeats takes {staleSeconds * 0.4} seconds. The server uses old copies for the {staleSeconds / 5} seconds of reloading too, which makes {answer}.

references:
  - title: "Redis documentation: Client-side caching, on invalidation races, lost connections and TTLs"
    url: https://redis.io/docs/latest/develop/reference/client-side-caching/
