title: Ranking millions of players
topic: counting-at-scale
defaults:
  players: 50000000
  shards: 4
vary:
  players: [80000000, 120000000]
  shards: [6, 8]
opening: A player somewhere in the middle of the leaderboard asks for their exact rank, and the players around them. Scores change 2,000 times a second. How do you answer within 100 ms?
hint: What can count the players with a higher score without visiting them?

approaches:
  - id: sorted-set
    name: A sorted set
    says: I keep the scores in a Redis sorted set, fed from the database. The set returns a player's rank, and the players around them.
    when: This is the default. Updates and ranks take logarithmic time. The set is one key on one node, and Redis is a second store to keep in sync.
    probes: [memory, cluster, ties, scatter, replayed, spans]

  - id: counts
    name: Counts by score
    says: I keep the number of players for each score in a tree of partial sums, and get the neighbors from an index on the score.
    when: Right when scores are bounded integers. The tree takes very little memory, but you have to build it yourself.
    probes: [scatter, ties, spans, memory]

  - id: count-query
    name: Counting in the database
    says: I put a B-tree index on the score, and count the rows above the player's. Read replicas take the load of those queries.
    exposedBy: How many index entries does that query read for a player in the middle?
    unfit: The database has to walk through the index to count the rows above. For a player in the middle of {players}, that's {players / 2} entries.

  - id: batch
    name: Precomputed ranks
    says: A job sorts all players every few minutes, and stores each one's rank in their row, so that a read is a single lookup.
    unfit: Scores change 2,000 times a second, so a rank that's a few minutes old is no longer exact.

probes:
  - id: memory
    ask: Say an in-memory ranking takes 100 bytes for each of {players} players. You keep this season and the last one. How many GB does a node need, if half its memory stays free?
    number: players * 400 / 1000000000
    unit: GB
    hint: Start with one season's size.
    because: Two seasons take {players * 200 / 1000000000} GB, and keeping half free doubles that to {answer}.

  - id: cluster
    ask: The leaderboard is one sorted set. You move it to a Redis Cluster with ten primaries. What happens to its capacity for writes?
    right: It stays the same, because the set is a single key.
    wrong:
      - text: It grows tenfold, because members are hashed to slots.
        note: Redis Cluster hashes only the set's key, so all of its members stay on one node.
      - text: It grows unevenly, with each node taking a score range.
        note: Redis Cluster places whole keys, and knows nothing about scores.
      - text: It drops, with each write waiting for a majority.
        note: A primary accepts a write by itself, without waiting for the others.
    hint: What's the unit that a cluster distributes?
    because: Redis keeps each key on one primary, so a single primary still gets every write. To use the other nine, you have to split the set.

  - id: ties
    ask: Tied players share a rank, as in 1, 2, 2, 4. How do you compute one player's?
    right: Count the players with a strictly higher score, and add one.
    wrong:
      - text: Count the distinct scores above theirs, and add one.
        note: The fourth player has only two distinct scores above them, so they'd get rank 3 instead of 4.
      - text: Take their position in the sorted order, from one.
        note: The two tied players would get 2 and 3, instead of sharing rank 2.
      - text: Count the players with the same or a higher score.
        note: Each tied player would count the leader and both of them, and get rank 3 instead of 2.
    hint: Try each rule on the example.
    because: Tied players have the same number of players above them, so they get the same rank.

  - id: scatter
    ask: Suppose you split the ranking over {shards} shards by player ID. Players ask for 9,000 exact ranks a second. How many count queries a second do the shards get in total?
    number: 9000 * shards
    unit: /s
    hint: Where are the players with a higher score?
    because: Better players can be on any shard, so each lookup asks all {shards}, which makes {answer} queries a second.

  - id: replayed
    ask: A worker copies match results into the ranking. They can arrive twice, or out of order, and scores only rise. What does it write?
    right: It writes the player's total score, but only if that's higher than the stored one.
    wrong:
      - text: The match's points, as an atomic increment.
        note: A repeated update would add the same points again.
      - text: The player's total, replacing the stored one.
        note: An older total can arrive last, and replace the newer one.
      - text: The match's points, under a lock on the player.
        note: A repeated update also gets the lock, and adds the points again.
    hint: Which operation ignores both repeats and order?
    because: Keeping the higher total gives the same result however often and in whatever order updates arrive.

  - id: spans
    ask: What lets a tree or a skip list find a rank in logarithmic time, while scores keep changing?
    right: Each pointer stores how many entries it skips.
    wrong:
      - text: Each entry stores its own current rank.
        note: When one player passes a million others, a million stored ranks change.
      - text: A hash map leads straight to each player's entry.
        note: A hash map finds the entry, but doesn't say how many players come before it.
      - text: The leaves are chained together in order.
        note: You'd still have to walk along millions of leaves to count them.
    hint: An ordinary index finds an entry quickly too. What does it lack?
    because: You add up those counts on the way to a player, which gives the rank. An update changes only the counts along its own path.

references:
  - title: "Redis documentation: Sorted sets, on leaderboards and the cost of updates"
    url: https://redis.io/docs/latest/develop/data-types/sorted-sets/
