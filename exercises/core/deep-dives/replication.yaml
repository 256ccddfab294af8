title: Replication and durability
topic: replication
blanks:
  item: What is stored, such as "message".
  writes: Writes a second.
  nodeTb: The data on one node or disk, in TB.
defaults:
  item: write
  writes: 50000
  nodeTb: 2
  lagMs: 200
  repairMb: 100
vary:
  repairMb: [50, 200]
  lagMs: [100, 400]
opening: You confirm a {item}, and an instant later the machine that took it is gone for good. Where else is it, and what did you wait for before you confirmed?
hint: Copies help only if they exist before you confirm. How many, where, and who takes over?

approaches:
  - id: leader
    name: A leader with synchronous followers
    says: Each partition has a leader and followers in other zones. I confirm once a majority has the write, and a follower can take over.
    when: This is the default. One order of writes makes consistent reads and conditional writes simple. A partition pauses during an election.
    probes: [who-leads, repair-time, slow-follower, one-spare, silent-damage, bad-delete]

  - id: quorum
    name: Leaderless quorums
    says: There's no leader. A write goes to all replicas and waits for a quorum, and a read asks enough replicas to overlap that quorum.
    when: "Right when writes must go on without any failover pause. Replicas diverge and need repair, and overlapping quorums alone don't give linearizability: a read can return an older value than an earlier read did."
    topic: quorums
    probes: [read-quorum, failed-write, deleted-returns, one-spare, silent-damage, bad-delete]

  - id: all-copies
    name: Writing to every replica
    says: I write a copy in each of three zones, and confirm only when all are on disk. If one fails, I switch to another set of machines.
    when: Right when a confirmed write has to survive two failures, and new data can go anywhere, as in a log or a file store. Each write waits for the slowest copy.
    probes: [copy-down, repair-time, silent-damage, one-spare, bad-delete]

  - id: erasure
    name: Erasure coding
    says: I cut the data into fragments, add parity fragments, and spread them over zones. I confirm once enough are stored.
    when: Right for large, immutable data, at about half the space of three copies. Repairs and small reads touch many disks.
    topic: s3-scale
    probes: [repair-traffic, fragment-placement, small-items, one-spare, silent-damage, bad-delete]

  - id: async
    name: Asynchronous replication
    says: I confirm once the leader has flushed the data to its write-ahead log. Replicas in other zones follow within milliseconds.
    exposedBy: The machine is gone a millisecond after you confirmed. Which replica has the {item}?
    unfit: That log was on the machine that's gone. At {writes} writes a second and {lagMs} ms of lag, {writes * lagMs / 1000} confirmed ones aren't replicated yet, and you lose that machine's share.

  - id: backups
    name: Backups
    says: I confirm once the database has committed it, and take a snapshot every hour. If the machine is lost, I restore the latest one.
    exposedBy: The machine is lost 50 minutes after a snapshot. Where is the {item} that you just confirmed?
    unfit: Everything since the last snapshot was only on that machine, so you lose up to an hour of confirmed writes.

