decisions:
  - title: Take the register and the position from different bits of the hash
    explanation: >-
      All items in a register share the bits that selected it. If the position of the first 1 came from those same bits,
      it would describe the register's number instead of how many items the register has seen. The remaining bits are
      independent, so a long run of zeros there is evidence of many distinct items.
  - title: Merge HyperLogLog registers by their maximum
    explanation: >-
      A register holds the highest position seen, so the maximum of two registers is exactly what one sketch would hold
      after seeing both streams. A visitor who reached several servers therefore counts once, and merging the same
      report twice changes nothing. Adding the servers' estimates would count that visitor once per server.
  - title: Hash each row independently, and take the smallest counter
    explanation: >-
      In a count-min sketch, collisions only add to a counter, so every row gives an upper bound and the minimum is the
      tightest one. Each row uses its own seed. With one hash function for all rows, an item that collides with a
      popular page would do so in every row, and more depth wouldn't help.
  - title: Merge count-min counters by adding them
    explanation: >-
      If one server saw 30 views of a page and another saw 20, the maximum would report 30 and break the guarantee of no
      underestimates. The sum is correct, but unlike the HyperLogLog merge, it isn't idempotent. In production, you'd
      have to deduplicate reports that are delivered twice.
followUps:
  - counting-views
  - storage-engines/explain-bloom-filters
  - stream-processing/late-events
