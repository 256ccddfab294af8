challenges:
  - id: downtown
    kind: load
    defining: true
    title: Lunchtime downtown
    subject: Indexing
    settles:
      proximity:
        approaches:
          - id: cells
            answers: { lookup: [cells] }
            recap: You index places by fixed cells, and read those around the user.
          - id: tree
            answers: { lookup: [tree] }
            recap: You keep the places in a quadtree.
          - id: spatial-index
            answers: { lookup: [spatial] }
            recap: You use the store's own spatial index.
        opening: Suppose that a search may read only a few thousand of the 100 million places. What index gets it there, without missing the café across the street?
    replaces: [find-by-location]
    dive: proximity
    situation: It's lunchtime, and users make {searches} searches a second, {share}% of them in one city. A server's capacity is for searches that read only the places near the user. Your budget pays for up to {budget} servers.
    numbers: { searches: [10000, 20000], share: [30, 15], budget: 50 }
    seconds: 20
    boxes:
      - id: index
        ask: Which box finds the places near a point?
        by: [database, cache, server]
        words: [geospatial, spatial, quadtree, geohash, postgis, elasticsearch, opensearch, geo*, index, place*, business*]
        takes: { unit: searches, rate: 2000, keyRate: 2000 }
        sized: true
        allows: { servers: budget, split: 100 }
    choices:
      - id: lookup
        ask: How does that box find them?
        upFront: true
        options:
          - id: columns
            label: By a range of latitudes and a range of longitudes, in B-tree indexes
            numbers: { reading: 25 }
            means: A B-tree narrows only one dimension, so a search reads a band around the globe. We assume that it costs as much as 25 local ones.
          - id: cells
            label: By the cells around the user, such as geohashes
            words: [geohash*, s2, h3]
            numbers: { reading: 1 }
            means: A search reads only nearby cells. This run doesn't check that they cover the whole circle.
          - id: tree
            label: By a quadtree
            words: [quadtree]
            numbers: { reading: 1 }
            means: A search reads only the squares that overlap its circle.
          - id: spatial
            label: By the store's own location query
            words: [postgis, bkd, r tree, geo point, geo distance]
            numbers: { reading: 1 }
            means: We assumed a spatial index behind it, so a search reads only the places near the user.
      - id: spread
        ask: Which places does each of its servers have?
        upFront: true
        options:
          - id: all
            label: All of them
            words: [full copy]
            numbers: { hottest: 0 }
            means: Any server can answer any search.
          - id: area
            label: Those in one area of the map, such as a region or a geohash prefix
            numbers: { hottest: { times: [share], over: [100] } }
            means: One area's key gets {share}% of the searches.
          - id: balanced
            label: Those in a range of cells, which is split or copied when it gets busy
            numbers: { hottest: 0 }
            means: We assumed that the busy city was split before lunch.
          - id: hash
            label: Those whose ID hashes to it
            numbers: { hottest: 0 }
            means: The load is even, but every search asks every shard. This run leaves out that overhead.
    traffic:
      - { name: search, does: reads, rate: searches, hot: hottest, hitRate: 0.5, cachedBy: [cache, local copy], patience: 1, reaches: [index], work: { index: reading }, words: [nearby, geo, query, search], goals: { errors: 0.01 } }
    because:
      servers: Your budget pays for {budget}.
      batch: Each search is for another circle.
      fallback: No default can stand in for a search.
    harms:
      search:
        errors: { name: Searches that succeed, harm: "At lunchtime, too many searches fail." }
    points: [2]
    hint: How many places does one search read, and how many servers can answer for the busiest city?
    fix: Use a spatial index, so that a search reads only nearby places. The index takes a few gigabytes, so give every server a full copy instead of sharding by area.
    practice: { topic: search-and-location, question: more-queries }
    sizing:
      fix: Divide the peak by what one server can take, and add half for the loss of a zone.
      practice: { topic: estimation, question: servers-for-reports }
    cost: Every copy has to apply every write, which is fine at 100 a second. A separate index also lags behind the database.
    proofs:
      scale: { servers: [1, 2] }
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[Search service] --> db[(MySQL places with geohashes)]
        answers: { spread: area, servers db: "20" }
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[Search service] --> db[(PostGIS)]
        answers: { spread: all, servers db: "10" }

  - { id: edges, kind: dive, title: The café across the street, subject: Indexing, dive: proximity }

  - { id: freshness, kind: dive, title: An owner edits a place, subject: Derived data, dive: index-freshness }

  - { id: famous-place, kind: dive, title: One restaurant is all over the news, subject: Hot keys, dive: hot-reads }
