import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** A worker that reads a Kinesis stream together with others. */
class Worker {
  /** How many milliseconds a lease lasts unless it is renewed. */
  private static final long LEASE_LASTS = 10_000;

  /** The counter of another worker's lease, and since when it hasn't changed. */
  private record Seen(long counter, long since) {}

  private final String name;
  private final Kinesis kinesis;
  private final LeaseTable leases;
  private final Application application;
  private final Map<String, Seen> counters = new HashMap<>();
  private List<Shard> shards = List.of();

  /** The lease table, as this worker has last scanned or written it. */
  private final Map<String, Lease> known = new HashMap<>();

  Worker(String name, Send send) {
    this.name = name;
    kinesis = new Kinesis(send);
    leases = new LeaseTable(send);
    application = new Application(send);
  }

  /** Reads records for as long as the worker lives. */
  void run() {
    while (true) {
      // If the refresh is throttled, the worker uses what it knows, so its leases are still renewed.
      tolerate(this::refresh);
      readShards();
      Dsim.sleep(500);
    }
  }

  private void refresh() {
    shards = kinesis.listShards();
    for (Lease lease : leases.scan()) known.put(lease.leaseKey(), lease);
  }

  private void readShards() {
    // A parent that is no longer listed has no records left.
    Predicate<String> hasEnded =
        id ->
            shards.stream().noneMatch(shard -> shard.shardId().equals(id))
                || (known.containsKey(id) && known.get(id).checkpoint().equals("SHARD_END"));
    for (Shard shard : shards) {
      Lease lease = known.get(shard.shardId());
      boolean isReady =
          !hasEnded.test(shard.shardId())
              && hasEnded.test(shard.parentShardId())
              && hasEnded.test(shard.adjacentParentShardId());
      if (isReady && mayTake(lease)) tolerate(() -> readShard(shard.shardId(), lease));
    }
  }

  /** One write takes a lease or renews it. If another worker was faster, it fails, and nothing is read. */
  private void readShard(String shard, Lease before) {
    long counter = before == null ? 1 : before.leaseCounter() + 1;
    String checkpoint = before == null ? "TRIM_HORIZON" : before.checkpoint();
    write(new Lease(shard, name, counter, checkpoint), before == null ? null : before.leaseCounter());
    String iterator =
        checkpoint.equals("TRIM_HORIZON")
            ? kinesis.getShardIterator(shard, ShardIteratorType.TRIM_HORIZON, null)
            : kinesis.getShardIterator(shard, ShardIteratorType.AFTER_SEQUENCE_NUMBER, checkpoint);
    GetRecordsResponse response = kinesis.getRecords(iterator);
    String reached = checkpoint;
    for (KinesisRecord record : response.records()) {
      application.handle(record);
      reached = record.sequenceNumber();
    }
    if (response.nextShardIterator() == null) reached = "SHARD_END";
    if (!reached.equals(checkpoint)) write(new Lease(shard, name, counter + 1, reached), counter);
  }

  private void write(Lease lease, Long expectedCounter) {
    leases.put(lease, expectedCounter);
    known.put(lease.leaseKey(), lease);
  }

  /** Workers' clocks may differ, so what counts is how long we have seen no change. */
  private boolean mayTake(Lease lease) {
    if (lease == null || lease.leaseOwner().equals(name)) return true;
    Seen seen = counters.get(lease.leaseKey());
    if (seen != null && seen.counter() == lease.leaseCounter()) return Dsim.now() - seen.since() > LEASE_LASTS;
    counters.put(lease.leaseKey(), new Seen(lease.leaseCounter(), Dsim.now()));
    return false;
  }

  /** Ignores errors from AWS, because the next round retries with what is in the lease table by then. */
  private static void tolerate(Runnable work) {
    try {
      work.run();
    } catch (AwsServiceException refusal) {
      // The next round retries.
    }
  }
}

// Kinesis, the lease table and the application. Everything below is finished, and its names are those of the AWS SDK.

/**
 * @param parentShardId the shard that this one came from, or null
 * @param adjacentParentShardId a merged shard came from two; otherwise null
 */
record Shard(String shardId, String parentShardId, String adjacentParentShardId) {}

