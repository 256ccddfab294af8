challenges:
  - id: canceled-order
    kind: race
    defining: true
    title: An order is canceled halfway
    subject: Races
    settles:
      multi-item-orders:
        opening: That was one shard. Now take the whole order, with three products on three shards, and a server that can crash after any of them. What gets it to all three or none?
    tables: { ask: Which box keeps the stock? }
    words: { reserve: [order, checkout, inventory], cancel: [order, checkout, inventory], tables: [stock, inventory] }
    sameAs: { reserve: reserve stock, cancel: cancel an order }
    points: [3]
    hint: The cancellation can arrive before the reservation that it undoes, and either can arrive twice. What does a late reservation find?
    fix: Key the reservation by order, and change it together with the stock. A cancellation leaves a tombstone, which a late reservation finds.
    drills:
      reserve: [isolation/saleor-oversells, saga/workflow-repeats-an-activity]
      cancel: [saga/woocommerce-cancels-paid-order, saga/workflow-repeats-an-activity]
    cost: You keep a tombstone for each canceled order while its request could still arrive. An order that fails also briefly holds units that another customer could have bought.

  - { id: several-items, kind: dive, title: An order with several products, subject: Reservations, dive: multi-item-orders }

  - { id: unknown-outcome, kind: dive, title: Did the warehouse get the order?, subject: Idempotency, dive: side-effects }
