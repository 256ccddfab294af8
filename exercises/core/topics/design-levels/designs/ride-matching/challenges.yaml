challenges:
  - id: rush-hour
    kind: load
    defining: true
    title: Rush hour
    subject: Partitioning
    dive: proximity
    situation: At the peak, {drivers} drivers each report a location every four seconds. Half of them are in one country, and 50,000 in its largest city. Each location has to be searchable before the next one arrives. You can afford 40 servers for the locations.
    numbers: { drivers: [1000000, 900000, 1200000] }
    seconds: 40
    boxes:
      - id: locations
        ask: Which box keeps each driver's latest location?
        by: [cache, database, server]
        needs: { what: a store or a service that keeps locations in memory, by: [database, cache], words: [memory, location, geo*, h3, s2, quadtree, index, tracking] }
        words: [redis + geo*, redis + location, location + store, location + db, postgis, h3, quadtree, geo + index, location]
        takes: { unit: updates, rate: capacity, keyRate: capacity }
        allows: { servers: 40, split: 40 }
    choices:
      - id: storage
        ask: What does that box do with a location?
        options:
          - id: row
            label: It updates the driver's row and a spatial index, in one transaction
            needs:
              locations: { what: a database or a search index, by: [database] }
            words: [postgis]
            numbers: { capacity: 4000 }
            means: Each update is logged and changes an index on disk, so we allow a server {capacity} a second.
          - id: document
            label: It replaces the driver's document in a search index with a geo field
            needs:
              locations: { what: a database or a search index, by: [database] }
            numbers: { capacity: 4000 }
            means: Each update reindexes a document, so we allow a server {capacity} a second.
          - id: wide-column
            label: It writes the driver under a grid cell in a wide-column table, with a TTL
            needs:
              locations: { what: a wide-column store, by: [database], unless: [postgres*, postgis, mysql, aurora, elasticsearch, opensearch] }
            numbers: { capacity: 15000 }
            means: Each update is appended to a log and compacted later, so we allow a server {capacity} a second.
          - id: memory
            label: It overwrites the driver's entry in a geospatial index in memory
            needs:
              locations: { what: an index in memory, by: [database, cache, server], unless: [postgres*, postgis, mysql, aurora, cassandra, scylla*, dynamodb, mongo*, elasticsearch] }
            words: [cells in memory, redis + geo*, geoadd]
            numbers: { capacity: 50000 }
            means: No update waits for a disk, so we allow a server {capacity} a second.
      - id: key
        ask: What is the partition key of the locations?
        options:
          - id: status
            label: The driver's status, so that a search sees only free drivers
            numbers: { skew: 0.5 }
            means: Drivers are free or busy, so one key gets at least half of the updates.
          - id: country
            label: The country, so that a search never spans two shards
            numbers: { skew: 0.5 }
            means: The largest country's key gets half of the updates.
          - id: minute
            label: The current minute, so that old locations expire together
            numbers: { skew: 1 }
            means: Every update goes to the current minute's key.
          - id: area
            label: The city or a grid cell, so that neighbors are stored together
            words: [by city, per city, by cell, by geohash]
            numbers: { skew: { times: [50000], over: [drivers] } }
            means: The busiest key has at most the largest city's 50,000 drivers.
          - id: driver
            label: The driver's ID, so that an entry never changes shards
            words: [by driver]
            numbers: { skew: 0 }
            means: Updates spread evenly. Every search has to ask all shards, which this run doesn't check.
    traffic:
      - { name: location, does: writes, rate: { times: [drivers], over: [4] }, hot: skew, reaches: [locations], words: [driver, location], goals: { errors: 0.01, done: 4 } }
    because:
      servers: That is the budget.
      split: More keys than servers add no capacity.
      batch: A batch saves round trips, but each driver's entry still has to change.
    hint: Does a location that is obsolete in four seconds need a transaction? And how many of the updates go to your busiest key?
    cost: An index in memory is empty after a crash, until the drivers report again. A search near a partition's border has to ask its neighbors too, and the assignment needs a separate, durable store.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Drivers] --> api[API] --> redis[(Redis GEO x40)]
        answers: { key: status }
      alternative:
        drawing: |
          flowchart LR
            users[Drivers] --> api[API] --> db[(Cassandra locations x30)]
        answers: { storage: wide-column, key: area }

  - id: same-driver
    kind: race
    defining: true
    title: Two riders get the same nearest driver
    subject: Races
    replaces: [one-rider]
    hint: Both requests can see a free driver. Which single write picks the rider, and what does the winner's own retry find?
    fix: Claim the driver with one conditional write that records the rider, and accept that rider's own retry.
    drills:
      reserve: [isolation/last-seat-in-a-transaction, idempotency/retry-finds-its-own-seat]
    cost: Every offer is a write to a consistent store. The driver is unavailable to other riders while deciding, so the reservation has to expire.

  - id: failover
    kind: incident
    title: A database dies with drivers on their way
    subject: Failover
    situation: Drivers are accepting {rides} rides a second when the machine that records the assignments dies for good. A failover takes {failover} s. If you forget an assignment, that driver gets a second rider.
    numbers: { rides: [800, 500], failover: [10, 15] }
    seconds: 40
    boxes:
      - id: record
        ask: Which box has an assignment when you confirm it?
        by: [database, cache, queue]
        words: [ride, trip, assignment]
    traffic:
      - { name: ride, does: writes, rate: rides, reaches: [record], goals: { errors: 0.01, kept: true } }
    incident: { box: record, fault: failover, seconds: failover }
    hint: A lost location is replaced in four seconds. How would you recover a lost assignment?
    cost: Every assignment waits for a second zone, and the cities on that shard get no new matches until the standby is promoted.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Riders] --> api[Matching service] --> redis[(Redis driver locks)]
        answers: { replication: asynchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Riders] --> api[Matching service] --> db[(DynamoDB rides)]

  - { id: nearby, kind: dive, title: Finding the drivers near a rider, subject: Indexing, dive: proximity }
