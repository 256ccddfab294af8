decisions:
  - title: Persist each vote with its term before announcing it
    explanation: >-
      Two majorities always share a server, so a term has at most one leader as long as no server votes twice. A server
      that answered before its sync could crash, forget its vote, and vote for a second candidate. The same applies to a
      candidate's vote for itself, and only a later term clears a vote.
  - title: Tie each vote to its term, and count each voter once
    explanation: >-
      A voter can move to a later term while it waits for the disk, so its reply carries the term of the request. The
      candidate ignores votes from other terms, and keeps a set of voters instead of a counter. Otherwise, a delayed or
      duplicated vote could make a leader without a real majority.
  - title: Compare logs by their last term first, and by length second
    explanation: >-
      A committed entry is on a majority, so every winner needs a vote from a server that has it, and that server
      refuses a candidate who is behind. Length alone is the wrong test, because a deposed leader can have a long log of
      entries that were never committed. If that server won, it would overwrite committed entries.
  - title: Draw a new random timeout every time
    explanation: >-
      With equal timeouts, servers become candidates together, vote for themselves, and split the vote again and again.
      A new random timeout usually lets one server ask first. Timing affects only how soon there is a leader, whereas
      safety rests on the voting rules.
questions:
  - question: >-
      One of your followers is cut off for a minute, and then comes back. What happens to the leader?
    answer: >-
      The follower has started an election at every timeout, so its term is now far higher. Its first message makes the
      healthy leader step down, and the cluster can't write until it has elected one again. With pre-vote, a server
      first asks whether it could win, and raises its term only if a majority agrees. Servers that still hear from their
      leader say no.
  - question: >-
      Your leader is cut off from all other servers. When does it stop being the leader?
    answer: >-
      Not until it hears of a later term, so two servers can call themselves leader, in different terms. That's safe for
      writes, because the old one can't reach a majority, but its clients wait in vain, and a read from its memory could
      be stale. I'd let a leader step down when it hasn't heard from a majority for an election timeout, and confirm its
      leadership before each read.
  - question: >-
      Does your server restart its election timeout when it grants a vote? What happens if it doesn't?
    answer: >-
      It should, as Figure 2 of the paper says. Otherwise, a voter whose timeout has nearly expired starts an election
      of its own before the winner's first heartbeat arrives, and its later term deposes the leader that it has just
      voted for. There is still at most one leader per term, but the cluster takes longer to get a stable one. I
      wouldn't restart the timeout for a request that I refuse, because a candidate with an old log could then keep
      delaying the servers that can win.
followUps:
  - cluster-size
