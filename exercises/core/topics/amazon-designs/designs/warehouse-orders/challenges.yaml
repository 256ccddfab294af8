challenges:
  - id: canceled-order
    kind: race
    defining: true
    title: An order is canceled halfway
    subject: Races
    replaces: [reserve]
    hint: The cancellation can arrive before the reservation that it undoes, and either can arrive twice. What does a late reservation find?
    fix: Key the reservation by order, and change it together with the stock. A cancellation leaves a tombstone, which a late reservation finds.
    drills:
      reserve: [isolation/saleor-oversells, saga/workflow-repeats-an-activity]
      cancel: [saga/woocommerce-cancels-paid-order, saga/workflow-repeats-an-activity]
    cost: You keep a tombstone for each canceled order while its request could still arrive. An order that fails also briefly holds units that another customer could have bought.

  - id: warehouse-down
    kind: incident
    title: A warehouse stops answering
    subject: Durable messaging
    replaces: [hand-over]
    dive: side-effects
    situation: Your largest warehouse gets {orders} orders a second when its systems go down. That can last an hour, and here it lasts {outage} s. Customers have to keep ordering, and each confirmed order has to reach the warehouse in the end.
    numbers: { orders: [50, 80], outage: [20, 25] }
    boxes:
      - id: warehouse
        ask: Which box is the warehouse's own system?
        by: [outside service, server]
        words: [warehouse system, wms, warehouse, fulfillment]
    traffic:
      - { name: order, does: writes, rate: orders, reaches: [warehouse], words: [order, dispatch], goals: { errors: 0.01, p99: 0.5, kept: true } }
    incident: { box: warehouse, fault: down, seconds: outage }
    because:
      fallback: The units are reserved in this warehouse, and it may already have the order, so another one can't step in.
    hint: Does the customer have to wait for the warehouse? If not, where is the order until the warehouse accepts it?
    cost: A confirmed order may wait for an hour without an error, so you have to alert on the backlog's age. Delivery is at least once, so the warehouse has to ignore shipment IDs that it has seen.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Customers] --> api[Order service] -- timeout 300 ms, circuit breaker --> wms[External warehouse system]
      alternative:
        drawing: |
          flowchart LR
            users[Customers] --> api[Order Lambda] --> db[(DynamoDB orders)] -- stream --> worker[Dispatch Lambda] --> wms[External warehouse system]

  - { id: several-items, kind: dive, title: An order with several products, subject: Reservations, dive: multi-item-orders }

  - { id: unknown-outcome, kind: dive, title: Did the warehouse get the order?, subject: Idempotency, dive: side-effects }
