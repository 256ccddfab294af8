deepDives:
  - dive: concurrent-edits
    defining: true
    with:
      document: document
      edit: edit
      offlineEdits: 2000
      otherEdits: 3000
    unfit:
      versions: Two people each type five letters a second, so nearly every save is out of date. They'd be resolving conflicts instead of writing.
    vary:
      offlineEdits: [500, 1500, 4000]

  - dive: ordering
    opening: Say that merging is taken care of. A document's editors are connected to different servers. What assigns each edit its sequence number, and how does a browser notice that it has missed an edit?
    with:
      event: edit
      scope: document
      reader: browser
    skip: [gap-seen, retry-number]

  - dive: real-time
    with:
      update: edit
      client: browser
      clients: 3000000
      deadlineSeconds: 0.5
      handshakes: 20000
    unfit:
      poll: Each browser would have to poll twice a second, which makes 6 million requests a second. A cache can't help, since only a few browsers have the same document open.
