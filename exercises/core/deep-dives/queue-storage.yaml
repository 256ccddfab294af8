title: Inside a queue
topic: messaging
defaults:
  rate: 7000
  workSeconds: 5
vary:
  rate: [4000, 12000]
  workSeconds: [8, 20]
opening: Many consumers take messages from one queue, finish in any order, and sometimes crash. How do you store the messages, and track which ones to deliver again?
hint: A received message is neither available nor gone. What do you record for it, and does that have to be durable?

approaches:
  - id: memory-leases
    name: A replicated log, with leases in memory
    says: Sends and deletes go into replicated, partitioned logs. A partition's leader hides each received message with a timeout that it keeps only in memory.
    when: This is the default. A receive needs no write, but a failover redelivers every message that consumers were still working on.
    probes: [in-flight, failover, hot-queue, backlog, segment, long-work]

  - id: stored-leases
    name: Durable leases
    says: Each message is a replicated record with the time when it's next visible. A receive atomically advances that time, and a delete removes the record.
    when: Right when duplicates are costly, or you build on a database. Each receive is a write too, in addition to the send and the delete.
    probes: [in-flight, long-work, hot-queue, backlog, segment]

  - id: pop
    name: Removing on receive
    says: Messages are in a replicated list. A receive atomically removes the first one and returns it, so no two consumers get the same.
    exposedBy: A consumer crashes right after it has received a message. Where is that message?
    unfit: If the consumer crashes before it finishes, the message is already gone, so you can't deliver it again.

  - id: offset
    name: One offset for each partition
    says: Messages are in replicated logs. For each log, I save the position, or offset, of the newest message that a consumer has finished, and resume there after a crash.
    exposedBy: One consumer finishes message 8, while the consumer of 7 crashes. Where do you resume?
    unfit: Say one consumer finishes message 8, while the consumer of 7 crashes. You resume after 8, so 7 is never delivered again.

probes:
  - id: in-flight
    ask: A queue delivers {rate} messages a second. Consumers take {workSeconds} seconds, and the visibility timeout is 60. How many messages are hidden at a time?
    number: rate * workSeconds
    hint: A message is hidden only until its consumer deletes it.
    because: Each message is hidden only for the {workSeconds} seconds until its consumer deletes it, so {answer} are hidden at a time.

  - id: failover
    ask: A partition's leader dies, and only it knew which messages consumers were working on. What does the new leader do?
    right: It redelivers every message that hasn't been deleted.
    wrong:
      - text: It starts after the newest message that has been deleted.
        note: Older messages may still be unfinished, and would be lost.
      - text: It waits until each consumer has reported what it's holding.
        note: A consumer that has crashed would never report.
      - text: It moves the messages in flight to the dead-letter queue.
        note: The new leader doesn't know which messages were in flight, and they haven't failed.
    hint: Does at-least-once delivery allow a lost message, or a repeated one?
    because: Messages that consumers were working on are delivered twice, which at-least-once delivery allows. So only the messages have to be durable, and not the record of which consumer has each one.

  - id: hot-queue
    ask: A queue that promises no order outgrows its partitions. What does it take to add another?
    right: You only have to publish a new partition map that includes it.
    wrong:
      - text: Rehashing the stored messages over all the partitions.
        note: No consumer looks up a message by key, so none has to move.
      - text: Pausing the sends until the old ones have drained.
        note: That pause would protect an order that you never promised.
      - text: Copying an existing partition's log to it first.
        note: The copied messages would be delivered from both partitions.
    hint: Does it matter which partition has a message?
    because: Any message can be in any partition, so none has to move. Sends start using the new partition, and receives look at all of them.

  - id: backlog
    ask: A queue gets {rate} messages a second, of 2 kB, and its consumers are down for a day. How many TB is that, with three replicas?
    number: rate * 2000 * 86400 * 3 / 1000000000000
    unit: TB
    hint: A day has 86,400 seconds.
    because: The backlog takes {answer} TB. A healthy queue is almost empty, so it's backlogs that decide the size of your disks.

  - id: segment
    ask: Messages are stored in append-only files of 1 GB. A few undeleted ones keep each old file alive. How do you free the space?
    right: Copy the few live messages to the end of the log, and delete the old file.
    wrong:
      - text: Write tombstones for the deleted messages.
        note: A tombstone only marks a message as deleted, so it frees no space.
      - text: Drop each file once 99% of it has been deleted.
        note: You'd lose the remaining 1%, which no consumer has finished yet.
    hint: Nearly all of the file is garbage.
    because: Once its live messages are in the newest file, the old one holds only garbage. That's compaction.

  - id: long-work
    ask: A received message is redelivered when its 60-second lease ends, but some take 90 to process. Crashes should still be noticed quickly. What do you offer?
    right: An API call with which a consumer extends the lease, or visibility timeout, of one message.
    wrong:
      - text: A timeout of an hour for that whole queue.
        note: A crashed consumer's message then waits an hour for its redelivery.
      - text: A way to delete the message before the work.
        note: If the consumer then crashes, the message is lost.
      - text: Deduplication of the sends by a message ID.
        note: The message was sent only once. It's the delivery that repeats.
    hint: Only the consumer knows that it's still working.
    because: A consumer that's still working keeps extending its lease. One that has crashed stops, so its message soon comes back.

references:
  - title: "Amazon SQS Developer Guide: Visibility timeout"
    url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-visibility-timeout.html
