challenges:
  - { id: same-sentence, kind: dive, defining: true, title: Two people type in one sentence, subject: Races, replaces: [keystrokes], dive: concurrent-edits }

  - { id: one-order, kind: dive, title: Two servers get edits to one document, subject: Ordering, replaces: [saved], dive: ordering }

  - { id: reconnect, kind: dive, title: A browser loses its connection, subject: Real-time delivery, dive: real-time }
