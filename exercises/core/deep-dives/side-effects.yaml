
title: Calls to outside systems
topic: idempotency
blanks:
  provider: Who you call, such as "payment provider".
  action: What the call causes, such as "charge".
  rate: Calls a second at the peak.
defaults:
  provider: outside provider
  action: transaction
  rate: 200
  outageMinutes: 10
  workers: 40
  inFlight: 25
vary:
  outageMinutes: [15, 25, 40]
  inFlight: [10, 50]
opening: You call the {provider} for a {action}, and the call times out. Or your own server crashes in the middle of it. How do you avoid both a second {action} and a lost one?
hint: What did you store before the call, and how can the {provider} recognize a retry?

approaches:
  - id: provider-key
    name: Retries with an idempotency key
    says: I record the {action} as pending, and retry with the same idempotency key until the {provider} gives a definite answer.
    when: This is the default if the other side supports idempotency keys. The outcome may stay unknown for a while, and the other side remembers keys for a limited time.
    probes: [which-key, catch-up, key-expired, definite-failure, outage-attempts, stuck-pending]

  - id: reconcile
    name: Reconciliation
    says: I record the {action} as pending, and don't resend it blindly. A job asks the {provider} what happened, or a callback tells me.
    when: Right when the other side lets you look up a call by your own ID for it, and as a safety net behind retries. It's slower, and "not found" isn't final, because your call may still be on its way.
    probes: [not-found, catch-up, late-answer, definite-failure, outage-attempts, stuck-pending]

  - id: at-least-once
    name: At least once
    says: I make the call first and mark it as done afterward. After a crash I call again, and accept a rare duplicate over a loss.
    when: Right when the other side has no idempotency keys and a duplicate is only a nuisance. Every crash or timeout can repeat the calls in flight.
    topic: messaging
    probes: [shrink-window, workflow-engine, definite-failure, outage-attempts, stuck-pending]

  - id: mark-first
    name: Marking it as done first
    says: I atomically mark the {action} as done before I make the call. Any retry sees that mark and skips it, so it happens exactly once.
    exposedBy: Your server sets the mark, and crashes before the call. What does the retry do?
    unfit: Say your server sets the mark, and crashes before the call. Every retry skips it, so the {action} never happens, although your records say that it did.

  - id: one-transaction
    name: The call inside a transaction
    says: I make the call inside my database transaction. If the call fails or times out, I roll back, so both sides stay consistent.
    exposedBy: The call times out after the {provider} has acted, and you roll back. What do the two sides believe?
    unfit: Your rollback doesn't reach the {provider}. The {action} may have happened, and you've just erased your only record of it.
    topic: atomic-commitment

  - id: plain-retry
    name: Retrying until it succeeds
    says: If the call times out, I retry it with exponential backoff until it succeeds, and then I record the {action} as done.
    exposedBy: The first call did go through, and only its reply was lost. What does your retry do?
    unfit: A timeout doesn't tell you that the call failed. The {provider} can't tell your retry from a new request, so you get a second {action}.

