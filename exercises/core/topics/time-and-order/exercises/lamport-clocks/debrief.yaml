decisions:
  - title: Take the maximum on receipt, and then add 1
    explanation: >-
      A receipt has to come after both the sending and the receiver's previous event. Copying the sender's counter could
      turn the clock back, and the maximum alone would give a cause and its effect the same counter. The guarantee holds
      in one direction only: a smaller timestamp doesn't prove that an event happened before another.
  - title: Assign the timestamp before the sync, and return it afterward
    explanation: >-
      Calls can overlap during a sync, so each one advances the counter and keeps its own value before it waits, or two
      events could get the same timestamp. The call returns only when that value is durable. Otherwise, a restarted
      process could reuse a timestamp that other processes have already seen.
  - title: Break ties by process number
    explanation: >-
      Events with equal counters are concurrent, so either order is consistent with causality, as long as every process
      picks the same one. The process number provides that total order without any communication. If ties were left
      open, two replicas could apply the same updates in different orders and diverge.
followUps:
  - lamport-and-vector-clocks
  - last-writer-wins
  - data-modeling/unique-ids
