title: Contention
topic: isolation
blanks:
  record: What requests compete for, such as "auction".
  writes: The requests that compete, in the plural, such as "bids".
  rule: What must stay true, as a clause, such as "a lower bid never replaces a higher one".
  hotRate: Writes a second to a very busy record. More than 1,000 / lockMs.
defaults:
  record: record
  writes: updates
  rule: neither overwrites the other
  hotRate: 500
  lockMs: 5
  contenders: 40
  stallSeconds: 12
vary:
  contenders: [20, 30, 60]
  stallSeconds: [8, 15, 20]
opening: Two {writes} for the same {record} arrive at the same instant, on different servers. How do you make sure that {rule}?
hint: Which single place decides who goes first?

approaches:
  - id: conditional-write
    name: Atomic conditional write
    says: I put the rule into the write itself, so the store checks and changes the record in one atomic operation.
    when: This is the default when the rule fits one record. The store locks the record only for that one write, but the condition can't cover a second store or an outside call.
    probes: [unknown-outcome, write-ceiling, lost-write, slow-check, plain-transaction, tell-others]

  - id: row-lock
    name: Pessimistic locking
    says: I lock the row with SELECT FOR UPDATE, check it, write it and commit. The second request waits for the first.
    when: Right when conflicts are common, or the decision spans several rows. A row takes one transaction at a time, and each waiting request holds a database connection.
    needs: [database]
    probes: [lock-throughput, lock-pool, deadlock, slow-check, plain-transaction, tell-others]

  - id: optimistic
    name: Optimistic concurrency control
    says: I read the record with its version, and write only if the version hasn't changed. If it has changed, I read again and retry.
    when: Right when conflicts are rare, because no request waits. On a hot record, most attempts are wasted.
    probes: [wasted-attempts, fewer-conflicts, unknown-outcome, slow-check, plain-transaction, tell-others]

  - id: single-writer
    name: Single writer per key
    says: I route all {writes} for one {record} to a single owner, which applies them one at a time and in order.
    when: Right for very hot records, because the owner decides in memory and commits in batches. You have to handle failover and fence the old owner, so that the store rejects its writes.
    topic: leases-and-fencing
    probes: [old-owner, when-to-confirm, slow-check, plain-transaction, tell-others]

  - id: expiring-lock
    name: A lock with a TTL in a cache
    says: I take a distributed lock with a short TTL, then read, check and write the record, and release the lock at the end.
    exposedBy: The server that holds the lock pauses for longer than the TTL. What happens when it wakes up?
    unfit: A server can pause for longer than the TTL, so a second one gets the lock. The first then wakes up and writes too, and the store accepts both.
    topic: leases-and-fencing

  - id: check-then-write
    name: Checking, then writing
    says: I read the {record} and check it in my code, and only write if the check passes. Both steps are in one transaction.
    exposedBy: Both requests read the {record} before either has written it. What does each of them do next?
    unfit: At the usual isolation level, a plain read locks nothing. Both checks pass on the same old value, and both requests write.

