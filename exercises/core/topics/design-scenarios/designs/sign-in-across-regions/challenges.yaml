challenges:
  - { id: sign-out, kind: dive, defining: true, title: Sign me out everywhere, subject: Security, dive: token-revocation }

  - { id: region-lost, kind: dive, title: Ireland is cut off, subject: Multi-region, dive: multi-region }

  - id: stolen-passwords
    kind: load
    title: A botnet tries stolen passwords
    subject: Overload
    dive: token-revocation
    situation: At night, a botnet drives one region to {attempts} sign-in attempts a second. Each password hash takes 250 ms of CPU time, and the fleet that computes them has {servers} servers with ten cores each. Real customers are among them, so the fleet has to keep answering. People who are already signed in make 20,000 requests a second there. Those take 0.1 ms of CPU time each to check, and have to keep working.
    numbers: { attempts: [10000, 100000], servers: [100, 1000], served: [1000, 10000] }
    seconds: 30
    boxes:
      - id: passwords
        ask: In one of your regions, which box checks passwords?
        by: [server, outside service]
        words: [password, sign in, login, auth, identity]
        takes: { unit: hashes, servers: servers, rate: 40 }
        callSeconds: 0.25
        sized: true
      - { id: sessions, ask: "In that region, which box checks that a request is signed in?", by: [server, gateway, cdn], words: [verif*, validat*, session, jwt, auth] }
    traffic:
      - { name: signed-in request, does: reads, rate: 20000, reaches: [sessions], work: { sessions: 0.0004 }, goals: { errors: 0.01, p99: 1 } }
      - { name: sign-in attempt, does: writes, rate: attempts, mayWait: true, reaches: [passwords], goals: { rate: served, slack: 0.25, done: 5 } }
    because:
      servers: The botnet can add attempts faster than you can add cores.
      batch: Each password has its own salt, and needs its own hash.
      fallback: Skipping the check lets the botnet in.
    harms:
      signed-in request:
        errors: { name: Signed-in requests that succeed, harm: "During the attack, too many people who are already signed in get errors." }
        p99: { name: Time for such a request (p99), harm: The attack slows down people who are already signed in. }
      sign-in attempt:
        rate: { name: Sign-in attempts answered, harm: "During the attack, too few sign-in attempts get an answer." }
        done: { name: Time for a sign-in, harm: "During the attack, signing in takes too long." }
    hint: How many cores do the hashes need, and what else is waiting for those cores?
    fix: Shed sign-in attempts before they are hashed, at a rate safely below what the cores can do, and check sessions on other servers.
    practice: { topic: overload, question: where-to-shed }
    sizing:
      fix: Work out what the bottleneck can do, subtract the traffic that must not suffer, and admit comfortably less than the rest.
      practice: { topic: overload, question: admission-rate }
    cost: A separate fleet sits idle most of the day, and an overall rate limit also rejects real users. To let them sign in during an attack, you still have to tell them from the bots.
    proofs:
      scale: { rate-limit: [1, 10] }
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> gate[API gateway] --> auth[Auth service x80] --> db[(Redis)]
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> gate[API gateway] --> auth[Auth service] --> db[(Redis)]
        mechanisms: [{ mechanism: rate-limit, box: gate, value: "3,000" }]
