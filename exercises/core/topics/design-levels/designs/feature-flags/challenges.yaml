challenges:
  - id: forty-flags
    kind: load
    defining: true
    title: Forty flags on every request
    subject: Caching
    settles:
      flag-evaluation:
        approaches:
          - id: poll
            recap: Your servers keep their own copy of the rules, and ask for changes by themselves.
    replaces: [evaluate-locally]
    dive: flag-evaluation
    situation: The products' {servers} servers get {requests} requests a second, and check 40 flags for each. One call can fetch all flags, and your budget pays for {budget} calls a second, whatever answers them. A change has to reach every server within {deadline} s, of which publishing and downloading take 3 s. A pushed change can get lost, so servers have to ask by themselves too.
    numbers: { servers: [5000, 50000], requests: [500000, 1000000], budget: 2000, deadline: [10, 120] }
    seconds: 30
    boxes:
      - { id: product, ask: Which box runs the products' code?, by: [server, client], needs: { what: a product server, by: [server], words: [sdk, product, app, application, server, service] }, words: [product, sdk, app, application] }
      - id: source
        ask: Which box do the products get flags from, over the network?
        by: [server, gateway, cdn, cache, database, object store, queue, pub/sub]
        needs: { what: a store or a service for flags, by: [cdn, cache, database, object store, queue, pub/sub], words: [flag, config*, rule, relay, stream*, sse, distribut*, delivery, eval*, sidecar, agent, proxy, edge, control plane] }
        words: [cdn, cloudfront, fastly, akamai, relay, stream, flag service, redis]
        takes: { unit: paid calls, servers: 1, rate: budget }
    traffic:
      - { name: fetch flags, does: reads, rate: requests, from: product, reaches: [source], hitRate: 1, cachedBy: [local copy], copies: servers, lag: 3, goals: { errors: 0.01, p99: 1, fresh: deadline } }
    because:
      servers: That is all the capacity that you pay for.
      batch: One call already fetches all flags.
      fallback: A default ignores the rollout percentage and the kill switch.
    harms:
      fetch flags:
        errors: { name: Flag checks that succeed, harm: "At full traffic, too many flag checks fail." }
        p99: { name: Time for a flag check (p99), harm: "At full traffic, requests wait too long for their flags." }
        fresh: { name: Time until a change is everywhere, harm: A flag that was turned off can stay on for too long. }
    hint: How large are the rules of all 3,000 flags together, and how often do they change?
    fix: Keep all rules in each server's memory, evaluate them there, and poll well within the time in which a change has to show.
    practice: { topic: caching, question: ttl-within-a-budget }
    sizing:
      fix: Divide the servers by the calls a second that you can pay for, which gives the shortest polling interval. The longest is the deadline minus the time to publish.
      practice: { topic: caching, question: ttl-within-a-budget }
    cost: You maintain an SDK for each language, and all of them have to put a customer in the same bucket. Servers disagree for a few seconds after a change.
    proofs:
      scale: { ttl: [1, 10] }
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> app[Product servers, local cache for 30 s] --> flags[Flag service] --> redis[(Redis)]
      alternative:
        drawing: |
          flowchart LR
            admins[Engineers] --> api[Admin API] --> db[(etcd)] --> relay[Relay service] -- SSE --> app[App servers with SDK]
        answers: { ttl app: "4" }
        mechanisms: [{ mechanism: local-copy, box: app }]

  - { id: outage, kind: dive, defining: true, title: The products can't reach you, subject: Slow dependencies, dive: flag-evaluation }

  - { id: kill-switch, kind: dive, title: A feature has to be off at once, subject: Real-time delivery, dive: real-time }
