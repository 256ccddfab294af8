challenges:
  - { id: traveler, kind: dive, defining: true, title: A customer logs in from abroad, subject: Multi-region, dive: data-residency }

  - id: same-code
    kind: race
    defining: true
    title: A customer and a thief enter the same code
    subject: Races
    settles:
      contention:
        approaches:
          - id: single-writer
            statements: [single writer]
            recap: One owner applies the logins for an account in turn. Say you count wrong codes in the same way, while an attacker sends many guesses at once.
          - id: row-lock
            statements: [row lock]
            recap: You lock the row before you check it. Say you count wrong codes in the same way, while an attacker sends many guesses at once.
          - id: optimistic
            statements: [version check]
            recap: You write only if what you read hasn't changed. Say you count wrong codes in the same way, while an attacker sends many guesses at once.
          - id: conditional-write
            statements: [conditional write]
            recap: You have the store check the rule as part of the write. Say you count wrong codes in the same way, while an attacker sends many guesses at once.
        opening: Now an attacker sends 500 different guesses for one account at the same instant, to different servers. How do you make sure that only ten are ever checked?
    tables: { ask: Which box records that a one-time code was used? }
    words: { login: [otp, mfa, auth*], tables: [otp, code, account, user] }
    sameAs: { login: accept a one-time code }
    hint: Which single statement decides who used the code? And how do you tell the winner's retry from the thief?
    fix: Use up the code with one conditional write that records the device, and accept that device's own retry.
    drills:
      login: [isolation/last-seat-in-a-transaction, idempotency/retry-finds-its-own-seat]
    cost: Every attempt is a write to the one database that owns the account, so its customers can't log in while it's unreachable. You also store who used each code, to recognize a retry.

  - { id: attempts, kind: dive, title: Many guesses for one code, subject: Races, dive: contention }
