challenges:
  - id: same-code
    kind: race
    defining: true
    title: Two servers pick the same code
    subject: Races
    settles:
      short-codes:
        approaches:
          - id: counter
            statements: [increment]
            recap: You take each code from a counter.
        opening: Say that a collision is taken care of. Where do a server's codes come from in the first place, once you have billions of links?
    tables: { ask: Which box keeps the links? }
    words: { shorten: [write, create, creation, post], tables: [url, link, mapping] }
    sameAs: { shorten: shorten a URL }
    points: [4]
    hint: What can happen between seeing that a code is free and storing it? And what does the loser do next?
    fix: "Let a unique key decide: insert the code without checking first, and take another one after a conflict."
    drills:
      shorten: [isolation/calcom-double-booking]
    cost: One database has to decide who gets a code, so distant users wait for it, and retries grow as the codes fill up. A counter never collides, but its codes can be guessed.

  - { id: new-link, kind: dive, title: A new link crosses the Atlantic, subject: Multi-region, dive: multi-region }

  - { id: codes, kind: dive, title: Billions of short codes, subject: Capacity, dive: short-codes }
