challenges:
  - { id: membership, kind: dive, defining: true, title: Nodes join and fail, subject: Partitioning, dive: key-placement }

  - id: popular-entry
    kind: load
    title: Every service wants the same entry
    subject: Hot keys
    replaces: [hot-key]
    dive: hot-reads
    situation: One entry is read {gets} times a second by 1,000 application servers. Its value is {size} kB, and a node has a 10 Gbps link. The entry may be a second out of date.
    numbers: { gets: [45000, 60000, 40000], size: [100, 50, 200] }
    seconds: 30
    boxes:
      - id: nodes
        ask: Which box stands for the cache nodes?
        by: [cache, database, server]
        needs: { what: a store or a service that keeps the entries in memory, by: [database, cache], words: [memory, cache, node, shard] }
        words: [cache node, lru, shard, node, cache]
        takes: { unit: gets, keyRate: { times: [1250000], over: [size] } }
        allows: { split: 40 }
    traffic:
      - { name: get, does: reads, rate: gets, hot: 1, hitRate: 0.97, cachedBy: [local copy], reaches: [nodes], goals: { errors: 0.01, p99: 0.1 } }
    because:
      servers: A key hashes to one node, however many there are. To read from replicas, copy the hot key.
      split: There are 40 nodes to hold a copy.
      batch: The link limits bytes, not round trips.
      fallback: The databases would get these reads, all for one row.
    hint: Multiply the gets by the value's size. How many links does that fill, and does each get have to cross the network?
    cost: Clients have to detect which keys are hot. A delete has to reach every copy on the nodes, and a copy in a client stays stale until it expires.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            apps[Clients] --> proxy[Proxy with consistent hashing] --> nodes[(Cache nodes x200)]
      alternative:
        drawing: |
          flowchart LR
            apps[Clients] --> proxy[Proxy] --> nodes[(Memcached nodes x40)]
        mechanisms: [{ mechanism: split, box: nodes, value: "10" }]

  - { id: full, kind: dive, title: A node runs out of memory, subject: Caching, dive: eviction }

  - { id: stale, kind: dive, title: The row behind an entry changes, subject: Caching, dive: cache-invalidation }