probes:
  - id: unknown-outcome
    ask: Your conditional write times out. You send it again, and this time the condition fails. What do you tell the user?
    right: Nothing yet. My first attempt may have succeeded, so I first look for my request's ID in the record.
    wrong:
      - text: That it failed, and that another request got to the record before theirs did.
        note: The condition may have failed only because your own first attempt went through.
      - text: That it succeeded on the first of my two attempts.
        note: Your first attempt may never have arrived, and another request may have changed the record.
      - text: Nothing yet. I read the current value, and reapply my change to it.
        note: If the first attempt went through, you've now applied it twice.
    hint: Was the first attempt applied?
    because: The condition may have failed because your own first attempt succeeded. If the write also stores the request's ID, you can read the record and see whose write it was.

  - id: write-ceiling
    ask: Take a store with 16 shards, in which each update holds the record's lock for {lockMs} ms. In an extreme case, one {record} gets {hotRate} valid {writes} a second for ten seconds. How many are still waiting at the end?
    number: (hotRate - 1000 / lockMs) * 10
    hint: Updates of one record run one after another.
    because: The record is on one shard, and its lock allows {1000 / lockMs} updates a second. The other {hotRate - 1000 / lockMs} a second pile up, to {answer}.

  - id: lost-write
    ask: Suppose the store replicates asynchronously. Its primary confirms a write and dies, and a replica takes over. Can you still promise that {rule}?
    right: No. I'd need synchronous replication, in which a replica acknowledges each write before I confirm it.
    wrong:
      - text: Yes. The new primary evaluates the same condition, so it rejects any conflicting write.
        note: The new primary may lack the last write, so it would check the condition against old data.
      - text: Yes. The write was in the write-ahead log before I confirmed it.
        note: That log is on the server that just died, and the replica may not have received the write.
      - text: No. I'd have to add timestamps, since a replica may apply writes out of order.
        note: A replica applies the primary's log in order, so timestamps would add nothing.
    hint: What had the replica received when the primary confirmed?
    because: The replica may lack the confirmed write, so it could accept a conflicting one. Waiting for the replica's acknowledgment prevents that.

  - id: lock-throughput
    ask: Take a service with 20 servers and a pool of 100 connections. Its transaction takes {lockMs} ms from its SELECT FOR UPDATE to its commit. How many {writes} a second can one {record} take?
    number: 1000 / lockMs
    unit: /s
    hint: How many of those transactions can hold the lock at once?
    because: The transactions run one after another, however many servers you have, and one second divided by {lockMs} ms is {answer}.

  - id: lock-pool
    ask: Suppose one {record} gets {hotRate} {writes} a second. Now requests that have nothing to do with it time out too, while the database's CPU is mostly idle. What's the likeliest cause?
    right: The requests that wait for that row's lock have exhausted the connection pool.
    wrong:
      - text: The database has escalated the contended row lock to a lock on the whole table.
        note: Escalation happens when one transaction locks many rows. Each of these locks one.
      - text: Reads of other rows wait until the locking transactions commit.
        note: With MVCC, a plain read doesn't wait for a row lock, even on the same row.
      - text: The write-ahead log is saturated by the commits on the hot row.
        note: The row's lock lets only one commit through at a time, which is a light load for the log.
    hint: What does a request hold while it waits?
    because: Each request that waits for the row holds a database connection, so none is left for other requests. A short lock timeout frees those connections.

  - id: deadlock
    ask: Some transactions have to lock two rows. Under load, a few of them stall and are then aborted. What's the fix?
    right: Always lock the rows in the order of their primary keys.
    wrong:
      - text: Raise the isolation level of those transactions to serializable.
        note: At any isolation level, two transactions can each lock one row and wait for the other's.
      - text: Raise the lock timeout, so that the other transaction can finish.
        note: Each transaction is waiting for the other, so neither finishes, however long you wait.
      - text: Commit after the first row, and then lock the second.
        note: Then a crash between the two commits leaves half of the change.
    hint: One transaction holds A and wants B. What is the other one doing?
    because: Two transactions each hold one row and wait for the other's, which is a deadlock. If both lock in the same order, the second waits before it holds anything.

  - id: wasted-attempts
    ask: Say {contenders} {writes} read the same version of a {record}. Each one that loses reads again and retries at once, until it gets through. In the worst case, how many write attempts are there in total?
    number: contenders * (contenders + 1) / 2
    hint: Only one wins in each round.
    because: Only one wins each round, so there are {contenders} attempts, then {contenders - 1}, and so on, which adds up to {answer}.

  - id: fewer-conflicts
    ask: A write succeeds only if the {record}'s version hasn't changed since it was read. In a spike of {hotRate} {writes} a second, most attempts fail. What do you change?
    right: Use a conditional write on the business rule instead of the version, so that only real conflicts fail.
    wrong:
      - text: Read the version from a replica, and leave only the writes to the primary.
        note: A replica lags, so even more of the versions that you read are out of date.
      - text: Scale out the application tier, so that each retry runs sooner.
        note: More servers send more attempts at the same version, and still only one wins.
      - text: Switch to serializable snapshot isolation, and let the database resolve it.
        note: The database would abort all but one transaction, and you'd retry those just as before.
    hint: Which concurrent changes do you really have to reject?
    because: With the rule as the write's condition, the store checks directly that {rule}. A write no longer fails just because another one came first.

  # Only for interviews that have stopped at it.
  - id: owner-backlog
    ask: Suppose the owner of a {record} dies in an extreme spike, and failover takes {stallSeconds} seconds. Its {hotRate} {writes} a second queue up meanwhile, and the new owner handles {hotRate * 1.25} a second. Once it has started, how many seconds does it need to catch up?
    number: stallSeconds / 0.25
    unit: s
    hint: Only the spare capacity drains the backlog.
    because: The failover leaves {hotRate * stallSeconds} waiting, and the new owner has only {hotRate * 0.25} a second to spare. That takes {answer} seconds.

  - id: old-owner
    ask: The server that owns the {record} pauses, and is replaced. It wakes up and commits a decision that it made before the pause. What stops it?
    right: The store rejects the write, because it has already seen the new owner's higher epoch number.
    wrong:
      - text: The owner itself, which verifies its lease right before each write.
        note: The owner can pause again between that check and its write.
      - text: The consensus service, which has revoked its leadership by a quorum.
        note: The old owner hasn't heard of that, and its write doesn't pass through that service.
      - text: The new owner, which waits out a full lease period first.
        note: The old owner can stay paused for longer than that, and write afterward.
    hint: Which component can know that the owner was replaced?
    because: Each new owner gets a higher epoch number, also called a fencing token. The store rejects any write that carries an older one.

  - id: when-to-confirm
    ask: To go faster, the {record}'s only writer decides in memory and saves its decisions in batches. What's the earliest that it can tell a user that they succeeded?
    right: When the store has acknowledged the whole batch that contains that request.
    wrong:
      - text: As soon as it has decided, being the only writer for that key.
        note: If it crashes before saving the batch, a decision that it has confirmed is lost.
      - text: When it has handed the batch to the store's client library.
        note: The batch could still be lost on its way, or rejected by the store.
      - text: When it has decided, and then renewed its lease on that key.
        note: The lease only lets it keep writing. The decision is still in memory, where a crash loses it.
    hint: What survives if the owner crashes right after it replies?
    because: A decision survives a crash only once it's stored. One write still covers many decisions, which is called group commit.

  - id: slow-check
    ask: A teammate adds a remote check of {contenders * 2} ms to the critical section, which only one request at a time can run for each {record}. Suppose that section took {lockMs} ms before. How many {writes} a second can one {record} take now?
    number: 1000 / (contenders * 2 + lockMs)
    unit: /s
    hint: Only one request is in the critical section at a time.
    because: Each request now takes {contenders * 2 + lockMs} ms while the others wait, so only {answer} fit into a second.

  - id: plain-transaction
    ask: A new code path reads the {record}, checks it in code and writes it, all in one transaction at read committed. Is that safe?
    right: No. Two concurrent transactions can read the same old value, which causes a lost update.
    wrong:
      - text: Yes, because the second write waits for the row's lock.
        note: The second write does wait, but then it writes what it had decided from the old value.
      - text: Yes, the database aborts whichever commits second.
        note: At read committed, the database lets both of them commit.
      - text: No, one can read the other's uncommitted write.
        note: Read committed never shows uncommitted writes.
    hint: Does a plain read lock anything?
    because: At read committed, a plain read locks nothing. Both transactions can pass the check on the same old value, and both then write.

  - id: tell-others
    ask: Another service needs an event for each committed change to the {record}, and none for a change that fails. When do you publish that event?
    right: After the commit, from an outbox row that was written in the same transaction as the change.
    wrong:
      - text: Just before the commit, once the check passes.
        note: The commit can still fail, and then you've announced a change that never happened.
      - text: Right after the commit, from the same request.
        note: The server can crash after the commit and before it publishes.
      - text: In parallel with the commit, with retries.
        note: The message can go out while the commit fails, or the other way around.
    hint: What if the server crashes right after the commit?
    because: The change and its message commit together or not at all, and a background job publishes the message even after a crash. That's the transactional outbox.

references:
  - title: "PostgreSQL documentation: Transaction Isolation, on conditional updates at read committed"
    url: https://www.postgresql.org/docs/15/transaction-iso.html
  - title: "PostgreSQL documentation: Explicit Locking, on row locks and deadlocks"
    url: https://www.postgresql.org/docs/15/explicit-locking.html
