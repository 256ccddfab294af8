challenges:
  - id: deadline
    kind: race
    defining: true
    title: The restaurant accepts at the last second
    subject: Races
    settles:
      side-effects:
        approaches:
          - id: provider-key
            statements: [idempotency key]
            recap: You send an idempotency key with the card authorization, so that you can retry it.
        opening: Suppose a card authorization is still without an answer after an hour, and its customer has long gone. How do you get it to a definite outcome?
    tables: { ask: Which box keeps the orders? }
    words:
      accept: [accept*, restaurant, merchant, tablet, order]
      place: [order, payment provider, customer, eater]
      deadline: [timer, timeout, saga, sweep*, workflow, temporal, step functions, scheduler]
      tables: [order]
    sameAs: { accept: accept an order, deadline: cancel an unanswered order, place: place an order }
    jobs: [deadline]
    callsOut: [place]
    points: [4]
    hint: The deadline can pass between reading an order's state and writing it. Which single statement picks the winner? For a new order, how do both you and the provider recognize a repeat?
    fix: Accept with an update that checks the state. Store a new order under its request ID with an outbox row, and authorize with that ID as the idempotency key.
    skippedCall:
      fix: A stored order doesn't prove that its payment was authorized, because the first attempt can crash in between. Let a retry repeat the call with the same idempotency key, or authorize from an outbox.
      practice: { topic: messaging, question: announce-every-order }
    drills:
      accept: [saga/woocommerce-cancels-paid-order, idempotency/retry-finds-its-own-seat]
      place: [idempotency/key-saved-after-the-charge]
    cost: The kitchen has to wait for your confirmation before it starts, and is sometimes told that it was too late. Each order and each call to the provider needs an idempotency key.

  - { id: dinner-rush, kind: dive, title: Every courier is on the road, subject: Indexing, dive: proximity }

  - { id: stuck-order, kind: dive, title: An order that stops halfway, subject: Durable messaging, dive: order-workflow }

  - { id: courier, kind: dive, title: Finding a courier for each order, subject: Reservations, dive: dispatch }
