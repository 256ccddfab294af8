deepDives:
  - dive: short-codes
    defining: true
    skip: [two-regions, alias]

  - dive: multi-region
    opening: A link is created in the US, and opened in Europe a second later, {rttMs} ms away. Where do writes go, and what happens when a region is cut off?
    with:
      record: link
      rttMs: 90
      writes: 40
    estimates:
      writes: writes
    unfit:
      home-region: Each click in Europe then waits {rttMs} ms for the link's home in the US, and a redirect has to take less than 50.

  - dive: hot-reads
    opening: Suppose a link goes viral far beyond your plan, with {hotRate} redirects a second. The node that holds it can spare {nodeLimit} reads a second. What do you do?
    with:
      key: link
      hotRate: 50000
      nodeLimit: 10000
      servers: 40
