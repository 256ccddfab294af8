challenges:
  - id: rush-hour
    kind: load
    defining: true
    title: Rush hour
    subject: Partitioning
    dive: proximity
    situation: At the peak, {drivers} drivers each report a location every four seconds. Half of them are in one country, and 50,000 in its largest city. Each key lives on two servers, so a location takes two updates, and a key has the capacity of two servers. It has to be searchable before the next one arrives. Your budget pays for up to {budget} servers.
    numbers: { drivers: [1000000, 4000000], budget: [200, 800] }
    seconds: 40
    boxes:
      - id: locations
        ask: Which box keeps each driver's latest location?
        by: [cache, database, server]
        needs: { what: a store or a service that keeps locations in memory, by: [database, cache], words: [memory, location, geo*, h3, s2, quadtree, index, tracking] }
        words: [redis + geo*, redis + location, location + store, location + db, postgis, h3, quadtree, geo + index, location]
        takes: { unit: updates, rate: 2000, keyRate: 4000 }
        instead:
          - { by: [cache, server], takes: { unit: updates, rate: 50000, keyRate: 100000 } }
          - { words: [cassandra, scylla*, dynamodb, bigtable, hbase, wide column], takes: { unit: updates, rate: 20000, keyRate: 40000 } }
        sized: true
        allows: { servers: budget, split: 100 }
    choices:
      - id: key
        ask: What is the partition key of the locations?
        upFront: true
        options:
          - id: status
            label: The driver's status
            numbers: { skew: 0.5 }
            means: Drivers are free or busy, so one key gets at least half of the updates.
          - id: country
            label: The country
            numbers: { skew: 0.5 }
            means: The largest country's key gets half of the updates.
          - id: minute
            label: The current minute
            numbers: { skew: 1 }
            means: Every update goes to the current minute's key.
          - id: area
            label: The city or a grid cell
            words: [by city, per city, by cell, by geohash, partition key city, partition key cell]
            numbers: { skew: { times: [50000], over: [drivers] } }
            means: The busiest key has at most the largest city's 50,000 drivers.
          - id: driver
            label: The driver's ID
            words: [by driver, partition key driver]
            numbers: { skew: 0 }
            means: Updates spread evenly. Every search has to ask all shards, which this run doesn't check.
    traffic:
      - { name: location, does: writes, rate: { times: [drivers], over: [4] }, hot: skew, reaches: [locations], work: { locations: 2 }, words: [driver, location], goals: { errors: 0.01, done: 4 } }
    because:
      servers: Finance approves no more than {budget}.
      split: More keys than servers add no capacity.
      batch: A batch saves round trips, but each driver's entry still has to change.
    harms:
      location:
        errors: { name: Locations that are stored, harm: "At rush hour, too many drivers' locations are dropped." }
        done: { name: Time until a location is searchable, harm: "At rush hour, riders are matched on outdated locations." }
    hint: Does a location that is obsolete in four seconds need a transaction? And how many of the updates go to your busiest key?
    fix: Keep the latest locations in memory, partitioned by city or by grid cell, on as many servers as the updates need.
    practice: { topic: search-and-location, question: key-for-moving-things }
    sizing:
      fix: Count the operations that reach the store, including copies, and divide by what one server can take. Then double that, so that you can lose a zone.
      practice: { topic: estimation, question: servers-for-reports }
    cost: An index in memory is empty after a crash, until the drivers report again. A search near a partition's border has to ask its neighbors too, and the assignment needs a separate, durable store.
    proofs:
      scale: { servers: [1, 4] }
      tempting:
        drawing: |
          flowchart LR
            users[Drivers] --> api[API] --> redis[(Redis GEO x20)]
        answers: { key: status }
      alternative:
        drawing: |
          flowchart LR
            users[Drivers] --> api[API] --> db[(Cassandra locations x50)]
        answers: { key: area }

  - id: same-driver
    kind: race
    defining: true
    title: Two riders get the same nearest driver
    subject: Races
    settles:
      reservations:
        opening: Suppose a driver is reserved for a rider, and never answers the offer. How do they become free again after 15 seconds?
    tables: { ask: Which box records the ride that a driver is reserved for? }
    words: { reserve: [match*, dispatch*, assign*, rider, passenger], tables: [assign*, ride, trip] }
    sameAs: { reserve: reserve a driver }
    points: [6]
    hint: Both requests can see a free driver. Which single write picks the rider, and what does the winner's own retry find?
    fix: Claim the driver with one conditional write that records the rider, and accept that rider's own retry.
    drills:
      reserve: [isolation/last-seat-in-a-transaction, idempotency/retry-finds-its-own-seat]
    cost: Every offer is a write to a consistent store. The driver is unavailable to other riders while deciding, so the reservation has to expire.

  - { id: nearby, kind: dive, title: Finding the drivers near a rider, subject: Indexing, dive: proximity }
