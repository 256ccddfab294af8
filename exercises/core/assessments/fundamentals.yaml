questions:
  - id: gave-up-too-early
    kind: choice
    difficulty: intermediate
    prompt: |
      A customer saw an error, and asks whether she should order again. This is the trace of her request:

      ```text
      gateway   POST /orders            0 ..  2,000 ms   504, gave up
        orders  create                 12 ..  4,130 ms   201
          stock reserve                20 ..     55 ms   200
          cards charge                 61 ..  4,040 ms   200
      ```

      What do you tell her?
    options:
      - text: Yes, since the gateway's timeout canceled the calls behind it.
        note: The trace shows them going on for two more seconds. Giving up on an answer doesn't stop the work, unless the cancellation is propagated.
      - text: Yes, since an order is rolled back if nobody receives the answer.
        note: The order service has answered 201. Its database doesn't care who listens.
      - text: No, the order exists and the card is charged.
        right: true
        note: Both calls ended well, two seconds after the customer had seen an error.
      - text: Nobody can know, since the spans after the timeout are guesses.
        note: Those services measured their own calls. It's the gateway that had to guess.
    solution: |
      A timeout says that somebody stopped waiting. It doesn't say that the work has stopped, and here it hadn't: the charge went through at 4,040 ms.

      Without an idempotency key, a second try would charge her again.
    references:
      - "Jacob Gabrielson: Challenges with distributed systems. Amazon Builders' Library"

  - id: which-error-came-of-it
    kind: choice
    difficulty: advanced
    prompt: |
      Service C loads a new configuration. Then four errors are logged. Each line carries a vector clock for the services A, B and C, and the time of the machine's own clock:

      | line | service | vector clock | time |
      | --- | --- | --- | --- |
      | new configuration | C | [0, 1, 3] | 14:02:09.120 |
      | error 1 | A | [4, 1, 2] | 14:02:09.480 |
      | error 2 | B | [2, 5, 3] | 14:02:09.070 |
      | error 3 | A | [6, 3, 2] | 14:02:09.910 |
      | error 4 | C | [0, 1, 2] | 14:02:09.300 |

      Which of them could the new configuration have caused?
    options:
      - text: Error 1
        note: A knew only of C's second event, so no news of the third had reached it.
      - text: Error 2
        right: true
        note: Its clock is at least as high in every component, so there's a chain of messages from the configuration to it.
      - text: Error 3
        note: It came a second later, and still A had heard of two events at C only.
      - text: Error 4
        note: This is C's second event, and the configuration was its third. The machine's clock had been set back.
    solution: |
      An event can have caused another only if its vector clock is lower or equal in each component. [0, 1, 3] ≤ [2, 5, 3] holds, and for all the others C's component is 2.

      The times suggest the opposite: error 2 seems to have come *before* the configuration. They come from different machines, and their clock skew is more than those 50 ms.
    references:
      - "Colin J. Fidge: Timestamps in Message-Passing Systems That Preserve the Partial Ordering, 1988"

  - id: left-behind-in-the-east
    kind: choice
    difficulty: advanced
    prompt: |
      The link between two data centers fails for 43 seconds, and the failover promotes a replica in the west:

      ```text
      22:52:06  east  leader, last transaction 9,120,455
      22:52:06  west  replica, has applied up to 9,120,311
      22:52:31  west  promoted, takes writes from 9,120,312 on
      22:52:49        the link is back
      23:07:10  west  last transaction 9,168,204
      ```

      What do you do with the east's last 144 transactions?
    options:
      - text: Replay them in the west, in their original order.
        note: Rows that they touch may have changed since. An old balance would overwrite a newer one, and the numbers are taken twice.
      - text: Fail back to the east, whose log has no gap.
        note: Then the 48,000 transactions of the last quarter of an hour are gone instead.
      - text: Drop them as unacknowledged, and let their clients retry.
        note: That holds for synchronous replication. Here the east acknowledged them on its own, or it couldn't have been 144 ahead.
      - text: Set them aside, and merge them by hand.
        right: true
        note: Both sides hold writes that customers have seen confirmed, and no rule says which of two is right.
    solution: |
      With asynchronous replication, two histories diverged at 9,120,311. Whichever side you throw away, you lose acknowledged writes. So you save the shorter one, and reconcile it: most rows have only been
      touched on one side and can be copied; the others need a person, or a rule of the business.
    references:
      - "GitHub: October 21 post-incident analysis, 2018"

  - id: closed-and-open-again
    kind: choice
    difficulty: intermediate
    prompt: |
      Support agents complain that tickets "reopen by themselves". The log of one agent:

      ```text
      10:00:01  read  ticket 7  → closed   (replica 2)
      10:00:04  read  ticket 7  → open     (replica 3)
      10:00:09  read  ticket 7  → closed   (replica 2)
      ```

      Nobody has reopened anything. What is the cheapest change after which this can't happen?
    options:
      - text: Send all reads to the leader.
        note: That helps, but one machine then serves every reader, although nobody here needs the latest state.
      - text: Read again after 100 ms if a ticket is open.
        note: Replica 3 was at least three seconds behind. There is no number of milliseconds that is always enough.
      - text: Let each session remember the version it has seen, and skip replicas behind it.
        right: true
        note: What is missing is monotonic reads, and the promise concerns a single client.
      - text: Wait until all replicas have a write before confirming it.
        note: Then every write is as slow as the slowest replica, and fails with any of them.
    solution: |
      Nobody asked for the latest state; agents only want tickets not to go backward. That's *monotonic reads*. A session that carries the position of what it has seen gets it at no cost to writers, and from any replica that has caught up so far.
    references:
      - "Doug Terry: Replicated Data Consistency Explained Through Baseball. Communications of the ACM, 2013"

  - id: what-causal-cures
    kind: choice
    difficulty: advanced
    prompt: |
      Your store now guarantees causal consistency instead of eventual consistency, and nothing else has changed. Which of these bug reports can you close?
    options:
      - text: “I see an answer, but not the question that it belongs to.”
        right: true
        note: The answer's author had read the question, so whoever sees the answer has to see the question, too.
      - text: “Two people have registered the same user name, in different regions.”
        note: Neither registration knew of the other. They are concurrent, and causal consistency leaves them in any order.
      - text: “Both of our last two admins left the group, each thinking that the other would stay.”
        note: Each checked and then acted. To prevent that, both have to agree on one order, and no causal store provides that.
      - text: “My friend on the phone already sees the goal, and I don't.”
        note: The phone call is a channel that the store knows nothing about. Only linearizability covers it.
    solution: |
      Causal consistency keeps an effect from being seen without its cause. It says nothing about two writes that don't know of each other, so every rule of the kind “check, then act” still breaks, and so does everything that depends on real time.
    references:
      - "Jepsen: Consistency Models"

  - id: back-from-maintenance
    kind: number
    difficulty: intermediate
    prompt: |
      A replica was off for 20 minutes. The leader keeps writing 30 MB of log a second throughout. The replica applies 90 MB a second. How many minutes after its return has it caught up?
    answer: 10
    unit: minutes
    tolerance: 0.05
    mistakes:
      - answer: "6.7"
        why: That divides the backlog by 90 MB/s, and forgets that new log keeps coming.
    solution: |
      The backlog is 20 × 60 s × 30 MB/s = 36 GB. It shrinks by 90 − 30 = 60 MB a second, so it takes 600 s.

      The leader has to keep those 36 GB of log. If it deletes log after 20 GB, the replica can't catch up at all, and needs a fresh copy of the data.
    references:
      - "Martin Kleppmann: Designing Data-Intensive Applications, 2017, chapter 5"

  - id: two-replicas-in-maintenance
    kind: choice
    difficulty: advanced
    prompt: |
      A store keeps five copies of each key. Writes wait for 4 of them, reads for 2. Two replicas are down for the day, so all writes fail. You may change both numbers, but a read must never miss an acknowledged write, whether it's from before the change or after it. What do you set?
    options:
      - text: Writes 3, reads 2
        note: 3 + 2 isn't more than 5. A read could ask exactly the two replicas that a write has skipped.
      - text: Writes 2, reads 4
        note: The sum is fine, but only three replicas are up. Now reads fail instead.
      - text: Writes 1, reads 3
        note: Everything is fast and up, and a read can miss four out of five writes.
      - text: Writes 3, reads 3
        right: true
        note: 3 + 3 > 5, both work with three replicas, and old writes, which are on four, meet three readers anyway.
    solution: |
      Two conditions: R + W > 5, and neither above 3, since three replicas are left. Only 3 and 3 satisfies both. Old writes are on at least 4 replicas, and 4 + 3 > 5.

      Plan the rollback, too. Before reads may go down to 2 again, the writes of today have to reach a fourth replica, by repair. Otherwise 3 + 2 = 5 lets a read miss them.
    references:
      - "Giuseppe DeCandia et al.: Dynamo, SOSP 2007, section 4.5"

  - id: one-more-cache
    kind: number
    difficulty: advanced
    prompt: |
      Ten cache servers answer 95% of 20,000 reads a second, and a database answers the rest. Keys are spread by `hash(key) % servers`. You add an eleventh server. How many reads a second reach the database just after that?
    answer: 18273
    unit: reads/s
    tolerance: 0.03
    mistakes:
      - answer: "2,727"
        why: That's what a consistent hash ring would give, where only one key in eleven moves.
      - answer: "1,000"
        why: That assumes that clients still find everything that is cached.
    solution: |
      A key stays where it is only if `hash % 10` and `hash % 11` agree, which is true for 1 in 11. The other 10 of 11 cached keys are looked up in the wrong place. So of the 19,000 hits, 17,273 become misses, and 1,000 were misses before: 18,273.

      With consistent hashing, the database would get 2.7 times its usual load instead of 18 times.
    references:
      - "David Karger et al.: Consistent hashing and random trees, STOC 1997"

  - id: price-of-a-false-alarm
    kind: choice
    difficulty: advanced
    prompt: |
      A database fails over when its leader has been silent for longer than a timeout. After the timeout, each failover takes another 40 s of downtime, whether it was needed or not. The leader really crashes three times a year. This is how often it was silent, without having crashed:

      | silent for more than | times a year |
      | --- | --- |
      | 2 s | 180 |
      | 5 s | 50 |
      | 12 s | 1 |
      | 60 s | 0 |

      Which timeout gives the least downtime?
    options:
      - text: 2 s
        note: 180 false alarms cost two hours. What you save at three real crashes is half a minute.
      - text: 5 s
        note: Fifty false alarms cost 2,000 s a year.
      - text: 12 s
        right: true
        note: One false alarm and three crashes cost 40 + 3 × 52 = 196 s.
      - text: 60 s
        note: No false alarms, but each crash costs 100 s, and that's 300 s a year.
    solution: |
      Downtime = false alarms × 40 s + 3 × (timeout + 40 s):

      | timeout | downtime a year |
      | --- | --- |
      | 2 s | 7,326 s |
      | 5 s | 2,135 s |
      | 12 s | 196 s |
      | 60 s | 300 s |

      With the shortest timeout, the database reacts fastest and is down the longest.
    references:
      - "Tushar Chandra and Sam Toueg: Unreliable failure detectors for reliable distributed systems. Journal of the ACM, 1996"

  - id: after-the-merge
    kind: choice
    difficulty: advanced
    prompt: |
      A read of a shopping cart returns two siblings, because neither version replaces the other:

      - milk and bread, with the version vector `a:3, b:1`
      - milk and eggs, with the version vector `a:2, b:2`

      The client merges them to milk, bread and eggs, and writes that through server `a`. Which version vector does the result get?
    options:
      - text: "`a:4, b:1`"
        note: This doesn't cover `b:2`, so the version with the eggs would live on beside the merged one.
      - text: "`a:4, b:2`"
        right: true
        note: The higher number in each component covers both versions, and server `a` adds one for its write.
      - text: "`a:5, b:3`"
        note: Adding up counts writes that have never happened. A vector isn't a sum.
      - text: "`a:3, b:2`"
        note: It covers both, but says nothing about the new write. Another merge would get the same vector for a different cart.
    solution: |
      First take the maximum in each component, `a:3, b:2`, since the client has seen both versions. Then the server that takes the write increments its own component. The result is later than both, so they can be thrown away.

      If the client had sent only one of the two vectors along, the other version would have counted as concurrent and come back with the next read.
    references:
      - "Giuseppe DeCandia et al.: Dynamo, SOSP 2007, section 4.4"

