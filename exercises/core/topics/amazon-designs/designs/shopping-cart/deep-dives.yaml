deepDives:
  - dive: concurrent-edits
    defining: true
    with:
      document: cart
      edit: change
      offlineEdits: 12
      otherEdits: 15
    vary:
      offlineEdits: [6, 8, 20]

  - dive: duplicates
    flow: true
    opening: A shopper adds an item. The app gets no answer, and sends the change again. How do you make sure that the item is added only once?
    with:
      request: cart change
      sender: app
      effect: the item is added only once
      rate: 2000
    unfit:
      stream-state: The change shows only when the consumer's output is committed, and the shopper needs the new cart within 100 ms.

  - dive: replication
    about: [keep-carts]
    with:
      item: cart change
      writes: 6000
      nodeTb: 0.2
      repairMb: 20
    unfit:
      erasure: A cart has 2 kB and changes all the time. Every change would rewrite all of its fragments, to save space on only 200 GB.
