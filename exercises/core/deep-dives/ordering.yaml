title: Ordering
topic: time-and-order
blanks:
  event: What has to be in order, such as "message".
  scope: Within what, such as "conversation".
  reader: Who must see that order, such as "device".
defaults:
  event: update
  scope: record
  reader: client
  stepMs: 4
  skewMs: 200
  partitions: 64
vary:
  stepMs: [5, 8, 10]
  partitions: [16, 32]
opening: Two {event}s for the same {scope} reach different servers at almost the same time. How does every {reader} end up with the same order, and know that it has missed nothing?
hint: Something has to decide the order. What's the smallest scope in which you need one?

approaches:
  - id: counter
    name: A sequence number from the store
    says: The store keeps a counter for each {scope}. Each {event} takes the next number when it's saved, and readers sort by that.
    when: This is the default. Numbers without gaps show a reader what's missing. Writes to one {scope} take turns, which caps that {scope}'s write rate.
    probes: [counter-rate, burned-number, gap-seen, one-sequence, sender-order, retry-number, ordered-across]

  - id: log
    name: A partitioned log
    says: I append to a log that is partitioned by {scope}. The position in the partition is the order, and each partition has one consumer.
    when: Right when several consumers need the same order and replay. A partition is shared, so one slow {scope} delays others, and adding partitions can break the order.
    topic: kafka
    needs: [queue, pub/sub]
    probes: [blocked-partition, more-partitions, parallel-consumer, one-sequence, sender-order, retry-number, ordered-across]

  - id: owner
    name: A single sequencer
    says: One server owns each {scope} at a time. Everything goes through that owner, which numbers the {event}s in memory and saves them.
    when: "Right for high rates and low latency within one {scope}. Failover is the hard part: the new owner has to find the last number that was used, and the store has to reject the old owner's writes."
    topic: leases-and-fencing
    probes: [owner-restart, two-owners, one-sequence, sender-order, retry-number, ordered-across]

  - id: timestamps
    name: Timestamps
    says: Each server gives the {event} a time-ordered unique ID from its own clock, which NTP keeps in sync, and readers sort by that ID.
    exposedBy: One server's clock is {skewMs} ms behind. Where does its new {event} sort?
    unfit: Say one server's clock is {skewMs} ms behind. Its new {event} gets a lower ID than one that a {reader} already has, so asking for "everything after my last ID" never returns it.

  - id: any-partition
    name: A log without a key
    says: All servers publish to one Kafka topic with many partitions, round robin, and each {reader} takes them in the order of arrival.
    exposedBy: The two {event}s land in different partitions. In which order does each {reader} get them?
    unfit: Kafka orders messages only within a partition. Two consumers can read two partitions at different speeds, and see different orders.

