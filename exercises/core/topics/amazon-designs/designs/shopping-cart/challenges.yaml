challenges:
  - id: three-devices
    kind: race
    defining: true
    title: Three devices change one cart
    subject: Races
    replaces: [concurrent-changes, add-once]
    hint: Writing back what you read can undo another device's change, and a plain increment runs again on a retry. Can one atomic write guard against both?
    fix: Write the item only if its version is unchanged, and record the request ID in the same write, so that a retry changes nothing.
    drills:
      add: [isolation/lago-lost-credit, idempotency/top-up-exactly-once]
    cost: You store request IDs with the cart for as long as an app may retry. A version check adds a read and sometimes another attempt, and a transaction takes more capacity.

  - id: failover
    kind: incident
    title: An availability zone goes dark
    subject: Failover
    dive: replication
    situation: Shoppers are making {changes} changes a second when the zone with your carts' primary loses power, and stays down. Apps can retry for the {failover} s of a failover. After that, adding has to work, and every confirmed item has to be there.
    numbers: { changes: [6000, 9000], failover: [5, 8] }
    seconds: 40
    boxes:
      - id: record
        ask: Which box has an item when you confirm that it was added?
        by: [database, cache, queue]
        words: [cart + store, cart + table, cart + db, dynamodb, cart]
    traffic:
      - { name: add an item, does: writes, rate: changes, reaches: [record], goals: { errors: 0.01, kept: true } }
    incident: { box: record, fault: failover, seconds: failover }
    hint: How many zones have the item at the moment the shopper sees "added"?
    cost: Every change waits for a second zone, and you pay for three copies. With a leader, writes pause during its election. Without one, you have to merge conflicting carts.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Shoppers] --> api[Cart service] --> redis[(Redis carts)] -.-> db[(MySQL)]
        answers: { replication: asynchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Shoppers] --> api[Cart service] --> db[(Cassandra carts, quorum writes)]
        answers: { replication: synchronous }

  - { id: two-versions, kind: dive, title: A phone and a laptop disagree, subject: Races, dive: concurrent-edits }
