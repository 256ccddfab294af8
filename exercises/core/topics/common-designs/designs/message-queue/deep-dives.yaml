deepDives:
  - dive: queue-storage
    defining: true
    skip: [hot-queue, backlog]

  - dive: replication
    with:
      item: message
      writes: 20000
      nodeTb: 2
    unfit:
      erasure: A message is 2 kB, and is usually deleted seconds later. Writing each as many fragments multiplies the disk operations, to save space that you hardly use.

  - dive: leases
    retired: true
    with:
      task: message
      worker: consumer
      longSeconds: 300
