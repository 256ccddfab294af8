deepDives:
  - dive: delta-sync
    defining: true
    skip: [insert]

  - dive: concurrent-edits
    with:
      document: file
      edit: change
      offlineEdits: 20
      otherEdits: 30
    unfit:
      operations: Other programs edit these files, so you see only the saved bytes, not operations. Merging bytes would corrupt a spreadsheet or a photo.
      crdt: Other programs write these files, in formats that you don't know. All devices would get the same merged bytes, but the file might no longer open.

  - dive: real-time
    with:
      update: change notice
      client: device
      clients: 10000000
      deadlineSeconds: 10
      perServer: 100000
      handshakes: 20000
    skip: [poll-staleness]

  - dive: large-uploads
    retired: true
    with:
      file: file
      sizeMb: 2000
      uploads: 1200
      averageMb: 4
      partMb: 4
    estimates:
      uploads: saves
