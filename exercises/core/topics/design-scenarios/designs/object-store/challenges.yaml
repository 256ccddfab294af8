challenges:
  - { id: fire, kind: dive, defining: true, title: A data center burns down, subject: Replication, dive: replication }

  - id: replace
    kind: race
    title: A file is replaced during a download
    subject: Races
    hint: Which single write makes the new file visible, and what does a download that began before it still need?
    fix: Write the parts under a new version, and then switch the file to it in one write. Keep the old parts for downloads that have begun.
    drills:
      upload: [leases-and-fencing/dynamodb-dns-race, messaging/forem-job-before-commit]
    cost: Old versions and the parts of crashed uploads stay on disk, so you need garbage collection that spares uploads and downloads in progress.

  - id: two-sites
    kind: load
    title: Downloads with a third of the disks gone
    subject: Storage
    dive: replication
    situation: One of the three data centers is offline. The other two have 1,000 hard disks between them, and each does 100 reads a second. Users still download {downloads} files a second that no cache has. Nine in ten are smaller than 1 MB.
    numbers: { downloads: [20000, 24000, 27000] }
    seconds: 40
    boxes:
      - id: disks
        ask: Which box holds the contents of the files?
        by: [object store, database, server]
        needs: { what: a store or a service that keeps files on its disks, by: [database, object store], words: [storage, disk, node, chunk, data, volume, blob] }
        words: [storage node, data node, block, chunk, blob, disk]
        takes: { unit: disk reads, servers: 1, rate: 100000 }
    choices:
      - id: layout
        ask: How is a file laid out on the disks?
        options:
          - id: per-file
            label: Each file is cut into 7 data and 5 parity fragments, read in parallel
            numbers: { reads: 7 }
            means: Every download reads seven disks, however small the file is.
          - id: wide
            label: Each file is cut into 10 data and 8 parity fragments, on separate racks
            numbers: { reads: 10 }
            means: Every download reads ten disks, however small the file is.
          - id: copies
            label: Each file is stored whole three times, once in each data center
            numbers: { reads: 1 }
            means: A download reads one disk. But three copies take 30 PB, which fills all 1,500 disks.
          - id: by-size
            label: Files under 1 MB get three copies, others 7 data and 5 parity fragments
            numbers: { reads: 1.6 }
            means: Nine in ten downloads read one disk, and the tenth reads seven.
          - id: packed
            label: Files share 100 MB blocks, each cut into 7 data and 5 parity fragments
            words: [packed]
            numbers: { reads: 3 }
            means: Most files lie within one fragment. Two in three downloads read that one, and the third rebuilds its bytes from seven others.
    traffic:
      - { name: download, does: reads, rate: downloads, reaches: [disks], work: { disks: reads }, goals: { errors: 0.01, p99: 1 } }
    because:
      servers: These are all the disks that you have today.
      batch: Unrelated files are stored in different places, so each needs its own seek.
      local-copy: These downloads have already missed every cache.
    hint: A hard disk runs out of seeks before it runs out of bandwidth. How many disks does one small download touch?
    cost: Full copies store 3 bytes per byte instead of 1.7. Shared blocks need compaction before a delete frees any space. Deciding by size leaves you with two storage paths.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Clients] --> api[API] --> nodes[(Storage nodes)]
        answers: { layout: wide }
      alternative:
        drawing: |
          flowchart LR
            users[Clients] --> api[API] --> nodes[Data nodes] & db[(MySQL metadata)]
        answers: { layout: by-size }

  - id: metadata
    kind: incident
    title: A metadata server dies
    subject: Failover
    dive: replication
    situation: You're confirming {uploads} uploads a second when a machine that maps their names to their contents dies for good. Promoting a standby takes {failover} s. The bytes are safe, but a file that you can't find is lost too.
    numbers: { uploads: [2000, 3000], failover: [5, 15] }
    seconds: 40
    boxes:
      - { id: names, ask: Which box knows where a file's contents are?, by: [database, cache], words: [metadata, name, index] }
    traffic:
      - { name: upload, does: writes, rate: uploads, reaches: [names], goals: { errors: 0.01, kept: true } }
    incident: { box: names, fault: failover, seconds: failover }
    because:
      fallback: A file without its metadata can't be downloaded.
    hint: You waited for several disks to store the contents. How many have the name when you confirm?
    cost: Each upload waits for another data center twice, for its contents and then for its metadata. Surviving a fire plus one more disk takes a third copy of each commit.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Clients] --> api[API] --> nodes[Data nodes] & db[(MySQL metadata)]
        answers: { replication: asynchronous }
      alternative:
        drawing: |
          flowchart LR
            users[Clients] --> api[API] --> nodes[Data nodes] & db[(CockroachDB metadata)]
        answers: { replication: synchronous }
