challenges:
  - { id: sandbox, kind: dive, defining: true, title: A submission attacks the judge, subject: Security, dive: sandbox }

  - id: contest
    kind: load
    title: The contest begins
    subject: Capacity
    dive: backpressure
    situation: The contest begins, and {submissions} submissions a second arrive. Each keeps one core busy for {cpu} s, and a machine has 40 cores. New machines take five minutes to start, so you have only those that are already running.
    numbers: { submissions: [200, 2000, 20], cpu: [2, 2, 4] }
    seconds: 120
    boxes:
      - { id: runner, ask: Which box runs the submitted code?, by: [server], needs: { what: a pool of workers, by: [server], unless: [api] }, words: [runner, executor, worker, sandbox], takes: { concurrency: 40, seconds: cpu }, sized: true }
    traffic:
      - { name: submission, does: writes, rate: submissions, reaches: [runner], words: [submit], goals: { errors: 0.01, done: 10 } }
    because:
      batch: Each submission needs its own CPU time.
    harms:
      submission:
        errors: { name: Submissions accepted, harm: "When the contest begins, too many submissions fail." }
        done: { name: Time until the verdict, harm: "When the contest begins, contestants wait too long for their verdicts." }
    hint: A queue adds no cores. By Little's law, how many submissions are running at any moment?
    fix: Multiply the submissions a second by their CPU time, divide by the cores of a machine, add headroom, and start that many before the contest.
    practice: { topic: estimation, question: in-flight }
    sizing:
      fix: By Little's law, the busy cores are the arrival rate times each job's CPU time. Run about twice that, so that you can lose a zone.
      practice: { topic: estimation, question: machines-for-jobs }
    cost: You start the fleet before the contest from a forecast, and pay for idle machines if fewer people come.
    proofs:
      scale: { servers: [1, 10, 0.2] }
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> queue[[SQS]] --> runner[Runner worker x5, autoscaling]
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> api[API] --> db[(MySQL)]
            runner[Sandbox worker x15] -- polls --> db

  - { id: lost-runner, kind: dive, title: A runner dies mid-job, subject: Leases, dive: leases }
