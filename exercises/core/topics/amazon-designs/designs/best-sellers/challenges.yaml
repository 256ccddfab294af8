challenges:
  - { id: window, kind: dive, defining: true, title: The last 24 hours keep moving, subject: Derived data, replaces: [peak-views], dive: top-k }

  - { id: promotion, kind: dive, title: The deal of the day, subject: Hot keys, dive: hot-writes }

  - { id: repeated-sale, kind: dive, title: A sale is reported twice, subject: Idempotency, dive: duplicates }
