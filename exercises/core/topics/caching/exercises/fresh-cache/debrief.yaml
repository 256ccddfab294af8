decisions:
  - title: Invalidate after the write, not before
    explanation: >-
      If the cache dropped the entry first, a reader could miss while the write is still in flight, and cache the old
      value again. Without a TTL, that stale value would stay until the next write. Invalidating afterward also discards
      any read that is still in flight, so later callers can't join it.
  - title: Delete the entry instead of updating it
    explanation: >-
      Two overlapping writes can be applied in one order and acknowledged in the other. A cache that stored each written
      value could then keep the one that the database has overwritten. Deleting costs one extra miss, but two deletions
      have the same result in either order.
  - title: Invalidate even when the write fails
    explanation: >-
      An error doesn't prove that the write wasn't applied, because only the response may have been lost. If the cache
      kept its entry, it could serve the old value indefinitely while the database has the new one.
  - title: Remove a failed read, unless a newer read has replaced it
    explanation: >-
      A failed read has to leave the cache, or every later `get()` would get the same error. By the time that the read
      fails, however, a write may have invalidated it and another caller may have started a new read. The solution
      checks which read the entry holds, because removing the new one would cause a needless database query.
followUps:
  - cache-invalidation
  - cache-stampede
  - caching-strategies
