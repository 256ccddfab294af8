title: Evaluating flags
topic: aws-resilience
defaults:
  flags: 3000
  pollSeconds: 6
vary:
  flags: [5000, 8000]
  pollSeconds: [2, 4]
opening: Products check flags 20 million times a second. Where is a flag evaluated, so that a change arrives within ten seconds, and your outage takes no product down?
hint: All the rules together are a few megabytes. Who could hold them?

approaches:
  - id: poll
    name: Local evaluation, with polling
    says: An SDK evaluates the rules in the product's own process. It polls for a new snapshot, and keeps the last good one.
    when: This is the default. Each snapshot has all the rules, so it makes up for any missed change. Changes take seconds, and you maintain an SDK for each language.
    probes: [cold-start, download, rollout, propagation, bad-snapshot, salt]

  - id: stream
    name: Local evaluation, with streaming
    says: An SDK evaluates the rules in memory. I stream changes to it, and it reloads everything after a dropped connection.
    when: Right when changes have to arrive within a second. You hold a connection to each server.
    probes: [cold-start, download, rollout, propagation, bad-snapshot, salt]

  - id: remote
    name: A flag service with a cache
    says: Products ask my replicated service for a customer's flags in one batched call, and cache the answer for a few seconds.
    exposedBy: Your service is down for five minutes. What do the products do?
    unfit: A customer's flags are rarely still cached from a few seconds ago, so most requests call your service. When it's down, products lose their flags.

probes:
  - id: cold-start
    ask: Your flag service is down, and a product starts new servers. Which flag rules do they use?
    right: They load the last published snapshot, from storage that doesn't depend on my service.
    wrong:
      - text: The defaults in the code, which are the safest values.
        note: Those defaults may be a year old, so new servers would behave differently from the running ones.
      - text: None. They fail their readiness check until I'm back.
        note: Then your outage keeps the product from scaling.
      - text: All flags off, until the first download has succeeded.
        note: That turns off features that launched long ago.
    hint: Running servers have a copy. Where could a new one get it?
    because: New servers then behave like the running ones, and your outage affects no product. That's called static stability.

  - id: download
    ask: Suppose all 5,000 servers load the full set of {flags} rules, at 500 bytes each, within {pollSeconds} seconds. How many Gbit/s is that?
    number: 5000 * flags * 4000 / pollSeconds / 1000000000
    hint: Mind bits and bytes.
    because: Each server loads {flags * 500 / 1000000} MB, and 5,000 of those in {pollSeconds} seconds make {answer} Gbit/s.

  - id: rollout
    ask: A flag goes from 5% to 20% of customers. How do all servers agree on who's in, and keep the first 5%?
    right: Hash the flag's name and the customer's ID into a bucket, and compare that with the rollout percentage.
    wrong:
      - text: Hash the rule's version and the customer into a hundred buckets.
        note: Raising the share creates a new version, which puts customers into different buckets.
      - text: Draw at random once, and remember it in the server's memory.
        note: The customer's next request may go to another server, which draws again.
      - text: Seed each server's random generator with the same value.
        note: Servers see customers in different orders, so they'd still draw differently.
    hint: A customer needs a fixed place between 0 and 100.
    because: The hash gives each customer the same number from 0 to 100 on every server, and anyone below 5 is also below 20.

  - id: propagation
    ask: A server polls a CDN for flag rules every {pollSeconds} seconds. Publishing takes a second, the CDN keeps an old file for another, and the download takes one. At worst, after how many seconds does a change take effect?
    number: pollSeconds + 3
    unit: s
    hint: In the worst case, each stage takes its full time.
    because: Publishing, the CDN's old copy and the download take 3 seconds. A server that has just polled waits {pollSeconds} more, which makes {answer}.

  - id: bad-snapshot
    ask: You publish a snapshot of the flag rules that one SDK version can't parse. What should that SDK do?
    right: It should keep its last known good rules, and report which version it's on.
    wrong:
      - text: Exit, so that the server restarts from a clean state.
        note: Every server with that SDK would restart, load the same file, and exit again.
      - text: Clear its rules, and fall back to the defaults in the code.
        note: Thousands of flags would flip at once, on every server with that SDK.
      - text: Use the rules up to the error, and drop the rest.
        note: The product would run with a mix of flags that no team has tested.
    hint: Thousands of servers will do the same thing at once.
    because: The old rules are known to work, so a bad snapshot only delays a change.

  - id: salt
    ask: Each flag's percentage rollout picks customers by a hash of only their ID. What goes wrong?
    right: The same customers get every risky change first.
    wrong:
      - text: A customer's result differs from server to server.
        note: The same ID gives the same hash on every server.
      - text: Customers drop out when the share is raised.
        note: A customer whose hash is in the lowest 5% is also in the lowest 20%, so they stay in.
      - text: Old customers are picked more often than new ones.
        note: A hash scrambles the IDs, so old and new customers have the same chance.
    hint: Which customers get two different flags that are both at 5%?
    because: Every flag picks the customers with the lowest hashes first. Hash the flag's name together with the ID, so that each rollout picks different ones.

references:
  - title: "flagd documentation: Architecture, on evaluating flags in the process"
    url: https://flagd.dev/architecture/
  - title: "flagd documentation: Fractional Operation, on rollouts by a hash of the flag and the user"
    url: https://flagd.dev/reference/custom-operations/fractional-operation/