retest:
  - id: empty-tables
    kind: choice
    difficulty: intermediate
    prompt: |
      Every evening, a restaurant keeps tables free for people who never come. They say that the app has shown them an error. From the logs of one of them:

      ```text
      app      POST /reservations    connection reset after 45 ms
      server   POST /reservations    201, reservation 5512
      ```

      What should the app do after such an error?
    options:
      - text: Tell people that nothing was reserved, because there was no answer.
        note: That's what it does today. No answer is neither a yes nor a no.
      - text: Look the reservation up, and report a failure if it isn't there yet.
        note: The first request may still be in flight, and can commit after the lookup.
      - text: Retry with backoff and a fresh request ID, since a reset connection aborts the request.
        note: The log shows that the server finished anyway. A fresh ID books a second table.
      - text: Send the same reservation again, with the ID that it had before.
        right: true
        note: If the server has it already, it returns 5512. If not, it makes it now.
    solution: |
      The request had arrived, and only the answer got lost. The app can't see the difference between that and a request that never arrived. So it needs a question that is safe in both cases.

      That takes an idempotency key that the app chooses before the first attempt, and a server that remembers it together with its answer.
    references:
      - "Jacob Gabrielson: Challenges with distributed systems. Amazon Builders' Library"

  - id: seventy-milliseconds
    kind: choice
    difficulty: advanced
    prompt: |
      Two servers log a bid each. Their clocks are at most 50 ms away from the true time.

      ```text
      server 1   10:00:00.020   bid of Ann
      server 2   10:00:00.090   bid of Ben
      ```

      Whose bid came first?
    options:
      - text: Ann's, since the difference is larger than 50 ms
        note: Each clock can be wrong by 50 ms, and in opposite directions. So a difference only counts above 100 ms.
      - text: That can't be decided from these times.
        right: true
        note: Ann's bid came between −30 and 70 ms after ten, and Ben's between 40 and 140. Those overlap.
      - text: Ann's, as long as both servers ask the same time server
        note: The 50 ms are what is left after they have asked it.
      - text: Ben's, since a server's log is written after the fact
        note: Both logs are, and nothing says that one of them is slower.
    solution: |
      A time with an error is an interval. Two events are only in a certain order if their intervals don't overlap, and here both could have happened at 50 ms past ten.

      Spanner makes the error part of its clock. Before a commit becomes visible, it waits until the interval is over, which is called commit wait. That's why its engineers work hard to keep the error small.
    references:
      - "James C. Corbett et al.: Spanner, OSDI 2012, section 3"

  - id: strangers-invoices
    kind: choice
    difficulty: advanced
    prompt: |
      A database leader has crashed, and a replica has taken over. An hour later, some customers find other people's invoices in their accounts. The database numbers the orders, and the invoices are files that are named after the order:

      ```text
      old leader   last order 81,460   invoice-81460.pdf
      replica      last order 81,402   when it took over
      ```

      What has happened?
    options:
      - text: The replica gives out numbers again that the old leader had used.
        right: true
        note: The new order 81,403 finds a file of that name, which belongs to a lost order.
      - text: Both databases take orders, and write their invoices to the same place.
        note: The old leader is down. Nothing suggests that it has come back.
      - text: The old leader's last orders were copied late, and to the wrong customers.
        note: They weren't copied at all. They are gone, and their invoices are still there.
      - text: Customers' sessions were mixed up when their connections moved.
        note: That would show all kinds of wrong data, and not only new orders' invoices.
    solution: |
      The replica was 58 orders behind, and continued with the next number that it knew. The files are in another system, which has lost nothing. So two orders share a name.

      Whatever a failover forgets, other systems may remember. Random IDs would have avoided this. So would a jump in the numbers at each failover, by more than a replica can ever be behind.
    references:
      - "Martin Kleppmann: Designing Data-Intensive Applications, 2017, chapter 5"

  - id: grades-on-the-phone
    kind: choice
    difficulty: intermediate
    prompt: |
      A teacher publishes grades on her laptop and checks them on her phone. The phone doesn't show them yet, so she publishes them a second time. Reads go to replicas, which are up to two seconds behind. The laptop remembers the position of its last write, and reads only from replicas that have reached it. What's the smallest change that helps her?
    options:
      - text: Let everybody read from the leader.
        note: It would help, but thousands of students would then read from one machine.
      - text: Let the phone wait for two seconds before it reads.
        note: Then everybody waits, on each page. And one day, a replica is three seconds behind.
      - text: Keep the position with her account, and not on the laptop.
        right: true
        note: Then all of her devices ask for what she has written on any of them.
      - text: Confirm a write when the first replica has it.
        note: The phone may ask another replica.
    solution: |
      The store guarantees read-your-writes for each device, but she thinks of herself as one person. The guarantee belongs to the account, so that's where the position has to be.

      If that is too much work, send people to the leader for a few seconds after they have written something. That's a small part of all reads.
    references:
      - "Martin Kleppmann: Designing Data-Intensive Applications, 2017, chapter 5"

  - id: linearizable-and-still-wrong
    kind: choice
    difficulty: advanced
    prompt: |
      Your key-value store is linearizable: each read and write of a key takes effect at one moment between its call and its answer. Which of these can still happen?
    options:
      - text: A write was confirmed, and a read that begins afterward returns the old value.
        note: The write took effect before it was confirmed, so a later read has to see it.
      - text: One client reads the new value, and after that another client reads the old one.
        note: Once somebody has seen the new value, it has taken effect for everybody.
      - text: Two clients write the same key at once, and replicas disagree about it for good.
        note: There's one order of the writes, and the later one counts everywhere.
      - text: A report adds up two accounts during a transfer, and €50 are missing.
        right: true
        note: It reads one account after the money has left, and the other before it has arrived.
    solution: |
      Linearizability is about single operations on single objects. The report makes two reads, and each of them is right at its own moment. Nothing promises that both see the same moment.

      For that you need a transaction, or a snapshot of both accounts. A store can have either guarantee without the other. With both, it's called strictly serializable.
    references:
      - "Jepsen: Consistency Models"

  - id: new-replica-from-scratch
    kind: number
    difficulty: intermediate
    prompt: |
      You set up another replica. It begins with a copy of the whole database, 900 GB at 150 MB/s. After that, it needs all changes since the copy began. Changes take 20 MB a second on the leader, day and night, and the new machine can apply them at 120 MB a second. How many minutes does it take in total until both are equal?
    answer: 120
    unit: minutes
    tolerance: 0.01
    mistakes:
      - answer: "100"
        why: That's the copy alone. When it's done, it's already 100 minutes old.
      - answer: "116.7"
        why: It applies the changes at 120 MB/s, although 20 MB/s of that are needed for those that are new.
    solution: |
      Copying takes 900,000 / 150 = 6,000 s, and meanwhile 6,000 × 20 MB = 120 GB of changes pile up. 100 of the 120 MB a second are left for them, so they need 1,200 s more. Together that's 7,200 s.

      For these two hours, the leader also sends 150 MB/s of copy to the new replica. Check first that its disk can do that in addition to its usual work.
    references:
      - "Martin Kleppmann: Designing Data-Intensive Applications, 2017, chapter 5"

  - id: an-empty-disk
    kind: choice
    difficulty: advanced
    prompt: |
      A store keeps three copies, and both reads and writes wait for two of them. Last week, a key was written to replicas a and b. Yesterday b got a new, empty disk. Today, a read asks b and c, and returns "not found". What should have been done?
    options:
      - text: Let b answer reads only after it has copied what the others have.
        right: true
        note: Until then it can't count toward a quorum. It has simply forgotten everything.
      - text: Let the read repair replicas that turn out to be behind.
        note: These two agree with each other, so there's nothing to notice.
      - text: Write to all three replicas from now on.
        note: That helps the keys of tomorrow. This one was written last week.
      - text: Enable hinted handoff, so that b receives the writes that it lacks.
        note: Hints cover writes that a replica missed while it was down. Replica b acknowledged this one, so there's no hint.
    solution: |
      2 + 2 > 3 means that each read meets a replica that has the latest write, as long as replicas keep what they have confirmed. An empty disk under an old name breaks that assumption, and no formula notices.

      So a replica that has lost its data has to come back as a new member: first it copies, then it counts. Alternatively, reads wait for all three until then.
    references:
      - "Giuseppe DeCandia et al.: Dynamo, SOSP 2007, section 4.7"

  - id: one-key-too-many
    kind: number
    difficulty: advanced
    prompt: |
      A table gets 40,000 writes a second. They are spread by a hash of their key over 20 partitions of equal size. One single key gets 5% of all writes, and the others are spread evenly. How many writes a second does the busiest partition get?
    answer: 3900
    unit: writes/s
    tolerance: 0.01
    mistakes:
      - answer: "2,000"
        why: That's what each partition would get without the hot key.
      - answer: "4,000"
        why: It adds the hot key to a full share, and so counts its writes twice.
    solution: |
      The hot key gets 0.05 × 40,000 = 2,000 writes a second. The other 38,000 are spread over 20 partitions, 1,900 for each. So the busiest one gets 3,900, and the others 1,900.

      With 40 partitions it would still be 2,950, and with a thousand 2,038. More partitions don't help a single key.
    references:
      - "Martin Kleppmann: Designing Data-Intensive Applications, 2017, chapter 6"

  - id: how-many-missed-beats
    kind: choice
    difficulty: advanced
    prompt: |
      A thousand machines send a heartbeat each second. The network loses 2% of them, independently of each other. After how many missing heartbeats in a row should a machine count as dead? Crashes should be noticed as soon as possible, with less than one false alarm a day.
    options:
      - text: "3"
        note: 0.02³ is 8 in a million. With 86 million heartbeats a day, that's nearly 700 false alarms.
      - text: "4"
        note: That still makes about 14 false alarms a day.
      - text: "5"
        right: true
        note: About one false alarm in four days.
      - text: "9"
        note: Practically no false alarms, but each crash is noticed four seconds later than necessary.
    solution: |
      There are 1,000 × 86,400 = 86.4 million heartbeats a day. The chance that the next n are all lost is 0.02ⁿ:

      | n | false alarms a day |
      | --- | --- |
      | 3 | 691 |
      | 4 | 14 |
      | 5 | 0.3 |

      Each further heartbeat costs a second and divides the false alarms by 50. In real networks, losses come together: a switch restarts, and a thousand machines are silent for three seconds. So look at how long your own network is silent before you rely on such a formula.
    references:
      - "Tushar Chandra and Sam Toueg: Unreliable failure detectors for reliable distributed systems. Journal of the ACM, 1996"

  - id: counter-from-a-backup
    kind: choice
    difficulty: advanced
    prompt: |
      Three servers count visits. Each raises only its own number. When they meet, they take the higher number for each server, and the total is the sum of the three.

      Server b had counted 150 visits, and the others know that. Then it crashes, and comes back from a backup in which it had 120. It counts 30 new visits before it hears from the others again. What does the total say after that?
    options:
      - text: 30 visits too many, since the others add theirs to b's
        note: Merging adds nothing. It takes the higher number, and both are 150.
      - text: 30 visits too few
        right: true
        note: Both sides say 150 for b. But they mean different visits, of which there were 180.
      - text: The right number, because no server's number ever goes down
        note: b's number has gone down, from 150 to 120. That's what these counters can't cope with.
      - text: Something else on each server, until b crashes again
        note: They all agree on the total after merging. It's just wrong.
    solution: |
      A G-counter relies on one rule: only b changes b's number, and only upward. The backup breaks it. The 30 new visits get the same numbers as 30 old ones, and nobody can tell them apart.

      A server that comes back from a backup has to begin under a new name, with 0. Its old number stays in the sum as it is.
    references:
      - "Marc Shapiro et al.: Conflict-free Replicated Data Types. SSS 2011"

  - id: parcel-by-tracking-number
    kind: choice
    difficulty: intermediate
    prompt: |
      Parcels are sharded by sender over 40 servers. Nine queries in ten look up one parcel by its tracking number, which has an index on every shard. All 40 servers are near their limit, though each query is quick. What helps most?
    options:
      - text: Splitting into 80 shards, so that each server has half the parcels
        note: Each of the 80 would still get every lookup, and an index of half the size is hardly faster.
      - text: An index on sender and tracking number together, on every shard
        note: The lookup doesn't know the sender, so it still goes to all shards.
      - text: Asking one shard after another until the parcel is found
        note: That halves the load, but a lookup now takes 20 round trips on average.
      - text: A table that maps each tracking number to its sender
        right: true
        note: A lookup then takes two queries instead of 40.
    solution: |
      The router can't tell from a tracking number where the parcel is, so every lookup is a scatter-gather over all 40 servers, and 39 find nothing. A global secondary index, sharded by tracking number, leads to the one shard that has it.

      The price is a second write for each new parcel. For new parcels, you could also put the sender's shard key into the tracking number.
    references:
      - "Martin Kleppmann: Designing Data-Intensive Applications. O'Reilly, 2017, chapter 6"
