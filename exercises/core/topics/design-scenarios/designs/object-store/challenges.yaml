challenges:
  - { id: fire, kind: dive, defining: true, title: A data center burns down, subject: Replication, dive: replication }

  - id: replace
    kind: race
    title: A file is replaced during a download
    subject: Races
    tables: { ask: Which box records the parts and the current version of a file? }
    words: { upload: [upload*, put, metadata], download: [download*, get, metadata], tables: [metadata] }
    points: [5]
    hint: Which single write makes the new file visible, and what does a download that began before it still need?
    fix: Write the parts under a new version, and then switch the file to it in one write. Keep the old parts for downloads that have begun.
    drills:
      upload: [leases-and-fencing/dynamodb-dns-race, messaging/forem-job-before-commit]
    cost: Old versions and the parts of crashed uploads stay on disk, so you need garbage collection that spares uploads and downloads in progress.

  - { id: large-file, kind: dive, title: A large upload breaks off, subject: Storage, dive: large-uploads }
