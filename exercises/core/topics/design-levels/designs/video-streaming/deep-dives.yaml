deepDives:
  - dive: transcoding
    defining: true
    skip: [fleet]

  - dive: video-delivery
    skip: [origin]

  - dive: large-uploads
    with:
      file: video
      sizeMb: 500
      uploads: 2.3
      averageMb: 500
      linkMbit: 5

  - dive: leases
    retired: true
    with:
      task: transcoding job
      longSeconds: 1200
      leaseSeconds: 60

  - dive: hot-reads
    retired: true
    opening: A video goes viral, and its first segment is requested {hotRate} times a second. Say the storage node that holds it can spare {nodeLimit} reads a second. What do you do?
    with:
      key: segment
      hotRate: 5000
      nodeLimit: 250
    unfit:
      local-cache: That spares the storage node, but your own data center still has to send all of that video to viewers far away.
      copies: That spreads the reads, but your own data center still has to send all of that video to viewers far away.
