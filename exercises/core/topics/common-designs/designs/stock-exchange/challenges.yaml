challenges:
  - { id: matching, kind: dive, defining: true, title: Trades that an auditor can reproduce, subject: Ordering, dive: order-matching }

  - { id: earnings, kind: dive, defining: true, title: One company surprises the market, subject: Ordering, replaces: [book, matching], dive: ordering }

  - { id: resent-order, kind: dive, title: A broker sends an order again, subject: Idempotency, replaces: [failover], dive: duplicates }
