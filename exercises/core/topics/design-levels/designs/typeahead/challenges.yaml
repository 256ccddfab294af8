challenges:
  - id: evening
    kind: load
    defining: true
    title: A request for every keystroke
    subject: Indexing
    dive: prefix-index
    situation: It's evening, and {keystrokes} requests a second reach your servers. One in eight is a single letter, so the average prefix matches about 100,000 queries. Say that ranking 1,000 of them costs as much as one lookup. You can afford 16 servers.
    numbers: { keystrokes: [50000, 60000, 70000] }
    seconds: 30
    boxes:
      - id: index
        ask: Which box finds the ten suggestions for a prefix?
        by: [server, cache, database]
        needs: { what: a store or a service that keeps the index in memory, by: [database, cache], words: [memory, trie, fst, index, prefix, suggest*, typeahead, autocomplete] }
        words: [top ten, top 10, redis + prefix, elasticsearch, trie + server, trie + service, trie + cache, prefix]
        takes: { unit: lookups, rate: 10000 }
        inMemory: { unit: lookups, rate: 100000 }
        allows: { servers: 16 }
    choices:
      - id: lookup
        ask: What does it do for each request?
        options:
          - id: range
            label: It reads the prefix's range from a covering index on query and count
            numbers: { lookups: 100 }
            means: The range is sorted by text, so a request ranks 100,000 queries on average. That costs as much as 100 lookups.
          - id: subtree
            label: It finds the prefix in a trie or radix tree, and ranks its subtree
            numbers: { lookups: 100 }
            means: Finding the node is quick, but the 100,000 queries below it cost as much as 100 lookups.
          - id: scatter
            label: It has all shards rank their matches in parallel, and merges the lists
            numbers: { lookups: 100 }
            means: Together, the shards still rank 100,000 queries, which costs as much as 100 lookups.
          - id: stored
            label: It reads a list that is kept under the prefix, in a trie or a table
            words: [trie + top ten, trie + top 10, trie + top k, precomputed]
            numbers: { lookups: 1 }
            means: A request is one lookup, however many queries match.
          - id: bounded
            label: It ranks up to 1,000 matches, and caches the result if there are more
            numbers: { lookups: 2 }
            means: A request is one lookup, plus at most as much again for ranking.
    traffic:
      - { name: suggest, does: reads, rate: keystrokes, reaches: [index], work: { index: lookups }, goals: { errors: 0.01, p99: 0.1 } }
    because:
      servers: That is the budget.
      local-copy: If your service keeps the results in its memory, name it as the box, and choose what it does for each request.
    hint: Everybody who types "s" gets the same answer for an hour. When does the ranking have to happen, and how many servers does the rest take?
    cost: Stored lists take memory, and are only as fresh as their last build. An offensive suggestion can't wait for the next one, so you also need a filter.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Browsers] --> api[Trie service x16]
        answers: { lookup: subtree }
      alternative:
        drawing: |
          flowchart LR
            users[Browsers] --> api[API] --> lists[(Redis prefix lists x3)]
        answers: { lookup: stored }

  - { id: new-topic, kind: dive, defining: true, title: A new topic within the hour, subject: Derived data, dive: top-k }

  - { id: one-letter, kind: dive, title: Millions of queries start with one letter, subject: Indexing, dive: prefix-index }
