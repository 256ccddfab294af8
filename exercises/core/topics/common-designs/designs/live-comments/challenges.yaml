challenges:
  - { id: final, kind: dive, defining: true, title: Everybody watches the final, subject: Fan-out, dive: comment-fan-out }

  - id: dropped
    kind: load
    title: A bad deployment drops the audience
    subject: Overload
    replaces: [retry]
    dive: real-time
    situation: Several servers crash together, and {dropped} viewers lose their connections. Their apps all notice after 5 s, and reconnect. Each new connection takes a TLS handshake and a token check. No viewer may be cut off for more than 23 s, and the 10,000 a second who join for the first time must not notice.
    numbers: { dropped: [980000, 950000, 1000000] }
    seconds: 40
    boxes:
      - id: edge
        ask: Which box accepts the viewers' connections?
        by: [server, gateway, cdn]
        needs: { what: a CDN or a server for live connections, by: [cdn], words: [persistent connection, connection, gateway, edge, push, realtime, real time, live, comment, stream*, delivery, fan out, fanout, poll*] }
        words: [sse, websocket, connection, realtime, gateway]
        takes: { unit: new connections, servers: 80, rate: 1000 }
        allows: { priority: false }
    traffic:
      - { name: join, does: reads, rate: 10000, reaches: [edge], goals: { errors: 0.01, p99: 1 } }
      - { name: reconnect, does: reads, rate: dropped, seconds: 1, mayWait: true, retries: true, patience: 30, reaches: [edge], goals: { errors: 0.01, done: 18 } }
    because:
      servers: New servers take minutes to start, and this is over in seconds.
      priority: A server can't tell a returning viewer from a new one before the handshake.
      local-copy: A cache can serve the latest comments, but not a handshake.
    hint: How many seconds of spare capacity do the reconnects need, and within how many seconds do they arrive?
    fix: Have each app wait a random time before it reconnects, over a window that is long enough for the spare capacity to take them all.
    practice: { topic: retries, question: cron-at-midnight }
    sizing:
      fix: Divide the dropped viewers by the capacity that new viewers leave free. The random delay has to be longer than that, and still end before the deadline.
      practice: { topic: real-time-delivery, question: reconnect-window }
    cost: Viewers who wait or are turned away see no comments for several seconds. A retry policy ships in the app, so you can't fix it during the incident.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Viewers] --> lb[Load balancer] --> edge[WebSocket server]
        mechanisms: [{ mechanism: jitter, box: users, value: "2" }]
      alternative:
        drawing: |
          flowchart LR
            users[Viewers] --> lb[Load balancer] --> edge[WebSocket server]
        mechanisms: [{ mechanism: rate-limit, box: lb, value: "62,000" }]

  - { id: joining, kind: dive, title: Everybody loads the same 50 comments, subject: Hot keys, dive: hot-reads }
