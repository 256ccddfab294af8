challenges:
  - { id: membership, kind: dive, defining: true, title: Nodes join and fail, subject: Partitioning, dive: key-placement }

  - { id: popular-entry, kind: dive, title: Every service wants the same entry, subject: Hot keys, dive: hot-reads }

  - { id: full, kind: dive, title: A node runs out of memory, subject: Caching, dive: eviction }

  - { id: stale, kind: dive, title: The row behind an entry changes, subject: Caching, dive: cache-invalidation }
