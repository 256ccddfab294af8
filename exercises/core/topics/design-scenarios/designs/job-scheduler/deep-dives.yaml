deepDives:
  - dive: scheduling
    defining: true
    with:
      task: job
      burst: 830000
      lateSeconds: 10
    estimates:
      burst: hour
    skip: [consumers, time-partition, run-identity]

  - dive: leases
    with:
      task: job
      longSeconds: 600
    skip: [zombie]

  - dive: side-effects
    opening: A worker calls the customer's endpoint, and the call times out. Or the worker crashes in the middle of it. What do you promise the customer about lost and repeated runs, and how do you keep that promise?
    with:
      provider: customer's endpoint
      action: job run
      rate: 60
    skip: [which-key]
