questions:
  - id: working-for-nobody
    kind: choice
    difficulty: advanced
    prompt: |
      At peak times, half of the search index's CPU goes into answers that nobody reads. A typical trace, in milliseconds:

      ```text
      client            0 .. 1,000   gave up
        api             4 .. 2,130   200
          search       10 .. 2,050   200
            index      15 ..   915   error, first attempt
            index     965 .. 2,040   ok, second attempt
      ```

      Each service has a timeout of two seconds for its calls. Which change removes most of the useless work, without making any user wait longer?
    options:
      - text: Raise the client's timeout to 2.5 seconds.
        note: Then users get these answers, but they wait for two seconds. And under more load, 2.5 seconds won't be enough either.
      - text: Add jitter before the second attempt, so that attempts of different clients don't come in step.
        note: That spreads the load. But this attempt would start even later, and be just as useless.
      - text: Send the remaining time with each call, and skip an attempt that can't be done in time.
        right: true
        note: At 965 ms, the search service would have seen that 35 ms are left, and would have given up immediately.
      - text: Let the API answer from its cache once the client has gone.
        note: Once the client has gone, any answer is useless. And by then, the index has done its work.
    solution: |
      Each service looks only at its own two seconds, counted from when it was called. None of them knows that the answer is worthless after one second.

      *Deadline propagation* tells them.
    references:
      - "Site Reliability Engineering, 2016, chapter 22, Latency and Deadlines"

  - id: tokens-in-an-outage
    kind: number
    difficulty: advanced
    prompt: |
      Each of 40 clients has a bucket with 500 tokens. A retry costs 5 tokens, a call that succeeds brings back 1, and a client without tokens doesn't retry. Then the service fails completely for ten minutes, while the clients send 2,000 new calls a second. How many retries does it get in these ten minutes, from all clients together?
    answer: 4000
    unit: retries
    tolerance: 0.02
    mistakes:
      - answer: "1,200,000"
        why: It takes one retry for each failed call, as if the buckets never ran empty.
      - answer: "100"
        why: That's the number of retries from one client.
    solution: |
      No call succeeds, so nothing comes back into the buckets: 500 / 5 = 100 retries for each client, and 40 × 100 = 4,000. That's two seconds' worth of normal load, and it's over in the first seconds of the outage.

      With up to three retries for each call and no budget, it would have been 2,000 × 600 × 3 = 3.6 million.
    references:
      - "Marc Brooker: Fixing retries with token buckets and circuit breakers, 2022"

  - id: breaker-that-never-opens
    kind: choice
    difficulty: advanced
    prompt: |
      A tax service was down for an hour. Every order waited for its timeout of five seconds, although all 200 instances of the checkout have a circuit breaker:

      ```yaml
      window: 60 s
      minimum-calls: 20
      failure-rate-threshold: 50%
      ```

      The checkout calls the tax service 30 times a second, evenly from all instances. Why did no breaker open?
    options:
      - text: Timeouts don't count as failures, only error codes do.
        note: A careless configuration could do that, but nothing here suggests it. The numbers already explain the problem.
      - text: Each breaker opened, but its half-open probe closed it again at once.
        note: A probe closes a breaker only if it succeeds, and the service was down.
      - text: The window is too long, so calls from before the outage keep the rate low.
        note: For the first minute at most. The outage lasted an hour.
      - text: An instance makes only 9 calls in a window, and needs 20 before it judges.
        right: true
        note: 30 × 60 / 200 = 9. No breaker ever saw enough calls.
    solution: |
      Thirty calls a second sound like plenty. But each breaker only sees the calls of its own instance, a two-hundredth of them: one every 6.7 s.

      Lower the minimum to about 5, or lengthen the window. Each time you scale out, the breakers see less, so check that arithmetic with the number of instances.
    references:
      - "resilience4j: CircuitBreaker, user guide"

  - id: three-workers-one-lock
    kind: choice
    difficulty: advanced
    prompt: |
      Only one worker at a time is supposed to do this:

      ```ts
      if (await redis.set('report-lock', 'held', { NX: true, PX: 30_000 })) {
        try {
          await writeReport(); // 5 to 40 seconds
        } finally {
          await redis.del('report-lock');
        }
      }
      ```

      Now and then, *three* workers write at once. A starts at 0 s and B at 30 s. How does C get in at 38 s, while B is at work?
    options:
      - text: B's lease was shorter, because it counts from A's start.
        note: Each `set` brings its own 30 seconds. B's lock would have lasted until 60 s.
      - text: A is done at 38 s, and deletes the lock, which is B's by now.
        right: true
        note: "`del` removes whatever is there. A doesn't notice that its own lock expired long ago."
      - text: Redis has failed over, and the replica didn't know of the lock.
        note: That can happen, too, though not “now and then”, and not just when A is done.
      - text: C's `set` came between B's `set` and its expiry, and won.
        note: That's exactly when `NX` makes it fail.
    solution: |
      A outlives its lease, which lets B in. Then A cleans up and removes B's lock, which lets C in. When B is done, it removes C's, and so on: one slow report can start a long chain.

      Store a random value, and delete the lock only if it still has that value, in one step. That breaks the chain, but A and B still overlap. Only a fencing token that the report's storage checks keeps A from overwriting what B has written.
    references:
      - "Martin Kleppmann: How to do distributed locking, 2016"

  - id: in-progress-forever
    kind: choice
    difficulty: advanced
    prompt: |
      A payment API marks a key as `in progress`, charges the card through a provider, and then stores the answer with the key. Requests with a key that is in progress get a 409. A partner's retries have been getting a 409 for two hours now. The server's log:

      ```text
      09:14:02.118  key k-77  marked as in progress
      09:14:02.190  key k-77  charging
      09:14:02.204  process killed: out of memory
      ```

      What should the next retry do?
    options:
      - text: Answer that the payment has failed, since its process has died.
        note: The provider may have charged the card. The process died 14 ms after it had sent the request.
      - text: Delete the key, tell the partner so, and let it begin again with a new one.
        note: If the first charge went through, the customer pays twice.
      - text: Get a 409 until the key is deleted after a day, and then charge.
        note: The same double charge, a day later.
      - text: Take over the abandoned key, and charge with the same provider key.
        right: true
        note: If the provider has already charged the card, it repeats its first answer, and you can store that.
    solution: |
      “In progress” is a claim by a process, and processes die. So the mark needs an end, like a lease: after, say, a minute, another request may take over where the first one stopped.

      Taking over is safe because each step is safe to repeat. The provider knows the key that was sent at 09:14:02.190, so asking again charges the card at most once. The key for the provider must therefore be stored, or derived from `k-77`, *before* the call.
    references:
      - "Brandur Leach: Implementing Stripe-like Idempotency Keys in Postgres, 2017"

  - id: refund-refused
    kind: choice
    difficulty: intermediate
    prompt: |
      A saga has booked a flight and charged a card. The hotel is full, so it compensates:

      ```text
      flight   cancel    ok
      card     refund    attempt 1   422 account closed
      card     refund    attempt 2   422 account closed
      card     refund    attempt 8   422 account closed
      ```

      What now?
    options:
      - text: Roll forward instead, and book the flight again for the money.
        note: Compensating a compensation leads nowhere, and the seat may be gone.
      - text: Stop retrying, and leave the saga open for an operator.
        right: true
        note: The refund is owed, whatever the API says. The saga has ended only when it's paid.
      - text: Stop retrying, end the saga as failed, and log the error.
        note: Then the company has kept the money for a trip that it canceled.
      - text: Keep retrying with backoff, because a compensation must not fail.
        note: That's right for a 503. An account that has been closed will still be closed tomorrow.
    solution: |
      A saga can't roll back. It has to compensate for the steps that it has done, even if a compensation fails. Retry temporary errors for as long as it takes, and have a person look at sagas that stay stuck.

      It helps to put the steps that are hard to undo last. Here, the card could have been *authorized* first, and charged after the hotel had said yes.
    references:
      - "Microsoft: Saga distributed transactions pattern. Azure Architecture Center"

  - id: mails-never-sent
    kind: choice
    difficulty: advanced
    prompt: |
      After each deployment, a few hundred customers don't get their email. No error is logged, and the dead-letter topic is empty. The consumer:

      ```ts
      for (;;) {
        const batch = await consumer.poll({ max: 500 });
        await consumer.commit(batch.nextOffset);
        for (const record of batch.records) await sendMail(record);
      }
      ```

      What's wrong?
    options:
      - text: The batch is so large that the broker drops the records that aren't polled in time.
        note: A log keeps its records whether anybody polls them or not.
      - text: Two consumers get the same partition while the group is rebalancing.
        note: That would send emails twice, and not lose any.
      - text: The consumer is stopped after it has committed, and before it has sent everything.
        right: true
        note: Its successor begins at the committed offset, behind emails that were never sent.
      - text: "`sendMail` fails, and the loop continues with the next record."
        note: An error would end this loop, and would be logged.
    solution: |
      A committed offset says “I'm done with everything before this”. This consumer says so before the work, which makes it *at most once*: a stop in the middle loses up to 500 records, without a trace.

      Commit after the loop, and it's *at least once*: a stop in the middle repeats up to 500. So give each email an ID, and have the sender skip IDs that it has seen.
    references:
      - "Apache Kafka documentation: Design, message delivery semantics"

  - id: trial-without-end
    kind: choice
    difficulty: advanced
    prompt: |
      Subscriptions are event-sourced. Customers whose trial ended last month can suddenly use the product again, and it happened right after a server had been restarted.

      ```ts
      function apply(state: Subscription, event: SubscriptionEvent): Subscription {
        switch (event.type) {
          case 'TrialStarted':
            return { ...state, trialEndsAt: Date.now() + 14 * DAY };
          case 'Cancelled':
            return { ...state, cancelled: true };
        }
      }
      ```

      What is the right correction?
    options:
      - text: Take a snapshot every night, so that `TrialStarted` isn't replayed.
        note: That hides the bug until the next time somebody rebuilds from the beginning, and they will.
      - text: Append a `TrialEnded` event for each of them.
        note: It repairs today's customers. The next restart gives 14 days to everybody who is in a trial then.
      - text: Pass the clock to `apply` as a parameter, so that it can be tested.
        note: It's easier to test, and just as wrong as long as a replay passes its own time.
      - text: Decide on the end when the trial starts, and store it in the event.
        right: true
        note: Then a replay reads the decision from the event, instead of deciding again.
    solution: |
      `apply` has to give the same state for the same events, today and in three years. Anything that can differ, such as the time, random numbers, prices or the answer of another service, belongs in the decision. Store its result in the event.

      The events that you have already stored lack the field. Each of them has the time at which it was recorded, so the end can be computed from that.
    references:
      - "Greg Young: CQRS Documents, 2010"

  - id: order-without-details
    kind: choice
    difficulty: intermediate
    prompt: |
      Customers click on a new order in their list, and get “not found”. List and details are read models of the same log:

      | | position |
      | --- | --- |
      | the order's event | 9,100 |
      | list | 9,120 |
      | details | 9,050 |

      How do you get rid of the error without slowing down orders or the list?
    options:
      - text: Let the link carry position 9,100, and let the details wait until they are there.
        right: true
        note: The few customers who click that fast wait for a moment, and nobody else does.
      - text: Write the order's event and both read models in one transaction.
        note: No lag, no error. But now each order waits for two more writes, and fails if one of them does.
      - text: Hold the list back until the details have caught up with it.
        note: Then a slow read model makes all others slow. Next month there will be a third one.
      - text: Let the details page ask the write model if it finds nothing.
        note: That model is made for deciding, not for showing. And every wrong link now reaches it.
    solution: |
      Each read model is a consistent view of *some* moment, but they are at different moments. A user who moves from one to another can go back in time.

      The position is the remedy, as for read-your-writes: the client says what it has already seen, and the model waits until it has caught up that far, or says “being prepared” after a second.
    references:
      - "Microsoft: CQRS pattern. Azure Architecture Center"

  - id: waves-after-the-outage
    kind: choice
    difficulty: intermediate
    prompt: |
      A service came back after a short outage, and was overloaded three more times. Requests, counted every half second:

      ```text
      seconds     0.0   0.5   1.0   1.5   2.0   2.5   3.0   3.5   4.0  ...  7.0   7.5
      requests  9,000   310 9,200   300   320   290 9,100   310   300     8,900   300
      ```

      Which property of the clients explains it?
    options:
      - text: They wait 1, 2 and 4 seconds between attempts, all of them exactly.
        right: true
        note: They all failed at the same moment, so they all come back at the same moments.
      - text: They retry immediately, and as often as they like.
        note: Then there would be no quiet seconds in between.
      - text: They wait for a random time of up to 1, 2 and 4 seconds.
        note: That would spread 9,000 requests over the whole time.
      - text: They share one retry budget, which is filled up again every few seconds.
        note: The gaps double each time. A budget would be refilled at a steady rate.
    solution: |
      The waves come at 1, 3 and 7 seconds, so the gaps are 1, 2 and 4: exponential backoff without jitter. It spreads one client's attempts, and keeps all clients in step.

      With full jitter, each client waits for a random time between zero and the backoff. The same 9,000 retries then arrive over seconds, next to 300 others, and the service may never notice.
    references:
      - "Marc Brooker: Exponential Backoff And Jitter. AWS Architecture Blog, 2015"

