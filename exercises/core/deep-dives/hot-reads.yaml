title: "Hot keys: reads"
topic: caching
blanks:
  key: What is read too often, such as "link".
  hotRate: Reads a second of the hottest key.
  nodeLimit: Reads a second that one node can spare for it. Less than hotRate.
defaults:
  key: record
  hotRate: 200000
  nodeLimit: 20000
  servers: 200
  ttlSeconds: 2
  loadMs: 200
vary:
  servers: [120, 300]
  loadMs: [100, 400]
opening: One {key} is suddenly read {hotRate} times a second. Say the node that holds it can spare {nodeLimit} reads a second. What do you do?
hint: Where else could copies of that key be?

approaches:
  - id: local-cache
    name: A cache in each caller
    says: Each calling server keeps hot values in its own memory for a few seconds, so most reads never leave the process.
    when: This is the default. The load on the key's node depends on the number of callers instead of the traffic. Each copy can be stale for its TTL, so two callers can have different values.
    probes: [refresh-rate, back-in-time, expiry-herd, herd-size, missing-key, refresh-wait]

  - id: copies
    name: Copies on several nodes
    says: I store the hot value on several nodes, as replicas or under suffixed keys, and each read picks one of them at random.
    when: Right when callers can't cache, or there are too many of them. Each write has to reach every copy, and you have to know which keys are hot.
    probes: [copies-needed, partial-update, find-hot, herd-size, missing-key, refresh-wait]

  - id: edge
    name: A caching layer in front
    says: I put a CDN or a caching proxy in front. It answers the repeated reads, and only its misses reach my own servers.
    when: Right for public responses that are the same for everyone. It also cuts latency, but you no longer see each read, and a purge takes time.
    topic: files-and-edge
    needs: [cdn, gateway, cache]
    probes: [layered-age, cache-key, expiry-herd, herd-size, missing-key, refresh-wait]

  - id: more-shards
    name: More shards
    says: I add nodes and use consistent hashing with virtual nodes, so that the reads spread evenly over the whole cluster.
    exposedBy: On how many of those nodes do the reads for this {key} land?
    unfit: Hashing spreads different keys. This is one key, so all {hotRate} reads a second still go to one node.
    topic: partitioning

  - id: shared-cache
    name: A sharded cache
    says: I put a Redis cluster in front of the store, sharded by key, so that all of those reads are answered from memory.
    exposedBy: Which node of that cluster gets the reads for this {key}?
    unfit: The cache is sharded by key, too. All {hotRate} reads a second go to one cache node, so you've only moved the hot spot.

