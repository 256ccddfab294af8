title: Reservations that expire
topic: isolation
blanks:
  item: What only one person can have, such as "seat".
  holder: Who wants it, such as "buyer".
  step: What has to arrive before the hold ends, such as "payment".
  holdSeconds: How long a hold lasts.
  holdRate: New holds a second at the peak.
defaults:
  item: slot
  holder: user
  step: payment
  holdSeconds: 300
  holdRate: 100
  confirmSeconds: 120
  sweepSeconds: 45
  hoarded: 3
vary:
  sweepSeconds: [20, 30, 50]
  hoarded: [2, 5, 8]
opening: Two {holder}s want the same {item} at the same instant. One gets it for {holdSeconds} seconds, while you wait for the {step}, which may never come. How do you hold the {item}, and how does it become free again?
hint: A hold is state with an owner and a deadline. Where does it live, and who checks it?

approaches:
  - id: expiry-in-row
    name: A conditional write with an expiry time
    says: One conditional write stores the holder and a deadline, and succeeds only if the {item} is free or its hold has run out.
    when: This is the default. Correctness doesn't depend on any background job, but every reader has to treat an expired hold as free.
    probes: [late-confirm, idle-holds, whose-clock, hoarding, own-hold, stale-view]

  - id: sweeper
    name: A status and a sweeper
    says: An atomic write or a unique constraint marks the {item} as held, and a background job or timer releases old holds.
    when: Right when a release has to trigger something, such as adding to the available count or notifying the next in line. If the job runs late, expired holds keep blocking others.
    probes: [sweeper-delay, sweeper-race, late-confirm, hoarding, own-hold, stale-view]

  - id: cache-hold
    name: A hold in a cache, with a final check
    says: The hold is a cache key with a TTL, set only if it's absent. The database is the source of truth, with a conditional write at the end.
    when: Right when most attempts to take a hold fail, and you want to keep them off the database. The cache can forget a hold, so a {holder} is sometimes refused at the last step.
    topic: leases-and-fencing
    needs: [cache]
    probes: [cache-failover, idle-holds, release-other, hoarding, own-hold, stale-view]

  - id: open-transaction
    name: A transaction that stays open
    says: I lock the row of the {item} in a transaction, and commit when the {step} arrives. A rollback frees it automatically.
    exposedBy: At {holdRate} holds a second, how many transactions are open at once?
    unfit: Each transaction ties up a database connection while it waits. At {holdRate} holds a second, you'd need up to {holdRate * holdSeconds} connections.

  - id: cache-only
    name: A lock in a cache, and nothing else
    says: I take a distributed lock with a TTL on the {item}. Whoever got the lock writes the final record once the {step} arrives.
    exposedBy: The lock expires just before the {step} arrives, and a second {holder} takes it. Who gets the {item}?
    unfit: The lock expires just before the {step} arrives, and a second {holder} takes it. Both write the final record, because the database checks nothing.
    topic: leases-and-fencing

  - id: check-then-hold
    name: Checking, then holding
    says: I read the {item}, and if it's free, I set its status to held. A timer in the server frees it if the {step} doesn't come.
    exposedBy: Both {holder}s read the {item} before either has written. And later, that server restarts. What happens each time?
    unfit: Both see it as free, so both get it. And a restart loses the timer, so the {item} stays held forever.

