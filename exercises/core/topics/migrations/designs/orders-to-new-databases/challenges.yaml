challenges:
  - { id: cutover, kind: dive, defining: true, title: Orders change while they move, subject: Migrations, dive: live-migration }

  - { id: lists, kind: dive, title: The first peak on 16 shards, subject: Partitioning, dive: shard-key }

  - id: new-side-down
    kind: incident
    title: The new shards go down mid-migration
    subject: Migrations
    settles:
      index-freshness:
        approaches:
          - id: change-log
            queued: { change an order: [queue, pub/sub] }
            recap: Changes reach the new shards through a queue. Say that the sellers' index is fed in the same way.
        opening: After the migration, sellers get their own index of the orders. How does it learn of each change on the 16 shards?
    dive: live-migration
    situation: The old database is still the source of truth, with {writes} writes a second, when the new shards become unreachable for {outage} s. Buyers must not notice, and the shards have to end up with every change.
    numbers: { writes: [1000, 800], outage: [20, 25] }
    boxes:
      - { id: old, ask: Which box is the old database?, by: [database], words: [old, legacy, source] }
      - { id: shards, ask: Which box stands for the new shards?, by: [database], words: [new, shard], apartFrom: old }
    traffic:
      - { name: change an order, does: writes, rate: writes, reaches: [old, shards], words: [cdc, debezium, outbox], goals: { errors: 0.01, p99: 1, kept: true } }
    incident: { box: shards, fault: down, seconds: outage }
    because:
      fallback: Skipping the second write leaves the shards without that change. If a job repairs them, draw it on the path.
    harms:
      change an order:
        errors: { name: Order changes that succeed, harm: "While the new shards are down, too many buyers can't change their orders." }
        p99: { name: Time for a change (p99), harm: "While the new shards are down, changing an order is too slow." }
        kept: { name: Changes missing from the shards, harm: Some of the changes made during the outage never reach the new shards. }
    hint: Where does a change wait while the shards can't take it?
    fix: Write only to the old database, and apply its change stream to the shards, so that changes wait in the log during an outage.
    practice: { topic: messaging, question: publish-inside-the-transaction }
    cost: The shards lag behind, so the cutover has to wait until they've caught up. Changes can arrive twice, and a log that isn't read fills a disk.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[Order service] --> old[(Old database)]
            api -- timeout 200 ms --> shards[(New shards)]
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[Order service] --> old[(Old MySQL with outbox)]
            relay[Outbox relay] --> old & shards[(New shards)]
