questions:
  - id: cost-of-a-command
    kind: choice
    difficulty: beginner
    prompt: |
      Five servers, a stable leader, no failures, and a client that knows the leader. Some messages travel at the same time, others *one after another*. How many in a row does the client wait for?
    options:
      - text: Two, because the leader can answer before it asks the others.
        note: Then the command could be lost with the leader. The leader has to wait until a majority has accepted it.
      - text: Four, including the client's request and the leader's answer.
        right: true
        note: Request, accept, accepted, answer. The leader asks all acceptors at once, which adds messages but no waiting.
      - text: Six, because each command needs a prepare and a promise first.
        note: The leader collected promises for all slots when it took over. That's the point of Multi-Paxos.
      - text: Ten, because the leader has to ask four followers and hear from each.
        note: Ten messages are sent, but most of them at the same time. And the leader waits only for the fastest majority.
    solution: |
      The leader ran phase 1 once, for all slots. Each command needs only phase 2, with one message to the acceptors and one back, plus the client's request and its answer.
      Followers learn that the command is chosen from the leader's next message, and nobody waits for that.
    references:
      - "Lamport 2001, section 3"

  - id: change-of-leaders
    kind: order
    difficulty: beginner
    prompt: |
      A leader crashes while two slots are still in progress. Put the next steps in order, up to the first new command.
    items:
      - A follower hears nothing from the leader until its timeout expires.
      - It sends prepare with a ballot higher than any it has seen.
      - Acceptors promise, and report what they have accepted.
      - With promises from a majority, it becomes leader and goes through the slots up to the last one reported.
      - It proposes the reported values again, and no-ops for the holes between them.
      - It proposes a client's new command in the next slot.
    solution: |
      New commands go after every slot for which anything was reported. The leader may *propose* them before the old slots are chosen, because each slot is an instance
      of its own. But servers *execute* them only after the old slots.
    references:
      - "Lamport 2001, section 3"

  - id: what-to-propose
    kind: choice
    difficulty: intermediate
    prompt: |
      Three servers. Server 3 becomes leader in ballot 6. It knows that slots 1 to 3 are chosen, and asks about every slot from 4 on. Only Server 2 has answered so far. This is what the two of them have accepted:

      | slot | Server 3 | Server 2 |
      | --- | --- | --- |
      | 4 | nothing | nothing |
      | 5 | `add x 1`, accepted in ballot 2 | `add y 1`, accepted in ballot 4 |
      | 6 | nothing | nothing |
      | 7 | nothing | `set z 3`, accepted in ballot 1 |

      What does Server 3 propose?
    options:
      - text: A no-op in 4 and 6, add y 1 in 5, set z 3 in 7.
        right: true
        note: It looks at each slot by itself. Where something is reported, the highest ballot wins. Where nothing is, a no-op fills the hole.
      - text: A no-op in 4 and 6, add x 1 in 5, set z 3 in 7.
        note: The leader's own value has no priority. In slot 5, ballot 4 beats ballot 2.
      - text: Nothing in 4 and 6, add y 1 in 5, set z 3 in 7.
        note: Servers execute slots in order. With a hole in slot 4, they would never get to slots 5 and 7.
      - text: A no-op in each of 4 to 7, because no value has a majority.
        note: Server 1 may have accepted add y 1 as well. Then it's already chosen, and a no-op would be a second value in slot 5.
    solution: |
      In slot 5, `add x 1` from ballot 2 can't be chosen, or ballot 4 would have proposed it again. But Server 1 and Server 2 may have chosen `add y 1` in ballot 4. In slot 7, the same two may have
      chosen `set z 3`. In slots 4 and 6, nothing is chosen: Server 2 and Server 3 are a majority, they have accepted nothing there, and they have promised not to accept anything
      in a lower ballot.
    references:
      - "Lamport 2001, sections 2.2 and 3"

  - id: window-of-one
    kind: short-answer
    difficulty: intermediate
    prompt: |
      An engineer disables pipelining, and limits the leader to one slot at a time: it proposes in slot n + 1 only when it knows that slot n is chosen. Can a single server's log still have holes? Does a new leader
      need no-ops? What does the limit cost?
    rubric:
      - Sees that a follower can still miss slot n and have slot n + 1, because slot n needs only a majority.
      - Distinguishes such a gap at one server from a slot in which nothing is chosen.
      - Concludes that if a slot is reported, every slot below it is chosen, so a new leader never needs a no-op to fill a hole.
      - Notes that the promises of a majority report every chosen slot, so the new leader has a value to propose in each.
      - Names the cost, which is one command per round trip for the whole service.
    solution: |
      *A single server* can still have gaps. Say Server 1 and Server 2 chose slot 4, and Server 3 missed it and then accepts slot 5. But the leader proposed slot 5 only because slot 4 *is*
      chosen. Any two majorities overlap, so whichever majority promises to a new leader, one of them reports the value of slot 4. The new leader adopts it. It never finds
      an empty slot below the last one reported, so it needs no no-ops.

      The price is one command per round trip. With ten slots in progress at a time, the service would get through ten.
    references:
      - "Lamport 2001, section 3"

  - id: executed-past-a-hole
    kind: choice
    difficulty: intermediate
    prompt: |
      A replica knows that slots 1, 2 and 4 are chosen, and what is in them. It knows nothing about slot 3. The command in slot 4 uses a key that no earlier command has used. To save time, the replica
      executes slot 4 now and slot 3 later. What is wrong with that?
    options:
      - text: Nothing, because commands on different keys can run in any order.
        note: The replica doesn't know which key slot 3 uses. It may be the same one.
      - text: Slot 3 may use the same key, and then this replica ends up in a different state.
        right: true
        note: The other replicas execute slot 3 first. The logs are the same, but the states aren't.
      - text: Another leader may still replace the command in slot 4.
        note: It is chosen, and that never changes.
      - text: Slot 3 may stay empty forever, and then slot 4 must never be executed.
        note: A leader fills slot 3, with the value that may be chosen there or with a no-op. Then it's slot 4's turn.
      - text: The client of slot 4 may see a state that never exists in the agreed order.
        right: true
        note: It would see the effect of slot 4 without that of slot 3, which comes first.
    solution: |
      Once a slot is chosen, you know *what* the command is. What it *does* depends on all slots before it, and the replica doesn't know one of them. Some systems know which commands commute and can run those out of order, but
      they have to see the commands first.
    references:
      - "Lamport 2001, section 3"

  - id: twice-in-the-log
    kind: short-answer
    difficulty: advanced
    prompt: |
      A client's `add x 1` is chosen in slot 4 and again in slot 9, and every server has followed the rules. How can that happen, and why does x still go up only once?
    rubric:
      - The client got no answer in time and retried, with the same leader or another one.
      - The first attempt was still in progress in slot 4, or a new leader had adopted it there, when the retry got slot 9.
      - Agreement means one value per slot. It doesn't mean one slot per value.
      - Each command carries the client's name and a number, and replicas deduplicate by each client's last number and its result.
      - When a replica reaches the second copy, it returns the remembered result and changes nothing, and all replicas do the same.
      - Mentions that this memory is part of the replicated state, so it belongs in snapshots too.
    solution: |
      The leader proposes the command in slot 4, one acceptor accepts it, and the leader crashes. The client times out and asks another server. The new leader adopts the
      command in slot 4. If it doesn't notice that the retry is the same command, it proposes that in slot 9. Both slots get chosen.

      Replicas execute slot 4 and remember that Ana's command number 7 had the result 1. In slot 9 they find number 7 from Ana again, so they change nothing and return the remembered
      result. All replicas do the same, because this memory is part of the replicated state. If a snapshot left it out, a replica that starts from the snapshot would add 1
      twice.
    references:
      - "Lamport 2001, section 3"
      - "Ongaro and Ousterhout 2014, section 8, on the same problem in Raft"

  - id: forgetting
    kind: design
    difficulty: expert
    prompt: |
      Five servers keep a log of 1 KB commands, a thousand a second, and a state of 2 GB. A server may be down for hours. When does a server take a snapshot, and what goes into it? What may it
      delete, and when? How does a server catch up when it comes back, without making clients wait?
    rubric:
      - Deletes a slot only when a snapshot on the same disk covers it.
      - Doesn't keep slots indefinitely for the slowest server.
      - Keeps some slots from before the snapshot, and says how many, so that a short outage doesn't cost a 2 GB transfer.
      - Lets each server take its own snapshots, not through the log, and without stopping execution, for example with copy-on-write.
      - Stores in the snapshot the last slot it covers, each client's last number, and the membership.
      - Lets a returning server fetch a snapshot from a follower, and then the slots after it, faster than new ones arrive.
      - Says what happens if a server is so slow that the slots after its snapshot are deleted before it has fetched them.
    solution: |
      **When to take a snapshot.** The log grows by 1 MB a second. A 2 GB snapshot every half hour writes about as much again, which is affordable, and the log between two
      snapshots is 1.8 GB. Each server takes its own snapshots, at a different time from the others. It writes them from a copy-on-write view of its state, so execution
      continues.

      **What is in it.** The state, the last slot it covers, each client's last number and result, and the list of members.

      **What to delete.** Once the snapshot is on disk, the server may delete the slots before it. It still keeps the last ten minutes, or 600 MB, so that a server can
      catch up on slots alone after a restart or a short partition. Don't wait until *all* servers have executed a slot, or one broken machine fills the other four disks.

      **Catching up.** The returning server asks a follower, so the leader has no extra work. If the follower still has the first missing slot, it sends slots. If not, it
      sends the snapshot, in chunks that can be retried, and then the slots after it. At 50 MB a second, the snapshot takes 40 s. But that snapshot may be half an hour old. If the follower takes the next one during the transfer, it deletes slots that the server still needs, and the server has to start over, possibly forever. So the follower keeps those slots while a transfer is running, up to a limit.
    references:
      - "Chandra, Griesemer and Redstone 2007, section 5.5"
      - "van Renesse and Altinbuken 2015, section 4.2"
