questions:
  - id: where-to-deduplicate
    kind: choice
    difficulty: intermediate
    prompt: |
      Clients of a store on Raft number their requests, and retry with the same number. Where does the check for duplicates have to be?
    options:
      - text: In the leader's request handler, before the command goes into the log.
        note: The first copy may be in the log without having been applied. Then the handler lets the retry through as well.
      - text: In the state machine, when a committed command is applied.
        right: true
        note: Every server applies the same commands in the same order, so all of them skip the same duplicates.
      - text: In the followers, when they compare new entries with their own log.
        note: That check recognizes the same entry at the same position. A retry is a new entry at another position.
      - text: In the client, which only retries once the old leader has stepped down.
        note: The old leader may have committed the command before it stepped down, and the client can't know.
    solution: |
      A retry can become a second entry in the log, and Raft commits both. Only when the second one is applied is it certain that the first has been applied.
      An additional check in the handler saves some entries, but can't replace this one.
    references:
      - "Ongaro 2014, section 6.3"

  - id: life-of-a-move
    kind: order
    difficulty: intermediate
    prompt: |
      A shard moves from Raft group 0 to group 1. Put the steps in order.
    items:
      - Group 0 commits the freeze, and refuses requests for the shard from then on.
      - Group 0's leader sends the shard's values and sessions to group 1.
      - Group 1 commits the install, and starts serving the shard.
      - Group 1's leader confirms the handoff.
      - Group 0 commits the deletion of its copy.
    solution: |
      The freeze comes first, so the handoff has every write that group 0 will ever confirm. Group 1 confirms only after its commit, because group 0 then deletes the only other copy.
    references:
      - "The lesson, stage 3"

  - id: stuck-move
    kind: choice
    difficulty: advanced
    prompt: |
      Group 0 has frozen a shard and keeps sending it to group 1. After a minute, there is still no confirmation. What may group 0 do without risking linearizability?
    options:
      - text: Serve the shard again, because the move has clearly failed.
        note: Group 1 may have installed the shard, and only its confirmations are lost. Then both groups would take writes.
      - text: Serve reads from its frozen copy, and refuse writes.
        note: Group 1 may already be taking writes, so those reads could be stale.
      - text: Keep sending the handoff, and keep serving its other shards.
        right: true
        note: This shard is unavailable at group 0 until group 1 answers, but no client sees a wrong value.
      - text: Delete its copy, because the shard belongs to group 1 now.
        note: If no handoff has arrived, that copy is the only one.
    solution: |
      Group 0 can't tell a lost handoff from a lost confirmation. To take the shard back, it would need group 1 to commit that it will never install this epoch, and that takes an answer from group 1 too.
    references:
      - "The lesson, stage 3"

  - id: log-on-disk
    kind: number
    difficulty: intermediate
    prompt: |
      A Raft group commits 2,000 writes a second, and an entry takes 500 bytes. The leader deletes entries only when *every* follower has them. One follower dies, and the leader has 36 GB of free disk. After how many hours is that full?
    answer: 10
    unit: hours
    tolerance: 0.1
    solution: |
      The log grows by 1 MB a second, or 3.6 GB an hour, so the disk is full after 10 hours. One failed server would take down a group that was built to tolerate it.
      That's why a leader compacts regardless of its followers, and sends a snapshot to one that has fallen too far behind.
    references:
      - "Ongaro and Ousterhout 2014, section 7"

  - id: snapshot-contents
    kind: short-answer
    difficulty: advanced
    prompt: |
      A colleague's snapshots contain only the keys and values. What else has to be in them, and what goes wrong without it?
    rubric:
      - Names the client sessions, without which a retry is applied again after a restore.
      - Names the index and term of the last entry that the snapshot covers.
      - Says that a server needs those to match the next entry, or to compare logs in an election.
    solution: |
      The sessions are replicated state like the values. A server that restores a snapshot without them applies a late retry again, while the other servers skip it, so the replicas diverge.
      The last index and term stand in for the deleted entries. The consistency check needs them for the first entry after the snapshot, and a voter with an empty log needs them to reject a candidate that is behind.
    references:
      - "Ongaro and Ousterhout 2014, sections 7 and 8"

  - id: kill-and-sync
    kind: choice
    difficulty: advanced
    prompt: |
      A store writes its log to a file, but never calls `fsync`. A test kills all of its processes with `kill -9` a thousand times, and no confirmed write is lost. Why not?
    options:
      - text: The written data is in the kernel's page cache, which outlives the process.
        right: true
        note: It takes a power failure or a kernel crash to lose that.
      - text: Raft restores each lost write from one of the other servers.
        note: All processes were killed at once, so no server had the write in its own memory.
      - text: The signal gives the process a moment to flush its files.
        note: A process can't handle this signal, and runs no more code.
      - text: The window for such a loss is too short to hit in a thousand tries.
        note: No number of tries would hit it, because killing a process discards nothing that it has written.
    solution: |
      Once `write` returns, the data belongs to the kernel, and the next process reads it from there. To find a missing `fsync`, cut the machine's power, or test with a simulated disk that drops unsynced writes.
    references:
      - "The lesson, stage 4"
