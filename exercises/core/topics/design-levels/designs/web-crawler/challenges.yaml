challenges:
  - { id: politeness, kind: dive, defining: true, title: Most links lead to the same site, subject: Overload, dive: crawl-frontier }

  - { id: seen, kind: dive, title: Fifty links on every page, subject: Capacity, dive: seen-urls }

  - { id: silent-fetcher, kind: dive, title: A fetcher goes silent, subject: Leases, dive: leases }
