challenges:
  - id: overdraft
    kind: race
    defining: true
    title: Two transfers want the same money
    subject: Races
    replaces: [no-overdraft, move-once]
    hint: Can the balance change between your check and your debit? And what do you tell a retry whose first attempt has already spent the money?
    fix: In one transaction, record the request ID, debit with an update that checks the balance, and credit. Lock the accounts in a fixed order.
    drills:
      transfer: [isolation/overdraft-by-write-skew, idempotency/top-up-exactly-once]
    cost: Each account handles one transfer at a time, and you have to lock accounts in a fixed order to avoid deadlocks. You also store every transfer's idempotency key.

  - id: payday
    kind: load
    title: Every transfer pays a fee
    subject: Hot keys
    dive: hot-writes
    situation: On payday, customers make {transfers} transfers a second. No customer's account is busy, but each transfer pays a fee to the company. A transaction holds its row locks for 5 ms.
    numbers: { transfers: [1200, 900, 1600] }
    seconds: 30
    boxes:
      - id: accounts
        ask: Which box has the company's fee account?
        by: [database]
        words: [ledger, account, balance, entries]
        takes: { unit: updates, keyRate: 200 }
        allows: { split: 1000, batch: 100 }
    choices:
      - id: fee
        ask: How does a transfer record its fee?
        options:
          - id: lock
            label: It locks the fee account last, and updates the balance in its transaction
            numbers: { skew: 1 }
            means: Every transfer needs the fee account's lock until it commits.
          - id: version
            label: It updates the fee account's balance optimistically, with a version check
            numbers: { skew: 1 }
            means: Only one transfer can commit for each version of the row, even before you count the retries.
          - id: parts
            label: It updates one of 20 fee balances, chosen by a hash of the transfer's ID
            words: [sub account]
            numbers: { skew: 0.05 }
            means: Each fee balance gets a twentieth of the transfers.
          - id: entry
            label: It inserts an entry for the fee, and leaves the balance to a periodic job
            words: [fees summed]
            numbers: { skew: 0 }
            means: Inserts don't wait for each other, so the transfers share no row.
    traffic:
      - { name: transfer, does: writes, rate: transfers, hot: skew, reaches: [accounts], goals: { errors: 0.01, done: 1 } }
    because:
      servers: The fee account is one row on one shard, however many shards there are.
      fallback: Without its fee, a transfer's entries don't sum to zero.
    hint: A running balance is there to prevent an overdraft. Can a transfer ever overdraw the fee account?
    cost: The fee total is either stale or a sum over several rows. Paying out of that account takes an extra step, because no single row says what it holds.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[Transfer service x20] --> db[(PostgreSQL, 16 shards)]
        answers: { fee: version }
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[Transfer service] --> db[(Spanner)]
        answers: { fee: parts }

  - id: failover
    kind: incident
    title: The ledger's primary dies
    subject: Failover
    situation: You're confirming {transfers} transfers a second when the machine that records them dies for good. You may refuse transfers for the {failover} s of a failover, but payees have already handed over goods for those that you confirmed.
    numbers: { transfers: [1200, 600], failover: [10, 15] }
    seconds: 40
    boxes:
      - id: record
        ask: Which box has a transfer when you confirm it?
        by: [database, cache, queue]
        words: [ledger, entries, transfer, account]
    traffic:
      - { name: transfer, does: writes, rate: transfers, reaches: [record], goals: { errors: 0.01, kept: true } }
    incident: { box: record, fault: failover, seconds: failover }
    hint: Which machines have the transfer at the moment the customer sees "sent"?
    cost: Each commit holds its account locks for a round trip to another zone. You need a second standby, or losing the first one blocks every transfer.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[Transfer service] --> db[(MySQL with 2 read replicas)]
        answers: { replication: asynchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[Transfer service] --> db[(CockroachDB)]
        answers: { replication: synchronous }

  - { id: resent-transfer, kind: dive, title: The app sends a transfer again, subject: Idempotency, dive: duplicates }
