deepDives:
  - dive: click-counting
    defining: true
    skip: [sink, ids, resent]

  - dive: hot-writes
    with:
      key: ad
      writes: clicks
      hotRate: 7000

  - dive: duplicates
    retired: true
    with:
      request: click
      sender: phone
      effect: each click is billed only once
      rate: 23000
      idBytes: 16
    estimates:
      rate: average
      key-storage: ids
