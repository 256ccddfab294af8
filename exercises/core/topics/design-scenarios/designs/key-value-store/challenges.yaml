challenges:
  - { id: acknowledged, kind: dive, defining: true, title: A server dies right after a put, subject: Replication, dive: replication }

  - id: peak
    kind: load
    title: Fresh reads at the peak
    subject: Capacity
    dive: replication
    situation: Teams send {reads} gets and {writes} puts a second. Each key has three replicas, and a get has to see the last acknowledged put. The servers are spread over three zones.
    numbers: { reads: [400000, 40000], writes: [50000, 5000] }
    seconds: 30
    boxes:
      - id: nodes
        ask: Which box stands for the storage servers?
        by: [database, server, cache]
        needs: { what: a store or a service that keeps the data, by: [database, cache], words: [storage, node, replica, shard, partition, leader, follower, kv] }
        words: [storage, store, replica, node, leader]
        takes: { unit: operations, rate: 20000 }
        sized: true
    choices:
      - id: read
        ask: Which replicas does a get go to?
        upFront: true
        options:
          - id: all
            label: All three, and the two fastest answers count
            estimates: { reads: 3 }
            numbers: { asked: 3 }
            means: A get costs three operations, because the slowest replica does the work too. So does a put.
          - id: quorum
            label: Two of the three, and the newer version wins
            words: [quorum read]
            estimates: { reads: 2 }
            numbers: { asked: 2 }
            means: A get costs two operations, and a put three.
          - id: leader
            label: The leader alone, as long as it holds a lease
            words: [leader lease]
            estimates: { reads: 1 }
            numbers: { asked: 1 }
            means: A get costs one operation, and a put three.
    traffic:
      - { name: get, does: reads, rate: reads, reaches: [nodes], work: { nodes: asked }, goals: { errors: 0.01, p99: 0.1 } }
      - { name: put, does: writes, rate: writes, reaches: [nodes], work: { nodes: 3 }, goals: { errors: 0.01, done: 1 } }
    rulesOut: [local-copy]
    because:
      local-copy: A cached value can miss the last put.
      batch: Each key in a batch still counts as an operation.
    harms:
      get:
        errors: { name: Gets that succeed, harm: "At the peak, too many gets fail." }
        p99: { name: Time for a get (p99), harm: "At the peak, gets are too slow." }
      put:
        errors: { name: Puts that succeed, harm: "At the peak, too many puts fail." }
        done: { name: Time for a put, harm: "At the peak, puts are too slow." }
    hint: Count operations on replicas, not requests from clients. Then let two zones carry them all.
    fix: "Count the operations on replicas: a put costs three, and a get as many as it asks. Divide by what a server can take, and add half as many again for the zone that can fail."
    practice: { topic: quorums, question: smallest-read-quorum }
    sizing:
      fix: Count the operations that reach the store, including copies, and divide by what one server can take. Then double that, so that you can lose a zone.
      practice: { topic: quorums, question: servers-for-quorums }
    cost: Quorum reads double the work of every get. A leader lease relies on bounded clock drift, and a partition pauses for a few seconds when its leader dies.
    proofs:
      scale: { servers: [1, 0.1] }
      tempting:
        drawing: |
          flowchart LR
            users[Clients] --> router[Coordinator service] --> nodes[(Replica store, 30 shards)]
        answers: { read: quorum }
      alternative:
        drawing: |
          flowchart LR
            users[Clients] --> router[Coordinator service] -- quorum reads --> nodes[(Replica store, 80 shards)]

  - { id: growth, kind: dive, title: The cluster gets another server, subject: Partitioning, dive: key-placement }

  - { id: popular-key, kind: dive, title: One team's key takes off, subject: Hot keys, dive: hot-reads }
