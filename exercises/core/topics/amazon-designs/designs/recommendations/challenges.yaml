challenges:
  - { id: twenty, kind: dive, defining: true, title: 20 of 50 million products in 150 ms, subject: Capacity, dive: candidate-ranking }

  - id: slow-ranking
    kind: incident
    title: Personalization stalls at the peak
    subject: Slow dependencies
    settles:
      backpressure:
        opening: Now suppose the ranker is healthy, but you lose 40% of its servers at the peak. The rest can't score every request. How do you keep them from collapsing under the load?
    dive: backpressure
    situation: After a bad release, getting a shopper's ranked products takes {slow} s. Pages still ask {pages} times a second. Each needs something useful within 150 ms, of which its other calls take 70.
    numbers: { pages: [10000, 8000, 12000], slow: [2, 1, 5] }
    seconds: 30
    boxes:
      - id: ranker
        ask: Which box do you call for a shopper's scores or ranked list?
        by: [server, outside service, database, cache]
        needs: { what: a model service or a store of ranked lists, by: [outside service], words: [precomputed, list, candidate, feature, rank*, scor*, model, inference, ml, recommend*, personal*, sagemaker] }
        words: [rank*, scoring, inference, sagemaker, model serv*, precomputed]
        takes: { seconds: 0.012 }
        allows: { fallback: true }
    traffic:
      - { name: recommend, does: reads, rate: pages, reaches: [ranker], goals: { errors: 0.01, p99: 0.08 } }
    incident: { box: ranker, fault: slow, seconds: slow }
    because:
      servers: Every server has the same release, and is just as slow.
      local-copy: Each shopper's list is different. Showing a shared or older list instead is a fallback.
    harms:
      recommend:
        errors: { name: Pages with recommendations, harm: "When ranking stalls, too many pages get no recommendations." }
        p99: { name: Wait for recommendations (p99), harm: "When ranking stalls, pages wait too long for it." }
    points: [5]
    hint: How long can you wait before you give up, and what does the page show then?
    fix: Give the call a timeout that fits into what is left of the page's budget, and fall back to a list of popular products.
    practice: { topic: retries, question: timeout-from-latency }
    cost: A generic list sells less than a personalized one, and a tight timeout also drops some healthy answers. Pages show no errors, so you have to alert on the fallback rate.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Shoppers] --> api[API] -- timeout 100 ms, fallback --> ranker[Ranking service]
      alternative:
        drawing: |
          flowchart LR
            users[Shoppers] --> api[API] -- timeout 60 ms, circuit breaker, fallback --> lists[(Redis precomputed lists)]

  - { id: just-viewed, kind: dive, title: A shopper has just looked at a tent, subject: Derived data, dive: index-freshness }
