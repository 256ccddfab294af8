
title: Running things on time
topic: leases-and-fencing
blanks:
  task: What has to happen at a given time, such as "job".
  burst: How many can be due at the same instant.
  lateSeconds: How late one may start.
defaults:
  batch: 100
  claimMs: 50
  pollSeconds: 2
vary:
  claimMs: [40, 80, 100]
  batch: [50, 200]
opening: Each {task} has to start within {lateSeconds} seconds of its time, even if servers die, and {burst} can be due at the same instant. How do you find the ones that are due?
hint: You can't scan the whole schedule. What is it sorted by, and who looks?

approaches:
  - id: poll-index
    name: Polling an index on the due time
    says: I store each {task} with an index on its due time. Several pollers keep claiming a batch of the due ones, and hand them to workers.
    when: This is the default. It's durable, and rescheduling is just an update to a row. Polling adds delay, and all the load lands on the oldest entries of one index until you shard it.
    probes: [pollers, same-rows, missed-window, spread-burst, time-partition, run-identity]

  - id: delay-queue
    name: Delayed messages
    says: I put a delayed message or a managed timer in place for each {task}. It shows up at the due time, and a worker takes it.
    when: Right for short delays that rarely change. You write no poller, but the timer is a second copy of the schedule, which can be missing or out of date.
    topic: messaging
    needs: [queue, pub/sub]
    probes: [rescheduled, consumers, lost-timer, spread-burst, time-partition, run-identity]

  - id: memory-timers
    name: Timers in memory, by shard
    says: Each scheduler owns some shards. It loads the next few minutes from the store into timers in memory, and fires them from there.
    when: Right for precise starts and large bursts, because the reads happen ahead of time. You have to manage shard ownership, and update the loaded timers when the schedule changes.
    probes: [takeover, quick-takeover, new-in-window, missed-window, spread-burst, time-partition, run-identity]

  - id: key-expiry
    name: Expiry events of a cache
    says: I set a cache key that expires at the due time, and subscribe to the expiry events. Each event starts its {task}, without polling.
    exposedBy: A key expires while your subscriber is restarting. When does its {task} run?
    unfit: If a key expires while your subscriber is restarting, the event is lost, because the cache doesn't store it. That {task} never runs.

  - id: one-cron
    name: One cron server
    says: A cron job on one server scans the whole table each minute, and runs every {task} that is due. If it dies, we restart it.
    exposedBy: That server dies just as {burst} are due. When do they start?
    unfit: Nothing starts until the server is back, and then one machine has to work through all of them. Each scan also reads every row that isn't due.

