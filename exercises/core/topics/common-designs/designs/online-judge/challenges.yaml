challenges:
  - { id: sandbox, kind: dive, defining: true, title: A submission attacks the judge, subject: Security, dive: sandbox }

  - id: contest
    kind: load
    title: The contest begins
    subject: Capacity
    replaces: [buffer]
    dive: backpressure
    situation: The contest begins, and {submissions} submissions a second arrive. Each keeps one core busy for {cpu} s, which includes starting its sandbox, and a machine has 48 cores. New machines take five minutes to start, so you have only those that are already running, and you pay for all of them.
    numbers: { submissions: [200, 170, 280], cpu: [2.5, 3, 1.8] }
    seconds: 120
    boxes:
      - { id: runner, ask: Which box runs the submitted code?, by: [server], needs: { what: a pool of workers, by: [server], unless: [api] }, words: [runner, executor, worker, sandbox], takes: { concurrency: 48, seconds: cpu }, utilization: { atLeast: 0.7 } }
    traffic:
      - { name: submission, does: writes, rate: submissions, reaches: [runner], words: [submit], goals: { errors: 0.01, done: 10 } }
    because:
      batch: Each submission needs its own CPU time.
    hint: A queue adds no cores. By Little's law, how many submissions are running at any moment?
    fix: Multiply the submissions a second by their CPU time, divide by the cores of a machine, add headroom, and start that many before the contest.
    practice: { topic: estimation, question: in-flight }
    sizing:
      fix: Multiply the submissions a second by their CPU time, and divide by the cores of a machine. Add a little headroom, but not so much that the machines are under 70% utilization.
      practice: { topic: estimation, question: machines-for-jobs }
    cost: You start the fleet before the contest from a forecast, and pay for idle machines if fewer people come.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> queue[[SQS]] --> runner[Runner worker x10, autoscaling]
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> db[(MySQL)]
            runner[Sandbox worker x12] -- polls --> db

  - { id: lost-runner, kind: dive, title: A runner dies mid-job, subject: Leases, dive: leases }