probes:
  - id: counter-rate
    ask: Take a store with {partitions} shards. Getting the next number from a {scope}'s counter and saving the {event} is one transaction of {stepMs} ms. At most how many {event}s a second can one {scope} take?
    number: 1000 / stepMs
    unit: /s
    hint: How many transactions can hold one counter at a time?
    because: The transactions take turns on one counter, so the limit is {answer} a second. More shards help only if the writes are for different {scope}s.

  - id: burned-number
    ask: A teammate takes each {event}'s sequence number from an atomic counter in a cache, and saves the {event} afterward. The cache never fails. What can a reader now see?
    right: A gap in the sequence, such as number 8 without number 7, which may show up later or never.
    wrong:
      - text: Two different {event}s that both have the number 7.
        note: An atomic counter that never fails can't hand out 7 twice.
      - text: The same numbers as before, only with less delay.
        note: Taking a number and saving are now separate steps, so saves can finish out of order.
      - text: A different final order than another reader sees.
        note: All readers sort by the same numbers, so their final order is the same.
    hint: A server takes a number, and then stalls or crashes.
    because: A server can stall or crash between taking 7 and saving it, while another saves 8. A reader can't tell whether 7 is late or lost.

  - id: gap-seen
    ask: A {reader} has everything through number 41, and a push brings number 43. What does it do?
    right: It detects the gap, and fetches everything after number 41 from the store.
    wrong:
      - text: It shows 43, moves its cursor there, and fills in 42 when it comes.
        note: If the push for 42 was lost, nothing will ever ask for it.
      - text: It holds 43 back, and waits for TCP to deliver 42.
        note: TCP only resends what the server sent on this connection, and it may never have sent 42.
      - text: It compares vector clocks to see whether 43 depends on 42.
        note: The numbers already give you the order. The problem is that 42 is missing.
    hint: A push can get lost. Where is number 42 sure to be?
    because: The store has every {event}, so the {reader} gets 42 from there even if its push was lost.

  - id: blocked-partition
    ask: Take a log with {partitions} partitions, and {partitions * 2} consumers in the group. One {event} makes its consumer fail and retry forever. What percentage of all {scope}s is stuck?
    number: 100 / partitions
    unit: "%"
    hint: What else is in that partition, and who else may read it?
    because: Everything behind it in that partition waits, which is {answer}% of all {scope}s. Spare consumers can't help, because only one may read a partition. Move the failing {scope}'s {event}s aside.

  - id: more-partitions
    ask: A log picks each record's partition by a hash of its key. You double the partitions under traffic. What happens to the order?
    right: It breaks for the keys that move to another partition.
    wrong:
      - text: It holds once the broker has moved each key's history along.
        note: The broker leaves existing records where they are.
      - text: It can break, but only if the hash function changes too.
        note: The partition is the hash modulo the partition count, so keys move even with the same hash.
      - text: It holds, as long as the producers are idempotent.
        note: Idempotence only keeps one producer's retries in order within one partition.
    hint: Where does a key's next record go, and where are its unread ones?
    because: A key's new records can be read from its new partition while older ones still wait in the old one. Let consumers finish the old records before you switch, or start with enough partitions.

  - id: parallel-consumer
    ask: One consumer is too slow, so it hands the {event}s to a pool of threads. How do you keep the order?
    right: Pick the thread by a hash of the {scope}'s ID.
    wrong:
      - text: Commit the offsets strictly in order, after each batch.
        note: Offsets only record where to restart after a crash. The threads still finish in any order.
      - text: Have the threads take from one thread-safe FIFO queue.
        note: The threads start the {event}s in order, but can finish in any order.
      - text: Wrap each one in its own serializable transaction.
        note: The transactions then act as if they took turns, but a later {event} can still go first.
    hint: Which {event}s may safely run at the same time?
    because: Order matters only within a {scope}, and the hash sends all {event}s of one {scope} to the same thread.

  - id: owner-restart
    ask: One server, the owner, numbers the {event}s. It sends number 42 to readers, and crashes before saving it. A new owner continues from the store. What goes wrong?
    right: Number 42 gets reused, so readers can disagree about which {event} it is.
    wrong:
      - text: The sequence has a permanent hole where number 42 should be.
        note: The store ends at 41, so the new owner uses 42 again.
      - text: Delivery pauses until the sender's retry gets number 42.
        note: The new owner never heard of 42, so it has no reason to wait for a retry.
    hint: What's the highest number that the new owner can find?
    because: The store ends at 41, so the new owner gives number 42 to something else. To prevent that, save first, and deliver afterward.

  - id: ordered-across
    ask: Each {scope} has its own sequence. A report has to say which of two {event}s came first, and they aren't in the same {scope}. What do their numbers tell you?
    right: Nothing. Numbers from two independent sequences can't be compared.
    wrong:
      - text: The order, unless the numbers are equal.
        note: One sequence may be far busier than the other.
      - text: The order, if both are stored on the same shard.
        note: Each {scope} still has its own counter, even on the same shard.
      - text: The order, if the servers' clocks are in sync.
        note: No clock goes into those numbers.
    hint: What does number 41 count?
    because: Each {scope} counts by itself, which is what lets you scale out. Compare timestamps if an approximate order will do. Whatever needs an exact order has to share one sequence.

  # Only for interviews that have stopped at it.
  - id: owner-rate
    ask: A server runs one save at a time. Each takes {stepMs} ms, and covers everything that's waiting. If a {event} arrives just after a save has begun, how many ms until it's durable?
    number: stepMs * 2
    unit: ms
    hint: The new {event} can't join the save that's already running.
    because: The {event} waits for the running save to end, and then for the next save, which includes it. That takes {answer} ms.

  - id: two-owners
    ask: During a network partition, two servers both believe that they own the {scope}, and number its {event}s. What keeps the order intact?
    right: A unique constraint on the sequence number, which fails one owner's insert.
    wrong:
      - text: Consistent hashing, which maps each {scope} to exactly one server.
        note: The servers disagree about who is alive, so each one's hash ring can pick itself.
      - text: Heartbeats, which make the old owner step down in time.
        note: A paused owner doesn't notice that it has missed heartbeats, and writes again when it wakes up.
      - text: Hybrid logical clocks, which merge the two sequences afterward.
        note: By the time you merge, readers have already seen two different orders.
    hint: What do both servers talk to?
    because: Both owners try to insert the same next number, and the store accepts only one. The loser has to reload or step down.

  - id: one-sequence
    ask: A teammate wants one sequence across all {scope}s. A commit takes {stepMs} ms, covers up to 50 {event}s, and runs alone. How many a second could the whole system take, even if it had {partitions} shards?
    number: 50000 / stepMs
    unit: /s
    hint: Do the shards help with one sequence?
    because: Only one commit of 50 runs at a time, so the limit is {answer} a second, however many shards you have. Keep an order only where you need one.

  - id: sender-order
    ask: One sender sends A and then B, without waiting. A is delayed, so everyone sees B first. How do you keep the sender's order?
    right: The sender gives its messages sequence numbers, and the server holds B back until A has arrived.
    wrong:
      - text: The servers stamp each with its exact time of arrival.
        note: B really did arrive first, so it gets the earlier stamp.
      - text: The store commits both in serializable transactions.
        note: Serializable only means that they take turns, and B can still go first.
      - text: Both get the same partition key in a log.
        note: A log keeps the order in which they arrive, and B arrives first.
    hint: Who knows that A came first?
    because: Only the sender knows that A came first, so it has to number its own {event}s. Or it can wait for each one to be confirmed before it sends the next.

  - id: retry-number
    ask: A {event} is saved as number 41, but the sender gets no answer, and sends it again. What should readers end up with?
    right: Only number 41. The server recognizes the retry by an idempotency key from the sender.
    wrong:
      - text: Just 42, which replaces the unconfirmed number 41.
        note: Readers have already seen it as 41, so they'd get it twice.
      - text: Just 41, with the retry recognized by its number.
        note: The sender never learned that number, so its retry can't carry it.
      - text: Both, with readers hiding equal contents.
        note: A sender may really want to send the same contents twice.
    hint: Does a sequence number identify a retry?
    because: The sequence number is assigned on arrival, so it can't identify a retry. A key that the sender chose is the same on both attempts.

references:
  - title: "Apache Kafka documentation: Introduction, on keys and the order within a partition"
    url: https://kafka.apache.org/documentation/#introduction
