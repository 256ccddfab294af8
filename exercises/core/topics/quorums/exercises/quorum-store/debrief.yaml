decisions:
  - title: Ask all N replicas, and wait only for a quorum
    explanation: >-
      The latency is that of the fastest R or W replicas, so one slow replica doesn't delay the call, and R + W > N
      still makes the quorums overlap. The solution also counts failures, and gives up as soon as a quorum is
      impossible. A failed write isn't rolled back, so later reads may still return it.
  - title: Keep concurrent versions as siblings
    explanation: >-
      A read drops a version only if another version's vector dominates it, because picking one winner among concurrent
      writes would silently lose an acknowledged write. A new version takes the entry-wise maximum of the vectors that
      it replaces, and a new count for its writer. That count advances even if the write fails, since some replica may
      have stored it.
  - title: Run read repair on every response, including late ones
    explanation: >-
      The replica that responds after the quorum may be the stale one, or the only one with the newest version. The
      solution therefore compares all responses again whenever one arrives, and repairs stale replicas in the
      background. Waiting for those repairs would tie the read's latency to the slowest replica.
  - title: Keep a hint for each missed write until it's acknowledged
    explanation: >-
      Read repair only fixes keys that somebody reads, so a rarely read key would otherwise stay under-replicated. A
      handoff that fails puts its hint back. Resending is safe, because a replica never lets an older version overwrite
      a newer one.
followUps:
  - quorum-reads-and-writes
  - strongly-consistent
  - repairing-replicas