probes:
  - id: pollers
    ask: Say {burst} {task}s are due at once. A poller claims {batch} at a time, and each claim takes {claimMs} ms. Up to {pollSeconds} seconds pass before the pollers notice. How many pollers do you need to claim them all within {lateSeconds} seconds of their time?
    number: burst / (batch * 1000 / claimMs) / (lateSeconds - pollSeconds)
    hint: Work out one poller's rate, and how much of the time is left.
    because: One poller claims {batch * 1000 / claimMs} a second, and has {lateSeconds - pollSeconds} seconds, so you need about {answer}.

  - id: same-rows
    ask: You add pollers to claim due {task}s, and it gets no faster. They all select the oldest due rows FOR UPDATE. What do you change?
    right: Have each poller skip the rows that are locked.
    wrong:
      - text: Move the query to read replicas, one for each poller.
        note: A replica can't lock or claim anything, and all pollers would see the same rows.
      - text: Add a covering index on the status and the due time, to speed up the scan.
        note: The pollers would find the same rows faster, and then still wait for each other.
      - text: Elect a leader among the pollers, and let it claim.
        note: Then only one poller works, which is no faster.
    hint: Which rows does the second poller want?
    because: All pollers were waiting for the same locked rows. With SKIP LOCKED, each one takes different rows.

  - id: missed-window
    ask: The scheduler is down for three minutes. Which query makes sure that nothing is forgotten when it's back?
    right: Everything that's due by now and isn't done or claimed.
    wrong:
      - text: Everything that's due in the current one-minute bucket.
        note: You'd miss everything that came due in the three minutes before.
      - text: Everything that was created since the last checkpoint.
        note: A {task} that's due now may have been created long ago.
      - text: Everything that's due between now and the next poll.
        note: That query looks only forward, and misses everything that's overdue.
    hint: Which query finds a {task} that's three minutes overdue?
    because: An overdue {task} keeps matching that query until it's done, however long the scheduler was down.

  - id: rescheduled
    ask: A {task} is moved to a later time, but its first timer is already set and may be firing. How do you keep it from running early?
    right: The worker checks the stored due time as it claims the {task}.
    wrong:
      - text: I delete the old timer before I create the new one, in that order.
        note: The old timer may already have fired, and be on its way to a worker.
      - text: The new timer has the same deduplication ID, so it replaces the old.
        note: Deduplication drops the newer message, so the old timer is the one that fires.
      - text: I send the timer and the change through a FIFO queue.
        note: The change was sent after the timer, so the timer still comes first.
    hint: Is the timer or the record the source of truth?
    because: When the old timer fires, the worker sees that the stored time is now later, and doesn't start the {task}.

  - id: consumers
    ask: Say {burst} timers fire at once. Starting one takes a worker {claimMs} ms, and each worker handles 10 at a time. How many workers do you need to start them all within {lateSeconds} seconds?
    number: burst / (10 * 1000 / claimMs) / lateSeconds
    hint: Work out how many one worker starts in that time.
    because: One worker starts {10 * 1000 / claimMs} a second, so you need about {answer}. They have to be running already, because autoscaling reacts too late.

  - id: lost-timer
    ask: Your service saves the {task}, and crashes before it puts its timer into the queue. The caller doesn't retry. What makes it run anyway?
    right: A sweeper job that periodically scans the database for overdue records.
    wrong:
      - text: The queue's at-least-once delivery guarantee.
        note: That guarantee covers only messages that reached the queue, and this one never did.
      - text: A dead-letter queue with automatic redrive.
        note: A dead-letter queue holds messages that failed, and this one was never sent.
      - text: An idempotent producer with unlimited retries.
        note: The producer was in the process that crashed, and its retries died with it.
    hint: The queue has never heard of this {task}.
    because: The {task}'s record was saved, so the scan finds it even though it has no timer.

  - id: takeover
    ask: A scheduler renews the lease on its shards every 5 seconds, and the lease lasts 30. It dies right after a renewal. Its successor needs 15 seconds to load the timers. At worst, how many seconds late does a {task} start?
    number: 30 + 15
    unit: s
    hint: No one may take over while the lease is still valid.
    because: The successor waits 30 seconds for the lease to run out, and loads for 15, which makes {answer}. A shorter lease and a standby with loaded timers cut that delay.

  - id: new-in-window
    ask: A scheduler has just loaded the next five minutes, and loads again in four. Now a new {task} is saved that's due in 20 seconds. What happens, unless you do something about it?
    right: It starts late, because the scheduler doesn't see it until its next load from the store.
    wrong:
      - text: It's on time, from the next tick of the scheduler's timing wheel.
        note: The timing wheel holds only what the scheduler loaded, and this {task} was saved after that.
      - text: It's on time, provided that the store is strongly consistent.
        note: However consistent the store is, the scheduler won't read it for four minutes.
    hint: When does the scheduler next look at the store?
    because: The scheduler knows only what it loaded, and won't look again for four minutes. So notify the scheduler of each new {task} that's due within the time that it has already loaded.

  - id: quick-takeover
    ask: One scheduler holds a lease, and keeps the timers in memory. A failover has to stay well within {lateSeconds} seconds, so you shorten the lease. What else do you need?
    right: A warm standby, and a conditional write with which a scheduler claims each run.
    wrong:
      - text: A warm standby, and closely synchronized server clocks.
        note: Even with perfect clocks, a paused scheduler can wake up and fire the same timers as its successor.
      - text: A longer window of timers in the owner's memory.
        note: The successor would then have more timers to load, and take even longer.
      - text: A handover of the timers in a shutdown hook.
        note: A server that crashes doesn't run its shutdown hook.
    hint: Loading takes time too, and short leases expire by mistake.
    because: A warm standby has its timers loaded already. And if the old scheduler was only slow, the conditional claim lets just one of the two start each run.

  - id: spread-burst
    ask: Suppose {burst} {task}s are due at once. Nine in ten may start at any time within {claimMs * 3} seconds, and the rest within {lateSeconds}. How many starts a second do you need at the peak?
    number: burst * 0.9 / (claimMs * 3) + burst * 0.1 / lateSeconds
    unit: /s
    hint: Spread each group evenly over its time, and add the rates.
    because: Spreading each group over its own time takes about {answer} starts a second. Starting them all within {lateSeconds} seconds would take {burst / lateSeconds}.

  - id: time-partition
    ask: You partition the schedule by the minute in which things are due. What happens in a burst?
    right: You get a hot partition, which takes the whole burst.
    wrong:
      - text: It spreads out evenly, once the minute has been hashed.
        note: Everything in that minute has the same key, and so the same hash.
      - text: Each lookup has to scan all of the partitions.
        note: A lookup for what's due now reads only the current minute's partition.
    hint: Where are the ones that are due now?
    because: Everything that's due at the same time has the same key, and so the same partition. Add a shard number to the key, and read all shards of that minute.

  - id: run-identity
    ask: Two schedulers both start the same {task}. By what do you recognize the second start?
    right: By an idempotency key made of its ID and the time for which it was originally scheduled.
    wrong:
      - text: Its ID and the time at which it actually started.
        note: The two schedulers start it at slightly different moments, so the times won't match.
      - text: Its ID and the name of the scheduler.
        note: The two schedulers have different names, so the starts wouldn't match.
      - text: A UUID that's created when it starts.
        note: Each of the two starts would create its own UUID.
    hint: What do both schedulers agree on?
    because: Both schedulers see the same ID and scheduled time, so both starts have the same key, and you can refuse the second. A recurring {task}'s next run has a different time, so it still happens.

references:
  - title: "PostgreSQL documentation: SELECT, on SKIP LOCKED for tables that work as queues"
    url: https://www.postgresql.org/docs/15/sql-select.html
