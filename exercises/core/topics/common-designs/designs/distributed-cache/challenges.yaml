challenges:
  - id: growth
    kind: load
    defining: true
    title: The cluster grows by half
    subject: Partitioning
    settles:
      key-placement:
        approaches:
          - id: ring
            answers: { placement: [ring] }
            recap: You place keys by consistent hashing.
          - id: slots
            answers: { placement: [slots] }
            recap: You hash keys to fixed slots, and keep a map from slots to nodes.
        opening: Now a node fails without warning, so you can't copy anything first. How does a client find a key's node, and which keys move?
    replaces: [place-keys]
    dive: key-placement
    situation: The cluster has to grow from 40 nodes to 60, under 450,000 gets a second. Normally, 95% of them hit. Each miss goes to the services' databases.
    seconds: 20
    boxes:
      - { id: nodes, ask: Which box holds the entries?, by: [cache, server, database], words: [cache + node*, cache + cluster, cache + shard*, lru, cache + server*, redis, memcached, cache] }
      - id: source
        ask: Which box do services read after a miss? If you left out their databases, draw one.
        by: [database]
        words: [database*, db, source]
        apartFrom: nodes
        takes: { unit: reads, servers: 1, rate: 50000 }
        allows: { priority: false }
    choices:
      # The numbers are misses a second: the usual 22,500, and 95% of the gets for keys that have moved.
      - id: placement
        ask: How does a key find its node?
        upFront: true
        options:
          - id: modulo
            label: By its hash modulo the number of nodes
            words: [modulo, hash mod*]
            numbers: { moveAll: 67, moveOne: 98, afterAll: 307500, afterOne: 440000 }
            means: Nearly every key's node depends on the number of nodes.
          - id: ring
            label: By its hash on a ring, or by rendezvous hashing
            words: [consistent hash*, ring, rendezvous, ketama]
            numbers: { moveAll: 33, moveOne: 2.4, afterAll: 165000, afterOne: 33000 }
            means: Only the keys that the new nodes take over move.
          - id: slots
            label: By its hash modulo a fixed number of slots, and a map from slots to nodes
            words: [slot*, redis cluster]
            numbers: { moveAll: 33, moveOne: 2.4, afterAll: 165000, afterOne: 33000 }
            means: Only the slots that the new nodes take over move.
      - id: joining
        ask: How do the 20 new nodes join?
        options:
          - id: together
            label: Empty, and all together
            numbers: { misses: afterAll }
            means: "{moveAll}% of the keys move at once, and miss until they are refilled. This run shows that moment."
          - id: singly
            label: Empty, and one after another
            words: [one at a time]
            numbers: { misses: afterOne }
            means: Each step moves {moveOne}% of the keys. We assumed that the hit rate recovers before the next one.
          - id: warm
            label: With their entries copied or read through from the old nodes
            numbers: { misses: 22500 }
            means: A key that moves still hits. This run doesn't check the load of the copying.
    traffic:
      - { name: get, does: reads, rate: 450000, reaches: [nodes] }
      - { name: read after a miss, does: reads, rate: misses, patience: 1, reaches: [source], goals: { errors: 0.01 } }
    because:
      servers: The databases belong to other teams, and that is all they can take.
      split: The misses are for millions of different keys.
      batch: Each miss comes from a different request.
      local-copy: The misses are for millions of different keys.
      fallback: The services need their data.
    harms:
      read after a miss:
        errors: { name: Misses that are answered, harm: "When the cluster grows, too many cache misses get no answer from the databases." }
    points: [2]
    hint: What share of the keys changes its node in one step, and how many misses a second is that?
    fix: Place keys by consistent hashing or fixed slots, so that only the new nodes' share moves. Then add the nodes one at a time, or warm them first, because a third of the keys is still too many.
    practice: { topic: partitioning, question: keys-that-move }
    cost: Twenty steps take hours, so you have to grow before you need to. Warming is faster, but an entry can change while it's being copied.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> app[Service with consistent hashing] --> nodes[(Cache nodes)] & db[(Database)]
        answers: { joining: together }
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> app[Service] --> proxy[Proxy server with a map of slots] --> nodes[(Cache nodes)]
            app --> db[(Database)]
        answers: { joining: warm }

  - id: hot-entry
    kind: load
    title: Every service wants the same entry
    subject: Hot keys
    settles:
      hot-reads:
        approaches:
          - id: local-cache
            mechanisms: { local-copy: [] }
            recap: Each caller keeps the hot entry in its own memory for a moment.
          - id: copies
            mechanisms: { split: [] }
            recap: You copy the hot entry under {split} keys.
        opening: Now ten entries get that hot, and nobody has told you which. What does the client library do about it?
    replaces: [hot-key]
    dive: hot-reads
    situation: One entry gets {gets} gets a second, from 1,000 servers. It takes {size} kB, so its node's network link is the limit. It may be five seconds stale.
    numbers: { gets: [45000, 20000], size: [100, 500], link: [10000, 2000] }
    seconds: 20
    boxes:
      - { id: nodes, ask: Which box holds the entries?, by: [cache, server, database], words: [cache + node*, cache + cluster, cache + shard*, lru, cache + server*, redis, memcached, cache], takes: { unit: gets, keyRate: link }, allows: { split: 40 } }
    traffic:
      - { name: get, does: reads, rate: gets, hot: 1, hitRate: 1, cachedBy: [local copy], copies: 1000, patience: 1, reaches: [nodes], goals: { errors: 0.01, fresh: 5 } }
    because:
      servers: One key lives on one node, however many there are.
      split: The cluster has 40 nodes.
      batch: A batch sends the same bytes over the same link.
      fallback: The databases can take even less than the node.
    harms:
      get:
        errors: { name: Gets that succeed, harm: "When one entry is hot, too many gets fail." }
        fresh: { name: Age of the entry, harm: Services can read an entry that is more than five seconds stale. }
    points: [5]
    hint: More nodes don't help one key. Where else could its value be?
    fix: Keep hot entries in each caller's memory for a second, or copy them under several keys on different nodes.
    practice: { topic: caching, question: which-remedy }
    cost: A delete doesn't reach the callers' copies, so they are stale until they expire. Copies under several keys all have to be deleted, and every client has to know which keys are hot.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> app[Service] --> nodes[(Cache nodes x80)]
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> app[Service] --> nodes[(Cache nodes)]
        mechanisms: [{ mechanism: split, box: nodes, value: "20" }]

  - { id: membership, kind: dive, title: Nodes join and fail, subject: Partitioning, dive: key-placement }

  - { id: full, kind: dive, title: A node runs out of memory, subject: Caching, dive: eviction }
