challenges:
  - { id: crashed-consumer, kind: dive, defining: true, title: A consumer crashes with a message, subject: Durable messaging, dive: queue-storage }

  - id: lost-node
    kind: incident
    title: A storage server dies with its disk
    subject: Replication
    replaces: [replicate]
    dive: replication
    situation: A server that takes {sends} sends a second dies for good, and another one takes over in {failover} s. Producers forget a message as soon as you confirm it.
    numbers: { sends: [800, 2000], failover: [3, 10] }
    seconds: 40
    boxes:
      - id: store
        ask: Which box has a message when you confirm the send?
        by: [database, queue, cache, server]
        needs: { what: a store or a service that keeps the messages, by: [database, cache, queue], words: [broker, storage, node, partition, log, leader, disk, queue] }
        words: [storage, broker, leader, message, log]
    traffic:
      - { name: send, does: writes, rate: sends, reaches: [store], goals: { errors: 0.01, kept: true } }
    incident: { box: store, fault: failover, seconds: failover }
    hint: You have 50 ms to confirm a send, and a round trip to another zone takes about 2 ms.
    cost: Each send waits for a flush in a second zone, and you pay for the extra disks and the traffic between zones. A send that times out during the failover is retried, and may be delivered twice.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Clients] --> front[Front-end service] --> broker[Broker server]
        answers: { replication: asynchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Clients] --> api[API] --> db[(PostgreSQL messages)]
        answers: { replication: synchronous }

  - id: busy-queue
    kind: load
    title: One queue has a third of the traffic
    subject: Hot keys
    replaces: [spread-queue]
    dive: queue-storage
    situation: You get {sends} messages a second, and each is sent, received and deleted. A third of them are for one queue, and come from one producer. You can afford 30 storage servers.
    numbers: { sends: [20000, 24000, 30000] }
    seconds: 30
    boxes:
      - id: store
        ask: Which box stores the messages?
        by: [database, queue, cache, server]
        needs: { what: a store or a service that keeps the messages, by: [database, cache, queue], words: [broker, storage, node, partition, log, leader, disk, queue] }
        words: [storage, broker, leader, message, log]
        takes: { unit: operations, rate: 8000, keyRate: 8000 }
        allows: { servers: 30, split: 30, batch: 10 }
    choices:
      - id: key
        ask: What decides where a message is stored?
        options:
          - id: queue
            label: Its queue's name or ID, on a ring with virtual nodes
            numbers: { hottest: 0.33 }
            means: The busy queue is one key, with about {sends} operations a second.
          - id: producer
            label: Its queue and producer, to preserve their order
            numbers: { hottest: 0.33 }
            means: The busy queue has one producer, so one key gets about {sends} operations a second.
          - id: minute
            label: Its queue and minute, so that the load rotates
            numbers: { hottest: 0.33 }
            means: While consumers keep up, the current minute's key gets about {sends} operations a second.
          - id: any
            label: Its own ID, with the partitions read in parallel
            words: [any partition, random partition]
            numbers: { hottest: 0 }
            means: The busy queue's messages are spread evenly. Each costs three operations.
    traffic:
      - { name: message, does: writes, rate: sends, hot: hottest, reaches: [store], work: { store: 3 }, goals: { errors: 0.01, done: 1 } }
    because:
      servers: That is the budget.
      batch: Say a call carries at most ten messages.
    hint: Messages don't have to arrive in order. Does anything else tie a queue to one server?
    cost: With several partitions, a queue has no order, and a receive can find one empty while another has messages. Batching delays sends, and still caps a queue at one server's throughput and disk.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Clients] --> front[Front-end service] --> nodes[(Replica store, 30 shards)]
        answers: { store: nodes, key: producer }
      alternative:
        drawing: |
          flowchart LR
            users[Clients] --> api[API] --> db[(MySQL messages, 20 shards)]
        answers: { key: queue }
        mechanisms: [{ mechanism: split, box: db, value: "8" }]