retest:
  - id: asking-twice-to-be-quick
    kind: choice
    difficulty: advanced
    prompt: |
      One search in twenty takes longer than 80 ms. So clients now send a hedged request to a second server if the first hasn't answered after 80 ms, and take the answer that comes first. For months, searches were faster. Then an index got slow:

      | | usually | today |
      | --- | --- | --- |
      | searches, per second | 10,000 | 10,000 |
      | searches slower than 80 ms | 5% | 97% |
      | requests at the servers, per second | 10,500 | 19,700 |

      The servers can handle 13,000. What should the clients have had from the beginning?
    options:
      - text: A limit, so that second requests are at most a twentieth of all
        right: true
        note: On a normal day, nothing changes. Today it would be 10,500 requests, and the servers would be slow, but up.
      - text: A longer wait before the second request, such as 200 ms
        note: When everything gets slow, that limit is exceeded as well, and the load doubles again.
      - text: A circuit breaker that opens when half of the searches return errors
        note: The searches were slow, not failing. Hedging doubles the load before that breaker sees anything.
      - text: A random wait of 40 to 120 ms before the second request
        note: That spreads the additional requests over a few milliseconds. There are as many of them.
    solution: |
      A hedged request helps if a *single* server happens to be slow. If all are slow, it's additional load at the worst moment, and makes them slower.

      So give it a budget, as for retries: for each search, a client earns a twentieth of a hedged request. It also helps to cancel the slower one as soon as an answer is there.
    references:
      - "Jeffrey Dean and Luiz André Barroso: The Tail at Scale. Communications of the ACM, 2013"

  - id: attempts-in-a-bad-hour
    kind: number
    difficulty: advanced
    prompt: |
      Clients make 5,000 calls a second, and try each up to three times. For an hour, every attempt fails with a chance of 40%, whatever happened to the ones before. How many attempts a second does the service get?
    answer: 7800
    unit: attempts/s
    tolerance: 0.01
    mistakes:
      - answer: "15,000"
        why: It counts three attempts for each call. But 60% of the calls need only one.
      - answer: "7,000"
        why: It forgets that the second attempts can fail, too.
    solution: |
      All 5,000 calls are tried once. 40% of them are tried again, which is 2,000, and 40% of those a third time, 800. Together that's 7,800.

      6.4% of the calls fail all three times. Without retries it would be 40%. That's a good deal, as long as the service can take 56% more load. If the errors come from overload, it can't.
    references:
      - "Site Reliability Engineering, 2016, chapter 22, Addressing Cascading Failures"

  - id: one-breaker-for-all
    kind: choice
    difficulty: advanced
    prompt: |
      An app gets maps, addresses and routes from the same provider. One circuit breaker guards all calls, and opens when half of them fail. Since this morning, each request for a route times out after eight seconds. Users wait, and the breaker stays closed:

      | | calls per minute | failed |
      | --- | --- | --- |
      | maps | 9,000 | 0 |
      | addresses | 2,600 | 0 |
      | routes | 400 | 400 |

      What do you change?
    options:
      - text: Let it open when 3% of the calls fail.
        note: Then it opens, and takes maps and addresses down with it, although both work.
      - text: Count only calls that take longer than a second.
        note: Most of the 400 failures still disappear among successful calls that take as long.
      - text: Try each route three times before it counts as failed.
        note: Then users wait for 24 seconds.
      - text: Give each of the three its own breaker.
        right: true
        note: The one for routes opens within a minute, and the others never notice.
    solution: |
      3% of the calls fail, which looks healthy. But it's 100% of one kind. A breaker has to guard something that fails as a whole, and these three seem to have different servers behind them.

      The same goes for a provider with several regions. The opposite mistake is a breaker for each customer: none of them ever sees enough calls.
    references:
      - "Michael T. Nygard: Release It! Second edition, 2018, chapter 5"

  - id: exactly-thirty-seconds
    kind: choice
    difficulty: advanced
    prompt: |
      To move money, a service locks both accounts, each with a lease of 30 s:

      ```ts
      const from = await locks.acquire(transfer.from, { seconds: 30 });
      const to = await locks.acquire(transfer.to, { seconds: 30 });
      ```

      `acquire` waits until the lock is free. Nearly all transfers take 50 ms. A few take a little more than 30 s, always two at a time. What helps?
    options:
      - text: Leases of 5 s, since a transfer is done long before that
        note: Then those transfers take 5 s. They still wait for each other.
      - text: Fencing tokens, so that a stale holder can't block the next transfer
        note: Fencing rejects a late write. It doesn't end a wait between two valid holders.
      - text: Locking the account with the lower number first
        right: true
        note: Then two transfers between the same accounts want the same lock first, and one of them simply waits for 50 ms.
      - text: Renewing the leases while the transfer is waiting
        note: That makes it worse. Without an end to the leases, the two would wait forever.
    solution: |
      Ann sends money to Bob while Bob sends some to Ann. Each transfer holds one lock and waits for the other. It's a deadlock, and only the end of a lease resolves it.

      If everybody takes locks in the same order, there's no cycle. Better still, let the database lock the two rows: it notices deadlocks by itself, and checks at the write whether the lock still holds.
    references:
      - "PostgreSQL manual: Explicit Locking, Deadlocks"

  - id: orders-of-the-weekend
    kind: choice
    difficulty: advanced
    prompt: |
      A shop's server was down from Friday evening to Monday morning. Its partner then sent all orders again that hadn't been answered. About 40 of them were shipped twice. All orders have an idempotency key, and each was sent with the same key as before:

      ```text
      Fri 19:58:11   key p-881   order created, connection lost before the answer
      Mon 08:02:40   key p-881   order created
      ```

      What was wrong?
    options:
      - text: The partner should have used new keys on Monday.
        note: Then all of them would have been created again, and not only 40.
      - text: The shop forgets its keys sooner than its partner stops trying.
        right: true
        note: Most services delete keys after a day or so. This retry came after two and a half.
      - text: The key was stored before the order, and not after it.
        note: Then Monday's request would have found the key.
      - text: Two servers handled the two requests, each with a list of its own.
        note: That would also happen on a normal day, with retries after a few seconds.
    solution: |
      An idempotency key protects only within the deduplication window. So the two sides have to agree: "We keep keys for seven days. Don't send anything again after that without asking."

      For orders there's something better that never expires. The partner's own order number is a natural key, so it can be a unique column, and the database refuses the second row even after a year.
    references:
      - "Brandur Leach: Implementing Stripe-like Idempotency Keys in Postgres, 2017"

  - id: a-new-step-at-noon
    kind: choice
    difficulty: intermediate
    prompt: |
      An order is a saga: reserve the item, charge the card, ship. At noon you deploy a version that checks the address before it charges. An hour later, 60 orders are stuck:

      ```text
      order 5190   11:59   step 1, reserve   done
      order 5190   11:59   step 2, charge    sent
      order 5190   12:01   step 2, check     no answer to "charge" expected here
      ```

      How do you avoid that next time?
    options:
      - text: Drain each orchestrator's open requests before stopping it.
        note: A saga outlives any request. Its stored state is still resumed by the new code.
      - text: Undo all sagas that are in progress before you deploy.
        note: Customers lose their orders because of your release.
      - text: Let each saga end with the steps with which it began.
        right: true
        note: Store the version with the saga. New orders get four steps, and the old ones finish with three.
      - text: Add new steps only at the end of a saga.
        note: An address that is checked after shipping is of little use.
    solution: |
      A saga lives longer than the program that runs it. Its log says "step 2", and the new program means something else by that. So the log needs the version, and the old steps stay in the code until the last old saga has ended.

      Names instead of numbers help, too. "charge" would have been understood, and the only open question is then whether the check has to be made up for.
    references:
      - "Microsoft: Saga distributed transactions pattern. Azure Architecture Center"

  - id: shipped-before-paid
    kind: choice
    difficulty: advanced
    prompt: |
      A Kafka topic has all events of all orders, with the order's number as key. For years, consumers have seen them in the right order. On Tuesday at 10:00, the topic got nine partitions instead of six. For some minutes, a few orders were "shipped" first and "paid" after that. Why?
    options:
      - text: The new partitions were filled with copies of older events.
        note: Kafka doesn't move or copy any events when partitions are added.
      - text: Producers sent events without a key until they were restarted.
        note: Then orders would have been mixed up until the last restart, and far more of them.
      - text: Consumers read the new partitions first, because they were empty.
        note: They read all partitions side by side, and none has priority.
      - text: Later events of an order went to another partition than earlier ones.
        right: true
        note: The partition is the key's hash modulo the number of partitions, and that number has changed.
    solution: |
      Order is only kept within a partition. "Paid" was written at 9:59 to partition 4, which had a small backlog. "Shipped" came at 10:01 and went to partition 7, which was empty, so it was read at once.

      To avoid it, stop the producers, let consumers empty the topic, and add the partitions then. Or create a topic with nine partitions and move over. It's simplest to have enough partitions from the start.
    references:
      - "Apache Kafka documentation: Basic Kafka operations, Modifying topics"

  - id: corrected-by-hand
    kind: choice
    difficulty: advanced
    prompt: |
      An employee entered a deposit of €5,000 instead of €500. To correct it, an engineer changed the amount in the stored event. Since then, the account shows the right balance, and the monthly report and the tax export still have €5,000. What would have been right?
    options:
      - text: Change the event, and delete all snapshots of the account.
        note: Snapshots of the account aren't the problem. Its balance is right.
      - text: Append a compensating event for €4,500, with the reason.
        right: true
        note: Everybody who reads the log gets it, whatever they have read before.
      - text: Change the event, and publish it again under its original ID.
        note: Idempotent consumers drop it as a duplicate, and the others add a second deposit.
      - text: Delete the event, and enter the deposit again with €500.
        note: Those who have read the old event keep it, and now get a second deposit.
    solution: |
      Others have read the event and acted on it: they have stored sums, sent emails, reported taxes. They'll never read it again. So a change reaches only those who start from the beginning.

      A new event reaches everybody. It also tells the truth, which is that the account did have €5,000 too much for two days, and that somebody noticed.
    references:
      - "Greg Young: CQRS Documents, 2010"

  - id: open-orders-for-ever
    kind: choice
    difficulty: intermediate
    prompt: |
      A read model lists the open orders. It adds an order when it's placed, and removes it when it's canceled or shipped. A few orders stay on the list for good, although they were canceled. From the log of the read model:

      ```text
      10:14:07.310   canceled 7731   not on the list, nothing to do
      10:14:07.355   placed   7731   added
      ```

      The events come from a topic with many partitions, and have no key. What's the best remedy?
    options:
      - text: Use the order's number as the key.
        right: true
        note: Then all events of an order are in one partition, and arrive as they happened.
      - text: Wait a second before handling a cancellation.
        note: It makes the mistake rarer, until a partition is two seconds behind.
      - text: Turn on the idempotent producer, so that events stay in order.
        note: That preserves the order within one partition. These two events are in different ones.
      - text: Run a single consumer, so that events are handled one at a time.
        note: One consumer still reads each partition at its own pace, so a cancellation can come first.
    solution: |
      Without a key, events are spread over all partitions, and each partition is read at its own pace. So a cancellation can overtake the order that it cancels.

      If you can't change the key, the read model has to cope: it stores "7731 is canceled" even if it doesn't know the order yet, and ignores the order when it comes. Version numbers in the events do the same for any kind of change.
    references:
      - "Apache Kafka documentation: Introduction, Main concepts and terminology"

  - id: every-ten-minutes
    kind: choice
    difficulty: intermediate
    prompt: |
      A shop's pages come from a cache, with a TTL of ten minutes. Since a deployment at 8:00, which emptied the cache, the database has had a strange load:

      ```text
      8:00   8:02   8:04   8:06   8:08   8:10   8:12   8:14   8:16   8:18   8:20
      4,900    310    290    300    280  4,700    320    300    290    310  4,600
      ```

      What's the simplest fix?
    options:
      - text: Raise the TTL to an hour.
        note: Then the same peak comes once an hour, and prices are older.
      - text: Give each entry a random TTL of eight to twelve minutes.
        right: true
        note: The entries drift apart, and after a few rounds the load is even.
      - text: Refresh all pages shortly before they expire.
        note: Nobody waits anymore, but the database still gets everything at once.
      - text: Get a database for 5,000 queries a second.
        note: For a load that is 1,200 a second on average, once it's spread.
    solution: |
      All entries were written in the same minute, so they also expire in the same minute, and again ten minutes later. Nothing in the system ever breaks that rhythm.

      TTL jitter does. The same trick works for jobs that begin at a full hour, and for clients that come back after an outage. If there's a page that very many people read, also coalesce the requests that reload it.
    references:
      - "Marc Brooker: Exponential Backoff And Jitter. AWS Architecture Blog, 2015"

  - id: only-during-deployments
    kind: choice
    difficulty: intermediate
    prompt: |
      A service has 30 servers, each of which opens its 15 database connections as it starts. The database allows 500. A deployment starts 8 new servers before it stops any old one. During every deployment, some new servers fail to start. Why?
    options:
      - text: The new servers have empty caches, so they send too many queries.
        note: They fail before they serve anything.
      - text: The old servers' transactions lock tables that the new ones need.
        note: Opening a connection needs no lock on your tables.
      - text: Old and new servers together exceed the limit.
        right: true
        note: Only 50 connections are free, and the new servers want 120.
      - text: The database can't open 120 connections within a few seconds.
        note: It can. It isn't allowed to.
    solution: |
      30 servers hold 450 connections, and 38 want 570. Size the pools for the largest number of servers that ever run together.
    references: ["HikariCP: About Pool Sizing"]

  - id: gone-after-a-clean-failover
    kind: choice
    difficulty: advanced
    prompt: |
      A Kafka topic has three replicas, `min.insync.replicas=2` and no unclean leader elections. All replicas are in sync when the leader crashes, and a follower takes over. Afterward, 40 records are missing that the producer had logged as acknowledged. No consumer ever saw them. What's the most likely cause?
    options:
      - text: The producer only waits for the leader.
        right: true
        note: With acks=1, the leader answers before any follower has the record.
      - text: The old leader hadn't synced them to its disk.
        note: Had they been committed, the new leader would have its own copy.
      - text: The minimum of in-sync replicas is too low.
        note: All three were in sync, so the minimum played no part.
      - text: The consumers committed their offsets too early.
        note: That skips records, but they would still be in the log.
    solution: |
      In sync means close behind, not identical. The 40 records were past the high watermark, which is why no consumer saw them, and only the old leader had them.

      The topic's settings can't make a producer wait. Only `acks=all` ties the acknowledgment to the commit.
    references:
      - "Apache Kafka documentation: Design, replication"

  - id: gone-after-the-rollback
    kind: choice
    difficulty: intermediate
    prompt: |
      A release adds a delivery note to each customer's JSON document. It's rolled back for a day, and then deployed again. Nothing logs an error. But customers who changed their address on that day have lost their note, and all others still have it. What's the most likely cause?
    options:
      - text: The rollback restored the database from a backup that had no notes.
        note: Then everybody would have lost their note.
      - text: Two servers saved the same document at once, and the later one won.
        note: A race would hit a few customers, not all who changed their address.
      - text: The new release can't parse documents that the old one has written.
        note: That would cause errors, and it has read such documents from its first day.
      - text: The old release saved only the fields that it knew.
        right: true
        note: It dropped the note when it parsed the document, and then replaced the whole document.
    solution: |
      After a rollback, the code is older than the data. Code that reads, changes and writes a record has to keep the fields that it doesn't know, or write only those that it changes.
    references: ["Protocol Buffers: Language Guide (proto 3)"]

  - id: timeline-writes
    kind: number
    difficulty: intermediate
    prompt: |
      A feed gets 2,000 posts a second. 1% of them come from accounts with 100,000 followers, and the rest from accounts with 100 followers. The feed moves from fan-out on write to a hybrid that merges the large accounts in at read time. How many timeline writes a second remain?
    answer: 198000
    unit: writes a second
    tolerance: 0.02
    mistakes:
      - answer: 2,198,000
        why: That is the load before the change.
    solution: |
      1,980 posts × 100 followers = 198,000. The other 20 posts a second caused 2 million writes, or 91% of the total.
    references:
      - 'Real-time delivery: Fan-out on write and on read'

  - id: sharded-by-term
    kind: choice
    difficulty: advanced
    prompt: |
      A team changes its search index from document partitioning to term partitioning, over the same 40 shards. Documents have hundreds of different words, and queries have two. What changes?
    options:
      - text: Queries and writes both touch fewer shards.
        note: The terms of one document are now spread over most shards.
      - text: Queries touch more shards, and writes touch fewer.
        note: Queries already touched all 40, and writes only one.
      - text: Queries touch fewer shards, and writes touch more.
        right: true
        note: A query needs two posting lists, and a document changes hundreds.
      - text: Queries and writes both touch more shards.
        note: A query now needs at most two shards.
    solution: |
      Term partitioning moves the fan-out from reads to writes. It also has to intersect posting lists across the network.
    references:
      - 'Timothy Clem: The technology behind GitHub''s new code search, 2023'

  - id: sketch-delivered-twice
    kind: choice
    difficulty: advanced
    prompt: |
      Each minute, servers send a HyperLogLog of visitors and a count-min sketch of page views to an aggregator, which merges them. After a timeout, one server sends both again. What is the effect?
    options:
      - text: Both the visitors and the page views are inflated.
        note: Taking the same maximum again changes nothing.
      - text: Only the page views are inflated.
        right: true
        note: Counters are merged by addition.
      - text: Only the visitors are inflated.
        note: Registers are merged by their maximum, which is idempotent.
      - text: Neither number is inflated by the second merge.
        note: Adding the same counters twice doubles their share.
    solution: |
      A maximum is idempotent, and a sum is not. Deduplicate count-min reports by server and minute.
    references:
      - 'Redis documentation: HyperLogLog'

  - id: replaced-after-the-scan
    kind: choice
    difficulty: advanced
    prompt: |
      Clients upload with presigned URLs that last an hour. A worker scans each new object once, and marks its key as safe. Later, a key that is marked safe serves malware that the scanner would have recognized. What is the likely cause?
    options:
      - text: The client used its URL a second time, after the scan.
        right: true
        note: The URL works until it expires, and a PUT replaces the object.
      - text: The worker scanned the object while only half of it was stored.
        note: An object only becomes visible when it is complete.
      - text: The client changed the key in its URL to that of a safe object.
        note: The signature covers the key.
      - text: The client extended the expiry time in its URL.
        note: The signature covers the expiry time.
    solution: |
      A presigned URL is not a one-time token. Serve the version that you scanned, or copy it to a key that clients cannot write.
    references:
      - 'Amazon S3 User Guide: Presigned URLs'

  - id: gpus-for-the-peak
    kind: number
    difficulty: advanced
    prompt: |
      A chat service gets 90 req/s. An answer holds its slot for 8 s, and reserves 0.5 GiB of KV cache. Each GPU has 40 GiB for the KV cache, which should be at most 75% full on average. How many GPUs does the service need?
    answer: 12
    unit: GPUs
    mistakes:
      - answer: '9'
        why: That fills the memory completely, and leaves no headroom.
    solution: |
      By Little's law, 90 × 8 = 720 requests are in progress, and they need 360 GiB. Each GPU contributes 30 GiB, so it takes 12.
    references:
      - 'vLLM: Easy, Fast, and Cheap LLM Serving with PagedAttention, 2023'
