- because: A lease is free after ten seconds. The rules don't say how soon somebody has to take it.
  changes: |
    run: sleep(500) → 900 ms longer
    mayTake: Date.now() - seen.since > LEASE_LASTS → Date.now() - seen.since >= LEASE_LASTS
    mayTake: this.counters.set(lease.leaseKey, { counter: lease.leaseCounter, since: Date.now() }); → forgets it after an hour
- because: The counter of a lease has to grow. It doesn't matter by how much.
  changes: |
    readShard: (before?.leaseCounter ?? 0) + 1 → (before?.leaseCounter ?? 0) + 2
    readShard: before?.leaseCounter ?? 0 → before?.leaseCounter ?? 1
    readShard: lease.leaseCounter + 1 → lease.leaseCounter + 2
- because: Neither of the two depends on the other.
  changes: |
    run: await this.readShards(); await sleep(500); → await sleep(500); await this.readShards();
    readShard: await this.write(lease, before?.leaseCounter ?? null); const { checkpoint } = lease; → const { checkpoint } = lease; await this.write(lease, before?.leaseCounter ?? null);
    readShard: for (const record of Records) await this.application.handle( … SequenceNumber ?? checkpoint); → const reached = NextShardIterator === undefined ? 'SHARD_END … is.application.handle(record);
- because: With leases from just before, a child waits for its parents one round longer.
  changes: |
    refresh: this.shards = (await this.kinesis.listShards()).Shards; for … le.set(lease.leaseKey, lease); → for (const lease of await this.leases.scan()) this.table.set … .kinesis.listShards()).Shards;
- because: No shard has the id undefined, so a parent that doesn't exist is never in the list.
  changes: |
    readShards: shard === undefined || !shards.some(({ ShardId }) => ShardId === shard) → !shards.some(({ ShardId }) => ShardId === shard)
- because: GetRecords returns ten records at most.
  changes: |
    readShard: for (const record of Records) await this.application.handle(record); → gives up after 100 rounds
- because: Writing a lease once more renews it.
  changes: |
    readShard: if (reached !== checkpoint) → always
- because: One worker can't renew 500 leases within ten seconds, so no stream here has as many shards.
  changes: |
    mayTake: this.counters.set(lease.leaseKey, { counter: lease.leaseCounter, since: Date.now() }); → keeps the last 500
    refresh: this.table.set(lease.leaseKey, lease); → keeps the last 500
    write: this.table.set(lease.leaseKey, lease); → keeps the last 500
- because: Only AWS throws errors here, and all of their names end that way.
  changes: |
    tolerate: if (!(error as Error).name.endsWith('Exception')) throw error; → nothing
- because: Kinesis knows no record SHARD_END, so it refuses to read on in a shard that is done.
  changes: |
    readShards: !isDone(shard.ShardId) && isDone(shard.ParentShardId) → isDone(shard.ParentShardId)
- because: The exercise doesn't speak of parents that are so old that they aren't listed anymore, so the tests have none.
  changes: |
    readShards: shard === undefined || !shards.some(({ ShardId }) => ShardId === shard) → shard === undefined && !shards.some(({ ShardId }) => ShardId === shard)
    readShards: shard === undefined || !shards.some(({ ShardId }) => ShardId === shard) → shard === undefined
    readShards: ShardId === shard → ShardId !== shard
- because: Each iterator is used once.
  changes: |
    readShard: await this.kinesis.getRecords({ ShardIterator }) → remembers the first answer
- because: Without an answer, it's no as well.
  changes: |
    mayTake: return false; → nothing
- because: Each round scans and writes the leases again.
  changes: |
    refresh: this.table.set(lease.leaseKey, lease); → forgets it after an hour
    write: this.table.set(lease.leaseKey, lease); → forgets it after an hour
