title: Multiple regions
topic: region-loss
blanks:
  record: What is read and written in several regions, such as "session".
  rttMs: The round trip between two distant regions.
  writes: Writes a second in the busiest region.
defaults:
  record: record
  rttMs: 150
  writes: 2000
  lagSeconds: 3
vary:
  lagSeconds: [2, 5, 8]
opening: A {record} is written in one region, and needed in another, {rttMs} ms away. Where do its writes go, and what happens when a region is cut off?
hint: Either a write waits for another region, or that region can be behind. Which do you choose, and who may write?

approaches:
  - id: one-primary
    name: One primary region
    says: All writes go to one primary region. The others have asynchronous replicas, read locally, and can be promoted.
    when: This is the default for data that's mostly read. There are no conflicts, but distant writers wait for a round trip to the primary region, and a failover loses the latest writes.
    topic: replication
    probes: [lost-writes, read-own-write, failover-decision]

  - id: home-region
    name: A home region for each record
    says: Each {record} lives only in its home region, which decides all of its writes. Other regions forward reads and writes to it.
    when: Right when data belongs to one user or has to stay in one country. Most requests are local, but a record is unavailable while its home region is down.
    probes: [away-latency, home-down, move-home]

  - id: multi-leader
    name: Writes in every region
    says: Every region accepts writes locally and replicates them in the background. Conflicts are resolved afterward.
    when: Right when writes must always succeed and can be merged. No region can enforce a rule such as "only once" by itself.
    topic: replication
    contradicts:
      contention/conditional-write: If every region accepts writes, each checks the condition against its own copy, and both can succeed.
      contention/row-lock: If every region accepts writes, a row lock in one doesn't stop a writer in another.
      contention/optimistic: If every region accepts writes, each sees the version unchanged, and both can succeed.
    probes: [conflict-loser, global-rule, lost-writes]

  - id: consensus
    name: Consensus across regions
    says: I use a store that commits each write on a majority of regions, so they all agree, and any one of them may fail.
    when: Right when no confirmed write may be lost, and rules have to hold globally. Each write waits for another region, and a region that's cut off can't write.
    topic: raft
    probes: [commit-latency, minority-read, two-regions]

  - id: two-way
    name: Replication in both directions
    says: Each region has its own database that takes writes, and they replicate to each other, so both always have the same data.
    exposedBy: Both regions change the same {record} within {rttMs} ms. What does each have once the changes have crossed?
    unfit: Each region applies the other's change on top of its own, so they end up with different values. You have no rule for conflicts.

