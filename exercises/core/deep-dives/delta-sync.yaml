title: Syncing only what changed
topic: files-and-edge
defaults:
  sizeMb: 40
vary:
  sizeMb: [80, 200]
opening: A user changes a small part of a {sizeMb} MB file. What do you upload and store, so that their other devices have it within ten seconds, and every version is kept?
hint: Most of the bytes are already on both sides. How do you find out which?

approaches:
  - id: chunks
    name: Content-addressed chunks
    says: The client splits the file into chunks named by their hashes, uploads the missing ones, and commits the list as a new version.
    when: The default. Versions share storage, and uploads resume. It takes a chunk index and garbage collection.
    probes: [insert, commit-order, journal, versions, naming]

  - id: deltas
    name: Deltas against the last version
    says: The client computes a binary difference from the last synced version, and sends that. The server applies it, and records a version.
    when: Right when bandwidth matters most. The bytes pass through your servers, and versions depend on each other.
    probes: [versions, commit-order, journal, insert]

  - id: whole
    name: Uploading the whole file
    says: The client sends the file straight to a versioned bucket, as a multipart upload in parallel, and the other devices download it.
    unfit: At 10 Mbit/s, the upload alone takes {sizeMb * 0.8} seconds. You'd also store petabytes of unchanged bytes each day.

probes:
  - id: insert
    ask: Suppose you compare fixed blocks of 2 MB. A user inserts one byte a quarter of the way into the {sizeMb} MB file. How many MB look new?
    number: sizeMb * 0.75
    unit: MB
    hint: What happens to the boundaries after that byte?
    because: Every block after the new byte shifts, so {answer} MB look new. Cutting chunks by their content, with a rolling hash, recognizes the shifted data.

  - id: commit-order
    ask: A laptop may close at any moment of a save. In which order do you write?
    right: The bytes first, since unused ones do no harm.
    wrong:
      - text: The version first, so others can start downloading.
        note: If the laptop closes then, the current version points to bytes that don't exist.
      - text: Both in parallel, with retries for either one.
        note: A closed laptop doesn't retry.
      - text: Both inside a single database transaction.
        note: The bytes go to the object store, which isn't part of the database's transaction.
    hint: Which half-finished state can other devices live with?
    because: Other devices see a version only after its metadata is committed, and by then its bytes are stored. Garbage collection removes the bytes of unfinished saves.

  - id: journal
    ask: A device was offline for a week. Deleting a file removes its row from the files table. How does the device learn what has changed?
    right: It reads the account's journal from its cursor.
    wrong:
      - text: It lists the files modified since its last sync.
        note: A deleted file has no row, so it isn't in that list.
      - text: It resubscribes to the account's pub/sub channel.
        note: A pub/sub channel doesn't keep last week's messages.
      - text: It compares file sizes with those on the server.
        note: An edit can leave the size unchanged.
    hint: The device has to learn about deletes and renames too.
    because: The journal lists every change in order, including deletes. The device remembers how far it has read, and continues from there.

  - id: versions
    ask: A {sizeMb} MB file is saved 50 more times, and each save stores 5% of it anew. How many MB do all versions take?
    number: sizeMb * 3.5
    unit: MB
    hint: Unchanged bytes are stored once.
    because: All versions take {answer} MB, instead of {sizeMb * 51} as full copies. But before you delete a chunk, you have to check that no other version needs it.

  - id: naming
    ask: Clients compress chunks, and don't all have the same compressor. What do you hash to name a chunk?
    right: The plain bytes, before they're compressed.
    wrong:
      - text: The compressed bytes, exactly as they're stored.
        note: Two clients with different compressors would give the same chunk two names.
      - text: The file's path and the chunk's offset.
        note: The path and offset stay the same when the contents change.
      - text: The plain bytes and the file's version.
        note: Then no two versions share a chunk.
    hint: Equal contents need equal names.
    because: The same contents then get the same name, whichever compressor a client uses.

references:
  - title: "restic: Design, on content-defined chunking and the order of writes"
    url: https://github.com/restic/restic/blob/master/doc/design.rst
