deepDives:
  - dive: prefix-index
    defining: true

  - dive: top-k
    opening: Each prefix needs its ten most frequent searches of the last month, out of {items} candidates. How do you count the searches, and keep those lists current?
    with:
      item: search term
      event: search event
      window: the last month
      items: 20000000
      events: 6000000000
      k: 10
      buckets: 30
    goals:
      batch/batch-age: 60
    unfit:
      sketch: One heap finds the top searches overall, but you need ten for every prefix. Most of those are so rare that the sketch's error exceeds their counts.
    vary:
      items: [30000000, 50000000]
    skip: [batch-age]

  - dive: index-freshness
    retired: true
    opening: A new topic takes off, and has to be among the suggestions within an hour. How do its counts get into the prefix index, even if an index server was down at that moment?
    with:
      record: term's count
      index: prefix index
      rate: 2300
      records: 20000000
      freshSeconds: 3600

  - dive: hot-reads
    opening: Every search starts with a one-letter prefix. Say the most common prefix is read {hotRate} times a second, and the server that holds it can spare {nodeLimit} reads a second. What do you do?
    with:
      key: prefix
      hotRate: 1500
      nodeLimit: 500
      servers: 20
      ttlSeconds: 5