probes:
  - id: lost-writes
    ask: A region takes {writes} writes a second, and its replication runs {lagSeconds} seconds behind. It's destroyed, and another takes over 60 seconds later. How many confirmed writes are lost?
    number: writes * lagSeconds
    hint: Which writes were confirmed, but existed only in the destroyed region?
    because: Only the last {lagSeconds} seconds of writes weren't replicated, so you lose about {answer}. Nothing is confirmed during the 60 seconds, so they count as downtime (RTO), not as data loss (RPO).

  - id: read-own-write
    ask: A user far from the primary creates a {record}, and uses it right away. The local replica doesn't have it yet. What do you do?
    right: Read from the primary whenever the local replica doesn't have that write yet, which gives read-your-writes consistency.
    wrong:
      - text: Read from a quorum of the replicas in the local region.
        note: All local replicas get the primary's writes with the same delay, so none has it yet.
      - text: Keep the user on the same local replica, with sticky sessions.
        note: The write went to the primary, so that replica doesn't have it either.
      - text: Have the client wait for the average replication lag before it reads.
        note: The lag is often far above its average, and has no upper limit.
    hint: Which region is sure to have the new {record}?
    because: The primary always has the user's own write, and only these few reads wait for the round trip to the primary.

  - id: failover-decision
    ask: The second region can't reach the primary. Should it promote itself?
    right: No, not until the old primary has been fenced off. Otherwise you risk a split brain.
    wrong:
      - text: Not until it has missed three heartbeats in a row from the primary.
        note: The link may be down while the primary still serves its own users.
      - text: Yes, provided that it has applied everything that it received.
        note: The primary may still be taking writes, so you'd have two primaries.
      - text: Yes, and a low DNS TTL moves all of the clients over to it.
        note: Some clients keep their connections or cached addresses, and go on writing to the old primary.
    hint: Can the second region tell a dead primary from a broken link?
    because: The primary may still be taking writes, and two primaries would diverge. So a third region or an operator decides, and first stops the old primary from writing.

  - id: away-latency
    ask: A request arrives in a region whose round trip to the data's home region is {rttMs} ms. The server there runs four queries against the home region's database, one after another, on an open connection. How many ms would you save by forwarding the whole request instead?
    number: rttMs * 3
    unit: ms
    hint: Count the cross-region round trips in each case.
    because: Four long round trips become one, which saves {answer} ms. Send the request across once, and run its queries next to the data.

  - id: home-down
    ask: Each {record} has a home region, and one is unreachable for an hour. In your design, what happens to writes for its {record}s?
    right: They fail, since only the home region may accept them.
    wrong:
      - text: They move to the nearest healthy region, by anycast.
        note: The requests get there, but only the home region may write.
      - text: They succeed, as the other regions still form a majority.
        note: In this design, no majority votes. Only the home region decides.
      - text: They're confirmed from a queue, and safely applied later.
        note: Only the home can check those writes, so it may later reject one that you've confirmed.
    hint: How many places may decide for one {record}?
    because: That region's {record}s can't be written for an hour, while all others keep working. To avoid that, each home region needs a standby.

  - id: move-home
    ask: You move a {record} to a new home region. Some routers still have the old directory entry cached. What prevents writes in both places?
    right: Fence the old home region, so that it rejects writes before the new one starts to accept them.
    wrong:
      - text: The directory changes its entry in one strongly consistent write.
        note: Those routers use their cached entry, so they never see that write.
      - text: The directory pushes an invalidation to all routers before it changes the entry.
        note: A router can miss the invalidation, or already have a write on its way to the old home.
      - text: Both homes replicate to each other until the caches expire.
        note: Then both accept writes, which is what you wanted to prevent.
    hint: A stale router will send a write to the old home. What then?
    because: A stale router will still send writes to the old home, so the old home has to refuse them. The router then looks up the new home.

  - id: conflict-loser
    ask: Two regions change the same {record} within the replication lag, and you resolve it with last write wins. What's the result?
    right: One confirmed change is silently dropped, maybe the later one.
    wrong:
      - text: The change that really came later survives, in every region.
        note: Each region stamps its change with its own clock, so the earlier change can get the later timestamp.
      - text: The second writer gets a conflict error, and can try again.
        note: Both changes were confirmed before either region knew of the other.
    hint: Both writers have been told that they succeeded.
    because: Only the change with the higher timestamp is kept, and since clocks differ, that may be the earlier one. If both changes matter, merge them instead.

  - id: global-rule
    ask: Something about a {record} may happen only once worldwide, such as claiming a name or using up a code. How do you enforce that?
    right: Route every write that needs this guarantee to a single region, which uses a conditional write.
    wrong:
      - text: Use a conditional write in whichever region gets the request.
        note: Each region checks only its own copy, so two claims in different regions both succeed.
      - text: Use a CRDT that converges on one winner in all regions.
        note: The regions converge only after both users have been told yes.
      - text: Use vector clocks to detect the concurrent claims.
        note: You'd detect the conflict afterward, when it has already happened twice.
    hint: Can a region say yes without hearing from the others?
    because: That region sees every claim, so it can reject the second. Only these few writes wait for the round trip to that region.

  - id: commit-latency
    ask: Three regions commit by majority. From the leader, the round trip to one is {rttMs / 3} ms, and to the other {rttMs} ms. A client next to the leader makes two writes, one after the other. About how many ms does that take?
    number: rttMs / 3 * 2
    unit: ms
    hint: How many regions make a majority, and does the leader count?
    because: The leader and its nearer neighbor are a majority, so two commits take {answer} ms. If that neighbor fails, each takes {rttMs} ms.

  - id: minority-read
    ask: Three regions commit each write by majority, and one is cut off. What can it still do for its users?
    right: Serve reads that may be stale, and accept no writes.
    wrong:
      - text: Serve current reads from its log, but accept no writes at all.
        note: The other two regions go on committing, so its log isn't current.
      - text: Elect a local leader, and merge its log back afterward.
        note: An election takes two of the three regions, and this one is alone.
      - text: Accept writes, as long as it was the leader before.
        note: A leader still needs a majority for each commit.
    hint: What can the cut-off region know about the other two?
    because: Without a majority, the region can't commit or learn what's current. It can give old answers or none, so send its users elsewhere if you can.

  - id: two-regions
    ask: To save money, a teammate proposes two regions with two voting replicas each. What does that survive?
    right: It survives the loss of one replica, but not the loss of either region.
    wrong:
      - text: The loss of either region, but of no replica after that.
        note: Losing a region leaves two of four votes, which isn't a majority.
      - text: The loss of the region that doesn't have the leader.
        note: The leader's region then has two of four votes, which isn't enough to commit.
      - text: The loss of any two replicas, in whichever regions.
        note: Losing two replicas leaves two votes, and a commit needs three.
    hint: Count the votes that are left.
    because: A majority of four is three, and losing a region leaves only two. To survive that, you need a voting replica in a third location.

references:
  - title: "Amazon DynamoDB Developer Guide: How global tables work, on conflicts and an isolated region"
    url: https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/V2globaltables_HowItWorks.html
