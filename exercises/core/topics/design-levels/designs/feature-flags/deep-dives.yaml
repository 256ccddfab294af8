deepDives:
  - dive: flag-evaluation
    defining: true
    skip: [propagation]

  - dive: real-time
    opening: Say that on-call engineers find ten seconds too slow for a kill switch. How would you get it to {clients} SDKs within {deadlineSeconds} seconds?
    with:
      update: flag change
      client: subscriber
      clients: 5000
      deadlineSeconds: 2
      perServer: 2000
      handshakes: 50
    unfit:
      poll: That takes at least {clients / deadlineSeconds} calls a second, and your budget pays for 2,000.

  - dive: cache-invalidation
    retired: true
    opening: Each of {copies} servers answers from its own copy of the rules. An engineer turns a flag off, and after {staleSeconds} seconds no server may use the old rule. How do you make sure of that?
    with:
      value: rule set
      change: flag change
      staleSeconds: 10
      copies: 5000
    unfit:
      delete: A server whose copy you've deleted has to fetch the rules before it can answer. If your flag service is down then, so is that server.
