title: An order across three parties
topic: saga
defaults:
  rate: 500
vary:
  rate: [300, 800]
opening: An order needs a card authorization, a restaurant that may never answer, and a courier. It takes 40 minutes, and your servers restart meanwhile. What moves it forward, and what undoes it?
hint: A restaurant that never answers triggers no event. Where are the order's state and its deadline kept?

approaches:
  - id: orchestrated
    name: An orchestrated saga
    says: A durable state machine drives each order. Every state has a timeout and a compensating action, and each transition is a conditional write.
    when: This is the default. One place shows why an order is stuck. The apps have to show intermediate states, such as waiting for the restaurant.
    probes: [race, open-orders, late-authorization, next-step, capture]

  - id: choreographed
    name: Choreography
    says: Each service reacts to the event that the previous service publishes from its outbox, keeps its own durable timers, and undoes its step on a failure.
    when: Right for a few steps owned by separate teams. No single place knows the whole order.
    probes: [next-step, open-orders, race, late-authorization, capture]

  - id: inline
    name: One long request
    says: The order service calls each party in turn with a timeout, and its error handler undoes the earlier steps if one of them fails.
    exposedBy: Your server restarts after the card is authorized. What moves that order on?
    unfit: If your server restarts halfway, its error handler never runs. The money stays held on the card, and nothing moves that order again.

  - id: two-phase
    name: Two-phase commit
    says: A coordinator asks the payment, the restaurant and the dispatch to prepare, and commits all three in one distributed transaction.
    unfit: An outside payment provider won't join your transaction, and you'd hold locks for minutes while the restaurant decides.

probes:
  - id: race
    ask: The restaurant accepts on its tablet just as a timer cancels the unanswered order. How do you avoid cooking a canceled order?
    right: Both the tablet and the timer use a conditional update on the order's status, so only one of them succeeds.
    wrong:
      - text: The timer reads the order's state right before it cancels the order.
        note: The restaurant can accept between the timer's read and its write.
      - text: The tablet hides its button a few seconds before the deadline.
        note: A tap can be delayed on the network, and still arrive as the timer fires.
      - text: The earlier timestamp wins, and the other change is reverted.
        note: By the time you revert one, the kitchen may be cooking, or the payment canceled.
    hint: The tablet and the timer both want to change the same order's status.
    because: The second update finds that the order is no longer waiting, and fails. The kitchen starts cooking only once the tablet hears that its update succeeded.

  - id: open-orders
    ask: You take {rate} orders a second, and each lasts 40 minutes. How many are in progress at once?
    number: rate * 2400
    hint: Use Little's law, and mind the units.
    because: Each order lasts 2,400 seconds, so {answer} are in progress. That's too many for a thread each, so store them as rows with a deadline.

  - id: late-authorization
    ask: An order is canceled while its card authorization is in flight. Your request to void it finds nothing, and then the authorization succeeds. What cleans up?
    right: The worker that receives the late authorization checks the order's status again.
    wrong:
      - text: The idempotency key makes the provider reject it.
        note: A key only catches repeats, and the provider sees this authorization for the first time.
      - text: The queue redelivers the void until it takes effect.
        note: The void was already answered and acknowledged, so the queue won't send it again.
    hint: Who is the first to learn that the authorization succeeded?
    because: That worker sees that the order is canceled, and voids the authorization as a compensating action.

  # Only for interviews that have stopped at it.
  - id: timeouts
    ask: Of {rate} orders a second, 4% get no answer from the restaurant. The timers that cancel those stop for 15 minutes. How many overdue orders pile up?
    number: rate * 0.04 * 900
    hint: Only the orders without an answer depend on a timer.
    because: At {rate * 0.04} a second, {answer} orders pile up, and nothing reports an error. So alert on the age of the oldest unanswered order.

  - id: next-step
    ask: A server commits an order as "accepted", and crashes before it tells dispatch. What gets the order a courier?
    right: An event for dispatch, which was saved in the same transaction as the order's new status.
    wrong:
      - text: The broker's at-least-once delivery of events.
        note: The server crashed before it sent the event, so the broker never got it.
      - text: The producer's retries with backoff.
        note: The producer was that server, and its retries died with it.
      - text: A redrive of the dead-letter queue.
        note: No message was ever sent, so there's none in the dead-letter queue.
    hint: After the crash, only what was committed is left.
    because: The event is committed together with the order's status, so a background job can still send it to dispatch after the crash. That's the transactional outbox.

  - id: capture
    ask: Why authorize the card first and capture later, instead of charging once?
    right: An order that the restaurant rejects is then cheap to undo.
    wrong:
      - text: A capture is safe to retry without an idempotency key.
        note: A retried capture still needs an idempotency key, or the provider can't tell that it's a repeat.
      - text: The two calls make the order and the payment atomic.
        note: You can still crash after saving the order and before calling the payment provider.
      - text: An authorization can't have an unknown outcome.
        note: An authorization can time out like any other call.
    hint: Which step is cheap to undo?
    because: If the restaurant refuses, you only release the hold on the card, instead of refunding a charge. Put steps that are hard to undo last.

references:
  - title: "Azure Architecture Center: Saga pattern, on compensation, orchestration and the lack of isolation"
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/saga
