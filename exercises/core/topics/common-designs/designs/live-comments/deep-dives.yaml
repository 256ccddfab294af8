deepDives:
  - dive: comment-fan-out
    defining: true
    skip: [catch-up]

  - dive: real-time
    opening: Let's look at the last hop, for all {clients} viewers. How does an app stay in touch with your servers, and how does its server learn that it has something to deliver?
    with:
      update: comment
      client: viewer
      clients: 4000000
      deadlineSeconds: 2
      handshakes: 20000
    unfit:
      poll: Batching comments already takes one of the two seconds, so every viewer has to poll at least once a second. That's over 4 million requests a second.
      registry: The largest stream has a million viewers, so each comment takes a million lookups and sends, all to the same few dozen servers.
    skip: [reconnect]

  - dive: hot-reads
    opening: The largest stream takes off. Say {hotRate} viewers a second join it, and each loads the same latest 50 comments. The node that holds them can spare {nodeLimit} reads a second. What do you do?
    with:
      key: comment list
      hotRate: 8000
      nodeLimit: 2000
      servers: 80

  - dive: hot-writes
    retired: true
    opening: The largest stream gets {hotRate} comments a second. Say each one also raises the stream's comment count, and one record takes {keyLimit} updates a second. What do you do?
    with:
      key: stream
      writes: comments
      hotRate: 2000
