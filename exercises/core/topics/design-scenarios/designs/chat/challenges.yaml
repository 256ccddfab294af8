challenges:
  - id: same-order
    kind: race
    defining: true
    title: Two people send at once
    subject: Ordering
    settles:
      ordering:
        approaches:
          - id: owner
            statements: [single writer]
            recap: One owner numbers a conversation's messages.
          - id: counter
            statements: [transaction]
            recap: Each message takes its number in the transaction that saves it.
        opening: Now take a group of 500, whose members write through many servers. What hands out the conversation's numbers?
      duplicates:
        approaches:
          - id: natural
            statements: [insert]
            recap: You store each message under an ID that a resend has too.
        opening: Suppose a phone sends the same message again a day later. What do you keep, so that you still recognize it?
    sameAs: { tables: history, post: send, fetch: catch up }
    points: [3, 5]
    hint: Can message 8 become visible before message 7? And how does the store tell a resend from a new message?
    fix: Take the sequence number and store the message in one transaction, so that numbers become visible in order. The request ID is the message's key.
    drills:
      post: [real-time-delivery/number-messages-in-commit-order]
    cost: A conversation's writes are serialized, so at 10 ms per commit it's limited to 100 messages a second. You also store and index the client's ID for every message.

  - { id: delivery, kind: dive, defining: true, title: The recipient is on another server, subject: Real-time delivery, dive: real-time }

  - id: evening
    kind: load
    title: The evening peak
    subject: Partitioning
    dive: ordering
    situation: People send {sends} messages a second, to four recipients on average. Each causes ten writes, one for the message and nine for conversation lists and receipts. Devices that were offline ask for a conversation's missed messages {reads} times a second, and no cache has those.
    numbers: { sends: [30000, 300000], reads: [20000, 200000], budget: [1000, 10000] }
    seconds: 30
    boxes:
      - id: history
        ask: Which box keeps the messages?
        by: [database]
        words: [message, conversation, history, inbox]
        takes: { unit: operations, rate: 5000, keyRate: 5000 }
        sized: true
        allows: { servers: budget }
    choices:
      - id: key
        ask: What decides the shard of a message?
        upFront: true
        options:
          - id: message
            label: The message's ID
            words: [shard by message, sharded by message, partitioned by message, partition key message]
            numbers: { copies: 10, shards: budget, hottest: 0 }
            means: A conversation's messages can be anywhere, so catching up queries every shard, and more shards don't help.
          - id: hour
            label: The hour or day it was sent
            numbers: { copies: 10, shards: 1, hottest: 1 }
            means: All writes go to the newest shard.
          - id: conversation
            label: The conversation's ID
            words: [by conversation, per conversation, by chat, by channel, key conversation, key chat]
            numbers: { copies: 10, shards: 1, hottest: 0.001 }
            means: A send causes 10 writes, and catching up is one range read.
          - id: member
            label: The member's ID, with a copy for each
            words: [by recipient]
            numbers: { copies: 14, shards: 1, hottest: 0.001 }
            means: A send causes 14 writes, since it stores five copies, and catching up is one range read.
    traffic:
      - { name: send, does: writes, rate: sends, hot: hottest, reaches: [history], work: { history: copies }, goals: { errors: 0.01, done: 1 } }
      - { name: catch up, does: reads, rate: reads, reaches: [history], work: { history: shards }, words: [history, sync], goals: { errors: 0.01, p99: 1 } }
    because:
      servers: Finance approves no more than {budget}. More would help neither a query that visits all of them nor a key that lives on one.
      split: With a random suffix, catching up has to query every part.
      batch: A batch saves round trips, but each message is still a row.
    harms:
      send:
        errors: { name: Messages that are sent, harm: "At the evening peak, too many messages fail to send." }
        done: { name: Time to send a message, harm: "At the evening peak, messages take too long to arrive." }
      catch up:
        errors: { name: Catch-ups that succeed, harm: "At the evening peak, too many devices can't load what they missed." }
        p99: { name: Time to catch up (p99), harm: "At the evening peak, devices wait too long for what they missed." }
    hint: How many shards does one device have to ask, and how many take this second's writes?
    fix: Shard the messages by conversation, so that a send and a catch-up each touch one shard, and run as many shards as both need together.
    practice: { topic: sharded-sql, question: key-for-invoices }
    sizing:
      fix: Count the operations that reach the store, including copies, and divide by what one server can take. Then double that, so that you can lose a zone.
      practice: { topic: estimation, question: shards-for-mixed-work }
    cost: By conversation, a user's list of chats needs its own index, and a busy group stays on one shard. By member, a message to a group of 500 is written 500 times.
    proofs:
      scale: { servers: [1, 10] }
      tempting:
        drawing: |
          flowchart LR
            users[Phones] --> chat[Chat service] --> db[(Cassandra messages x150)]
        answers: { key: hour }
      alternative:
        drawing: |
          flowchart LR
            users[Phones] --> chat[Chat service] --> log[[Kafka]] --> worker[Fan-out worker] --> db[(DynamoDB inboxes x200)]
            chat -- reads --> db
        answers: { key: member }
