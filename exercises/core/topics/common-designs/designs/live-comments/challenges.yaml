challenges:
  - id: final
    kind: load
    defining: true
    title: Everybody watches the final
    subject: Fan-out
    replaces: [sample]
    dive: comment-fan-out
    situation: One stream has {viewers} viewers, who post {comments} comments a second. A comment is 200 bytes, and a server can send 100 MB a second. You can afford 120 servers.
    numbers: { viewers: [1000000, 1500000, 2000000], comments: [2000, 3000, 2500] }
    seconds: 30
    boxes:
      - id: edge
        ask: Which box sends comments to the viewers?
        by: [server, gateway, cdn]
        needs: { what: a CDN or a server for live connections, by: [cdn], words: [persistent connection, connection, gateway, edge, push, realtime, real time, live, comment, stream*, delivery, fan out, fanout, poll*] }
        words: [sse, websocket, connection, realtime, gateway]
        takes: { unit: deliveries, rate: 500000, keyRate: 500000 }
        allows: { servers: 120, split: 120 }
    choices:
      - id: feed
        ask: What does a viewer's app receive?
        options:
          - id: each
            label: Each comment as it's posted, and the app skips what doesn't fit
            numbers: { deliveries: viewers }
            means: Each of the {comments} comments a second is delivered {viewers} times.
          - id: compressed
            label: Each second's comments, compressed to a fifth of the size
            numbers: { deliveries: { times: [viewers, 0.2] }, each: { times: [comments, 0.04] } }
            means: Each of the {viewers} viewers still gets {each} kB a second.
          - id: sample
            label: Ten of each second's comments, chosen for it by the servers
            words: [sampl*]
            numbers: { deliveries: { times: [viewers, 10], over: [comments] } }
            means: Each of the {viewers} viewers gets 2 kB a second, however many comments are posted.
      - id: placement
        ask: Which server does a viewer connect to?
        options:
          - id: owner
            label: The stream's owner, found by a hash ring or a registry
            numbers: { hottest: 1 }
            means: The stream is one key, so one server has all of its viewers unless you split it.
          - id: any
            label: The least loaded one, which then subscribes to the stream
            numbers: { hottest: 0 }
            means: All servers share the stream's viewers.
          - id: spill
            label: The first with room in the stream's server list
            words: [spill*]
            numbers: { hottest: 0 }
            means: The stream takes as many servers as it needs.
    traffic:
      - { name: comment, does: writes, rate: comments, hot: hottest, reaches: [edge], work: { edge: deliveries }, words: [fan out, dispatcher, pubsub], goals: { errors: 0.01, done: 2 } }
    because:
      servers: That is the budget.
      batch: A batch saves system calls, but it has just as many bytes.
    hint: Multiply the comments by the viewers. How many of them can a person read, and how many servers share the sending?
    cost: Most comments are never shown live, so an author's app has to show their own. Choosing among a second's comments uses half of the two-second budget.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Viewers] --> api[API] --> sampler[Sampling worker] --> edge[WebSocket server x120]
        answers: { placement: owner }
      alternative:
        drawing: |
          flowchart LR
            users[Viewers] --> api[API] --> log[[Kafka]] --> router[Dispatcher service] --> edge[WebSocket gateway x60]
        answers: { feed: sample, placement: any }

  - id: dropped
    kind: load
    title: A bad deployment drops the audience
    subject: Overload
    dive: real-time
    situation: Several servers crash together, and {dropped} viewers lose their connections. The other 80 servers have room for them, but each new connection takes a TLS handshake and a token check. The 10,000 viewers a second who join for the first time must not notice.
    numbers: { dropped: [500000, 400000, 600000] }
    seconds: 35
    boxes:
      - id: edge
        ask: Which box accepts the viewers' connections?
        by: [server, gateway, cdn]
        needs: { what: a CDN or a server for live connections, by: [cdn], words: [persistent connection, connection, gateway, edge, push, realtime, real time, live, comment, stream*, delivery, fan out, fanout, poll*] }
        words: [sse, websocket, connection, realtime, gateway]
        takes: { unit: new connections, servers: 80, rate: 1000 }
    choices:
      - id: retry
        ask: When does an app reconnect?
        options:
          - id: now
            label: Right away, resuming from the last comment that it has
            numbers: { window: 1 }
            means: All {dropped} apps arrive within about a second.
          - id: doubling
            label: After two seconds, and twice as long after each failure
            numbers: { window: 1 }
            means: All {dropped} apps wait equally long, so they still arrive within about a second.
          - id: brief
            label: After five seconds, plus a random delay of up to one second
            numbers: { window: 1 }
            means: Only the random part spreads the {dropped} apps, so they all arrive within a second.
          - id: spread
            label: After a random delay of anywhere from zero to ten seconds
            words: [jitter]
            numbers: { window: 10 }
            means: The {dropped} reconnects are spread over ten seconds.
    traffic:
      - { name: join, does: reads, rate: 10000, reaches: [edge], goals: { errors: 0.01, p99: 2 } }
      - { name: reconnect, does: reads, rate: { times: [dropped], over: [window] }, seconds: window, mayWait: true, reaches: [edge] }
    because:
      servers: New servers take minutes to start, and this is over in seconds.
      local-copy: A cache can serve the latest comments, but not a handshake.
    hint: How many seconds of spare capacity do the reconnects need, and within how many seconds do they arrive?
    cost: Viewers who wait or are turned away see no comments for several seconds. A retry policy ships in the app, so you can't fix it during the incident.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Viewers] --> lb[Load balancer] --> edge[WebSocket server]
        answers: { retry: doubling }
      alternative:
        drawing: |
          flowchart LR
            users[Viewers] --> lb[Load balancer] --> edge[WebSocket server]
        answers: { retry: brief }
        mechanisms: [{ mechanism: rate-limit, box: lb, value: "50,000" }]

  - { id: joining, kind: dive, title: Everybody loads the same 50 comments, subject: Hot keys, dive: hot-reads }
