challenges:
  - id: two-edits
    kind: race
    defining: true
    title: Two edits to the same version
    subject: Races
    settles:
      ordering:
        opening: Say that every edit is stored once. A browser then misses one broadcast. What in the document's history lets it notice that, and catch up?
    tables: { ask: Which box keeps a document's edits? }
    words: { save: [document server, doc + server, collaboration, ot, crdt, websocket], tables: [op log, operation*, change*, edit*, log, doc*] }
    sameAs: { save: save an edit }
    points: [3]
    hint: Both servers can read the same latest version, even if each holds a lease. What stops the second from taking the same number, and how do you tell a resend from a new edit?
    fix: Append each edit under the ID that the browser gave it, and acknowledge it only then. If you number the edits, make the version unique in the store, so that a server that lost the race has to transform its edit and try again.
    drills:
      save: [real-time-delivery/number-messages-in-commit-order, leases-and-fencing/paused-lock-holder]
    cost: Each edit waits for a durable write before others see it. With versions, a document's edits also take turns. A CRDT needs no turns, but keeps an ID for every character.

  - { id: same-sentence, kind: dive, defining: true, title: Two people type in one sentence, subject: Races, dive: concurrent-edits }

  - { id: one-order, kind: dive, title: Two servers get edits to one document, subject: Ordering, dive: ordering }

  - { id: reconnect, kind: dive, title: A browser loses its connection, subject: Real-time delivery, dive: real-time }
