title: Proximity search
topic: search-and-location
blanks:
  thing: What is searched for, such as "driver".
  things: How many there are.
  radiusKm: A typical search radius.
  moves: How many change their position each second.
defaults:
  density: 2000
  entryBytes: 100
vary:
  density: [1000, 3000, 5000]
  entryBytes: [60, 150, 200]
opening: There are {things} {thing}s, and a user wants those within {radiusKm} km. How do you find them without looking at all the others?
hint: An ordinary index sorts by one dimension, and you have two. How do you keep neighbors together?

approaches:
  - id: cells
    name: Fixed cells, such as geohashes
    says: I divide the map into cells, as with H3 or Redis geohashes, and index each {thing} by its cell. A search reads the cells near the user.
    when: This is the default, especially for things that move, because a move only updates the cell of one entry. One cell size can't suit both a city and the countryside.
    probes: [cell-candidates, cell-edge, cell-shards, index-size, degrees, cache-position]

  - id: tree
    name: A quadtree in memory
    says: I keep a tree in memory that splits an area into four whenever it has too many {thing}s. A search walks down the tree.
    when: Right for very uneven density and data that rarely moves. You have to build, replicate and update the structure yourself.
    probes: [tree-nearest, tree-updates, index-size, degrees, cache-position]

  - id: spatial-index
    name: A database's spatial index
    says: I use the spatial index of a disk-based database or search engine, and ask it for a radius together with my other filters.
    when: Right when the data changes slowly and queries combine place with other filters. It's the least code, but each move is an index write.
    needs: [database, cache]
    probes: [index-unused, cell-shards, index-size, degrees, cache-position]

  - id: two-indexes
    name: An index on each coordinate
    says: I put one B-tree index on latitude and another on longitude, and query for a range in both of them at once.
    unfit: The latitude index finds a strip that goes around the world, and longitude is no better. The database reads a whole strip to find one small box.

  - id: scan
    name: Computing every distance
    says: I store the coordinates of each {thing}, compute the distance in the query, and sort by it. Read replicas take the load.
    exposedBy: How many rows does one such query read?
    unfit: No ordinary index helps with a computed distance, so each query reads all {things} rows.

