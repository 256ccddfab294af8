challenges:
  - { id: celebrities, kind: dive, defining: true, title: Awards night, subject: Fan-out, dive: fan-out }

  - { id: viral-post, kind: dive, title: One post goes viral, subject: Hot keys, dive: hot-reads }

  - { id: freshness, kind: dive, title: Keeping the feeds up to date, subject: Derived data, dive: index-freshness }