probes:
  - id: late-confirm
    ask: Ana's hold runs out, and Ben takes the {item}. A second later, the {step} for Ana's hold arrives. What keeps you from giving it to both?
    right: The final write is conditional on the ID of Ana's hold, so it matches no row.
    wrong:
      - text: The final write requires the status "held", so an expired hold can't pass.
        note: Ben's hold has set the status to "held" again, so Ana's write passes.
      - text: The service checks Ana's deadline before it starts to process the {step}.
        note: The deadline can pass between that check and the write.
      - text: The final write runs at the serializable isolation level, so it conflicts with Ben's.
        note: Ben's transaction has already committed, so Ana's has nothing to conflict with.
    hint: How does Ben's hold differ from Ana's in the record?
    because: The record now has the ID of Ben's hold, so Ana's write changes nothing. You then have to refuse or undo her {step}.

  - id: idle-holds
    ask: Suppose you grant {holdRate} holds a second. Four in five are confirmed after {confirmSeconds} seconds, and the rest expire after {holdSeconds}. How many holds are open at once?
    number: holdRate * (0.8 * confirmSeconds + 0.2 * holdSeconds)
    hint: Multiply each group's rate by its duration.
    because: Rate times duration gives {holdRate * 0.8 * confirmSeconds} holds that will be confirmed and {holdRate * 0.2 * holdSeconds} that will expire, or {answer} in all.

  - id: whose-clock
    ask: The store replaces a hold if its deadline is before the time that a server passes in. One server's clock is a minute fast. What's the worst that happens?
    right: That server takes over holds before they've expired, so their {holder}s are refused when they try to confirm.
    wrong:
      - text: It confirms one {item} for two {holder}s, whose holds both look valid.
        note: The record names one holder at a time, and only that holder can confirm.
      - text: Its writes wait for a minute, until the store's clock has caught up with them.
        note: The store only compares that time with the deadline. It doesn't wait for it.
    hint: Does confirming a hold depend on the time, or on the holder?
    because: Only the current holder can confirm, so nothing is given out twice. Use the store's clock where you can.

  - id: sweeper-delay
    ask: A hold lasts {holdSeconds} seconds, and a job releases expired ones every {sweepSeconds} seconds. It misses four runs in a row. At worst, how many seconds past its deadline does a {item} stay blocked?
    number: sweepSeconds * 5
    exact: true
    unit: s
    hint: Take a hold that expires just after the last good run.
    because: A hold that expires just after a good run waits for the fifth run after it, or {answer} seconds. So alert on the age of the oldest expired hold that hasn't been released.

  - id: sweeper-race
    ask: The job reads a list of expired holds, and then releases them one by one. In between, one of them is confirmed. How do you keep the job from releasing it?
    right: Make each release a conditional write, which checks again that the hold is expired and unconfirmed.
    wrong:
      - text: Leader election makes sure that only one job runs.
        note: Even a single job can release a hold that was confirmed after it read the list.
      - text: The job reads its list from the primary, not from a replica.
        note: The list was right when the job read it. The change came afterward.
      - text: The job reads its list from a consistent snapshot.
        note: The confirmation came after the snapshot, so the list still has that hold.
    hint: The list is out of date as soon as the job has it.
    because: If the confirmation came first, the condition fails, and the release changes nothing.

  - id: cache-failover
    ask: Holds live in a cache, and confirming is a conditional write in the database. A failover loses Ana's hold, so Ben holds the same {item}, and both try to confirm. What happens?
    right: The first to confirm gets it, because the database decides.
    wrong:
      - text: Both get it, and one of the two has to be undone by hand later.
        note: The database's condition lets only the first one through.
      - text: Ana gets it, with the earlier of the two holds.
        note: The cache has lost her hold, and the database never saw it.
      - text: Ben gets it, because the promoted replica is now the source of truth.
        note: The database never looks at the cache, so it accepts Ana if she confirms first.
    hint: Which write really decides?
    because: The database accepts only the first confirmation. The cache just makes such conflicts rare, so you need a way to undo the loser's {step}.

  - id: release-other
    ask: A hold is a cache key. Ana cancels just after hers has expired and Ben has taken the {item}, so her server deletes the key. How do you protect Ben's hold?
    right: Store a unique token as the key's value, and release the hold with an atomic compare-and-delete.
    wrong:
      - text: Read the key first, and send the delete only if it names Ana.
        note: The hold can expire and go to Ben between your read and your delete.
      - text: Acquire the key on a majority of independent cache nodes.
        note: Her server then deletes Ben's key on all of those nodes.
      - text: Add a grace period to the TTL, to cover late cancellations.
        note: A grace period only moves the expiry. Ana can still cancel just after it.
    hint: The delete has to know whose hold it removes.
    because: Each hold has its own token, so Ana's delete finds Ben's token in the key, and does nothing.

  - id: hoarding
    ask: A script takes {hoarded} holds a second, and never completes one. Each lasts {holdSeconds} seconds. How many does it keep blocked?
    number: hoarded * holdSeconds
    hint: Multiply the rate by the duration.
    because: The script keeps {answer} blocked, with too few requests to trip a rate limit. So limit each account's open holds.

  - id: own-hold
    ask: Ana's hold succeeds, but the response is lost. The retry finds the {item} held. What should it do?
    right: It should report success if the hold carries her own request's ID, which serves as an idempotency key.
    wrong:
      - text: Report it as taken, and offer her another one.
        note: Ana's first hold would stay, so she'd block two.
      - text: Release the hold, and take it again for her.
        note: You don't know that the hold is hers. It might be Ben's.
      - text: Succeed, if the hold is only a few seconds old.
        note: Ben could have taken it just as recently, and you'd tell Ana that his hold is hers.
    hint: How can the retry tell Ana's own hold from someone else's?
    because: If the hold stores the request's ID, a retry can recognize its own first attempt. It reports success, and keeps the original deadline.

  - id: stale-view
    ask: A cached view shows a {item} as free, a second after it was taken. What does that cost you?
    right: Only one failed attempt to take the {item}, and never a double booking.
    wrong:
      - text: A double booking, unless the cache is write-through.
        note: Taking a hold is a conditional write in the database, which refuses the second one whatever the cache shows.
      - text: The first hold, which the second one replaces.
        note: A hold is written only if the {item} is really free, so the first one stays.
    hint: Which step decides who gets the {item}?
    because: Taking a hold is a conditional write on the real record, so the second {holder} is just told that the {item} is taken.

references:
  - title: "Redis documentation: Distributed Locks, on releasing only your own lock and on failover"
    url: https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/
  - title: "PostgreSQL documentation: Transaction Isolation, on conditional updates at read committed"
    url: https://www.postgresql.org/docs/15/transaction-iso.html
