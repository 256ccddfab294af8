challenges:
  - id: prime-time
    kind: load
    defining: true
    title: Prime time
    subject: Capacity
    settles:
      video-delivery:
        opening: Say that a CDN takes care of the volume. A viewer's phone drops from 8 to 1 Mbit/s in the middle of a video. How does it keep playing?
    dive: video-delivery
    situation: This evening, {viewers} people are watching at 4 Mbit/s, so each fetches a 2 MB segment every four seconds. Your region can send 400 Gbit/s in total, which is 25,000 segments a second.
    numbers: { viewers: [1000000, 1200000, 1500000] }
    seconds: 30
    boxes:
      - id: origin
        ask: Which box stores the video that viewers play?
        by: [object store, database]
        words: [segment, transcoded, rendition, processed, hls, video bucket, s3, blob]
        takes: { unit: segments, servers: 1, rate: 25000 }
    traffic:
      - { name: fetch a segment, does: reads, rate: { times: [viewers], over: [4] }, hitRate: 0.95, cachedBy: [cdn], reaches: [origin], words: [viewer, watch, play], goals: { errors: 0.01, p99: 0.5 } }
    because:
      servers: The limit is the region's network, which all of its servers share.
      local-copy: That spares the storage, but every byte still leaves your region.
      batch: Fewer, larger responses carry the same bytes.
    harms:
      fetch a segment:
        errors: { name: Segments that arrive, harm: "At prime time, too many video segments never arrive." }
        p99: { name: Time for a segment (p99), harm: "At prime time, video segments arrive too slowly." }
    points: [2]
    hint: Most viewers fetch bytes that a neighbor has just fetched. Do those have to leave your region again?
    fix: Serve the segments through a CDN, so that only its misses reach your region.
    practice: { topic: files-and-edge, question: origin-after-a-change }
    cost: You pay the CDN for every byte, which is likely your largest bill. Rarely watched videos start more slowly, and access checks and takedowns have to reach the edge.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            users[Viewers] --> api[Streaming service x500] --> cache[(Redis x50)] & store[(S3)]
      alternative:
        drawing: |
          flowchart LR
            store[(Blob storage)] --> cdn[Akamai CDN] --> users[Viewers]

  - { id: five-minutes, kind: dive, defining: true, title: Playable in five minutes, subject: Capacity, dive: transcoding }

  - { id: phone-upload, kind: dive, title: 500 MB from a phone on a train, subject: Storage, dive: large-uploads }
