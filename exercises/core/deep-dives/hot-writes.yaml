title: "Hot keys: writes"
topic: counting-at-scale
blanks:
  key: What gets too many writes, such as "ad".
  writes: Those writes, in the plural, such as "clicks".
  hotRate: Writes a second to the hottest key.
defaults:
  key: counter
  writes: increments
  hotRate: 8000
  keyLimit: 500
  servers: 40
  flushSeconds: 2
vary:
  servers: [24, 60, 120]
  flushSeconds: [3, 4]
opening: One {key} gets {hotRate} {writes} a second, and they all update the same number. Say a single record takes {keyLimit} updates a second. What do you do?
hint: Either fewer writes reach that record, or it stops being one record.

approaches:
  - id: split
    name: Sharded counters
    says: I split the number into several records under different keys. Each write goes to one of them, and a read adds them up.
    when: Right when each write has to be durable at once. Reads cost more, and no single record knows the total, so a limit is harder to enforce.
    topic: dynamodb-partitions
    probes: [how-many-parts, which-suffix, limit-across, spot-hot, cache-writes, plain-queue]

  - id: combine
    name: Pre-aggregation
    says: Each server or consumer adds up its {writes} in memory for a moment, and then writes one combined update for each {key}.
    when: This is the default for counts. The load depends on the number of servers instead of the traffic. The total lags, and a crash loses the buffer unless the writes are also in a durable log.
    probes: [flush-rate, crash-buffer, flush-retry, spot-hot, cache-writes, plain-queue]

  - id: append
    name: Append now, add up later
    says: I never update in place. Each write is a new row or log entry, and a background job rolls those up into the total.
    when: Right when you need the history anyway. Inserts don't wait for a lock, but the total lags, and the job must count each entry exactly once.
    topic: event-sourcing
    probes: [sum-tail, sum-cursor, append-key, spot-hot, cache-writes, plain-queue]

  - id: more-shards
    name: More shards
    says: I add shards and use consistent hashing with virtual nodes, so that the {writes} spread evenly over the whole cluster.
    exposedBy: On how many of those shards do the {writes} for this {key} land?
    unfit: Hashing spreads different keys. This is one key, so all of its {writes} still land on one record.
    topic: partitioning

  - id: queue-each
    name: A queue in front
    says: I put the {writes} into a queue, and workers apply them to the record one by one, so that the store never sees a spike.
    exposedBy: The {key} stays this hot for an hour. What does the queue look like by then?
    unfit: A queue only smooths a burst. The record still takes {keyLimit} updates a second while {hotRate} arrive, so the backlog keeps growing.

