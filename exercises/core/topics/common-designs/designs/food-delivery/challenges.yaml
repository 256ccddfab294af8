challenges:
  - id: deadline
    kind: race
    defining: true
    title: The restaurant accepts at the last second
    subject: Races
    replaces: [charge-once]
    hint: The deadline can pass between reading an order's state and writing it. Which single statement picks the winner? For a new order, how do both you and the provider recognize a repeat?
    fix: Accept with an update that checks the state. Store a new order under its request ID with an outbox row, and authorize with that ID as the idempotency key.
    drills:
      accept: [saga/woocommerce-cancels-paid-order, idempotency/retry-finds-its-own-seat]
      place: [idempotency/key-saved-after-the-charge]
    cost: The kitchen has to wait for your confirmation before it starts, and is sometimes told that it was too late. Each order and each call to the provider needs an idempotency key.

  - id: dinner-rush
    kind: load
    title: Every courier is on the road
    subject: Capacity
    dive: proximity
    situation: At dinner time, {couriers} couriers each report a location every five seconds. A customer's map may be ten seconds behind, so you have five seconds to store each report. You can afford 40 servers for the locations.
    numbers: { couriers: [1500000, 1200000, 2000000] }
    seconds: 40
    boxes:
      - id: locations
        ask: Which box keeps each courier's latest location?
        by: [cache, database, server]
        needs: { what: a store or a service that keeps locations in memory, by: [database, cache], words: [memory, location, geo*, h3, s2, quadtree, index, tracking] }
        words: [redis + geo*, redis + location, location + store, location + db, postgis, h3, quadtree, geo + index, location]
        takes: { unit: updates, rate: capacity }
        allows: { servers: 40 }
    choices:
      - id: storage
        ask: What does that box do with a location?
        options:
          - id: row
            label: It updates the courier's row and a spatial index, in one transaction
            needs:
              locations: { what: a database or a search index, by: [database] }
            words: [postgis]
            numbers: { capacity: 4000 }
            means: Each update is logged and changes an index on disk, so we allow a server {capacity} a second.
          - id: document
            label: It replaces the courier's document in a search index with a geo field
            needs:
              locations: { what: a database or a search index, by: [database] }
            numbers: { capacity: 4000 }
            means: Each update reindexes a document, so we allow a server {capacity} a second.
          - id: wide-column
            label: It writes the courier under a grid cell in a wide-column table, with a TTL
            needs:
              locations: { what: a wide-column store, by: [database], unless: [postgres*, postgis, mysql, aurora, elasticsearch, opensearch] }
            numbers: { capacity: 15000 }
            means: Each update is appended to a log and compacted later, so we allow a server {capacity} a second.
          - id: memory
            label: It overwrites the courier's entry in a geospatial index in memory
            needs:
              locations: { what: an index in memory, by: [database, cache, server], unless: [postgres*, postgis, mysql, aurora, cassandra, scylla*, dynamodb, mongo*, elasticsearch] }
            words: [cells in memory, redis + geo*, geoadd]
            numbers: { capacity: 50000 }
            means: No update waits for a disk, so we allow a server {capacity} a second.
    traffic:
      - { name: location, does: writes, rate: { times: [couriers], over: [5] }, reaches: [locations], words: [courier, driver, location], goals: { errors: 0.01, done: 5 } }
    because:
      servers: That is the budget.
      batch: A batch saves round trips, but each courier's entry still has to change.
    hint: An order must never be lost. Does a location that is replaced in five seconds need the same kind of storage?
    cost: Locations get a store of their own, which shares no transaction with the orders. If it's in memory, a crash blanks the map until the couriers report again, and disputes need a separate history.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Courier app] --> api[API] --> kafka[[Kafka]] --> worker[Worker] --> db[(PostGIS, 40 shards)]
      alternative:
        drawing: |
          flowchart LR
            users[Courier app] --> api[API] --> db[(Cassandra locations x36)]
        answers: { storage: wide-column }

  - { id: stuck-order, kind: dive, title: An order that stops halfway, subject: Durable messaging, dive: order-workflow }

  - { id: courier, kind: dive, title: Finding a courier for each order, subject: Reservations, dive: dispatch }
