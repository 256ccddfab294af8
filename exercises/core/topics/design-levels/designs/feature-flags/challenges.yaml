challenges:
  - id: forty-flags
    kind: load
    defining: true
    title: Forty flags on every request
    subject: Caching
    dive: flag-evaluation
    situation: The products' {servers} servers get {requests} requests a second, and check 40 flags for each. Say an active customer makes two requests in ten seconds. Your budget pays for 100,000 calls a second, whatever answers them.
    numbers: { servers: [5000, 8000, 4000], requests: [500000, 800000, 400000] }
    seconds: 30
    boxes:
      - { id: product, ask: Which box runs the products' code?, by: [server, client], needs: { what: a product server, by: [server], words: [sdk, product, app, application, server, service] }, words: [product, sdk, app, application] }
      - id: source
        ask: Which box does it get flags from, over the network?
        by: [server, gateway, cdn, cache, database, object store, queue, pub/sub]
        needs: { what: a store or a service for flags, by: [cdn, cache, database, object store, queue, pub/sub], words: [flag, config*, rule, relay, stream*, sse, distribut*, delivery, eval*, sidecar, agent, proxy, edge, control plane] }
        words: [cdn, relay, stream, flag service, redis]
        takes: { unit: calls, servers: 1, rate: 100000 }
    choices:
      - id: fetch
        ask: What does a product server get in one call?
        options:
          - id: flag
            label: One flag's value for one customer, when the code checks it
            numbers: { fetches: requests, calls: 40 }
            means: Each of the {requests} requests a second makes 40 calls.
          - id: request
            label: Every flag's value for one customer, when a request or job starts
            numbers: { fetches: requests, calls: 1 }
            means: Each of the {requests} requests a second makes one call.
          - id: customer
            label: Every flag's value for one customer, cached for ten seconds
            numbers: { fetches: { times: [requests, 0.5] }, calls: 1 }
            means: Even with sticky sessions, every other request misses, which makes {fetches} calls a second.
          - id: rules
            label: Every flag's rules for all customers, at most five seconds old
            words: [local evaluation, evaluates + locally]
            numbers: { fetches: { times: [servers], over: [5] }, calls: 1 }
            means: Servers evaluate the rules themselves, so they need about {fetches} calls a second, however many requests they get.
    traffic:
      - { name: fetch flags, does: reads, rate: fetches, from: product, reaches: [source], work: { source: calls }, goals: { errors: 0.01, p99: 1 } }
    because:
      servers: That is the budget.
      batch: You've already chosen how much one call fetches.
      local-copy: What a server can reuse depends on what one call fetches, which you've already chosen.
      fallback: A default ignores the rollout percentage and the kill switch.
    hint: How large are the rules of all 3,000 flags together, and how often do they change?
    cost: You maintain an SDK for each language, and all of them have to put a customer in the same bucket. Servers disagree for a few seconds after a change.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> app[Product servers] --> flags[Flag service] --> redis[(Redis)]
        answers: { fetch: customer }
      alternative:
        drawing: |
          flowchart LR
            admins[Engineers] --> api[Admin API] --> db[(etcd)] --> relay[Relay service] -- SSE --> app[App servers with SDK]
        answers: { fetch: rules }

  - id: outage
    kind: incident
    defining: true
    title: The products can't reach you
    subject: Slow dependencies
    dive: flag-evaluation
    situation: A bad network rule cuts the products off from your system for {outage} s, at {requests} requests a second. They have to keep serving, and a feature that was turned off yesterday has to stay off.
    numbers: { outage: [60, 45], requests: [500000, 800000] }
    seconds: 90
    boxes:
      - { id: product, ask: Which box runs the products' code?, by: [server, client], needs: { what: a product server, by: [server], words: [sdk, product, app, application, server, service] }, words: [product, sdk, app, application] }
      - { id: source, ask: "Which box does it get flags from, over the network?", by: [server, gateway, cdn, cache, database, object store, queue, pub/sub], needs: { what: a store or a service for flags, by: [cdn, cache, database, object store, queue, pub/sub], words: [flag, config*, rule, relay, stream*, sse, distribut*, delivery, eval*, sidecar, agent, proxy, edge, control plane] }, words: [cdn, relay, stream, flag service, redis] }
    choices:
      - id: expiry
        ask: If a server caches flags, when does it discard its copy?
        options:
          - id: ttl
            label: After ten seconds, so that every change arrives in time
            numbers: { usable: 0 }
            means: Every copy expires within ten seconds. The run shows the outage from then on.
          - id: disconnect
            label: When a refresh fails, so that it never uses a stale rule
            numbers: { usable: 0 }
            means: The first failed refresh leaves the server without flags.
          - id: replaced
            label: When a refresh succeeds, so that it holds a single version
            words: [last known]
            numbers: { usable: 1 }
            means: Rules that are kept in an in-process cache can then answer every check.
    traffic:
      - { name: check flags, does: reads, rate: requests, from: product, reaches: [source], hitRate: usable, cachedBy: [local copy], goals: { errors: 0.01, p99: 0.1 } }
    incident: { box: source, fault: down, seconds: outage }
    because:
      fallback: The default in the code may turn the feature back on. To use the last known rules, add an in-process cache.
      servers: None of them can be reached.
    hint: What does a product server still have in its own memory, and is an old rule worse than no rule?
    cost: No kill switch works during the outage, so you have to alert on the age of each server's rules. A server that restarts needs a copy on disk.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> app[Product servers, local cache] -- timeout 50 ms --> flags[Flag service]
        answers: { expiry: ttl }
      alternative:
        drawing: |
          flowchart LR
            admins[Engineers] --> api[Admin API] --> relay[Relay service] -- SSE --> app[App servers with SDK]
        answers: { expiry: replaced, timeout relay: none }
        mechanisms: [{ mechanism: local-copy, box: app }]

  - { id: kill-switch, kind: dive, title: A feature has to be off in ten seconds, subject: Real-time delivery, dive: real-time }