probes:
  - id: which-key
    ask: A worker crashes while calling the {provider}, and another picks up the same pending {action}. Which idempotency key does it send?
    right: It sends the same key as the first worker, which is the ID of the pending record.
    wrong:
      - text: A fresh UUID that it saves before its own call.
        note: The {provider} would treat a new key as a new request.
      - text: The record's ID plus the retry counter, for a full audit trail.
        note: The retry counter changes the key, so the {provider} sees a new request.
      - text: A hash of the request body and the current timestamp.
        note: The second worker has a different timestamp, so its key looks like a new request.
    hint: The other side has to see the two calls as the same one.
    because: The pending record was saved before the first call, so every worker finds the same ID. The {provider} can then recognize the second call as a repeat.

  - id: catch-up
    ask: The {provider} is down for {outageMinutes} minutes, while {rate} calls a second pile up as pending. Afterward, it can take {rate * 1.5} calls a second, and new work keeps coming. How many minutes until nothing is overdue?
    number: outageMinutes * 2
    unit: minutes
    hint: Only the capacity that new work leaves over goes to the backlog.
    because: You have {rate * outageMinutes * 60} pending calls, and new work leaves only {rate / 2} a second for them, so it takes {answer} minutes.

  - id: key-expired
    ask: Say the {provider} remembers idempotency keys for a day. A pending {action} sits in a dead-letter queue for three days, and an operator wants to replay it. What do you do?
    right: Ask the {provider} whether the {action} went through, before you send anything again.
    wrong:
      - text: Replay it with the original key, which makes it idempotent.
        note: The {provider} has forgotten that key, and would treat the call as new.
      - text: Replay it with a new key in place of the expired one.
        note: If the first call went through, you'd now have a second {action}.
      - text: Mark it as failed, and tell its owner to start over again.
        note: The {action} may have succeeded, with only the answer getting lost.
    hint: Does the other side still know the key?
    because: Once the {provider} has forgotten the key, a retry counts as a new request. So retry only while the key is remembered.

  - id: not-found
    ask: Two seconds after your call timed out, the {provider} has no record of the {action}. What do you know?
    right: Only that the {action} hasn't happened yet. It still might.
    wrong:
      - text: That it failed, and that a new one is safe to send.
        note: Your timeout ended your wait, but the request may still run.
      - text: That it failed, provided that the lookup is strongly consistent.
        note: A consistent read shows what has happened so far, not what's still waiting in a queue.
      - text: That it was rolled back when my connection closed.
        note: A server usually finishes a request even if its caller has gone.
    hint: Where could the first request be right now?
    because: Your request may still be waiting in a queue, and take effect after your lookup. So cancel it, or wait until it can no longer run.

  - id: late-answer
    ask: Your polling job and a callback from the {provider} both learn at once that a pending {action} succeeded. How do you start the next step only once?
    right: Both try a conditional update of the status from pending to done, and only the one that succeeds continues.
    wrong:
      - text: Each reads the status first, and goes on only if it's still pending.
        note: Both read "pending" before either writes.
      - text: Deduplicate the callbacks by their event ID, in a table with a unique index.
        note: That catches a second callback, but the job isn't a callback, and still starts the step.
      - text: Delay the job by a minute, so the callback always comes first.
        note: A callback can be a minute late too, and then both still arrive together.
    hint: Both want to move the same record from pending to done.
    because: Only one of the two updates finds the record still pending, so the next step starts at most once. A crash right after the update would lose that step, so save a task for the step in the same transaction as the update.

  - id: stuck-pending
    ask: A bug leaves one {action} in a thousand pending forever, without any error. Which alarm catches that?
    right: An alarm on the age of the oldest pending {action}.
    wrong:
      - text: The error rate of your outgoing calls.
        note: The bug causes no failed calls, so the error rate doesn't move.
      - text: The number of completions per minute.
        note: A drop of 0.1% disappears in the normal variation.
      - text: The depth of the dead-letter queue.
        note: Only work that fails ends up there, and this work never fails.
    hint: Which metric keeps growing if even a single {action} is stuck?
    because: That age measures how long a user has been waiting, whatever the cause. A job can then pick up everything that has been pending for too long.

  # Only for interviews that have stopped at it.
  - id: crash-duplicates
    ask: Take a pool of {workers} workers. Each takes a batch of {inFlight}, makes the calls one by one, and then marks the whole batch as done. A bad deployment kills all of them at random moments. About how many duplicates do you expect?
    number: workers * inFlight / 2
    hint: How far through its batch is the average worker?
    because: The average worker has made half of its calls without recording them, so about {answer} are repeated. Marking each call by itself cuts that to at most one for each worker.

  - id: shrink-window
    ask: The product manager wants no duplicates and no losses at all. The {provider} has no idempotency keys and no way to look up a call. What do you say?
    right: Exactly once isn't possible here, so we have to choose between at least once and at most once.
    wrong:
      - text: A transactional outbox gives us that guarantee on our side.
        note: The process that sends from the outbox can make the call, crash before recording it, and call again.
      - text: A distributed lock around the call gives us that guarantee.
        note: If the holder crashes after the call, the next one can't tell that it was made.
      - text: A FIFO queue with deduplication gives us that guarantee.
        note: The queue redelivers whatever wasn't acknowledged, including calls that were made.
    hint: After a crash, do you know whether the call was made?
    because: After a crash, you can't tell whether the call was made. Calling again risks a duplicate, and not calling risks a loss.

  - id: workflow-engine
    ask: A teammate moves the call into a durable workflow engine, with retries turned on. A worker dies after the call, before it reports back. What does the engine do?
    right: It runs the step again, so that the call goes out twice.
    wrong:
      - text: It replays the history, and skips the call because it has already run.
        note: The worker never reported the call, so it isn't in the history.
      - text: It resumes on another worker, at the line after the call.
        note: No other worker knows that the call was made.
      - text: It runs the compensation, which makes the step atomic.
        note: The engine never heard that the call was made, so it retries the step instead of undoing it.
    hint: What does the engine's history say about that step?
    because: The engine knows only that the step never reported back, so it runs the step again. You still have to make each step idempotent.

  # Only for interviews that have stopped at it.
  - id: unknown-count
    ask: For {outageMinutes} minutes, you make {rate} calls a second to the {provider}, and 5% time out. Four in five of those did go through. If you sent them all again as new calls, how many duplicates would that make?
    number: rate * outageMinutes * 60 * 0.04
    hint: Only the calls that went through would be doubled.
    because: Of all calls, 4% timed out but went through, so resending makes {answer} duplicates.

  - id: definite-failure
    ask: A call to the {provider} has failed. After what kind of failure do you know that the {action} didn't happen?
    right: The connection was refused, and there was no earlier attempt.
    wrong:
      - text: Their gateway answered with a 504 after a minute of waiting.
        note: The server behind the gateway may have finished the work.
      - text: The connection was reset before any response.
        note: Their server may have read the request before the reset.
      - text: Their server answered with a 500 at once.
        note: Their server can fail after it has committed the {action}.
    hint: Could the request have reached their code?
    because: A refused connection means that the request was never sent. After a reset or an error response, it may have been processed.

  - id: outage-attempts
    ask: The {provider} is down for an hour. Each {action} gets five attempts within a minute, and then goes to a dead-letter queue. What do you change?
    right: Add a circuit breaker, so that the work waits in its queue during the outage.
    wrong:
      - text: Add jitter, so that the five attempts are spread out.
        note: All five attempts would still fall within the outage.
      - text: Add workers to keep the backlog from growing.
        note: More workers would only use up the attempts faster.
      - text: Hedge each call with a second one in parallel.
        note: Both calls would go to the same dead service.
    hint: Is anything wrong with the individual calls?
    because: A circuit breaker pauses all calls, so they don't use up their attempts. A few trial calls tell it when the {provider} is back.

references:
  - title: "Brandur Leach: Implementing Stripe-like Idempotency Keys in Postgres. 2017"
    url: https://brandur.org/idempotency-keys
