questions:
  - id: sizing-a-stream
    kind: short-answer
    title: Sizing a Kinesis stream
    difficulty: intermediate
    prompt: |
      A million devices each send 200 bytes every ten seconds. How many Kinesis shards do you need, and what's your partition key?
    core: |
      That's 100,000 records and 20 MB a second. A shard takes 1,000 records or one megabyte a second, so I need 100 shards for the records but only 20 for the bytes. I'd provision about 150 for headroom. The partition key is the device ID, because a million values spread evenly and each device's readings stay together. If a gateway packed many readings into each record, about 30 shards would do.
    solution: |
      With a key like the customer's name, one large customer would be stuck at one shard's limit. The average also assumes the devices are spread over those ten seconds. If they all report on the same tick, the peak is ten times higher, so they need jitter.

      If I can't predict the traffic, I use on-demand mode, in which Kinesis manages the number of shards. It doesn't lift the limit for a single key.

      On the read side, each shard gives two megabytes and five calls a second, shared by all polling applications. Beyond two or three of those, I'd use enhanced fan-out.

      Consumers can see a record twice, so they deduplicate by device and counter. I alarm on throttled writes and iterator age.
    rubric:
      - Checks both the record limit and the byte limit, and adds headroom.
      - Chooses a key with many values, since one key maps to one shard.
      - Accounts for the consumers' shared read limit.
      - Handles duplicates, and monitors iterator age.
    mistakes:
      - answer: It's 20 MB a second, so 20 shards.
        why: Twenty shards take 20,000 records a second, so four in five would be throttled.
    followUps:
      - question: PutRecords returned 200. Is everything stored, and in order?
        answer: |
          Not necessarily. Individual records can fail, so I check the response and resend those. They then arrive after later ones, and the call doesn't promise order anyway. So each record carries the device's own counter.
      - question: What happens to ordering when you split a shard?
        answer: |
          The parent closes and keeps its records, and new ones go to its children. Consumers have to finish the parent first, which the Kinesis Client Library and Lambda do for me.
    scene: hot-shard
    references:
      - "Kinesis Data Streams Developer Guide: Amazon Kinesis Data Streams Terminology and Concepts. https://docs.aws.amazon.com/streams/latest/dev/key-concepts.html"
      - "Kinesis Data Streams Developer Guide: Developing Custom Consumers with Dedicated Throughput (Enhanced Fan-Out). https://docs.aws.amazon.com/streams/latest/dev/enhanced-consumers.html"

  - id: kinesis-or-kafka
    kind: short-answer
    title: Kinesis or Kafka?
    difficulty: intermediate
    prompt: |
      Would you use Kinesis Data Streams or Kafka?
    core: |
      Both are partitioned logs with replay, so I decide by operational effort and features. Kinesis has no brokers to run and plugs straight into AWS, but each shard has fixed limits. Kafka serves many consumers more cheaply, and has lower latency, log compaction and transactions, but my team has to learn to operate it. For one team on AWS with a few consumers, I'd take Kinesis. For a company-wide event backbone, Kafka.
    solution: |
      A shard takes one megabyte a second and serves two, shared by all polling consumers. If I write 0.8 MB a second, two applications keep up, but a third makes all three fall behind. Then I pay for more shards or enhanced fan-out.

      A Kafka partition is limited only by the hardware. Latency can be a few milliseconds, against roughly 70 to 200 for Kinesis, and it runs anywhere. But even with a managed service like MSK, the client settings and rebalancing are ours to get right.
    rubric:
      - Both are partitioned logs with replay.
      - Kinesis has less to operate, and fixed limits per shard.
      - Kafka offers cheaper fan-out, compaction, transactions and portability.
      - Chooses by consumers, features and the team.
    mistakes:
      - answer: Kinesis is just Amazon's hosted Kafka.
        why: That's MSK. Kinesis is a separate system, with its own API, limits and way of scaling.
    followUps:
      - question: How does scaling differ?
        answer: |
          Kinesis splits and merges hash ranges and records which shard came from which, so consumers can keep a key's order. Kafka can only add partitions, and that remaps keys without any such handover.
      - question: When is Firehose enough?
        answer: |
          When the data only has to land in S3, Redshift or OpenSearch. It buffers, optionally transforms, and delivers, with no consumer code. But I can't attach my own readers to it, or replay from it. If the data is already in an on-demand stream, a Kinesis channel can deliver it to S3 without Firehose.
      - question: Which one costs less?
        answer: |
          Usually Kinesis at a modest volume, since there's no cluster to pay for or staff. I pay mainly by the shard, or by the gigabyte in on-demand mode, which adds shards for me. That bill grows with the traffic and the readers, so Kafka tends to win at a high, steady volume. For Kafka, I'd also count the traffic between zones and the engineers who run it.
    scene: three-consumers
    references:
      - "Kinesis Data Streams Developer Guide: Amazon Kinesis Data Streams Terminology and Concepts. https://docs.aws.amazon.com/streams/latest/dev/key-concepts.html"
      - "Kinesis Data Streams Developer Guide: Developing Custom Consumers with Dedicated Throughput (Enhanced Fan-Out). https://docs.aws.amazon.com/streams/latest/dev/enhanced-consumers.html"
      - "AWS: Messaging and streaming services. https://github.com/aws/agent-toolkit-for-aws/blob/main/skills/core-skills/aws-messaging-and-streaming/SKILL.md"
      - "Apache Kafka documentation: Design. https://kafka.apache.org/documentation/#design"
