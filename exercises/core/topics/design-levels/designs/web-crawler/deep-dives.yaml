deepDives:
  - dive: crawl-frontier
    defining: true
    skip: [largest]

  - dive: seen-urls
    skip: [set-size]

  - dive: leases
    opening: A fetcher goes silent halfway through a batch of URLs, which can take {longSeconds} seconds. It may be dead, or just slow. Who crawls those URLs now, and what if it comes back?
    with:
      task: URL batch
      worker: fetcher
      longSeconds: 300

  - dive: rate-limits
    retired: true
    opening: No site may get more than one request a second, and say {servers} fetchers all find links to the same sites. How do they keep to that limit together?
    with:
      client: site
      limit: 1
      servers: 20
      requests: fetches
      floodRate: 500
    unfit:
      local-sync: Until the next sync, each fetcher thinks that the site's one request is unused, so the site can get 20 at once.
