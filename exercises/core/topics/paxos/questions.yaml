questions:
  - id: moment-of-choice
    kind: choice
    difficulty: beginner
    prompt: |
      There are three acceptors, and nothing fails. Ana proposes pizza in ballot 1. When exactly is pizza chosen?
    options:
      - text: When a second acceptor promises ballot 1.
        note: A promise only rules out lower ballots. The acceptors haven't even heard of pizza yet.
      - text: When a second acceptor accepts pizza in ballot 1.
        right: true
        note: A majority has now accepted the same proposal. That's what "chosen" means, whether or not anyone knows it yet.
      - text: When Ana hears that two acceptors accepted pizza.
        note: That's when Ana finds out. If she had crashed just before, pizza would still be chosen.
      - text: When a learner has counted two acceptances of pizza.
        note: The learner finds out about a choice that was made earlier.
    solution: |
      Whether a value is chosen depends only on what the acceptors have written down. One write at one acceptor completes the majority, and at that
      moment nobody knows it yet. Everything afterward (the proposer finds out, the learner finds out, a later ballot proposes pizza again) only spreads the news.

      Even if everyone who knew has crashed, the value is still chosen, and any later ballot finds it.
    references:
      - "Lamport 2001, section 2.1 and 2.2"

  - id: life-of-a-ballot
    kind: order
    difficulty: beginner
    prompt: |
      A ballot in which nothing goes wrong. Put the steps in order.
    items:
      - The proposer writes the number of its new ballot to disk.
      - The acceptors receive a prepare request, which names a ballot but no value.
      - Each acceptor writes its promise to disk.
      - The proposer has promises from a majority, and settles on the value to propose.
      - Each acceptor writes to disk that it accepts the proposal.
      - The learners hear from the acceptors, and count the acceptances of each proposal.
    solution: |
      The proposer settles on the value *between* the two phases, and that's why there are two.

      Each write comes before the message that relies on it. After a crash, a proposer must not use the same ballot again, and an acceptor must keep
      its promises.
    references:
      - "Lamport 2001, section 2.2 and 2.5"

  - id: which-value
    kind: choice
    difficulty: intermediate
    prompt: |
      There are five acceptors, and Ana wants salad. She prepares ballot 9 and gets these three promises:

      | acceptor | has accepted |
      | --- | --- |
      | Acceptor 1 | pizza in ballot 3 |
      | Acceptor 2 | sushi in ballot 5 |
      | Acceptor 4 | nothing |

      What may she propose in ballot 9?
    options:
      - text: Salad, because neither pizza nor sushi has a majority.
        note: The two silent acceptors may have accepted sushi in ballot 5 too. With Acceptor 2 that makes three, so sushi may already be chosen.
      - text: Pizza, because it was accepted first and the earliest value wins.
        note: The highest ballot wins, not the earliest. If pizza had been chosen in ballot 3, ballot 5 would have proposed pizza again.
      - text: Sushi, because ballot 5 is the highest one reported.
        right: true
        note: Sushi is the only value that may already be chosen, so it's the only safe one.
      - text: Either pizza or sushi, because they are tied at one acceptor each.
        note: The number of acceptors doesn't matter here. Only the value from the highest ballot is safe.
    solution: |
      What may already be chosen? Not pizza in ballot 3, or ballot 5 would have proposed pizza. But sushi may be chosen in ballot 5, by Acceptors 2, 3 and 5, and Ana has heard
      from only one of them. So sushi is the only safe value.
    references:
      - "Lamport 2001, section 2.2 (P2c)"

  - id: majority-for-a-value
    kind: choice
    difficulty: advanced
    prompt: |
      Three acceptors. This is everything that they have ever accepted:

      | acceptor | accepted |
      | --- | --- |
      | Acceptor 1 | pizza in ballot 1 |
      | Acceptor 2 | sushi in ballot 2 |
      | Acceptor 3 | pizza in ballot 3 |

      Which statements are true?
    options:
      - text: Pizza is chosen, because two of the three acceptors have accepted it.
        note: They accepted it in different ballots. A majority has to accept the same proposal.
      - text: No value has been chosen yet.
        right: true
        note: No proposal has been accepted by two acceptors.
      - text: Somebody must have broken the rules to get here.
        note: Nobody did. Ballot 2 heard from Acceptors 2 and 3 before Acceptor 3 had accepted anything, and ballot 3 heard from Acceptors 1 and 3.
      - text: If ballot 4 hears from Acceptors 1 and 2, it has to propose sushi.
        right: true
        note: Acceptor 1 reports ballot 1 and Acceptor 2 reports ballot 2. The higher one counts, and its value is sushi.
    solution: |
      In ballot 1, only Acceptor 1 accepts pizza. Ballot 2 gets promises from Acceptors 2 and 3, which have nothing to report. It proposes sushi, and only Acceptor 2 accepts.
      Ballot 3 gets promises from Acceptors 1 and 3, hears of pizza in ballot 1, and proposes pizza again. Only Acceptor 3 accepts.

      A learner that counts acceptors per *value* would now conclude that pizza is chosen. Then ballot 4 hears from Acceptors 1 and 2, correctly proposes sushi, and sushi is chosen. It has to count acceptors per *proposal*, which is a ballot with its value.
    references:
      - "Lamport 2001, section 2.2 and 2.3"

  - id: forgotten-promise
    kind: choice
    difficulty: intermediate
    prompt: |
      To avoid a disk write, an acceptor saves what it accepts to disk, but not what it promises. After a crash, it assumes that the last ballot it accepted is also the last one it promised.
      What can go wrong with three acceptors and two proposers?
    options:
      - text: Nothing, because a promise matters only once a value is accepted.
        note: It matters at once. The proposer relies on the acceptor to refuse lower ballots from now on.
      - text: The acceptor forgets a chosen value, and a later ballot picks another.
        note: Everything it accepted is on disk, so it still reports that value. What it forgets is its promise.
      - text: Proposers are refused more often, so it takes longer to choose a value.
        note: It's the other way around. The acceptor accepts a proposal that it should have refused.
      - text: The acceptor accepts a lower ballot, and two values are chosen.
        right: true
        note: It promises ballot 2, reports nothing, crashes, and then accepts pizza in ballot 1. That can complete a majority for pizza, while ballot 2 goes on to choose sushi.
    solution: |
      Say Acceptors 1 and 2 promise ballot 1, and then Acceptors 1 and 3 promise ballot 2. Nobody has accepted anything, so both proposers are free to choose: Ana proposes pizza in ballot 1, and Ben proposes sushi in
      ballot 2. That's safe as long as Acceptors 1 and 3 refuse ballot 1.

      But Acceptor 3 crashes, forgets its promise, and accepts pizza in ballot 1. So does Acceptor 2, which never promised anything higher. Now pizza is chosen. Then Acceptors 1 and 2 accept sushi in ballot 2, as they may, and sushi is chosen as
      well.

      So an acceptor has to save each promise to disk before it answers.
    references:
      - "Lamport 2001, section 2.5"

  - id: stale-accept
    kind: short-answer
    difficulty: advanced
    prompt: |
      An acceptor handles accept requests like this, and otherwise follows the rules. It raises `promised` only when it makes a promise.

      ```ts
      if (request.ballot < promised) return;
      accepted = { ballot: request.ballot, value: request.value };
      store.write(promised, accepted);
      reply(accepted);
      ```

      There are three acceptors and two proposers, and nobody crashes. Give a run in which two values are chosen, and fix the code.
    rubric:
      - Uses an acceptor that accepts a proposal in a ballot that it never promised.
      - Then lets a late accept request from a lower ballot arrive at that acceptor.
      - Sees that the acceptor accepts the lower proposal and overwrites the higher one.
      - Lets a later ballot hear from that acceptor and adopt the wrong value, which is then chosen as well.
      - Fixes it by raising the promised ballot to the ballot of every accepted proposal, in the same write.
    solution: |
      1. Ballot 2: Acceptors 1 and 3 promise, and report nothing. Ben may propose his own value and sends *accept sushi in 2*. These messages are slow.
      2. Ballot 3: Acceptors 2 and 3 promise, and report nothing. Ana sends *accept pizza in 3* to everyone. Acceptor 1 has promised only ballot 2, so it accepts pizza, but it doesn't raise
         `promised`. Then Acceptor 2 accepts too, and **pizza is chosen**. The request to Acceptor 3 is slow.
      3. Now *accept sushi in 2* arrives at Acceptor 1. 2 isn't below 2, so Acceptor 1 accepts sushi and overwrites pizza.
      4. Ballot 4: Acceptors 1 and 3 promise. The only proposal they report is sushi in ballot 2. Ben proposes sushi, and Acceptors 1 and 3 accept it. **Sushi is chosen** as well.

      An acceptor that accepts a proposal also promises its ballot, so `promised = request.ballot` belongs in the same write. Then Acceptor 1 refuses ballot 2 in step 3.
    references:
      - "Lamport 2001, section 2.2"
      - "van Renesse and Altinbuken 2015, section 2"

  - id: why-one-value
    kind: short-answer
    difficulty: advanced
    prompt: |
      Prove that no two ballots choose different values. You may use the rules for proposers and acceptors, and the fact that any two majorities share an acceptor.
    rubric:
      - Assumes that a value is chosen in some ballot, and shows something about every higher ballot that proposes anything.
      - Uses induction over the ballots, or the smallest higher ballot that proposes another value.
      - Names an acceptor that is in both the majority that accepted and the majority that promised.
      - Argues that this acceptor accepted before it promised, so it reported that proposal or one from a higher ballot.
      - Concludes that the highest ballot reported lies between the two, and by induction has the chosen value.
      - Uses the fact that a ballot belongs to one proposer, which proposes only one value in it.
    solution: |
      Suppose pizza is chosen in ballot b. Suppose also that some higher ballot proposes a different value, and let c be the *smallest* such ballot. Its proposer had promises
      from a majority. That majority shares an acceptor with the majority that accepted pizza in ballot b.

      That acceptor accepted pizza in b before it promised c, because afterward it would have refused b. So with its promise, it reported ballot b or a higher one that it had
      accepted since, and in any case one below c. Let d be the highest ballot reported to c's proposer. Then b ≤ d < c.

      Which value does d have? If d = b, it's pizza, because a ballot has only one proposer, which proposes only one value. If d > b, it's also pizza, because c is the smallest
      ballot with a different value. So the proposer of c had to adopt pizza. That's a contradiction.

      So every ballot above b that proposes anything proposes pizza, and a ballot can choose only what it proposes. If two ballots both choose a value, one of them is higher,
      so it chose the same value as the lower one.
    references:
      - "Lamport 2001, section 2.2 (P2b, P2c)"
      - "Lamport 1998, section 2.1"

  - id: what-a-learner-knows
    kind: choice
    difficulty: advanced
    prompt: |
      Three acceptors follow the rules, and Acceptor 1 is down. A learner asks the other two. Acceptor 2 last accepted pizza in ballot 1, and Acceptor 3 last accepted sushi in ballot 2. Which statement is true?
    options:
      - text: Sushi may already be chosen, by Acceptors 1 and 3 in ballot 2.
        right: true
        note: Acceptor 1 may have accepted sushi before it went down. Neither of the others can tell.
      - text: Pizza may already be chosen, by Acceptors 1 and 2 in ballot 1.
        note: Then ballot 2 would have heard of pizza from Acceptor 1 or Acceptor 2, and would have proposed pizza again. It proposed sushi.
      - text: Once Acceptor 1 is back and answers, the learner is sure to know.
        note: Not always. Acceptors report only what they accepted last. If Acceptor 1 says "sushi in ballot 3", no ballot has two acceptors on record, although Acceptors 1 and 3 may have chosen sushi in ballot 2.
      - text: Nobody can find out what is chosen until Acceptor 1 is back.
        note: A proposer can run a new ballot with Acceptors 2 and 3. They report sushi as the highest, so it proposes sushi and gets it chosen, and the learner hears of it.
    solution: |
      A proposal tells you something about every lower ballot. Because sushi was proposed in ballot 2, pizza was not chosen in ballot 1 and never will be: a majority
      promised ballot 2 without reporting pizza.

      Whether sushi is already chosen depends on Acceptor 1, and even Acceptor 1's answer may not settle it. But nobody has to wait for Acceptor 1. A new ballot needs only a majority. It has to propose sushi, and it gets sushi chosen if it wasn't
      already.
    references:
      - "Lamport 2001, section 2.3"

  - id: duel
    kind: short-answer
    difficulty: intermediate
    prompt: |
      Two proposers each start a new ballot as soon as they are refused. Messages take about 10 ms, and nothing fails. Describe how it can happen that no value
      is ever chosen. Which property of Paxos does that violate? Name two remedies and their limits.
    rubric:
      - One proposer prepares a higher ballot after the other has its promises, but before the other's proposal arrives.
      - The acceptors refuse the proposal, its proposer prepares an even higher ballot, and the same happens the other way around.
      - No safety property is violated, and Paxos doesn't guarantee liveness under these conditions.
      - Names a random or growing delay after a refusal, which makes success likely but guarantees nothing.
      - Names a distinguished proposer. Electing one needs timeouts and can go wrong, but that doesn't affect safety.
    solution: |
      The proposer of ballot 1 has its promises and sends its proposal. Before the proposal arrives, the acceptors promise ballot 2, so they refuse it. The first proposer
      prepares ballot 3, just in time to spoil ballot 2, and so on. Every node is up and every request is answered, but nothing is ever accepted.

      **This livelock violates nothing.** Safety properties say what must never happen. They don't say that anything will. Fischer, Lynch and Paterson (FLP) proved that no deterministic
      algorithm can promise progress without assumptions about time.

      - *Random backoff.* A proposer that is refused waits for a random time, and longer after each refusal. Soon one of them gets the 40 ms that a ballot takes to itself.
        That's likely, but not certain. And if the other proposer has crashed, the waiting is wasted.
      - *A distinguished proposer.* Only one node proposes, and the others forward their values to it. You need timeouts to elect it, so for a while two nodes may both
        believe they were elected. Then the duel is back, but agreement still holds.
    references:
      - "Lamport 2001, section 2.4"
      - "van Renesse and Altinbuken 2015, section 3"

  - id: shared-ballots
    kind: choice
    difficulty: intermediate
    prompt: |
      A team lets every proposer pick "the highest ballot I've heard of, plus one". Its acceptors repeat a promise when they are asked for the same ballot again, in case the first reply got lost.
      Two proposers both pick ballot 4. What can happen?
    options:
      - text: Nothing bad, because each acceptor promises ballot 4 only to the first one that asks.
        note: The paper's acceptors work that way, because they answer only a higher number. These repeat their promise, and they can't tell the two proposers apart.
      - text: Both proposers get their promises, and two different values are chosen.
        right: true
        note: The same acceptor can promise ballot 4 to both. Nothing then keeps it from accepting two proposals in ballot 4.
      - text: The proposers keep interrupting each other, but nothing worse happens.
        note: That's a duel. A duel takes two different ballots, and the acceptors refuse the lower one. Here they refuse neither.
      - text: A learner that compares only ballots counts acceptances of two different values together.
        right: true
        note: It relies on each ballot having a single value, and that's no longer true.
    solution: |
      Every argument about Paxos speaks of *the* proposal of a ballot. If two proposers share ballot 4, Acceptors 1 and 2 can accept pizza in ballot 4, and then Acceptors 2 and 3 can
      accept sushi in ballot 4. Acceptor 2 has seen no ballot above 4, so it refuses neither.

      So each proposer needs ballots of its own. One gets 1, 3, 5 and the other 2, 4, 6, or a ballot is a pair of a counter and the proposer's name, compared in that order.
      A proposer must not reuse a ballot after a crash either, so it writes the number to disk before it sends anything.
    references:
      - "Lamport 2001, section 2.5"
      - "van Renesse and Altinbuken 2015, section 2"

  - id: acceptors-and-failures
    kind: choice
    difficulty: beginner
    prompt: |
      How many acceptors can be down while Paxos still chooses values? Pick every statement that is true.
    options:
      - text: With three acceptors, one can be down.
        right: true
        note: Two are left, and that's a majority of three.
      - text: With four acceptors, two can be down.
        note: A majority of four is three. Four acceptors survive one failure, just as three do.
      - text: With five acceptors, two can be down.
        right: true
        note: Three are left, and that's a majority of five.
      - text: If too many are down, Paxos may choose a second value.
        note: It chooses nothing until enough of them are back. A value that was chosen stays chosen, because it's on their disks.
    solution: |
      With `2f + 1` acceptors, `f` can fail, because the other `f + 1` are still a majority. One more acceptor, which makes the number even, doesn't let you survive another failure. It only
      makes every majority larger.

      It has to be a majority of *all* acceptors, not of those that are up. Only then do any two majorities overlap. That's why too many failures stop Paxos, but never
      make it choose a second value.
    references:
      - "Lamport 2001, section 2.1"

  - id: restarted-proposer
    kind: choice
    difficulty: intermediate
    prompt: |
      A proposer prepared ballot 7, crashed, and restarted. Its disk tells it that 7 is the highest ballot it has used, and which value it wanted. What should it do?
    options:
      - text: Collect the promises for ballot 7 again, then propose.
        note: It may already have proposed a value in ballot 7. New promises could lead it to a different one, and then the ballot would have two.
      - text: Start a ballot above 7 and go by what the promises report.
        right: true
        note: If ballot 7 may have chosen a value, the new promises report it.
      - text: Wait until a learner tells it whether a value was chosen.
        note: That's safe, but it may wait forever. If nothing was chosen and nobody else proposes, nothing ever will be.
      - text: Propose its value in ballot 7, because a majority may have promised.
        note: It doesn't know whether a majority promised, or whether they reported a value that it has to adopt.
    solution: |
      A proposer doesn't have to remember how far it got. It only has to make sure that it never proposes two values in one ballot. That's why it saves
      the ballot number to disk before it sends the first message.

      The new ballot treats the proposer's own past like anyone else's. If an acceptor reports the value from ballot 7, the proposer adopts it, whether or not it's the one it wanted.
    references:
      - "Lamport 2001, section 2.5"

  - id: before-the-answer
    kind: order
    difficulty: intermediate
    prompt: |
      A learner was cut off while Acceptors 1 and 2, two of three acceptors, chose pizza in ballot 1. Acceptor 3 has accepted nothing. Put the events in order.
    items:
      - Acceptors 1 and 2 tell the learner that they have accepted pizza, and both messages are lost.
      - The link to the learner works again.
      - Over the repaired link, the learner asks all acceptors what they have accepted.
      - One acceptor answers that it accepted pizza in ballot 1, but that doesn't prove anything yet.
      - A second acceptor gives the same answer, and the learner knows that pizza is chosen.
    solution: |
      Acceptors tell learners once and don't repeat it, so a learner that wants to be sure has to ask. Each answer speaks for one acceptor.
      After the first, pizza may still be a value that got no further. The second completes a majority for one proposal.

      Acceptor 3 has nothing to report, and that's fine. But if Acceptor 2 were down for good, Acceptors 1 and 3 alone couldn't tell the learner that pizza is chosen. A new
      ballot would settle it.
    references:
      - "Lamport 2001, section 2.3"

  - id: paxos-or-commit
    kind: short-answer
    difficulty: intermediate
    prompt: |
      "Paxos decides by majority and doesn't block the way two-phase commit does. So let's replace two-phase commit with Paxos. The participants of a transaction are the
      acceptors, and it commits when a majority has accepted commit." What is wrong with this, how can Paxos really help, and what does it cost?
    rubric:
      - A commit needs a yes from every participant, because any of them may be unable to commit its part.
      - Acceptors have no say in what is proposed, so the majority would outvote a participant that can't commit.
      - Paxos helps by making the decision, or each participant's vote, survive the crash of a node.
      - The protocol then blocks only when a majority of the acceptors fails, not when a single coordinator does.
      - It costs more messages or more nodes than a single coordinator.
    solution: |
      An acceptor accepts anything it is asked to, unless it has promised a higher ballot. It has no opinion about the value. A participant does: if the transaction
      violates one of its constraints, no majority of the others can make its half possible.

      Two-phase commit blocks because the decision is on a single coordinator's disk. That's the part Paxos can replace. Participants vote as before, and a group of
      acceptors chooses the outcome. Paxos Commit runs one instance for each participant's vote, so no single crash can hide a vote. Up to `f` of `2f + 1` acceptors can be
      down. The price is more messages, and more nodes to send them to.
    references:
      - "Lamport 2001, section 2.1"
      - "Gray and Lamport, Consensus on Transaction Commit, 2006"

  - id: design-lost-disk
    kind: design
    difficulty: expert
    prompt: |
      Five acceptors run on five machines. The disk of one machine fails and is replaced by an empty one, and the machine comes back under the same name and address.
      A colleague suggests: "Just start it. Paxos tolerates two failures, and this is one."

      Show how this can go wrong, and design a procedure for putting the machine back to work. There are many instances of Paxos, one for each slot in a log.
    rubric:
      - Sees that an acceptor with an empty disk hasn't just crashed. It has forgotten its promises, and Paxos doesn't tolerate that.
      - Gives a run in which three acceptors chose a value, this one among them, and a later ballot hears from this one and two others that have accepted nothing.
      - Detects the loss, for instance by a marker or an identity that must be on the disk.
      - Keeps the machine from ever voting again under its old name.
      - Replaces it by a new member, through a membership change that the group itself agrees on.
      - Doesn't fall for "wait until one instance has completed, then vote again", or at least asks what the machine had promised for later instances.
      - Lets it learn chosen values meanwhile, by catching up from the others or from a snapshot.
      - Counts it as down until then, so the group survives only one more failure, not two.
    solution: |
      **What goes wrong.** Acceptors 1, 2 and 3 chose pizza in ballot 1. Then Acceptor 3's disk is replaced. A proposer prepares ballot 2 and hears from Acceptors 3, 4 and 5. None of them reports
      anything, so it proposes sushi, and all three accept. Now two values are chosen. Paxos
      tolerates acceptors that are silent, but not acceptors that forget.

      **Procedure.**

      1. *Detect it.* When you set up the group, write a marker to each disk and keep a copy elsewhere. If the marker is missing or records don't match their checksums,
         the acceptor refuses to start normally.
      2. *Keep it silent.* It takes part in no ballot: no promises, no acceptances. It counts as down, so only one more of the five may fail.
      3. *Let it catch up.* It may still learn. It fetches a snapshot from the others, and the values chosen after that.
      4. *Add it as a new member.* The group agrees, through Paxos, to replace Acceptor 3 with Acceptor 6. From a certain instance on, a majority means three of Acceptors 1, 2, 4, 5 and 6.
         Nobody has to work out what Acceptor 3 once promised.

      **A tempting shortcut.** Google's engineers described another way: the machine watches until one instance that began after its return is complete, and then votes
      again. Alagappan and others showed in 2018 that this can violate safety. A promise isn't tied to one instance, because a leader prepares all future ones at once. The
      machine may have promised ballot 7 for them. If it has forgotten that, it will help ballot 6.

      Losing unsynced writes is the same problem on a smaller scale. If a disk reports a sync as done too early, every power failure can make acceptors break their promises.
    references:
      - "Alagappan et al., Protocol-Aware Recovery for Consensus-Based Storage, FAST 2018"
      - "Chandra, Griesemer and Redstone 2007, section 5.1"
      - "Lamport 2001, sections 2.5 and 3"
