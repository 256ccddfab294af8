deepDives:
  - dive: cart-merge
    defining: true

  - dive: concurrent-edits
    retired: true
    with:
      document: cart
      edit: change
      offlineEdits: 12
      otherEdits: 15
    vary:
      offlineEdits: [6, 8, 20]
    skip: [lost-ack]

  - dive: duplicates
    opening: A shopper adds an item. The app gets no answer, and sends the change again. How do you make sure that the item is added only once?
    with:
      request: cart change
      sender: app
      effect: the item is added only once
      rate: 2000
    unfit:
      stream-state: The cart changes only at the consumer's next checkpoint, and the shopper has to see it within 100 ms.
    skip: [late-repeat, concurrent-retry]

  - dive: replication
    with:
      item: cart change
      writes: 6000
      nodeTb: 0.2
      repairMb: 20
    unfit:
      erasure: A cart is only 2 kB, and every change would rewrite all of its fragments. Carts take so little space that the saving isn't worth that.
