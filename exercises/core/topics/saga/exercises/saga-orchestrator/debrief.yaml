decisions:
  - title: Make progress durable before the next call
    explanation: >-
      The order is saved before the first charge, because a crash could otherwise leave a charge that recovery knows
      nothing about. The decision to compensate is saved before the first compensation. Without that record, recovery
      could retry the refused step, succeed this time, and ship an order whose stock has been released.
  - title: Derive each idempotency key from the order and the action
    explanation: >-
      A crash between a call and the next sync makes recovery repeat that call. A derived key is the same on every
      attempt and after every restart, so the service carries out the command once. With a new random key per attempt, a
      retry would charge the customer again.
  - title: Retry a timeout instead of compensating
    explanation: >-
      A timeout isn't a refusal, because the step may have succeeded. If the orchestrator compensated after a timeout
      from shipping, it could refund a parcel that has already left. It therefore retries steps and compensations alike
      until it gets a definite answer.
  - title: Run each order only once at a time
    explanation: >-
      A duplicate `place()` and `recover()` both join the order's existing run. Idempotency keys alone wouldn't make two
      runs safe, because services don't remember refusals. One run could be refused and start compensating while the
      other succeeds at the same step and goes on to ship.
followUps:
  - transactions-across-services
  - late-charge
  - orchestration-or-choreography
