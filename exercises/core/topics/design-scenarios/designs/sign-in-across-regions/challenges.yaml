challenges:
  - { id: sign-out, kind: dive, defining: true, title: Sign me out everywhere, subject: Security, dive: token-revocation }

  - { id: region-lost, kind: dive, title: Ireland is cut off, subject: Multi-region, dive: multi-region }

  - id: stolen-passwords
    kind: load
    title: A botnet tries stolen passwords
    subject: Overload
    dive: token-revocation
    situation: At night, a botnet drives one region to {attempts} sign-in attempts a second. Each password hash takes 250 ms of CPU time, and the fleet that computes them has 80 servers with eight cores each. Real customers are among them, so the fleet has to answer nearly as many as it can. People who are already signed in make 20,000 requests a second there. Those take 0.1 ms of CPU time each to check, and have to keep working.
    numbers: { attempts: [10000, 8000, 15000] }
    seconds: 30
    boxes:
      - id: passwords
        ask: In one of your regions, which box checks passwords?
        by: [server, outside service]
        words: [password, sign in, login, auth, identity]
        takes: { unit: hashes, servers: 80, rate: 32 }
        utilization: { below: 0.95 }
      - { id: sessions, ask: "In that region, which box checks that a request is signed in?", by: [server, gateway], words: [verif*, validat*, session, jwt, auth] }
    traffic:
      - { name: signed-in request, does: reads, rate: 20000, reaches: [sessions], work: { sessions: 0.0004 }, goals: { errors: 0.01, p99: 1 } }
      - { name: sign-in attempt, does: writes, rate: attempts, mayWait: true, reaches: [passwords], goals: { total: { of: 125000, within: 60 }, done: 5 } }
    because:
      servers: The botnet can add attempts faster than you can add cores.
      batch: Each password has its own salt, and needs its own hash.
      fallback: Skipping the check lets the botnet in.
    hint: How many cores do the hashes need, and what else is waiting for those cores?
    fix: Shed sign-in attempts before they are hashed, at a rate just below what the cores can do, and check sessions on other servers.
    practice: { topic: overload, question: where-to-shed }
    sizing:
      fix: Divide the cores by the CPU time of a hash. Admit a little under 95% of that rate, since a much lower limit turns real customers away.
      practice: { topic: overload, question: admission-rate }
    cost: A separate fleet sits idle most of the day, and an overall rate limit also rejects real users. To let them sign in during an attack, you still have to tell them from the bots.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> gate[API gateway] --> auth[Auth service x80] --> db[(Redis)]
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> gate[API gateway] --> auth[Auth service] --> db[(Redis)]
        mechanisms: [{ mechanism: rate-limit, box: gate, value: "2,200" }]
