challenges:
  - { id: traveler, kind: dive, defining: true, title: A customer logs in from abroad, subject: Multi-region, dive: data-residency }

  - id: same-code
    kind: race
    defining: true
    title: A customer and a thief enter the same code
    subject: Races
    replaces: [count-once]
    hint: Which single statement decides who used the code? And how do you tell the winner's retry from the thief?
    fix: Use up the code with one conditional write that records the device, and accept that device's own retry.
    drills:
      login: [isolation/last-seat-in-a-transaction, idempotency/retry-finds-its-own-seat]
    cost: Every attempt is a write to the one database that owns the account, so its customers can't log in while it's unreachable. You also store who used each code, to recognize a retry.

  - id: failover
    kind: incident
    title: A machine dies during the morning logins
    subject: Failover
    situation: One region is accepting {codes} codes a second when the machine that records them dies for good. Promoting a standby takes {failover} s, and a code is valid for longer than that. A thief who saw one must not be able to use it again.
    numbers: { codes: [700, 1000], failover: [10, 15] }
    seconds: 40
    boxes:
      - { id: used, ask: "In one of your regions, which box records that a code was used?", by: [database, cache], words: [otp, code, attempt, account, customer, user] }
    traffic:
      - { name: enter the code, does: writes, rate: codes, reaches: [used], words: [login, auth, otp], goals: { errors: 0.01, kept: true } }
    incident: { box: used, fault: failover, seconds: failover }
    because:
      fallback: Accepting a code without checking it lets the thief in.
      local-copy: One server's memory doesn't know which codes the others accepted.
    hint: Which machines know that the code was used at the moment you create the session?
    cost: Each attempt waits for a second data center, which has to be in the same region. Logins still fail until the standby is promoted.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Customers] --> login[Login service] --> redis[(Redis used codes)] & db[(PostgreSQL accounts)]
        answers: { replication: asynchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Customers] --> login[Login Lambda] --> db[(DynamoDB accounts)]
