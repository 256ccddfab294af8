deepDives:
  - dive: ordering
    defining: true
    with:
      event: message
      scope: conversation
      reader: device
    skip: [counter-rate, burned-number, retry-number]

  - dive: real-time
    defining: true
    with:
      update: message
      client: device
      clients: 5000000
      deadlineSeconds: 1
      perServer: 100000
      handshakes: 20000
    skip: [gap]
    unfit:
      poll: Every device would poll each second, which makes 5 million requests a second. Each needs its own answer, so a cache can't absorb them.

  - dive: duplicates
    with:
      request: message
      sender: phone
      effect: each message shows up only once
      rate: 9300
    estimates:
      rate: average
    skip: [concurrent-retry]