probes:
  - id: how-many-parts
    ask: You split a counter that gets {hotRate} {writes} a second into parts. A part takes {keyLimit} a second, and you use only half of that. The total is read 20 times a second. How many reads of parts a second is that?
    number: hotRate / (keyLimit / 2) * 20
    unit: /s
    hint: First find the number of parts.
    because: You need {hotRate / (keyLimit / 2)} parts, and each of the 20 reads adds up all of them, which makes {answer} a second.

  - id: which-suffix
    ask: A counter is split into parts. Each remembers the IDs of its writes, so that retries don't count twice. How does a write choose its part?
    right: By a hash of the write's own ID.
    wrong:
      - text: At random, for the most even spread.
        note: A retry could pick another part, which has never seen that ID and counts it again.
      - text: By a hash of the {key}'s ID.
        note: All of these writes have the same {key}, so they'd all pick the same part.
      - text: By the current second, in rotation.
        note: Then all writes of one second hit the same part, and a retry hits another.
    hint: Where does a retry have to go?
    because: Hashing the write's ID spreads the writes as evenly as a random choice. And a retry lands on the same part, which recognizes it.

  - id: limit-across
    ask: A counter is split into several parts, and its total must never pass a fixed limit. How do you enforce that?
    right: Give each part a share of the limit, and enforce that share with a conditional write.
    wrong:
      - text: Add up all parts with strongly consistent reads, and then write to one.
        note: Many writers can read the same sum just below the limit, and then all add to it.
      - text: Use a CRDT counter, whose parts converge on the right total.
        note: The parts do converge, but on a total that can be over the limit.
      - text: Check a cached total, which is refreshed after every write.
        note: Many writers can check the total before any of them refreshes it, and together pass the limit.
    hint: Only a check within one record is atomic.
    because: No part can pass its share, and the shares add up to the limit, so the total can't pass it either. That's called escrow.

  - id: flush-rate
    ask: Take a fleet of {servers} servers. Each adds up {writes} in memory, and flushes its sum every {flushSeconds} seconds. The {key}'s traffic doubles from {hotRate} {writes} a second. How many updates a second reach its record?
    number: servers / flushSeconds
    unit: /s
    hint: How many updates for this {key} are in one flush?
    because: Each of the {servers} servers sends one update every {flushSeconds} seconds, which makes {answer} a second, whatever the traffic.

  - id: crash-buffer
    ask: A server buffers {writes} in memory, and crashes before it flushes them to the store. What has to be true for none to be lost?
    right: They're in a durable log that can be replayed after the crash.
    wrong:
      - text: The server flushes its buffer in a shutdown hook before it exits.
        note: A server that crashes doesn't run its shutdown hook.
      - text: The store replicates every flush synchronously to a quorum of nodes.
        note: The buffered {writes} never reached the store, so it had nothing to replicate.
      - text: The flush interval is shorter than the clients' timeout.
        note: A shorter interval loses fewer, but those in the buffer are still lost.
    hint: Where else do they exist at the moment of the crash?
    because: The crash wipes the buffer, so another server has to count those {writes} again from the log. That server starts at the log offset that was saved atomically with the last flush, so nothing counts twice.

  - id: flush-retry
    ask: One of many servers flushes its count to a shared total with "add 340", and that times out. How do you retry it safely?
    right: Give each server's flushes sequence numbers, and store its last applied number atomically with the total.
    wrong:
      - text: Use the store's atomic increment, which is safe under concurrency.
        note: Each increment is atomic, but if both attempts arrive, they add 680.
      - text: Read the total first, and retry only if it hasn't changed.
        note: Other servers change the total all the time, so that tells you nothing.
      - text: Merge the 340 into the next flush, to avoid a second request.
        note: If the first attempt arrived, the 340 are still counted twice.
    hint: The first attempt may have been applied.
    because: The store applies a flush only if its number is higher than the last one that it applied for that server. So a repeated flush changes nothing.

  - id: sum-tail
    ask: Each write appends an entry, and a job totals them every 30 seconds. An exact read adds the newer entries to the last total. At {hotRate} {writes} a second, how many does it scan on average?
    number: hotRate * 15
    hint: On average, how long ago was the last run?
    because: The last total is 15 seconds old on average, so a read scans {answer} entries.

  - id: sum-cursor
    ask: A job adds up new rows with auto-increment IDs, and remembers the highest ID that it has counted. Over time, the total comes out slightly low. Why?
    right: A row with a lower ID can commit after the job's cursor has already passed that ID.
    wrong:
      - text: Rolled-back transactions leave gaps in the sequence of IDs.
        note: Those gaps have no rows, so there's nothing to count.
      - text: Two concurrent inserts can be given the same ID under load.
        note: The sequence never hands out a value twice.
      - text: The job sometimes crashes after adding, before it saves its cursor.
        note: That would count rows twice, and make the total too high.
    hint: When does a row become visible?
    because: A row gets its ID before it commits. If row 7 commits after the job has counted row 8, the job never goes back for it.

  - id: append-key
    ask: Each write appends an entry, partitioned by {key} and sorted by time. One node still gets too many writes. What now?
    right: Salt the partition key, by adding a bucket number from a hash of the entry's ID.
    wrong:
      - text: Partition by the minute instead, and sort by the entry's ID.
        note: At any moment, all writes then go to the newest partition.
      - text: Add virtual nodes, for a more finely balanced ring.
        note: Virtual nodes spread different keys. These writes all have one partition key, so they still go to one node.
      - text: Add read replicas, to take the pressure off that node.
        note: Replicas take over reads, but this node is overloaded by writes, and would still get all of them.
    hint: What decides which node gets a write?
    because: All entries with one partition key go to one node. Adding a bucket number turns that key into several, which can be on different nodes.

  - id: plain-queue
    ask: One {key} gets four times what its record can take, for hours. A teammate adds a queue, whose workers apply the {writes} one by one. What happens?
    right: The total falls further and further behind.
    wrong:
      - text: It keeps up, once there are enough workers.
        note: The workers all wait for the same record, so adding more doesn't help.
      - text: The total lags by a constant few seconds.
        note: More arrives each second than the record can take, so the lag keeps growing.
      - text: It keeps up, if the queue has more partitions.
        note: All of those partitions still write to the same record.
    hint: Has the number of updates to that record changed?
    because: A queue absorbs a burst, but adds no capacity. It only helps here if a worker combines many {writes} into one update.

  # Only for interviews that have stopped at it.
  - id: pile-up
    ask: A record takes {keyLimit} updates a second. Say {keyLimit * 4} a second arrive for {servers} seconds, and all wait in line. How many seconds does the last one wait?
    number: servers * 3
    unit: s
    hint: Work out the backlog at the end.
    because: The line grows by {keyLimit * 3} a second, to {keyLimit * 3 * servers}. At {keyLimit} a second, that takes {answer} seconds to drain.

  - id: spot-hot
    ask: Writes are being throttled, while the cluster is at 10% of its capacity. What would confirm a hot key?
    right: A count of the most frequent keys in a sample of the throttled writes.
    wrong:
      - text: A comparison of the bytes stored on each of the shards.
        note: One busy counter takes no more space than a quiet one.
      - text: A rise in the p99 latency of the whole table.
        note: A higher p99 has many possible causes, and doesn't point to any one key.
      - text: A rise in the number of distinct keys written.
        note: The number of different keys says nothing about the busiest one.
    hint: What would show a single overloaded key?
    because: If one key makes up most of the throttled writes, that key has hit its own limit, however idle the cluster is.

  - id: cache-writes
    ask: A teammate puts a write-through cache in front of an overloaded counter's record. What does that do for the {writes}?
    right: Nothing. The cache passes every write on to the record.
    wrong:
      - text: It absorbs most of them, given the high hit rate.
        note: A cache hit saves a read, but these are writes.
      - text: It merges those that arrive close together into one.
        note: A write-behind cache does that, at the risk of losing writes.
      - text: It spreads them over the nodes of the cache.
        note: All of these writes have one key, so they go to one cache node.
    hint: What does a write-through cache do before it confirms a write?
    because: A write-through cache confirms a write only after updating the record, so the record gets just as many. The cache only takes reads off the record.

references:
  - title: "Amazon DynamoDB Developer Guide: Write sharding, on random and calculated suffixes"
    url: https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/bp-partition-key-sharding.html
