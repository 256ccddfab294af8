questions:
  - id: question-that-matters
    kind: choice
    difficulty: beginner
    prompt: |
      An interviewer opens with one vague sentence about a service for sharing photos. What would a strong candidate clarify first?
    options:
      - text: Should I use a SQL or a NoSQL database for the photos' metadata?
        note: That's your decision, and it follows from requirements that you don't have yet.
      - text: Are photos public, or visible only to chosen friends?
        right: true
        note: A CDN can serve public photos to anyone. Private ones need an access check, such as a signed URL.
      - text: Is the average photo closer to 2 MB or to 4 MB?
        note: Either way, photos go into object storage behind a CDN. State an assumption, and move on.
      - text: Do people upload their photos as JPEG or as HEIC?
        note: Either way, a worker converts each upload into the sizes and formats that you serve. The design stays the same.
    solution: |
      A useful question has two plausible answers that lead to different systems. If you can predict the answer, state it as an assumption and move on.
  - id: cost-of-a-periodic-check
    kind: number
    difficulty: beginner
    prompt: |
      A candidate says, "To be safe, each device checks for missed messages every 30 seconds." 6 million devices are connected. How many requests a second does that add?
    answer: 200000
    unit: req/s
    solution: |
      6 million ÷ 30 s = 200,000 req/s, whether or not anybody sends a message. Estimate anything that every client does on a timer before you propose it.
  - id: recover-from-a-mistake
    kind: order
    difficulty: intermediate
    prompt: |
      The interviewer hints that your design can redeem a voucher twice. Put the steps of a good recovery in order.
    items:
      - Trace two concurrent requests until the failure appears.
      - Name the cause that the trace has shown.
      - Make the smallest change that removes that cause.
      - Trace the same two requests through the changed design.
    solution: |
      Treat it like a bug at work: reproduce it, explain it, fix it and verify the fix. A candidate who starts with a fix often adds a component that leaves the cause in place. Afterward, look for the same mistake elsewhere in the design.
  - id: estimate-with-a-conclusion
    kind: choice
    difficulty: intermediate
    prompt: |
      A candidate has estimated 50 writes a second, 5,000 reads a second, and 200 GB of data in five years. Which next sentence is strongest?
    options:
      - text: That's a lot of data, so I'll shard it over a NoSQL cluster from the start.
        note: 200 GB fit on one server, so the conclusion contradicts the number.
      - text: Next, I'll work out the incoming and outgoing bandwidth to be thorough.
        note: Another number helps only if a decision depends on it.
      - text: One database can take the writes and the data, so I'll focus on reads.
        right: true
        note: The numbers rule out sharding, and say where to spend the time.
      - text: With the estimates done, I'll move on to the API and the data model.
        note: The numbers have decided nothing, so the time was wasted.
    solution: |
      An estimate is there to make a decision. Say which parts are small enough to stay simple, and which number needs work.
  - id: better-wrap-up
    kind: short-answer
    difficulty: intermediate
    prompt: |
      A candidate's URL shortener uses random codes with a conditional write, and an asynchronous replica in Europe. New links can briefly return a 404 there, and nothing counts clicks yet. The candidate closes with "I'd add monitoring, and otherwise it covers everything." Write a better wrap-up in four or five sentences.
    rubric:
      - States the main idea of the design.
      - Names a trade-off, with what it costs users.
      - Admits a known gap, and says how to close it.
      - Names a specific metric to alert on.
    solution: |
      "Links are immutable and have random codes, so each continent serves redirects from its own copy. Replication is asynchronous, which keeps creation fast, but a new link can briefly return a 404 in Europe. I'd fix that first, by asking the primary on a miss. Clicks aren't counted yet, and I'd add them up from the access logs. I'd alert on the p99 latency of redirects on each continent, and on replication lag."
