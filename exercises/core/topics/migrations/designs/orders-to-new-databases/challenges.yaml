challenges:
  - { id: cutover, kind: dive, defining: true, title: Orders change while they move, subject: Migrations, dive: live-migration }

  - id: lists
    kind: load
    title: The first peak on 16 shards
    subject: Partitioning
    replaces: [both-views]
    dive: shard-key
    situation: The move is done. Each second, {buyers} buyers and {sellers} sellers list their orders, which go back for years.
    numbers: { buyers: [20000, 24000, 18000], sellers: [2000, 2500, 3000] }
    seconds: 30
    boxes:
      - id: shards
        ask: Which box stands for the new shards?
        by: [database]
        words: [new, shard]
        takes: { unit: queries, servers: 16, rate: 5000 }
    choices:
      - id: key
        ask: How are the orders divided?
        options:
          - id: number
            label: By order number, with local indexes on buyer and seller
            numbers: { perBuyer: 16, perSeller: 16 }
            means: A local index only knows its own shard, so every list queries all 16.
          - id: seller
            label: By seller, with a local index on the buyer
            numbers: { perBuyer: 16, perSeller: 1 }
            means: A seller's list queries one shard, and a buyer's list all 16.
          - id: pair
            label: By a hash of buyer and seller, with a local index on each
            numbers: { perBuyer: 16, perSeller: 16 }
            means: A list knows only half of the key, so it queries all 16 shards.
          - id: buyer
            label: By buyer, with a local index on the seller
            numbers: { perBuyer: 1, perSeller: 16 }
            means: A buyer's list queries one shard. Every shard gets all {sellers} sellers' lists a second, and more shards won't change that.
          - id: buyer-and-index
            label: By buyer, with a global index on the seller
            words: [by buyer + index by seller]
            numbers: { perBuyer: 1, perSeller: 1 }
            means: Each list queries one shard, provided that the index holds what the list shows.
          - id: two-indexes
            label: By order number, with global indexes on buyer and seller
            numbers: { perBuyer: 1, perSeller: 1 }
            means: Each list queries one shard, provided that the indexes hold what it shows. Each order is written to three places.
    traffic:
      - { name: buyer's list, does: reads, rate: buyers, from: shards, reaches: [shards], work: { shards: perBuyer }, goals: { errors: 0.01, p99: 0.5 } }
      - { name: seller's list, does: reads, rate: sellers, from: shards, reaches: [shards], work: { shards: perSeller }, goals: { errors: 0.01, p99: 0.5 } }
    because:
      servers: You have 16 shards, and a query that goes to all of them would also go to a 17th.
      split: No single key is hot here.
    hint: How many shards does each kind of list have to ask?
    cost: One key serves one kind of list. The other kind either waits for the slowest of 16 shards, or reads a second copy that lags behind the orders.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[Order service] --> db[(MySQL, 16 shards)]
        answers: { key: pair }
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[Order service] --> db[(PostgreSQL, 16 shards)]
        answers: { key: buyer }

  - id: new-side-down
    kind: incident
    title: The new shards go down mid-migration
    subject: Migrations
    dive: live-migration
    situation: The old database is still the source of truth, with {writes} writes a second, when the new shards become unreachable for {outage} s. Buyers must not notice, and the shards have to end up with every change.
    numbers: { writes: [1000, 800], outage: [20, 25] }
    boxes:
      - { id: old, ask: Which box is the old database?, by: [database], words: [old, legacy, source] }
      - { id: shards, ask: Which box stands for the new shards?, by: [database], words: [new, shard] }
    traffic:
      - { name: change an order, does: writes, rate: writes, reaches: [old, shards], words: [cdc, debezium, outbox], goals: { errors: 0.01, p99: 1, kept: true } }
    incident: { box: shards, fault: down, seconds: outage }
    because:
      fallback: Skipping the second write leaves the shards without that change. If a job repairs them, draw it on the path.
    hint: Where does a change wait while the shards can't take it?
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
