challenges:
  - id: lunchtime
    kind: load
    defining: true
    title: Lunchtime downtown
    subject: Indexing
    replaces: [find-by-location]
    dive: proximity
    situation: People run {searches} searches a second, 30% of them in and around New York. The average 2 km circle holds {inside} places, and {band} places worldwide lie in its range of latitudes. You have 16 servers for these searches.
    numbers: { searches: [10000, 8000, 11000], inside: [4000, 5000, 3500], band: [100000, 120000, 90000] }
    seconds: 30
    boxes:
      - id: index
        ask: Which box finds the places within the radius?
        by: [database, cache, server]
        needs: { what: a store or a service that keeps the index in memory, by: [database, cache], words: [memory, index, tree, quadtree, geo*, h3, s2] }
        words: [geospatial, quadtree, geohash, postgis, elasticsearch, opensearch, search index, geo]
        takes: { unit: index entries, servers: 16, rate: 10000000, keyRate: 10000000 }
        allows: { split: 16 }
    choices:
      - id: lookup
        ask: How does it narrow down the places?
        options:
          - id: composite
            label: One composite B-tree on latitude and longitude, with a range on each
            numbers: { entries: band }
            means: Only the first column narrows the scan, so a search reads the {band} entries in its range of latitudes.
          - id: separate
            label: One B-tree for each coordinate, and the intersection of both ranges
            numbers: { entries: { times: [band, 2] } }
            means: A search reads two strips of the globe, or about {entries} entries, before it can intersect them.
          - id: cells
            label: One index on the ID of a grid cell, reading nearby cells in parallel
            words: [geohash, h3, s2]
            numbers: { entries: { times: [inside, 3] } }
            means: Nine cells of 2 km cover about three times the circle, or {entries} entries.
          - id: tree
            label: One tree of nested rectangles, visiting those that overlap the circle
            needs:
              index: { what: a box with a spatial tree, by: [database, cache, server], unless: [redis, valkey, memcached, dynamodb, cassandra] }
            words: [quadtree, r tree, bkd, gist]
            numbers: { entries: { times: [inside, 1.5] } }
            means: We assume that the overlapping leaves cover 1.5 times the circle, or {entries} entries.
      - id: layout
        ask: What does each of the servers hold?
        options:
          - id: squares
            label: The places in some 150 km squares, by a hash of the square
            numbers: { busiest: 0.3 }
            means: New York's square is one key, so one server gets 30% of the searches.
          - id: metro
            label: The places in some states or metro areas, by a hash ring
            numbers: { busiest: 0.3 }
            means: New York is one key, so one server gets 30% of the searches.
          - id: ids
            label: The places with some of the IDs, by a hash of the ID
            numbers: { busiest: 0 }
            means: The entries are spread evenly. Each search asks all 16 servers, and this run doesn't count that overhead.
          - id: ranges
            label: The places in some map ranges, divided by their traffic
            numbers: { busiest: 0 }
            means: New York is divided over several servers, as long as the ranges follow the traffic.
          - id: copies
            label: The places of the whole world, as one of 16 replicas
            words: [full copy]
            numbers: { busiest: 0 }
            means: At 50 bytes a place, the index takes 5 GB, and any server can answer any search.
    traffic:
      - { name: search, does: reads, rate: searches, hot: busiest, reaches: [index], work: { index: entries }, words: [nearby], goals: { errors: 0.01, p99: 0.2 } }
    because:
      servers: The budget is 16 servers, and the run uses all of them.
      local-copy: Coordinates almost never repeat. If your service holds the index itself, name it as the box.
    hint: Count the entries that one search reads. Then ask how many of your servers can answer a search in Manhattan.
    cost: Cells and rectangles only approximate the circle, so you still filter by distance. Every replica applies every write, while shards need either rebalancing or scatter-gather.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[Search service] --> db[(Redis geohash x16)]
        answers: { layout: metro }
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[Search service] --> db[(MySQL with geohash)]
        answers: { layout: ranges }

  - { id: edges, kind: dive, title: The café across the street, subject: Indexing, dive: proximity }

  - { id: freshness, kind: dive, title: An owner edits a place, subject: Derived data, dive: index-freshness }
