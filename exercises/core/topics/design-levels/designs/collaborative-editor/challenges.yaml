challenges:
  - { id: same-sentence, kind: dive, defining: true, title: Two people type in one sentence, subject: Races, dive: concurrent-edits }

  - { id: one-order, kind: dive, title: Two servers get edits to one document, subject: Ordering, dive: ordering }

  - id: keystrokes
    kind: load
    title: Saving every keystroke
    subject: Storage
    dive: concurrent-edits
    situation: At the peak, {typists} people type five characters a second, and {opens} documents a second are loaded from storage. Say a document has 50 kB of text, which took 100,000 edits of 50 bytes each. You can afford 60 shards.
    numbers: { typists: [300000, 250000, 350000], opens: [5000, 6000, 7000] }
    seconds: 30
    boxes:
      - id: store
        ask: Which box stores what people type?
        by: [database, object store, queue, cache]
        words: [change, operation, ops, edit, update, document]
        takes: { unit: kB, rate: 20000 }
        allows: { servers: 60 }
    choices:
      - id: format
        ask: What do you write to it?
        options:
          - id: text
            label: The whole text after each edit, replacing the previous version
            numbers: { written: 250, read: 50 }
            means: Each typist causes 5 × 50 kB of writes a second.
          - id: autosave
            label: The whole text every five seconds, if there are unsaved edits
            numbers: { written: 10, read: 50 }
            means: Each typist causes 50 kB ÷ 5 s = 10 kB of writes a second.
          - id: log
            label: Each edit, in an append-only log that rebuilds any version
            numbers: { written: 0.25, read: 5000 }
            means: Writes are small, but opening a document replays 100,000 edits, or 5 MB.
          - id: snapshots
            label: Each edit, and the whole text after every thousand edits
            words: [snapshot, checkpoint]
            numbers: { written: 0.5, read: 75 }
            means: Each typist causes 0.5 kB of writes a second. Opening reads a snapshot and about 500 edits, or 75 kB. The run counts both against this box.
    traffic:
      - { name: type for five seconds, does: writes, rate: { times: [typists], over: [5] }, reaches: [store], work: { store: { times: [written, 5] } }, goals: { errors: 0.01, done: 2 } }
      - { name: open a document, does: reads, rate: opens, reaches: [store], work: { store: read }, goals: { errors: 0.01, p99: 2 } }
    because:
      servers: That is the budget.
      batch: The limit is in bytes, and a batch has just as many.
      local-copy: These are the documents that no server has open.
    hint: How many bytes does a second of typing write? And how many do you read to open a document with a long history?
    cost: A snapshot has to name its exact place in the log, and a job has to remove old ones. You can't trim edits that an offline browser still needs for its merge.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Browsers] --> docs[Document service] --> db[(Cassandra operations x60)]
        answers: { format: log }
      alternative:
        drawing: |
          flowchart LR
            users[Browsers] --> relay[Yjs sync server] --> db[(MySQL updates and checkpoints, 48 shards)]

  - id: saved
    kind: incident
    title: A machine dies after "Saved"
    subject: Failover
    situation: A machine that records {edits} edits a second dies for good, and its documents move to another one in {failover} s. Browsers resend pending edits, but they have discarded those that you acknowledged.
    numbers: { edits: [5000, 8000], failover: [5, 10] }
    seconds: 40
    boxes:
      - { id: record, ask: Which box has recorded an edit when you acknowledge it?, by: [database, cache, queue, object store], words: [change, operation, ops, edit, log] }
    traffic:
      - { name: edit, does: writes, rate: edits, reaches: [record], goals: { errors: 0.01, kept: true } }
    incident: { box: record, fault: failover, seconds: failover }
    hint: The typist sees their own edit at once anyway. What could the acknowledgment wait for?
    cost: Other people see each edit about 10 ms later. During a failover, everyone keeps typing, but sees only their own edits.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Browsers] --> docs[Document server] -.-> db[(DynamoDB operations)]
      alternative:
        drawing: |
          flowchart LR
            users[Browsers] --> docs[CRDT sync server] --> log[[Kafka edit log]] --> worker[Snapshot worker] --> files[(S3)]
        answers: { replication: synchronous }
