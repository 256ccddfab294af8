title: A million viewers of one stream
topic: real-time-delivery
defaults:
  perServer: 50000
  bytes: 200
vary:
  perServer: [20000, 40000]
  bytes: [150, 300]
opening: One stream has a million viewers and 2,000 comments a second. How does a comment get to their screens within two seconds, and which comments do?
hint: Multiply those two numbers. How many comments can a person read?

approaches:
  - id: sample-first
    name: Sampling before the fan-out
    says: I pick about ten comments a second, and publish them on the stream's channel. Connection servers push them to their viewers.
    when: This is the default. All viewers see the same comments. The service that picks them adds delay, and needs failover.
    probes: [bandwidth, own-comment, placement, broker, catch-up, storage]

  - id: sample-late
    name: Sampling on each connection server
    says: Connection servers subscribe to all of a stream's comments. Each one picks about ten a second, and pushes those to its viewers.
    when: Right when you want no extra component. Each server receives every comment, and viewers on different servers see different comments.
    probes: [broker, placement, own-comment, bandwidth, catch-up, storage]

  - id: everything
    name: Sending everything
    says: I push every comment to every viewer over WebSockets, through pub/sub, and the app shows as many as fit on the screen.
    exposedBy: How many deliveries a second is that?
    unfit: A million viewers times 2,000 comments is two billion deliveries a second, and a person can read only a few of those comments.

  - id: inboxes
    name: An inbox for each viewer
    says: Workers copy each comment's ID into a list for each viewer, as in a news feed, and the apps fetch their lists every second.
    exposedBy: How many writes a second is that?
    unfit: Copying 2,000 comments to a million lists takes two billion writes a second, and all of those lists are identical.

probes:
  - id: bandwidth
    ask: Take a server that holds {perServer} viewers, and sends each ten comments a second, of {bytes} bytes. How many Mbit/s is that?
    number: perServer * bytes * 80 / 1000000
    hint: Mind bits and bytes.
    because: The server sends {perServer * 10} comments a second, at {bytes * 8} bits each, which is {answer} Mbit/s.

  - id: broker
    ask: Suppose a million viewers sat on servers that hold {perServer} each. If all 2,000 comments a second go on the channel, how many messages a second does the broker send?
    number: 1000000 / perServer * 2000
    unit: /s
    hint: Who subscribes, viewers or servers?
    because: The broker sends each comment once to each of the {1000000 / perServer} servers, which makes {answer} messages a second.

  - id: own-comment
    ask: Only one comment in 200 is shown, so authors think that theirs were lost. What do you do?
    right: "Use a local echo: the app shows authors their own comments right away, whether or not they're sampled."
    wrong:
      - text: Queue the others, and show them when there's room.
        note: Comments arrive 200 times as fast as you show them, so that queue would grow forever.
      - text: Have the app resend a comment until it's been shown.
        note: Each comment would be sent about 200 times before it's picked.
      - text: Read the sampled comments from the primary.
        note: The comments are hidden by sampling, not by a lagging replica.
    hint: Who really needs to see that comment?
    because: The app already has the text, so it can show it to its author at no cost to your servers.

  - id: placement
    ask: Viewers connect to random servers, so each server subscribes to thousands of streams. How do you cut that down?
    right: Route a stream's viewers to the same server, and spill over to another when that one is full.
    wrong:
      - text: Hash each stream to exactly one connection server.
        note: A popular stream can have a million viewers, and no single server can hold them.
      - text: Hash by viewer, so each one returns to the same server.
        note: Viewers of one stream would still be scattered over all servers.
      - text: Route to the server with the fewest connections.
        note: That ignores which stream a viewer is watching, so each server still gets a mix of them all.
    hint: Most streams are tiny, and one is huge.
    because: If a stream's viewers share a server, only that server has to subscribe.

  - id: catch-up
    ask: A stream gets 2,000 comments a second. A server dies, and its {perServer} viewers reconnect ten seconds later. Which comments do they load?
    right: They load only the latest 50 comments, from a cache that they all share.
    wrong:
      - text: All stored comments after their own last ID.
        note: Ten seconds' worth is 20,000 comments for each viewer, far more than anyone can read.
      - text: What the pub/sub channel has kept for their server.
        note: A pub/sub channel doesn't store messages for a subscriber that's gone.
      - text: The latest 50, in a consistent database read.
        note: All of those viewers would read the same database partition at once.
    hint: Were these viewers seeing every comment before the crash?
    because: Viewers only need the latest few comments, and all can get the same ones. One cached answer keeps the reconnecting crowd off the database.

  - id: storage
    ask: You store one stream's 2,000 comments a second, and a partition takes 1,000 writes. A replay reads them by time. What's the partition key?
    right: The stream's ID plus one of a few hashed suffixes, which is called write sharding.
    wrong:
      - text: The stream and the minute of the comment.
        note: All 2,000 writes a second would go to the current minute's partition.
      - text: The stream alone, with the time as the sort key.
        note: The whole stream would be one partition, which takes only 1,000 writes a second.
      - text: The comment's own randomly generated ID.
        note: The comments would be scattered over all partitions, so a replay couldn't look them up by stream and time.
    hint: Writes in the same second have to spread out.
    because: The suffixes spread the writes over a few partitions. The replay reads each of them, and merges the comments by time.

references:
  - title: "Centrifugo: Scaling WebSocket in Go and beyond, on pub/sub between servers and mass reconnects"
    url: https://centrifugal.dev/blog/2020/11/12/scaling-websocket
