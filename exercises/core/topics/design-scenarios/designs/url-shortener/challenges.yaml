challenges:
  - id: same-code
    kind: race
    defining: true
    title: Two servers pick the same code
    subject: Races
    replaces: [unique-codes]
    hint: What can happen between seeing that a code is free and storing it? And what does the loser do next?
    fix: "Let a unique key decide: insert the code without checking first, and take another one after a conflict."
    drills:
      shorten: [isolation/calcom-double-booking]
    cost: One database has to decide who gets a code, so distant users wait for it, and retries grow as the codes fill up. A counter never collides, but its codes can be guessed.

  - { id: new-link, kind: dive, title: A new link crosses the Atlantic, subject: Multi-region, dive: multi-region }

  - id: failover
    kind: incident
    title: The machine with the newest links dies
    subject: Failover
    situation: You're handing out {links} links a second when the machine that stores them dies for good. Promoting a standby takes {failover} s. Creating links may pause, but people have already shared the ones that they got.
    numbers: { links: [40, 100], failover: [15, 10] }
    seconds: 40
    boxes:
      - { id: links, ask: Which box has a new link when you hand it out?, by: [database, cache, queue], words: [primary, link table, link, url] }
    traffic:
      - { name: shorten, does: writes, rate: links, reaches: [links], words: [create, write], goals: { errors: 0.01, kept: true } }
    incident: { box: links, fault: failover, seconds: failover }
    because:
      fallback: A link that isn't stored leads nowhere, and its code can be given to another URL.
    hint: Which machines know a code at the moment the user copies it?
    cost: Creating a link waits for another zone, while redirects pay nothing. Losing the whole region can still lose the newest links, unless each commit also waits for another region.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> db[(MySQL links, 3 read replicas)]
        answers: { replication: asynchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[Lambda] --> db[(DynamoDB links)]

  - { id: codes, kind: dive, title: Billions of short codes, subject: Capacity, dive: short-codes }
