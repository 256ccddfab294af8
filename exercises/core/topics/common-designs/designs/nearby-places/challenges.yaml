challenges:
  - { id: edges, kind: dive, defining: true, title: The café across the street, subject: Indexing, replaces: [lunchtime], dive: proximity }

  - { id: freshness, kind: dive, title: An owner edits a place, subject: Derived data, dive: index-freshness }

  - { id: famous-place, kind: dive, title: One restaurant is all over the news, subject: Hot keys, dive: hot-reads }
