challenges:
  - { id: one-letter, kind: dive, defining: true, title: A request for every keystroke, subject: Indexing, replaces: [evening], dive: prefix-index }

  - { id: new-topic, kind: dive, defining: true, title: A new topic within the hour, subject: Derived data, dive: top-k }

  - { id: popular-prefix, kind: dive, title: Everybody types the same first letter, subject: Hot keys, dive: hot-reads }
