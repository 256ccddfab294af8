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
    when: This is the default. Versions share storage, and uploads resume. You need an index of the chunks, and garbage collection for the unused ones.
    probes: [insert, commit-order, journal, versions, naming]

  - id: deltas
    name: Deltas against the last version
    says: The client computes a binary difference from the last synced version, and sends that. The server applies it, and records a version.
    when: Right when bandwidth matters most. The bytes pass through your servers, and a version that's stored as a difference can't be read without the earlier ones.
    probes: [versions, commit-order, journal, insert]

  - id: whole
    name: Uploading the whole file
    says: The client sends the file straight to a versioned bucket, as a multipart upload in parallel, and the other devices download it.
    exposedBy: How long does that take on a 10 Mbit/s link?
    unfit: On a 10 Mbit/s link, the upload alone takes {sizeMb * 0.8} seconds, and you have ten. Each version would also store all the unchanged bytes again.

probes:
  - id: insert
    ask: Suppose you compare fixed blocks of 2 MB. A user inserts one byte a quarter of the way into the {sizeMb} MB file. How many MB look new?
    number: sizeMb * 0.75
    unit: MB
    hint: What happens to the boundaries after that byte?
    because: Every block after the new byte shifts, so three-quarters of the file, or {answer} MB, look new. Choosing block boundaries by content avoids that.

  - id: commit-order
    ask: A save uploads the file's bytes, and records a new version in the database. The laptop may close at any moment. In which order do you write?
    right: Upload the bytes first and record the version last, because orphaned bytes do no harm.
    wrong:
      - text: The version first, so others can start downloading.
        note: If the laptop closes then, the current version points to bytes that don't exist.
      - text: Both in parallel, with retries for either one.
        note: If the laptop closes, the version may be recorded without its bytes, and nothing retries the upload.
      - text: Both inside a single database transaction.
        note: The bytes go to the object store, which isn't part of the database's transaction.
    hint: Which half-finished state can other devices live with?
    because: If the laptop closes in between, no version points to those bytes, so other devices just keep the old file.

  - id: journal
    ask: A device was offline for a week. Deleting a file removes its row from the files table. How does the device learn what has changed?
    right: It reads the account's change journal, starting at the cursor that it saved at its last sync.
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
    ask: A {sizeMb} MB file is saved 50 more times, and each save stores new chunks for 5% of it. How many MB do all versions take?
    number: sizeMb * 3.5
    unit: MB
    hint: Unchanged bytes are stored once.
    because: The first version takes {sizeMb} MB, and each save adds {sizeMb * 0.05}, which makes {answer} MB. Full copies would take {sizeMb * 51}.

  - id: naming
    ask: You name each chunk of a file by a hash, so that equal chunks are stored once. Clients use different compressors. What do you hash?
    right: Hash the chunk's original bytes, before they're compressed.
    wrong:
      - text: The compressed bytes, exactly as they're stored.
        note: Two clients with different compressors would give the same chunk two names.
      - text: The file's path and the chunk's offset.
        note: An edited chunk would keep its name, so you'd take it for one that you already have.
      - text: The plain bytes and the file's version.
        note: An unchanged chunk would get a new name in each version, and be stored again.
    hint: Equal contents need equal names.
    because: The same contents then get the same name, whichever compressor a client uses.

references:
  - title: "restic: Design, on content-defined chunking and the order of writes"
    url: https://github.com/restic/restic/blob/master/doc/design.rst
