questions:
  - id: intersect-postings
    kind: number
    difficulty: beginner
    prompt: |
      An inverted index has these posting lists:

      | term | documents |
      | --- | --- |
      | wireless | 2, 3, 5, 8, 13, 21 |
      | mouse | 1, 3, 8, 9, 21, 30 |
      | gaming | 3, 4, 9, 13 |

      How many documents match "wireless AND mouse AND NOT gaming"?
    answer: 2
    unit: documents
    mistakes:
      - answer: '3'
        why: Document 3 also contains the term gaming.
    solution: |
      The first two lists share 3, 8 and 21. Removing those in the third list leaves 8 and 21.
  - id: deep-page
    kind: number
    difficulty: intermediate
    prompt: |
      An index is partitioned by document into 30 shards. A user jumps to page 50 of a search with millions of matches, at 20 results a page. How many results does the coordinator have to collect from the shards to get that page exactly right?
    answer: 30000
    unit: results
    mistakes:
      - answer: "600"
        why: A shard's own page 50 has nothing to do with page 50 of the merged list.
      - answer: "1000"
        why: That many are needed from each shard.
    solution: |
      Page 50 ends at rank 1,000, and any one shard could hold all of the best 1,000. So each of the 30 sends its best 1,000. With a cursor that holds the last score and ID, each would send only 20.
  - id: more-queries
    kind: choice
    difficulty: intermediate
    prompt: |
      An index is partitioned by document into 10 shards, which fit comfortably in memory. Queries are about to triple. Most of the CPU time of a shard is a fixed cost for each query. What do you do with 20 more servers?
    options:
      - text: Split the index into 30 shards.
        note: Every shard still gets every query, and pays the fixed cost for it.
      - text: Use them to merge the shards' results.
        note: The shards are the bottleneck, and their load stays the same.
      - text: Add two replicas of each shard.
        right: true
        note: A query needs only one copy of each shard, so each copy gets a third of the queries.
      - text: Split it into 15 shards, with two copies of each.
        note: Each server then gets half of the tripled queries, which is 50% more than today. More shards multiply the fixed cost.
    solution: |
      With document partitioning, shards scale the amount of data, and replicas scale the number of queries.
  - id: old-price-wins
    kind: choice
    difficulty: advanced
    prompt: |
      Several indexers apply changes from a CDC stream, and retry when a call times out. Now and then, the index keeps an old price for days, although the new price was indexed too. What prevents this?
    options:
      - text: Refresh the index after each write, so that changes are visible at once.
        note: That makes the late, old write visible sooner.
      - text: Send the row's version with each write, and have the index reject lower ones.
        right: true
        note: A delayed write can no longer replace a newer one.
      - text: Write to the index from the service, right after each commit.
        note: Concurrent dual writes are reordered too, and can also be lost.
      - text: Stamp each write with the indexer's clock when it's sent, and keep the latest.
        note: A retry of the old price is sent later, so it gets the newer timestamp.
    solution: |
      A call that timed out can still arrive after a later one. Versions from the source of truth make the order of arrival irrelevant.
  - id: reindex-online
    kind: order
    difficulty: intermediate
    prompt: |
      You need a new analyzer, and search has to stay up without losing changes. Put the steps in order.
    items:
      - Record the change stream's current position.
      - Take a snapshot of the database.
      - Load the snapshot into the new index.
      - Wait until the new index has caught up with the stream from the recorded position.
      - Switch the alias to the new index.
      - Delete the old index.
    solution: |
      Recording the position before the snapshot makes them overlap, and versions make the overlap harmless. Switch only once the new index is current, and keep the old one until you no longer need a rollback.
  - id: across-the-street
    kind: choice
    difficulty: beginner
    prompt: |
      A nearby search returns all cafés whose six-character geohash equals the user's. It misses a café across the street. What is the right fix?
    options:
      - text: Use seven characters, so that positions are more precise.
        note: Smaller cells have more edges, so it misses more.
      - text: Use five characters, so that the cell covers a larger area.
        note: Larger cells have edges too, and one can run along this street.
      - text: Sort the cafés in the cell by their real distance.
        note: The missing café is not in that cell.
      - text: Search the eight neighboring cells as well as the user's.
        right: true
        note: The café is in one of them. Then filter by distance.
    solution: |
      A shared prefix means that two points are close, but close points need not share a prefix. Search all cells that the circle touches.
  - id: design-typeahead
    kind: short-answer
    difficulty: intermediate
    prompt: |
      How do you serve the five best completions of a prefix within 50 ms, out of 100 million past queries?
    rubric:
      - Looks up the prefix in a trie or a table of prefixes that is held in memory.
      - Precomputes the best completions for each prefix instead of ranking on each request.
      - Builds the structure offline from query logs, and accepts that it lags.
      - Reduces the load by caching short prefixes or debouncing keystrokes.
    solution: |
      Aggregate the logs, drop rare queries, and build a trie with the top five at each node. Servers load it into memory and swap in a new one periodically. The client debounces keystrokes, and a CDN caches short prefixes. If trends matter, merge in a small trie of the last few minutes.
  - id: key-for-moving-things
    kind: choice
    difficulty: intermediate
    prompt: |
      Two million couriers report their position every few seconds, and customers search for those within 2 km. 60% of the couriers are in one country. How do you partition the latest positions?
    options:
      - text: By a grid cell of a few kilometers
        right: true
        note: A search reads a few neighboring cells, and no cell has a large share of the updates.
      - text: By the ID of the courier
        note: The updates are spread evenly, but every search has to ask every partition.
      - text: By the country of the courier
        note: A search reads one partition, but 60% of all updates go to the same one.
      - text: By the time of the report
        note: All current updates go to the same partition.
    solution: |
      The key has to keep what one search needs together, and still spread the writes. A grid cell, such as a geohash, does both. Only the latest position matters, so keep the cells in memory.
