challenges:
  - id: breaking-news
    kind: load
    defining: true
    title: A request for every keystroke
    subject: Indexing
    settles:
      prefix-index:
        approaches:
          - id: trie
            answers: { lookup: [trie] }
            recap: You keep the top ten at each node of a trie.
          - id: table
            answers: { lookup: [table] }
            recap: You keep a table from each prefix to its top ten.
        opening: Suppose that a short prefix has millions of completions, and no cache has it. What do you store, so that its top ten takes a millisecond?
    replaces: [precomputed]
    dive: prefix-index
    situation: A big story breaks during the evening peak. Users send {keystrokes} keystrokes a second, and {share}% of them are for queries that start with the same letter. Your budget pays for up to {budget} servers.
    numbers: { keystrokes: [50000, 100000], share: [30, 15], budget: 100 }
    seconds: 20
    boxes:
      - id: index
        ask: Which box finds the top ten for a prefix?
        by: [server, cache, database]
        words: [trie, top ten, top 10, prefix*, fst, elasticsearch, opensearch, redis, suggestion, autocomplete, typeahead]
        takes: { unit: lookups, rate: 10000, keyRate: 10000 }
        instead:
          - { by: [object store], takes: { unit: lookups, keyRate: 5000 } }
        sized: true
        allows: { servers: budget, split: 100 }
    choices:
      - id: lookup
        ask: How does that box find them?
        upFront: true
        options:
          - id: trie
            label: It follows the prefix in a trie or a completion index, and reads a list there
            words: [trie + top ten, trie + top 10, trie + top k, fst, completion suggester]
            numbers: { lookups: 1 }
            means: A request is one lookup, however many queries start with the prefix.
          - id: walk
            label: It follows the prefix in a trie, and ranks the queries below it
            numbers: { lookups: 500 }
            means: A short prefix has millions of queries below it. We assume that a request costs as much as 500 lookups on average.
          - id: table
            label: It gets a list whose key is the prefix
            numbers: { lookups: 1 }
            means: A request is one lookup. This run doesn't check the memory for all prefixes.
          - id: scan
            label: It scans an index for the prefix, and sorts by frequency
            numbers: { lookups: 500 }
            means: The index finds the rows, but doesn't rank them. We assume that a request costs as much as 500 lookups on average.
      - id: spread
        ask: Which queries does each of its servers have?
        upFront: true
        options:
          - id: all
            label: All of them
            words: [full copy, whole trie]
            numbers: { hottest: 0 }
            means: Any server can answer any request.
          - id: letter
            label: Those with certain first letters
            words: [first letter]
            numbers: { hottest: { times: [share], over: [100] } }
            means: One letter's key gets {share}% of the requests.
          - id: hash
            label: Those whose prefix hashes to it
            numbers: { hottest: { times: [share], over: [100, 8] } }
            means: A search has eight prefixes, so the hottest key gets an eighth of its letter's requests.
    traffic:
      - { name: suggest, does: reads, rate: keystrokes, hot: hottest, hitRate: 0.5, patience: 1, reaches: [index], work: { index: lookups }, words: [prefix, autocomplete, typeahead, suggestion], goals: { errors: 0.01 } }
    because:
      servers: Your budget pays for {budget}.
      batch: Each keystroke needs its own answer, within 100 ms.
      fallback: An empty list is what users get when it fails.
    harms:
      suggest:
        errors: { name: Keystrokes with suggestions, harm: "When a big story breaks, too many keystrokes get no suggestions." }
    points: [3]
    hint: How many queries does the box look at for the prefix "s", and how many servers can answer for that letter?
    fix: Precompute the top ten for each prefix, so that a request is one lookup. The data fits in memory, so give every server a full copy instead of sharding by letter.
    practice: { topic: search-and-location, question: design-typeahead }
    sizing:
      fix: Divide the peak by what one server can take, and add half for the loss of a zone.
      practice: { topic: estimation, question: servers-for-reports }
    cost: Precomputed lists are only as fresh as the last build, and each server needs memory for two snapshots while it swaps them.
    proofs:
      scale: { servers: [1, 2] }
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> trie[Trie service x26]
        answers: { lookup: trie, spread: letter }
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> cdn[CDN] --> api[API] --> lists[(Redis prefix lists x10)]
        answers: { lookup: table, spread: hash }

  - { id: one-letter, kind: dive, title: Inside the prefix index, subject: Indexing, dive: prefix-index }

  - { id: new-topic, kind: dive, defining: true, title: A new topic within the hour, subject: Derived data, dive: top-k }

  - { id: popular-prefix, kind: dive, title: Everybody types the same first letter, subject: Hot keys, dive: hot-reads }
