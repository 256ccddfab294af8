title: The prefix index
topic: search-and-location
defaults:
  queries: 20000000
  buildMinutes: 10
vary:
  queries: [30000000, 50000000]
  buildMinutes: [6, 14]
opening: A user types "s", and millions of stored queries start with it. How do you return the ten most frequent within 100 ms, on every keystroke?
hint: Finding the matches is easy, and ranking them is slow. When could you do the ranking instead?

approaches:
  - id: trie
    name: A trie with the top ten at each node
    says: I build a trie offline, with the ten best completions stored at each node. Servers hold it in memory, and walk down the prefix.
    when: This is the default. A lookup's time depends only on the prefix's length. Updates in place are expensive, so you build a new trie and swap it in.
    probes: [trie-memory, build-lists, spread, freshness, remove-term, late-reply]

  - id: table
    name: A table from prefix to top ten
    says: A job computes the ten best completions of every prefix, and loads them into a key-value store. A request is a single lookup.
    when: Right when you'd rather not run your own index. The table takes far more memory than a trie, and a refresh rewrites keys under live traffic.
    probes: [table-memory, build-lists, remove-term, freshness, late-reply]

  - id: like
    name: A range scan
    says: I keep the queries and their counts in a table with a B-tree index, and run a prefix match that's sorted by count and limited to ten.
    exposedBy: How many rows does the database sort for "s"?
    unfit: The index finds the millions of queries that start with "s", but the database still has to sort them by count for each request.

  - id: walk
    name: A plain trie
    says: I keep a trie in memory with a count at each leaf. A request walks down the prefix, and collects the best leaves below in a heap.
    exposedBy: How many leaves do you visit for "s"?
    unfit: Each of the millions of queries under "s" is a leaf, and you'd visit all of them for one keystroke.

probes:
  - id: trie-memory
    ask: Say there are {queries} queries, and the compressed trie has two nodes for each. A node takes 40 bytes, plus ten IDs of 4 bytes. How many GB does a server need while it swaps in a new trie?
    number: queries * 2 * 80 * 2 / 1000000000
    unit: GB
    hint: The old trie keeps serving while the new one loads.
    because: During the swap, the server holds both the old and the new trie. That's {answer} GB, which fits on one ordinary server.

  - id: table-memory
    ask: A table has an entry of 150 bytes for each prefix. Each of {queries} queries adds 12 new prefixes. How many GB do the table and one replica take?
    number: queries * 12 * 150 * 2 / 1000000000
    unit: GB
    hint: There's an entry for each prefix, not for each query.
    because: Two copies of {queries * 12} entries take {answer} GB. Most are long prefixes that match only one query, so store prefixes only up to a fixed length.

  - id: build-lists
    ask: You have the ten most frequent queries for "sa", "sb" and every other branch of "s". What do you need to get the exact top ten for "s"?
    right: Only those lists, plus the count of the query "s" itself. Anything in the top ten for "s" is also in the top ten of its own branch.
    wrong:
      - text: A scan of all queries under "s", since truncated lists can't be merged exactly.
        note: Each query's whole count is in one branch, so cutting that branch's list to ten loses no winner.
      - text: The first entry of each of those lists, ranked by their counts.
        note: The two best queries may both start with "sp", and you'd miss the second.
      - text: Longer lists for the branches, with about a hundred entries each.
        note: A branch's eleventh query already has ten better ones, so the extra entries never matter.
    hint: Each query belongs to exactly one branch.
    because: A query that is eleventh in its branch has ten more frequent queries ahead of it, which all start with "s" too, so it can't be in the top ten for "s".

  - id: spread
    ask: Suppose the trie fits in one server's memory, but the traffic has grown to need nine servers. How do you divide the work?
    right: Replicate the whole trie to all nine servers, and load balance the requests across them.
    wrong:
      - text: Give each server about three first letters of the alphabet.
        note: Far more queries start with "s" than with "x", so the load is uneven.
      - text: Shard by a hash of the full query, and merge the nine answers.
        note: Any server could then have matches for a prefix, so all nine still get every request.
      - text: Keep the top levels on one server, and the subtrees on the rest.
        note: Every request starts at the top of the trie, so that one server gets all of them.
    hint: Are you short of memory, or of throughput?
    because: Each copy can answer any request, so nine copies give nine times the throughput. Shard only when the trie outgrows one server's memory.

  - id: freshness
    ask: Search logs land after 5 minutes. An index build starts every {buildMinutes * 2} minutes and takes {buildMinutes}. The rollout and the caches add 8 more. At worst, after how many minutes does a search affect the suggestions?
    number: 13 + buildMinutes * 3
    unit: minutes
    hint: Take a search that just misses a build.
    because: The search lands after 5 minutes, just misses a build, and waits {buildMinutes * 2} for the next. Building takes {buildMinutes} and the rollout 8, which makes {answer}.

  - id: remove-term
    ask: A defamatory suggestion has to disappear within a minute, and the next index build is half an hour away. What do you do?
    right: Filter every response by a blocklist.
    wrong:
      - text: Set its count to zero in the aggregated search logs.
        note: The servers won't see that count until the next build.
      - text: Delete the entry for the full query, and purge the caches.
        note: The suggestion is also stored in the lists of all its shorter prefixes.
      - text: Roll back to the previous snapshot on all servers.
        note: The previous snapshot was built from nearly the same searches, so it has the suggestion too.
    hint: The query is in the list of each of its prefixes.
    because: The servers check the blocklist as they answer, so a new entry takes effect at once, for every prefix. Purge cached responses too.

  - id: late-reply
    ask: A user types "car", sees the right suggestions, and then sees them replaced by those for "ca". What's the fix?
    right: Have the client drop any reply that is for older input.
    wrong:
      - text: Debounce the keystrokes by about 50 ms.
        note: That sends fewer requests, but a slow reply for "ca" can still arrive after the one for "car".
      - text: Route each user to the same index server.
        note: One server handles both requests at once, and can still finish "ca" last.
      - text: Send the requests over one HTTP/2 connection.
        note: Requests on one HTTP/2 connection can still finish in any order.
    hint: Two requests were in flight together.
    because: The reply for "ca" arrived after the one for "car". So the client has to check that each reply is for the text that's in the box now.

references:
  - title: "Redis documentation: Autocomplete, on suggestions from a trie"
    url: https://redis.io/docs/latest/develop/ai/search-and-query/advanced-concepts/autocomplete/