/** @param sequenceNumber grows within a shard */
record KinesisRecord(String sequenceNumber, String partitionKey, String data) {}

/** @param nextShardIterator null after the last record of a closed shard */
record GetRecordsResponse(List<KinesisRecord> records, String nextShardIterator) {}

enum ShardIteratorType {
  TRIM_HORIZON,
  AFTER_SEQUENCE_NUMBER
}

/**
 * @param leaseKey the id of the shard
 * @param leaseOwner the name of the worker that has it
 * @param leaseCounter has to grow with each write, so that others see that the worker is alive
 * @param checkpoint where to go on: {@code TRIM_HORIZON} for the beginning, the sequence number of the last record that
 *     was handled, or {@code SHARD_END}
 */
record Lease(String leaseKey, String leaseOwner, long leaseCounter, String checkpoint) {}

/** AWS has refused a call. */
class AwsServiceException extends RuntimeException {
  private final String errorCode;

  AwsServiceException(String message) {
    super(message);
    errorCode = message.split(":", 2)[0];
  }

  /** Such as {@code ProvisionedThroughputExceededException}. */
  String errorCode() {
    return errorCode;
  }
}

/** Carries out a call. */
interface Send {
  <T> T call(String action, Object input, Class<T> result);

  default <T> T orThrow(String action, Object input, Class<T> result) {
    try {
      return call(action, input, result);
    } catch (Dsim.RemoteError error) {
      throw new AwsServiceException(error.getMessage());
    }
  }
}

class Kinesis {
  private record ListShardsResponse(List<Shard> shards) {}

  private record GetShardIteratorResponse(String shardIterator) {}

  private final Send send;

  Kinesis(Send send) {
    this.send = send;
  }

  /** All shards whose records can still be read, closed ones included. It can be throttled, like every call. */
  List<Shard> listShards() {
    return send.orThrow("ListShards", null, ListShardsResponse.class).shards();
  }

  /**
   * @param startingSequenceNumber for {@code AFTER_SEQUENCE_NUMBER}; otherwise null
   * @throws AwsServiceException ProvisionedThroughputExceededException
   */
  String getShardIterator(String shardId, ShardIteratorType type, String startingSequenceNumber) {
    Map<String, String> input = new HashMap<>(Map.of("ShardId", shardId, "ShardIteratorType", type.name()));
    if (startingSequenceNumber != null) input.put("StartingSequenceNumber", startingSequenceNumber);
    return send.orThrow("GetShardIterator", input, GetShardIteratorResponse.class).shardIterator();
  }

  /**
   * Up to ten records. An open shard always has a next iterator, also when there is nothing new. A closed one has none
   * after its last record.
   *
   * @throws AwsServiceException ProvisionedThroughputExceededException after more than five calls a second for a shard;
   *     ExpiredIteratorException for an iterator that is five minutes old
   */
  GetRecordsResponse getRecords(String shardIterator) {
    return send.orThrow("GetRecords", Map.of("ShardIterator", shardIterator), GetRecordsResponse.class);
  }
}

/** A table in DynamoDB that all workers share, with one lease for each shard. */
class LeaseTable {
  private record PutItemRequest(Lease lease, Long expectedCounter) {}

  private final Send send;

  LeaseTable(Send send) {
    this.send = send;
  }

  /** All leases. It can be throttled, like every call. */
  List<Lease> scan() {
    return List.of(send.orThrow("Scan", null, Lease[].class));
  }

  /**
   * Writes a lease, if its counter in the table is still the expected one.
   *
   * @param expectedCounter null expects that there is no such lease yet
   * @throws AwsServiceException ConditionalCheckFailedException if it isn't; ProvisionedThroughputExceededException
   */
  void put(Lease lease, Long expectedCounter) {
    send.orThrow("PutItem", new PutItemRequest(lease, expectedCounter), Void.class);
  }
}

/** What the records are for. */
class Application {
  private final Send send;

  Application(Send send) {
    this.send = send;
  }

  /** Handles one record. It may be called again for the same one. */
  void handle(KinesisRecord record) {
    var input =
        Map.of(
            "SequenceNumber", record.sequenceNumber(), "PartitionKey", record.partitionKey(), "Data", record.data());
    send.orThrow("handle", input, Void.class);
  }
}