probes:
  - id: refresh-rate
    ask: Take a fleet of {servers} calling servers. Each keeps the value for {ttlSeconds} seconds, and fetches it once when it expires. The traffic doubles from {hotRate} reads a second. How many reads a second reach the node?
    number: servers / ttlSeconds
    unit: /s
    hint: How often does one server have to ask?
    because: Each of the {servers} servers asks once every {ttlSeconds} seconds, so the node gets {answer} reads a second, whatever the traffic.

  - id: back-in-time
    ask: Each of your servers caches a value for a few seconds, and it changes. A user reloads three times, and sees the new value, the old one, and the new one. Why?
    right: The servers' copies expire at different times.
    wrong:
      - text: A stampede of refreshes overwrote the value in the store.
        note: A refresh only reads from the store, so it can't overwrite anything there.
      - text: The servers' clocks have drifted, and their TTLs differ in length.
        note: Clock drift changes a TTL of a few seconds by less than a millisecond. You'd see this with perfect clocks too.
      - text: The LRU policy evicted the new value, and kept the old.
        note: A server has only one entry for the key, so it never chooses between an old and a new value.
    hint: How many copies are there, and when was each one loaded?
    because: Each reload can reach a different server, and some still have the old copy. If that matters, keep a user on one server.

  - id: expiry-herd
    ask: The copy in one cache expires. Loading it again takes {loadMs} ms, and in that time every read at that cache misses and goes to the source. What stops that?
    right: Let only one read load the value from the source, in a pattern also known as single flight.
    wrong:
      - text: Random jitter on the TTL, to spread out the expirations.
        note: That spreads out different entries. This one entry still expires for all of its readers at once.
      - text: A much longer TTL, for a higher hit ratio.
        note: The copy would expire less often, but each time, just as many reads would hit the source.
      - text: An LFU eviction policy, so that a hot key is never dropped.
        note: The entry wasn't evicted. Its TTL ran out.
    hint: All of those reads want the same thing.
    because: The first miss loads the value, and the other reads wait for that result. That's request coalescing.

  - id: copies-needed
    ask: You copy a {key} to several nodes, to spread its {hotRate} reads a second. A node can spare {nodeLimit}, and you use only half of that. The value changes 5 times a second. How many writes a second is that in total?
    number: hotRate / (nodeLimit / 2) * 5
    unit: /s
    hint: First find the number of copies.
    because: You need {hotRate / (nodeLimit / 2)} copies, and each of the 5 changes goes to all of them, which makes {answer} writes a second.

  - id: partial-update
    ask: A hot value is copied under several keys, and each read picks one. A writer updates half of them, and crashes. What do readers see?
    right: They see the old or the new value at random, until the old copies expire.
    wrong:
      - text: The new value, once the updated copies outvote the others.
        note: A read asks one copy. There's no vote.
      - text: The old value, after the write is rolled back.
        note: These are separate writes, and no transaction rolls them back.
      - text: The new value soon, as the nodes gossip their changes to each other.
        note: To the nodes, the copies are unrelated keys, so they exchange nothing.
    hint: What would bring the other half up to date?
    because: Nothing updates the other half, so what a reader sees depends on which copy it picks. A TTL limits how long that lasts.

  - id: find-hot
    ask: You can't afford copies of every key, and you don't know in advance which will be hot. How do you find out within seconds?
    right: Sample the requests, and count the most frequent keys.
    wrong:
      - text: Keep a HyperLogLog of the requested keys on each node.
        note: A HyperLogLog says how many different keys there are, but not which is frequent.
      - text: Put the requested keys into a Bloom filter on each node.
        note: A Bloom filter says whether a key was seen at all, but not how often.
      - text: Export a metric for each key, and alert on the largest.
        note: With millions of keys, that's millions of metrics, which would overload your monitoring.
    hint: Do you need to see every request?
    because: A hot key stands out even if you sample one request in a thousand.

  - id: layered-age
    ask: An edge keeps a response for 60 seconds, and gets it from a regional cache that keeps it for 120. Browsers keep it for another 60. Each layer starts its own timer when it fetches. At worst, how many seconds after a change does a user still see the old value?
    number: 60 + 120 + 60
    unit: s
    hint: Each layer can fetch just before the one behind it expires.
    because: Each layer can fetch the old value just before it expires in the layer behind, so the three lifetimes add up to {answer} seconds.

  - id: cache-key
    ask: Everyone requests the same {key} through your CDN, and the response is public and cacheable. Still, the hit ratio is close to zero. What do you check first?
    right: Whether something like a tracking parameter or a cookie is part of the cache key.
    wrong:
      - text: Whether the cache is large enough to hold the whole working set.
        note: This is a single response, which fits into any cache.
      - text: Whether anycast is spreading the users over too many edge locations.
        note: Each location would miss only once, and then serve its own copy.
      - text: Whether the origin is too slow to keep the cache filled.
        note: Even a slow origin has to answer only once, and later requests would be hits.
    hint: When does a cache consider two requests the same?
    because: If the cache key includes something that differs between users, no two requests match. Include only what changes the response.

  - id: herd-size
    ask: All copies of the {key} are dropped at once, at {hotRate} reads a second. A load takes {loadMs} ms, and nothing coalesces them. How many loads start before the first one ends?
    number: hotRate * loadMs / 1000
    hint: Every read in that time is a miss.
    because: Every read misses until the first load ends, so {loadMs} ms of traffic starts {answer} loads of the same value.

  - id: missing-key
    ask: A hot {key} is deleted, but the reads keep coming, and now they all go past the cache to the source. Why?
    right: The cache doesn't store "not found" results.
    wrong:
      - text: The delete has moved the key to another node's range.
        note: Deleting a key doesn't change which node it belongs to.
      - text: The copies expire in step, for lack of any jitter.
        note: Copies that expire together would cause spikes, not a steady load.
      - text: The eviction policy now treats the key as cold.
        note: Eviction only chooses among entries that are in the cache, and this key has none.
    hint: What do you keep when the source says "not found"?
    because: The source has no value, so the cache stores nothing and every read misses. Cache "not found" for a short time, which is called negative caching.

  - id: refresh-wait
    ask: Only one read reloads an expired copy, but all others wait {loadMs} ms for it. How do you get rid of that wait?
    right: Use refresh-ahead, which reloads the value in the background shortly before the copy expires.
    wrong:
      - text: Let each of the waiting reads load the value for itself.
        note: Each read would wait just as long, and together they'd stampede the source.
      - text: Shorten the TTL, which keeps the copy warmer.
        note: The copy would expire more often, so reads would wait more often.
      - text: Take a distributed lock around the reload.
        note: The other reads would then wait for the lock instead.
    hint: Does the old copy have to be gone first?
    because: Reads keep getting the old copy while the new one loads, so none has to wait.

references:
  - title: "groupcache, on coalescing loads and copying hot keys"
    url: https://github.com/golang/groupcache
