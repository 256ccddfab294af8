deepDives:
  - dive: rate-limits
    defining: true
    about: [share-count]
    flow: true
    opening: Each customer may send {limit} requests a second, and those land on any of {servers} servers. How do the servers enforce one limit together, within 5 ms?
    with:
      client: customer
      limit: 100
      servers: 50
      floodRate: 50000
    unfit:
      local-sync: Between two syncs, each server admits the whole allowance. A customer can get {limit * servers} requests through, against a limit of {limit}.
    vary:
      floodRate: [30000, 80000]

  - dive: limit-algorithm
    about: [enforce]

  - dive: backpressure
    about: [enforce]
    opening: Every customer is within their limit, but together they send {arrivals} requests a second for a minute, and the database behind the API can take {capacity}. What happens to the rest, and how do you protect the calls that matter most?
    with:
      work: requests
      bottleneck: the database
      arrivals: 200000
      capacity: 80000
      urgent: critical calls
    unfit:
      admission: These are API calls with a budget of 5 ms. They can't wait for a turn.
      buffer: These callers are waiting for an answer, and you have 5 ms. By the time a queued request runs, its caller has timed out and sent it again.
