questions:
  - id: still-down-after-rollback
    kind: choice
    difficulty: intermediate
    prompt: |
      A deployment slowed a service down. You rolled it back 20 minutes ago. All instances run the old version at 100% CPU and answer as many requests a second as on their best day. Users still see timeouts. The number of users is normal. What do you check first?
    options:
      - text: Whether the rollback reached every instance.
        note: They serve as many requests as ever. Slow instances wouldn't.
      - text: How many of the requests are retries, and how old they are when a worker takes them.
        right: true
        note: A service that is busy and fast, and yet helps nobody, is working on requests whose clients have timed out.
      - text: Whether the database behind it has become slower since the deployment, for example because of a missing index.
        note: Then the service would answer fewer requests than usual, not more.
      - text: How soon more instances can be added.
        note: That may help, but with four attempts per request you would need several times the usual number.
    solution: |
      The rollback removed the trigger, and retries keep the overload going. This is a metastable failure.

      The next step is to break the loop. Empty the queues, shed part of the traffic, and ramp up when the retries have stopped.
    references: ["Bronson et al. 2021, section 2"]
  - id: safe-load
    kind: number
    difficulty: intermediate
    prompt: |
      A service can serve 600 requests a second. Clients make up to three attempts at each request, and nothing else limits retries. How many *new* requests a second can it take and still recover from any overload on its own?
    answer: 200
    unit: requests per second
    tolerance: 0.02
    mistakes:
      - answer: "600"
        why: That is enough only while no request fails. In an overload, each new request brings two more.
      - answer: "150"
        why: Three attempts include the first one. Three retries would make four.
    solution: |
      While everything fails, each new request causes three attempts. The service catches up only if it can take all of them: 600 / 3 = 200.

      Above that it may run well for months. But a trigger that is long enough takes it down, and it stays down.
  - id: queue-limit
    kind: choice
    difficulty: intermediate
    prompt: |
      A service has 20 workers and takes 50 ms for a request. Its clients time out after 2 s. The queue holds 10,000 requests, "so that we never lose one". Which limit would you choose?
    options:
      - text: 10,000, and more workers
        note: At 400 requests a second, the last one in such a queue waits for 25 s.
      - text: "800"
        note: That is exactly 2 s of waiting. With the time for the work itself, the answer comes too late.
      - text: "20"
        note: One request per worker is 50 ms of waiting. Any small burst would be rejected, although there is time for it.
      - text: "200"
        right: true
        note: At most half a second of waiting leaves room for bursts, and time for the answer.
    solution: |
      20 workers / 0.05 s = 400 requests a second. A limit of 200 means at most 0.5 s in the queue, well below the 2 s for which clients wait.

      The long queue doesn't save requests. It keeps them until their clients have timed out, and makes all later ones wait behind them.
  - id: course-of-a-storm
    kind: order
    difficulty: beginner
    prompt: Put the events of a retry storm in order.
    items:
      - Some workers fail, and the service can no longer keep up.
      - The queue grows until requests wait for longer than the clients' timeout.
      - Clients time out and retry.
      - The workers are back, but they are busy with requests whose clients have timed out.
      - An operator empties the queue and cuts the traffic, and the retries stop.
    solution: |
      The retries begin when the waiting time passes the timeout, not when the workers fail. From then on the loop feeds itself, so it continues even when the workers are back. It ends when the load, retries included, drops below what the service can take.
    references: ["Bronson et al. 2021, section 2"]
  - id: backoff-and-storms
    kind: short-answer
    difficulty: advanced
    prompt: |
      "We're safe from retry storms. All our clients use exponential backoff with jitter, and they stop after four attempts." The clients are the browsers of a public website. What does backoff do in an overload, what does it not do, and what would you add?
    rubric:
      - Backoff delays retries, and jitter spreads them, which helps with short spikes and with clients that retry in step.
      - New users keep coming, and each of them still makes up to four attempts, so the load in a long overload is up to four times as high, with or without backoff.
      - Adds something that reduces the number of retries when most requests fail, such as a retry budget, or a circuit breaker.
      - Adds a limit in the service itself, such as a bounded queue, because browsers can't be relied on.
    solution: |
      Backoff moves retries to a later time. That is enough if the overload is over by then. If it isn't, the retries of earlier users arrive together with the first attempts of later ones, and the service still gets up to four attempts for each request.

      So limit the *number* of retries with a budget that successful requests pay for. A single browser makes few requests, so its own budget says little. The place for it is a gateway or the servers that call each other. And bound the queue of the service, since it has to survive clients that you didn't write.
  - id: protect-checkout
    kind: design
    difficulty: advanced
    prompt: |
      A shop's checkout service can serve 1,000 requests a second and gets 700 at peak. It is called by a website and by mobile apps, old versions of which retry five times without waiting. Some requests pay for an order, others only show delivery dates. Last month, 30 seconds of a slow database took it down for two hours. Design a way to keep that from happening again, and say what the people on call should do if it happens anyway.
    rubric:
      - Bounds the queue, or the time in it, to well below the clients' timeout, and rejects the rest cheaply.
      - Sheds load by priority, delivery dates before payments.
      - Limits the retries of callers that can be changed, by a budget rather than only by backoff.
      - Doesn't rely on the old apps, for example by rate limiting them at a gateway.
      - Makes payments idempotent, since a retry may follow a payment that has succeeded.
      - Has a switch that lets in only part of the traffic, and says when to open up again.
      - Measures goodput or the age of requests, and tests the design with a trigger under full load.
    solution: |
      Start with the service. Allow about 200 ms of waiting, which is 200 requests at 1,000 a second, and reject anything beyond that, delivery dates first. Drop a request whose deadline has passed before a worker touches it.

      Then the callers. The website's servers get a retry budget of a tenth of their successful requests. The old apps can't be changed, and six attempts for each request would be up to 4,200 a second. So a gateway rate limits them before they reach the service.

      Payments carry an idempotency key, because a client that timed out can't know whether it has paid.

      For everything else, there is a switch at the gateway that lets in a percentage of the users. In a storm: turn it down to a tenth, empty the queues, wait until retries have stopped, and open up in steps. Try it all in a load test that takes the database away for 30 seconds at 700 requests a second, with clients that retry like the old apps.
    references: ["Beyer et al. 2016, chapter 21"]

  - id: last-slot-of-a-rate-limit
    kind: flow
    difficulty: beginner
    title: A shared rate limit
    prompt: |
      Fifty API servers count a customer's requests in Redis, and 99 of the 100 allowed in this window are used. Servers can crash. Counting a request that isn't admitted is acceptable.
    drawing: |
      flowchart LR
        users[Users] --> api[API service] --> redis[(Redis)]
    effect:
      records:
        - { name: quota, rule: limited stock, example: the last slot, mayOvercount: true }
      faults: [race, crash with retry, crash without retry, lock expiry]
      plain:
        operations:
          admit: Ana and Ben each send a request. Admit it, or refuse.
        must:
          - At most one of them is admitted.
          - The Redis key `used` counts every admitted request.
      given: |
        # The limit is 100.
        redis set used 99
        admit x2:
        finally: succeeded(admit) <= 1 else "Ana and Ben both get the last slot."
        finally: get(used) >= 99 + succeeded(admit) else "An admitted request isn't counted."
    steps: |
      admit:
        used = redis incr used
        if used > 100 return 429
        return 200
    solution: |
      Redis runs one command at a time, but a `GET` followed by an `INCR` is two commands, and every server can see the same last slot between them.

      Decide on the result of **one atomic operation**: the value that `INCR` returns, or a script that checks and increments. A crash or a retry can only waste a slot.
