challenges:
  - id: closing-bid
    kind: race
    defining: true
    title: Two bids arrive as the auction closes
    subject: Races
    replaces: [decide-bids]
    hint: Both the price and the auction's state can change after you read them. Where do you check them, and what does the retry of an accepted bid get?
    fix: Check the price and the deadline in the update itself, and store the bid under its request ID in the same transaction.
    drills:
      bid: [isolation/bid-at-the-deadline, idempotency/retry-finds-its-own-seat]
    cost: Bids on one auction take turns on its row, which limits it to a few hundred a second. A bid can miss the deadline while it waits for the lock.

  - id: last-minute
    kind: load
    title: A famous auction's last minute
    subject: Real-time delivery
    replaces: [push-prices]
    dive: real-time
    situation: The price of one auction rises {bids} times a second, while {watchers} people watch it. The price on their screens may be a second old. You can afford 20 servers for the watchers.
    numbers: { bids: [200, 150, 100], watchers: [100000, 80000, 120000] }
    seconds: 30
    boxes:
      - id: sender
        ask: Which box sends the price to the watchers?
        by: [server, gateway]
        words: [sse, websocket, ws, connection, push, real time]
        takes: { unit: messages, rate: 50000 }
        allows: { servers: 20 }
    choices:
      - id: delivery
        ask: How does a watcher get the price?
        options:
          - id: each
            label: Their server subscribes to the auction, and pushes each new price
            numbers: { messages: watchers }
            means: Each bid becomes {watchers} messages.
          - id: tree
            label: A tree of relays passes each change to their server, which pushes a delta
            numbers: { messages: watchers }
            means: Relays spare the publisher, but the last hop still sends {watchers} messages for each bid.
          - id: latest
            label: Their server keeps the latest price, and pushes it twice a second
            words: [latest price, conflat*]
            numbers: { messages: { times: [watchers, 2], over: [bids] } }
            means: Each watcher gets two messages a second, however many bids there are.
          - id: poll
            label: Their browser asks twice a second, and gets the server's cached price
            numbers: { messages: { times: [watchers, 4], over: [bids] } }
            means: Each watcher causes two requests and two responses a second, even while the price stands still.
    traffic:
      - { name: bid, does: writes, rate: bids, reaches: [sender], work: { sender: messages }, words: [bid], goals: { errors: 0.01, done: 1 } }
    because:
      servers: That is the budget.
      batch: Batching the calls to this box doesn't change what it sends to each watcher.
    hint: Multiply the bids by the watchers. How many of those prices could a person even read?
    cost: Watchers skip prices and are up to half a second further behind, so more of their bids are already too low. The full history takes a separate request.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Bidders] --> api[Bid service] --> kafka[[Kafka]] --> push[WebSocket server x20]
        answers: { delivery: each }
      alternative:
        drawing: |
          flowchart LR
            users[Bidders] --> api[Auction API x16] --> db[(DynamoDB)]
        answers: { delivery: poll }

  - id: failover
    kind: incident
    title: A database dies on Sunday evening
    subject: Failover
    situation: You're accepting {bids} bids a second when the machine that records them dies for good. A failover takes {failover} s. If you forget a bid, a lower one can win.
    numbers: { bids: [2000, 1000], failover: [10, 15] }
    seconds: 40
    boxes:
      - id: record
        ask: Which box has a bid when you tell the bidder that they lead?
        by: [database, cache, queue]
        words: [bid + table, bid + db, bid, auction]
    traffic:
      - { name: bid, does: writes, rate: bids, reaches: [record], goals: { errors: 0.01, kept: true } }
    incident: { box: record, fault: failover, seconds: failover }
    hint: Which machines know the highest bid at the moment you accept it?
    cost: Each bid holds the auction's lock for a round trip to another zone. Bids fail during the failover, so you have to extend the auctions that were about to close.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Bidders] --> api[Bid service] --> redis[(Redis highest bid)] -.-> db[(PostgreSQL)]
        answers: { replication: asynchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Bidders] --> api[Bid service] --> db[(DynamoDB bids)]

  - { id: closing, kind: dive, title: Many auctions end at once, subject: Leases, dive: scheduling }