probes:
  - id: who-leads
    ask: There are three replicas, and you confirm when two have a write. The leader dies. Which follower may take over?
    right: The one whose log is the most up to date.
    wrong:
      - text: Either one, as soon as it has been given a higher term number.
        note: A term number only counts elections. That follower may still lack the last confirmed write.
      - text: The one that first notices the missing heartbeats.
        note: The follower that notices first may be the one that's behind.
      - text: Neither, until a third replica has been rebuilt.
        note: The two followers are still a majority of three, so they can elect a leader now.
    hint: A confirmed write may be on only one of the two followers.
    because: The last confirmed write may be on only one of the followers. If the other one took over, it would erase that write.

  - id: repair-time
    ask: The dead machine held {nodeTb} TB. Suppose its partitions have their other replicas on 20 machines, and each of those can copy {repairMb} MB/s to a different target. How many minutes until everything has all of its copies again?
    number: nodeTb * 1000000 / (20 * repairMb) / 60
    unit: minutes
    hint: The copies run in parallel.
    because: Together the machines copy {20 * repairMb} MB/s, so it takes {answer} minutes. Copying to a single replacement would take 20 times as long.

  - id: slow-follower
    ask: One follower is down, and the other one becomes slow. A teammate wants the leader to confirm alone until they recover. What do you say?
    right: That puts every write that we confirm meanwhile at risk of loss.
    wrong:
      - text: That's safe, provided that the leader flushes each write to disk.
        note: If the leader's machine is destroyed, its disk goes with it, and there's no other copy.
      - text: That's risky only for reads, until the followers catch up.
        note: If the leader dies before the followers catch up, those writes are lost.
      - text: That's safe, as long as the leader still holds its lease.
        note: A lease only prevents a second leader. Those writes would still be on just one machine.
    hint: What did you promise about a confirmed write?
    because: Each of those writes would exist on only one machine. You may accept that risk to stay available, but decide it deliberately.

  - id: copy-down
    ask: You confirm a write only when all three copies have it. One of the three machines stops answering. How do you keep accepting writes, and keep your guarantee?
    right: Send new writes to another set of three healthy machines.
    wrong:
      - text: Confirm with two copies until the third is back.
        note: Those writes would have only two copies, and you promised three.
      - text: Hold the writes until that machine has been repaired.
        note: The repair can take hours, and you'd accept nothing meanwhile.
      - text: Confirm now, and queue the third copy in memory.
        note: A crash would lose that queue, and leave only two copies.
    hint: Does a new write have to go to those particular machines?
    because: New data can live on any three machines, as long as you record which ones. So each write still gets three copies, without waiting for the failed machine.

  - id: read-quorum
    ask: Say there are five replicas, and a write waits for two. You serve 1,000 reads a second, and each must overlap the latest confirmed write. How many replica reads a second is that, at least?
    number: 4 * 1000
    unit: /s
    hint: How many replicas can be without that write?
    because: Three replicas may lack the write, so each read has to ask four, which makes {answer} a second.

  - id: failed-write
    ask: A write reaches one of three replicas, and the client gets an error. What do later quorum reads return?
    right: Either value, because it depends on which replicas answer.
    wrong:
      - text: The old value, once the failed write has been rolled back.
        note: Nothing rolls back a failed write, so that one replica keeps it.
      - text: The old value, with two replicas outvoting the third.
        note: A read takes the newest version that it sees. It doesn't count votes.
      - text: The new value, because read and write quorums always overlap.
        note: This write never reached a quorum, so a read can ask the two replicas that lack it.
    hint: It depends on which two replicas a read asks.
    because: The one replica keeps the failed write, so a read sees it only if it asks that replica. An error doesn't mean that nothing was written.

  - id: deleted-returns
    ask: A replica comes back after a month, and data that was deleted weeks ago reappears everywhere. Why?
    right: The other replicas had purged their tombstones, so anti-entropy repair copied the old data back from this one.
    wrong:
      - text: Its clock was behind, so its old copies won under last write wins.
        note: A slow clock makes its copies look older, so they'd lose against the delete.
      - text: Hinted handoff replayed the original writes to it when it came back online.
        note: The replica had those writes already. What it missed was the delete.
      - text: The delete had reached only a quorum, so it never took effect.
        note: A quorum is enough for a delete to take effect, and the data really was gone for weeks.
    hint: How does repair tell "deleted" from "never received"?
    because: A tombstone records a delete. Once it's purged, repair mistakes the old copy for a write that the other replicas missed. So wipe a replica that was away that long.

  - id: repair-traffic
    ask: Say you use a Reed-Solomon code with 6 data and 3 parity fragments. A disk with {nodeTb} TB dies. How many TB do you read to rebuild it?
    number: nodeTb * 6
    unit: TB
    hint: How many fragments does it take to compute a missing one?
    because: Rebuilding each lost fragment takes six others, so you read {answer} TB. Erasure coding saves space, but costs more repair traffic.

  - id: fragment-placement
    ask: Say 6 data and 3 parity fragments are spread evenly over three zones. One zone burns down, and then one more disk fails. What's the state of the data that had a fragment on that disk?
    right: That data is lost, because too few fragments are left to decode it.
    wrong:
      - text: It's readable from the majority of the zones that remains.
        note: Decoding needs a number of fragments, not a majority of zones.
      - text: It's lost, unless that disk held only parity.
        note: Any six fragments will do, data or parity, but only five are left.
      - text: It's readable but slow, as it has to be decoded.
        note: Decoding takes six of the nine fragments, and only five are left.
    hint: Count the fragments that are left.
    because: The zone took three fragments and the disk one, so five are left, and you need six. To survive both failures, you need more parity, such as 5 data and 4 parity fragments.

  - id: small-items
    ask: A {item} is often only a few KB. What does it cost to erasure-code each one into its own fragments?
    right: Several disk operations for each tiny read or write.
    wrong:
      - text: Durability, with weaker parity on short fragments.
        note: Parity covers the same number of lost fragments, however short they are.
      - text: Mostly CPU time, for the finite-field arithmetic.
        note: The CPU time grows with the number of bytes, and these have few.
    hint: A disk is limited in operations as well as in bytes.
    because: Each tiny item would be spread over many disks, and cost an operation on each. Pack small items into large blocks, and encode those.

  - id: one-spare
    ask: Suppose you rebuild {nodeTb} TB onto a single spare that writes {repairMb} MB/s, and half of that goes to live traffic. For how many hours is the redundancy reduced?
    number: nodeTb * 1000000 / (repairMb / 2) / 3600
    unit: hours
    hint: The rebuild can go only as fast as the spare can write.
    because: At {repairMb / 2} MB/s, the data lacks a copy for {answer} hours, and a second failure can hit in that time.

  - id: silent-damage
    ask: A disk silently corrupts data that is rarely read. What finds that while you can still repair it?
    right: A background job that keeps rereading all data and verifying its checksums.
    wrong:
      - text: A checksum that's verified on each client's read.
        note: That read may be years away, and by then the other copies may be damaged too.
      - text: A regular comparison of the version numbers.
        note: The damage is in the data. Its version number is still intact.
      - text: A heartbeat that includes the disk's health status.
        note: The disk hasn't noticed the damage, so it reports that it's healthy.
    hint: The disk reports no error.
    because: Regularly rereading all data, called scrubbing, finds damage while the other copies are still good.

  - id: bad-delete
    ask: A bug deletes good data through the normal API, and you notice an hour later. What gets it back?
    right: A point-in-time restore, from a backup or an earlier version of the data.
    wrong:
      - text: A failover to the asynchronous copy in another region.
        note: That copy is only seconds behind, so it has applied the delete too.
      - text: A repair from the machines in the other zones.
        note: The machines in the other zones applied the delete as well.
      - text: A read from all machines instead of a quorum.
        note: All of the machines agree that the data is gone.
    hint: To the replicas, it was a valid write.
    because: Replication copies a mistake as faithfully as any other write. To undo one, you need backups, old versions or delayed deletion.

references:
  - title: "Apache Kafka documentation: Replication, on majorities and on waiting for all in-sync replicas"
    url: https://kafka.apache.org/documentation/#replication
