challenges:
  - id: overdraft
    kind: race
    defining: true
    title: Two transfers want the same money
    subject: Races
    settles:
      contention:
        approaches:
          - id: single-writer
            statements: [single writer]
            recap: One owner applies the transfers for an account in turn.
          - id: row-lock
            statements: [row lock]
            recap: You lock the row before you check it.
          - id: optimistic
            statements: [version check]
            recap: You write only if what you read hasn't changed.
          - id: conditional-write
            statements: [conditional write]
            recap: You have the store check the rule as part of the write.
        opening: Now one account makes hundreds of transfers a second, through many servers. How do they take turns, and what happens to those that have to wait?
      duplicates:
        approaches:
          - id: same-transaction
            statements: [transaction, insert]
            recap: You record a transfer's ID in the transaction that moves the money.
        opening: Suppose an app sends a transfer again a day later. What do you keep, so that it gets the same answer?
    tables: { ask: Which box keeps the balances? }
    words: { transfer: [ledger], tables: [ledger, balance] }
    points: [3, 4]
    hint: Can the balance change between your check and your debit? And what do you tell a retry whose first attempt has already spent the money?
    fix: In one transaction, record the request ID, debit with an update that checks the balance, and credit. Lock the accounts in a fixed order.
    drills:
      transfer: [isolation/overdraft-by-write-skew, idempotency/top-up-exactly-once]
    cost: Each account handles one transfer at a time, and you have to lock accounts in a fixed order to avoid deadlocks. You also store every transfer's idempotency key.

  - { id: payday, kind: dive, title: Every transfer pays a fee, subject: Hot keys, dive: hot-writes }

  - { id: resent-transfer, kind: dive, title: The app sends a transfer again, subject: Idempotency, dive: duplicates }
