challenges:
  - { id: final, kind: dive, defining: true, title: Everybody watches the final, subject: Fan-out, dive: comment-fan-out }

  - id: dropped
    kind: load
    title: A bad deployment drops the audience
    subject: Overload
    dive: real-time
    situation: Several servers crash together, and {dropped} viewers lose their connections. Their apps all reconnect in the same second, and each new connection takes a TLS handshake and a token check. Everyone should be back within about a minute, and the {joins} a second who join for the first time must not notice.
    numbers: { dropped: [1000000, 100000], joins: [10000, 1000], servers: [60, 3] }
    seconds: 80
    boxes:
      - id: edge
        ask: Which box accepts the viewers' connections?
        by: [server, gateway, cdn]
        needs: { what: a CDN or a server for live connections, by: [cdn], words: [persistent connection, connection, gateway, edge, push, realtime, real time, live, comment, stream*, delivery, fan out, fanout, poll*] }
        words: [sse, websocket, connection, realtime, gateway]
        takes: { unit: new connections, servers: servers, rate: 2000 }
        allows: { priority: false }
    traffic:
      - { name: join, does: reads, rate: joins, reaches: [edge], goals: { errors: 0.01, p99: 1 } }
      - { name: reconnect, does: reads, rate: dropped, seconds: 1, mayWait: true, retries: true, patience: 80, reaches: [edge], goals: { errors: 0.01, done: 60, slack: 0.25 } }
    because:
      servers: New servers take minutes to start, and this is over in seconds.
      priority: A server can't tell a returning viewer from a new one before the handshake.
      local-copy: A cache can serve the latest comments, but not a handshake.
    harms:
      join:
        errors: { name: New viewers who get in, harm: "While dropped viewers reconnect, too many new viewers can't join." }
        p99: { name: Time to join (p99), harm: "While dropped viewers reconnect, new viewers wait too long to join." }
      reconnect:
        errors: { name: Viewers who reconnect, harm: "After a crash, too many viewers fail to reconnect." }
        done: { name: Time until all are back, harm: "After a crash, the audience takes too long to get back." }
    hint: How many seconds of spare capacity do the reconnects need, and within how many seconds do they arrive?
    fix: Have each app wait a random time before it reconnects, over a window that is long enough for the spare capacity to take them all.
    practice: { topic: retries, question: cron-at-midnight }
    sizing:
      fix: Divide a burst by the spare capacity, which gives the shortest window for its jitter. Take twice that if the deadline allows it.
      practice: { topic: real-time-delivery, question: reconnect-window }
    cost: Viewers who wait or are turned away see no comments for several seconds. A retry policy ships in the app, so you can't fix it during the incident.
    proofs:
      scale: { jitter: [1, 2], rate-limit: [1, 0.06] }
      tempting:
        drawing: |
          flowchart LR
            users[Viewers] --> lb[Load balancer] --> edge[WebSocket server]
        mechanisms: [{ mechanism: jitter, box: users, value: "2" }]
      alternative:
        drawing: |
          flowchart LR
            users[Viewers] --> lb[Load balancer] --> edge[WebSocket server]
        mechanisms: [{ mechanism: rate-limit, box: lb, value: "50,000" }]

  - { id: joining, kind: dive, title: Everybody loads the same 50 comments, subject: Hot keys, dive: hot-reads }
