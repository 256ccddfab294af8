challenges:
  - { id: crashed-consumer, kind: dive, defining: true, title: A consumer crashes with a message, subject: Durable messaging, dive: queue-storage }

  - { id: lost-node, kind: dive, title: A storage server dies with its disk, subject: Replication, dive: replication }

  - id: busy-queue
    kind: load
    title: One queue has a third of the traffic
    subject: Hot keys
    dive: queue-storage
    situation: You get {sends} messages a second, and each is sent, received and deleted. A third of them are for one queue, and come from one producer. The limits below already allow for replication.
    numbers: { sends: [20000, 200000] }
    seconds: 30
    boxes:
      - id: store
        ask: Which box stores the messages?
        by: [database, queue, cache, server]
        needs: { what: your own storage servers or a database, by: [database, cache, queue], words: [broker, storage, node, partition, log, leader, disk, queue], unless: [kafka, sqs, rabbitmq, kinesis, pulsar] }
        words: [storage, broker, leader, message, log]
        takes: { unit: operations, rate: 5000, keyRate: 5000 }
        instead:
          - { by: [queue], words: [log, append only], takes: { unit: operations, rate: 10000, keyRate: 10000 } }
        sized: true
        allows: { split: 1000, batch: 10 }
    choices:
      - id: key
        ask: What decides where a message is stored?
        upFront: true
        options:
          - id: queue
            label: Its queue
            numbers: { hottest: 0.33 }
            means: The busy queue is one key, with about {sends} operations a second.
          - id: producer
            label: Its queue and its producer
            numbers: { hottest: 0.33 }
            means: The busy queue has one producer, so one key gets about {sends} operations a second.
          - id: minute
            label: Its queue and the current minute
            numbers: { hottest: 0.33 }
            means: While consumers keep up, the current minute's key gets about {sends} operations a second.
          - id: any
            label: Its own ID, or a random number
            words: [any partition, random partition]
            numbers: { hottest: 0 }
            means: The busy queue's messages are spread evenly. Sending, receiving and deleting one are three operations.
    traffic:
      - { name: message, does: writes, rate: sends, hot: hottest, reaches: [store], work: { store: 3 }, goals: { errors: 0.01, done: 1 } }
    because:
      batch: Say a call carries at most ten messages.
    harms:
      message:
        errors: { name: Messages that are accepted, harm: "When one queue is busy, too many messages are rejected or time out." }
        done: { name: Time for a message, harm: "When one queue is busy, messages take too long to get through." }
    points: [5]
    hint: Messages don't have to arrive in order. Does anything else tie a queue to one server?
    fix: Spread each queue's messages over partitions, since they need no order, and run as many servers as the operations need, with some headroom.
    practice: { topic: dynamodb-partitions, question: throttled-at-ten-percent }
    sizing:
      fix: Count the operations that reach the store, including copies, and divide by what one server can take. Then double that, so that you can lose a zone.
      practice: { topic: estimation, question: shards-for-mixed-work }
    cost: With several partitions, a queue has no order, and a receive can find one empty while another has messages. Batching delays sends, and still caps a queue at one server's throughput and disk.
    proofs:
      scale: { servers: [1, 10], split: [1, 10] }
      tempting:
        drawing: |
          flowchart LR
            users[Clients] --> front[Front-end service] --> nodes[(Replica store, 20 shards)]
        answers: { store: nodes, key: producer }
      alternative:
        drawing: |
          flowchart LR
            users[Clients] --> api[API] --> db[(MySQL messages, 24 shards)]
        answers: { key: queue }
        mechanisms: [{ mechanism: split, box: db, value: "12" }]
