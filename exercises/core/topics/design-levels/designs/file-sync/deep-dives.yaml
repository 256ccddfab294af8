deepDives:
  - dive: delta-sync
    defining: true
    about: [send-changes, keep-contents]

  - dive: concurrent-edits
    about: [keep-versions]
    with:
      document: file
      edit: change
      offlineEdits: 20
      otherEdits: 30
    unfit:
      operations: You see only the saved bytes of arbitrary formats. You have no operations to adjust, and a byte-level merge would corrupt a spreadsheet or a photo.
      crdt: The files are in arbitrary formats that other programs write. A merge that converges can still be a file that no program can open.

  - dive: real-time
    about: [notify]
    with:
      update: change notice
      client: device
      clients: 10000000
      deadlineSeconds: 10
      perServer: 100000
      handshakes: 20000

  - dive: large-uploads
    retired: true
    about: [send-changes, keep-contents]
    with:
      file: file
      sizeMb: 2000
      uploads: 1200
      averageMb: 4
      partMb: 4
    estimates:
      uploads: saves
