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
    says: I divide the map into cells, as with H3 or Redis geohashes, and index each {thing} by its cell. A search looks up cells.
    when: The default, especially for things that move, because an update is one key change. One cell size can't suit both a city and the countryside.
    probes: [cell-candidates, cell-edge, cell-shards, index-size, degrees, cache-position]

  - id: tree
    name: A quadtree in memory
    says: I keep a tree in memory that splits an area into four whenever it has too many {thing}s. A search walks down the tree.
    when: Right for very uneven density and data that rarely moves. You have to build, replicate and update the structure yourself.
    probes: [tree-leaves, tree-nearest, tree-updates, index-size, degrees, cache-position]

  - id: spatial-index
    name: A database's spatial index
    says: I use the spatial index of a disk-based database or search engine, and ask it for a radius together with my other filters.
    when: Right when the data changes slowly and queries combine place with other filters. It's the least code, but each move is an index write.
    needs: [database, cache]
    probes: [radius-growth, index-unused, cell-shards, index-size, degrees, cache-position]

  - id: two-indexes
    name: An index on each coordinate
    says: I put one B-tree index on latitude and another on longitude, and query for a range in both of them at once.
    unfit: Each index narrows one dimension, to a strip that goes around the world. The database reads a whole strip to find one small box.

probes:
  - id: cell-candidates
    ask: Say the cells are squares with a side of {radiusKm} km, the same as the radius, and downtown has {density} {thing}s per square km. How many candidates does a search fetch there, if it mustn't miss any?
    number: 9 * radiusKm * radiusKm * density
    hint: The user can stand anywhere in their cell. Which cells can the circle reach?
    because: A search has to fetch the user's cell and its eight neighbors, which have {answer} candidates. Only about a third of them are inside the circle, so dense areas need smaller cells.

  - id: cell-edge
    ask: A teammate wants to save lookups, and searches only by the user's own geohash prefix. What happens?
    right: A {thing} across the street can be missed, since cells have edges.
    wrong:
      - text: Results are missed only at long prefixes, which neighbors don't share.
        note: Short prefixes mean larger cells, and those have edges too.
      - text: Nothing is missed, as long as the cell is wider than the radius.
        note: The user may be standing at the cell's edge.
      - text: Results are missed only near the poles, where cells are distorted.
        note: Every cell has edges, wherever it is.
    hint: Think of a user who stands right at a boundary.
    because: Two points on either side of a boundary can have entirely different prefixes. Search the neighbors too, and filter by true distance.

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

  - id: tree-leaves
    ask: A leaf splits when it passes 100 {thing}s, so say that it holds 50 on average. Downtown has {density} per square km. About how many leaves does a search with a radius of {radiusKm} km cover there? Go by area, and ignore that leaves stick out over the edge.
    number: 3.14 * radiusKm * radiusKm * density / 50
    hint: Start with the area of the circle.
    because: The circle holds about {3.14 * radiusKm * radiusKm * density} {thing}s, in {answer} leaves. Small leaves don't make the result small, so in a dense area the search has to stop early.

  - id: tree-nearest
    ask: You want the ten nearest, and the user's own leaf has ten. Are you done?
    right: No. I have to check every leaf that's closer than the tenth result.
    wrong:
      - text: Yes. A leaf holds exactly the points that are closest to each other.
        note: The user may be standing at the leaf's edge.
      - text: No. I also need the three sibling leaves, and then I'm done.
        note: The closest leaf across the edge may have a different parent.
      - text: No. I have to search every leaf at the same depth of the tree.
        note: That's most of the map, and distant leaves can't hold a closer result.
    hint: How far is the tenth result, and how far is the leaf's edge?
    because: A neighboring leaf can hold points that are closer than yours. Visit leaves by their distance, and stop when the next is farther away than your tenth result.

  - id: tree-updates
    ask: Suppose positions change {moves} times a second, and leaves at their limit keep splitting and merging, which blocks searches. What helps?
    right: Set the threshold for merging far below the split size.
    wrong:
      - text: Lower the capacity of a leaf, which makes each split cheaper.
        note: A smaller leaf of the quadtree covers less of the map, so moving points enter and leave it more often, and it splits and merges more.
      - text: Rebalance the tree with rotations after each update.
        note: A quadtree's shape follows the map. There's nothing to rotate.
      - text: Add read replicas of the tree, to spread out the updates.
        note: Each replica has to apply every update.
    hint: What happens at a full leaf when one {thing} keeps leaving and coming back?
    because: A leaf that has just split then has to lose many {thing}s before it merges again.

  - id: radius-growth
    ask: A search within {radiusKm} km matches 500 {thing}s, which you then sort by something other than distance. A user widens it to {radiusKm * 5} km. At the same density, how many do you have to rank to return the best 20?
    number: 500 * 25
    hint: The spatial index doesn't know which are best. How does the area grow?
    because: Five times the radius is 25 times the area, so you have to rank {answer}. Limit the radius, or precompute the best of each area.

  - id: index-unused
    ask: The query computes each row's distance to the user, and keeps those below {radiusKm} km. The spatial index exists, but the plan is a full scan. Why?
    right: The index can search by a box, but not by a computed value.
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
    hint: Count only the index entries. The details are stored elsewhere.
    because: The three copies take only {answer} MB. So it's the traffic that decides the number of servers, not the size of the index.

  - id: degrees
    ask: A teammate computes distances straight from the differences in latitude and longitude. What happens in Oslo?
    right: East-west distances come out about twice too long.
    wrong:
      - text: North-south distances come out about twice too long.
        note: A degree of latitude is nearly the same everywhere.
      - text: All distances are off by one factor, in the same order.
        note: Only degrees of longitude get shorter in the north.
      - text: The error is negligible within a few kilometers.
        note: The error is the same percentage at any distance.
    hint: Lines of longitude get closer together toward the poles.
    because: In Oslo, a degree of longitude is only half as long as a degree of latitude. Use the great-circle distance, which accounts for that.

  - id: cache-position
    ask: You cache searches by the user's coordinates, and almost never get a hit. What do you cache instead?
    right: The candidates of each small area.
    wrong:
      - text: The same results, with a much longer lifetime.
        note: The coordinates still differ for each user, so the keys never repeat.
      - text: The results under a hash of the coordinates.
        note: Different coordinates have different hashes.
      - text: The sorted results for the center of each city.
        note: Most users aren't near the center of their city.
    hint: No two users stand on the same spot.
    because: Users in the same small area can share one list of candidates. You then compute the exact distances for each user.

references:
  - title: "Redis documentation: GEOADD, on searching a cell and its eight neighbors"
    url: https://redis.io/docs/latest/commands/geoadd/
