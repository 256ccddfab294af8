deepDives:
  - dive: rate-limits
    defining: true
    opening: Each customer may send {limit} requests a second, and those land on any of {servers} servers. How do the servers enforce one limit together, within 5 ms?
    with:
      client: customer
      limit: 100
      servers: 50
      floodRate: 50000
    unfit:
      local-sync: Until the next sync, each server thinks that the customer still has all {limit} requests left. So up to {limit * servers} get through.
    vary:
      floodRate: [30000, 80000]
    skip: [counter-race]

  - dive: limit-algorithm

  - dive: backpressure
    opening: Every customer is within their limit, but together they send {arrivals} requests a second for a minute, and the database behind the API can take {capacity}. What happens to the rest, and how do you protect the calls that matter most?
    with:
      work: requests
      bottleneck: the database
      arrivals: 200000
      capacity: 80000
      urgent: critical calls
    unfit:
      admission: These callers are programs that need an answer right away, so they'd time out waiting for a turn.
      buffer: These callers are waiting for an answer. By the time a queued request runs, its caller has timed out and sent it again.
