challenges:
  - id: closing-bid
    kind: race
    defining: true
    title: Two bids arrive as the auction closes
    subject: Races
    settles:
      contention:
        approaches:
          - id: single-writer
            statements: [single writer]
            recap: One owner applies the bids for an auction in turn.
          - id: row-lock
            statements: [row lock]
            recap: You lock the row before you check it.
          - id: optimistic
            statements: [version check]
            recap: You write only if what you read hasn't changed.
          - id: conditional-write
            statements: [conditional write]
            recap: You have the store check the rule as part of the write.
        opening: Now 200 bids a second arrive for one auction, on many servers. How do they take turns, and what happens to those that have to wait?
    tables: { ask: Which box keeps the bids and the current price? }
    words: { bid: [bid*, buyer], close: [clos*, scheduler, timer, cron], tables: [bid, auction] }
    sameAs: { close: close an auction }
    jobs: [close]
    points: [2, 5]
    hint: Both the price and the auction's state can change after you read them. Where do you check them, and what does the retry of an accepted bid get?
    fix: Check the price and the deadline in the update itself, and store the bid under its request ID in the same transaction.
    drills:
      bid: [isolation/bid-at-the-deadline, idempotency/retry-finds-its-own-seat]
    cost: Bids on one auction take turns on its row, which limits it to a few hundred a second. A bid can miss the deadline while it waits for the lock.

  - { id: last-minute, kind: dive, title: A famous auction's last minute, subject: Real-time delivery, dive: real-time }

  - { id: closing, kind: dive, title: Many auctions end at once, subject: Leases, dive: scheduling }
