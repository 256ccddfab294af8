challenges:
  - id: three-devices
    kind: race
    defining: true
    title: Three devices change one cart
    subject: Races
    settles:
      duplicates:
        approaches:
          - id: same-transaction
            statements: [transaction, insert]
            recap: You record each change's ID in the transaction that applies it.
        opening: Suppose an app keeps retrying a change for a day, while many others come in between. Where do you remember that it was applied?
    sameAs: { tables: carts, add: add an item, remove: remove an item }
    points: [4, 5]
    hint: Writing back what you read can undo another device's change, and a plain increment runs again on a retry. Can one atomic write guard against both?
    fix: Increment the quantity and insert the request ID as an item of its own, in one transaction. If that ID is already there, the add was applied, so report success.
    drills:
      add: [isolation/lago-lost-credit, idempotency/top-up-exactly-once]
    cost: You keep each request ID for as long as an app may retry. A transaction takes twice the write capacity for each of its items, while a version check adds a read and sometimes another attempt.

  - id: failover
    kind: incident
    title: An availability zone goes dark
    subject: Failover
    settles:
      replication:
        opening: Let's look inside the store that has the carts. How are a cart's replicas organized, and which of them take a write?
    dive: replication
    situation: Shoppers are adding {changes} items a second when the zone with your carts' primary loses power, and stays down. The failover takes as long as it does in the product that you drew. Adding may pause for about 15 s, which is a quarter of the next minute. Every confirmed item has to be there afterward.
    numbers: { changes: [6000, 9000] }
    seconds: 90
    boxes:
      - id: carts
        ask: Which box keeps the carts?
        by: [database, cache]
        words: [cart + store, cart + table, cart + db, dynamodb, cart]
    traffic:
      - { name: add an item, does: writes, rate: changes, reaches: [carts], goals: { errors: 0.25, kept: true } }
    incident: { box: carts, fault: failover, seconds: 60, meanwhile: true }
    harms:
      add an item:
        errors: { name: Adds that succeed, harm: "When a zone fails, shoppers can't add to their carts for too long." }
        kept: { name: Confirmed items lost, harm: "When a zone fails, confirmed items vanish from carts." }
    points: [3]
    hint: How many zones have the item when the shopper sees "added"? And where do new items go while no node takes writes?
    fix: Confirm an item once a second zone has it, in a store that has no leader or elects one in seconds. With a slow failover, accept changes in a replicated queue.
    practice: { topic: replication, question: writes-at-risk }
    cost: Every change waits for a second zone, and you pay for three copies. With a leader, writes pause during its election. Without one, you have to merge conflicting carts.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Shoppers] --> api[Cart service] --> db[(RDS PostgreSQL Multi-AZ)]
        answers: { replication: synchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Shoppers] --> api[Cart service] --> db[(Amazon MemoryDB for Redis)]
        answers: { replication: synchronous }

  - { id: two-versions, kind: dive, title: A phone and a laptop disagree, subject: Races, dive: cart-merge }