probes:
  - id: cell-candidates
    ask: Say the cells are squares with a side of {radiusKm} km, the same as the radius, and downtown has {density} {thing}s per square km. How many candidates does a search fetch there, if it mustn't miss any?
    number: 9 * radiusKm * radiusKm * density
    hint: The user can stand anywhere in their cell. Which cells can the circle reach?
    because: The circle can reach the user's cell and its eight neighbors, which hold {answer} candidates. Only about a third are inside the circle, so dense areas need smaller cells.

  - id: cell-edge
    ask: To save lookups, a teammate searches only the user's own map cell, by its geohash prefix. What happens?
    right: The search misses a {thing} across the street if a cell boundary runs between the two.
    wrong:
      - text: Results are missed only at long prefixes, which neighbors don't share.
        note: A shorter prefix means a larger cell, but a user at its edge still misses what's just across.
      - text: Nothing is missed, as long as the cell is wider than the radius.
        note: However wide the cell is, a user at its edge misses what's just across.
    hint: Think of a user who stands right at a boundary.
    because: A {thing} just across the edge is in another cell, with a different prefix. Search the neighboring cells too, and filter by true distance.

  - id: cell-shards
    ask: You outgrow one node, and shard by equal areas of the map. One shard is overloaded while most are idle. A search should still touch only a few shards. What do you do?
    right: Draw the shards' borders by their load instead of their area.
    wrong:
      - text: Shard by a hash of the {thing}'s ID instead of by area.
        note: The data is even then, but every search has to ask every shard.
      - text: Keep the areas, and place them with consistent hashing and virtual nodes.
        note: The busy area is still one unit, on one node.
      - text: Use a space-filling curve, cut into ranges of equal length.
        note: Equal ranges of the curve cover equal areas, so the busy one stays busy.
    hint: Equal areas don't hold equal numbers of people.
    because: Small shards for cities and large ones for empty land keep searches local and the load even.

  # Only for interviews that have stopped at it.
  - id: tree-leaves
    ask: A quadtree divides the map into squares, its leaves, with 50 {thing}s each on average. Downtown has {density} per square km. Going by area, about how many leaves does a search with a radius of {radiusKm} km cover there?
    number: 3.14 * radiusKm * radiusKm * density / 50
    hint: Start with the area of the circle.
    because: The circle holds about {3.14 * radiusKm * radiusKm * density} {thing}s, in {answer} leaves. So in a dense area, stop the search once it has enough results.

  - id: tree-nearest
    ask: You want the ten nearest {thing}s, and the user's own square, a leaf of the quadtree, has ten. Are you done?
    right: No. I also have to check every other leaf whose edge is closer to the user than my tenth result.
    wrong:
      - text: Yes. A leaf holds exactly the points that are closest to each other.
        note: If the user stands at the leaf's edge, points just across it can be closer.
      - text: No. I also need the three sibling leaves, and then I'm done.
        note: Siblings cover only two of the leaf's four sides, and a closer point may be across another.
      - text: No. I have to search every leaf at the same depth of the tree.
        note: That's most of the map, and distant leaves can't hold a closer result.
    hint: How far is the tenth result, and how far is the leaf's edge?
    because: A neighboring leaf can hold points that are closer than some of the ten in the user's own leaf. Visit leaves by their distance, and stop when the next is farther away than your tenth result.

  - id: tree-updates
    ask: A quadtree splits a map square, or leaf, when it's full, and merges it back when it isn't. With {moves} moves a second, that happens constantly and blocks searches. What helps?
    right: Add hysteresis, by setting the threshold for merging far below the one for splitting.
    wrong:
      - text: Lower the capacity of a leaf, which makes each split cheaper.
        note: Smaller squares mean more edges for {thing}s to cross, so they split and merge even more often.
      - text: Rebalance the tree with rotations after each update.
        note: Rotations reorder a binary tree's nodes. A quadtree's nodes are fixed parts of the map, so they can't be rotated.
      - text: Add read replicas of the tree, to spread out the updates.
        note: Each replica has to apply every move, so it splits and merges just as often.
    hint: Think of one {thing} that keeps leaving a full leaf and coming back.
    because: A leaf that has just split then has to lose many {thing}s before it merges again.

  # Only for interviews that have stopped at it.
  - id: radius-growth
    ask: A search within {radiusKm} km matches 500 {thing}s, which you then sort by something other than distance. A user widens it to {radiusKm * 5} km. At the same density, how many do you have to rank to return the best 20?
    number: 500 * 25
    hint: How does the area grow?
    because: Five times the radius is 25 times the area, so you have to rank {answer}. Limit the radius, or precompute the top results for each area.

  - id: index-unused
    ask: The query computes each row's distance to the user, and keeps those below {radiusKm} km. The spatial index exists, but the plan is a full scan. Why?
    right: The query filters on a computed distance, and a spatial index can only search by a region, such as a bounding box.
    wrong:
      - text: The planner misjudges the rows from its stale statistics.
        note: Even with perfect statistics, the index can't look up a computed distance.
      - text: The index has become fragmented by the position updates.
        note: A fragmented index is slower, but still usable.
      - text: The index doesn't cover the columns that the query returns.
        note: That would cost a lookup for each match, not a scan of the whole table.
    hint: What does a spatial index store about each entry?
    because: The index knows positions, not distances to this user. Filter with a bounding box or a "within distance" operator first, and compute exact distances only for those rows.

  - id: index-size
    ask: An entry with an ID, a position and its overhead takes {entryBytes} bytes. How many MB do three copies of the index of {things} {thing}s take?
    number: things * entryBytes * 3 / 1000000
    unit: MB
    hint: Count all three copies.
    because: The three copies take only {answer} MB. So traffic, not memory, decides how many servers you need.

  - id: degrees
    ask: A teammate computes distances straight from the differences in latitude and longitude. What happens in Oslo?
    right: East-west distances come out about twice as long as they really are.
    wrong:
      - text: North-south distances come out about twice too long.
        note: A degree of latitude is nearly the same length everywhere, so north-south distances are right.
      - text: All distances are off by one factor, in the same order.
        note: Only degrees of longitude get shorter in the north, so the error depends on the direction.
      - text: The error is negligible within a few kilometers.
        note: The error is the same percentage at any distance.
    hint: Lines of longitude get closer together toward the poles.
    because: In Oslo, a degree of longitude is only half as long as a degree of latitude. Use the great-circle distance, which accounts for that.

  - id: cache-position
    ask: You cache searches by the user's coordinates, and almost never get a hit. What do you cache instead?
    right: Cache the list of candidates for each small map cell, keyed by its geohash.
    wrong:
      - text: The same results, with a much longer lifetime.
        note: The coordinates still differ for each user, so the keys never repeat.
      - text: The results under a hash of the coordinates.
        note: Different coordinates have different hashes, so the keys still never repeat.
      - text: The sorted results for the center of each city.
        note: Most users aren't near the center, so they'd get results that are far away.
    hint: No two users stand on the same spot.
    because: Users in the same small area can share one list of candidates. You then compute the exact distances for each user.

references:
  - title: "Redis documentation: GEOADD, on searching a cell and its eight neighbors"
    url: https://redis.io/docs/latest/commands/geoadd/
