
title: Large uploads
topic: files-and-edge
blanks:
  file: What is uploaded, such as "video".
  sizeMb: The size of a large one, in MB.
  uploads: Uploads that start each second.
  averageMb: What an average upload sends, in MB.
defaults:
  file: file
  sizeMb: 2000
  uploads: 100
  averageMb: 40
  linkMbit: 10
  partMb: 8
vary:
  linkMbit: [4, 20]
  partMb: [6, 12]
opening: A user uploads a {file} of {sizeMb} MB over a connection that drops every few minutes. How do the bytes get into storage, and when does the {file} count as saved?
hint: What's the unit that you retry, and who keeps track?

approaches:
  - id: multipart
    name: Multipart upload, straight to storage
    says: The client gets signed URLs, and sends numbered parts straight to storage. It retries failed parts, and then completes the upload.
    when: This is the default. Your servers never carry the bytes. They don't see the upload either, so you have to verify the result and clean up abandoned parts.
    topic: s3-scale
    probes: [resume-cost, draw-store, who-confirms, orphans]

  - id: chunks
    name: Content-addressed chunks
    says: The client cuts the {file} into chunks named by their hashes, sends those that I don't have, and then commits the list of hashes.
    when: Right when versions share most of their contents. It saves bandwidth and space, but needs a chunk index and careful garbage collection.
    probes: [shifted-chunks, draw-store, hash-claim, chunk-cleanup]

  - id: through-servers
    name: A resumable upload through your servers
    says: The client streams to my upload servers, which pass the bytes on and track the offset. After a drop, the client resumes at that offset.
    when: Right when you have to inspect or transform the bytes on the way, or you're building the storage service itself. You pay for all of that bandwidth and for long connections.
    probes: [proxy-bandwidth, draw-store, resume-offset, other-server]

  - id: one-request
    name: One request, retried
    says: The client sends the whole {file} in one request with a long timeout and an idempotency key, and retries with backoff if it fails.
    exposedBy: The connection drops at 90%. Where does the retry start?
    unfit: At {linkMbit} Mbit/s, it needs {sizeMb * 8 / linkMbit / 60} minutes without a drop, and each retry starts from zero. It may never finish.

probes:
  - id: draw-store
    ask: Show me where the bytes end up in your drawing.
    draw: [object store, database]
    hint: Large contents need a durable store, with an arrow into it.
    because: Contents usually go into an object store, and only their metadata into a database.

  - id: resume-cost
    ask: The uplink is {linkMbit} Mbit/s, and each part is {partMb} MB. The client sends four parts at a time. When the connection drops, they're half done on average. How many seconds of uploading are lost?
    number: 4 * partMb / 2 * 8 / linkMbit
    unit: s
    hint: An unfinished part starts over. Mind bits and bytes.
    because: Four half-sent parts are {2 * partMb} MB to send again, which takes {answer} seconds at {linkMbit} Mbit/s.

  - id: who-confirms
    ask: A client uploads straight to storage, and dies before it tells your API that it's done. Your record still says "uploading". What fixes that?
    right: The storage sends a completion event, and a reconciliation job checks records that have been "uploading" for too long.
    wrong:
      - text: Marking the record as saved when I hand out the signed URLs.
        note: Then every abandoned upload would show as a saved {file} with no contents.
      - text: A distributed transaction across the storage and my own database.
        note: The client talks to the storage directly, and the storage doesn't join your transactions.
      - text: An idempotency key on the client's call to my API.
        note: A key makes a repeated call safe, but the client is dead and won't call.
    hint: Who else knows that the upload is complete?
    because: The storage knows that the upload is complete, so it can tell you without the client. The job catches any event that you miss.

  - id: orphans
    ask: Clients upload in parts. Months later, you're paying for far more storage than all visible {file}s add up to. There's no versioning. What's the likeliest cause?
    right: Parts of uploads that were never completed or aborted.
    wrong:
      - text: Parts that were retried, and are now stored twice in the {file}.
        note: A retried part replaces the earlier attempt, so it's stored only once.
      - text: Signed URLs that were issued, but have never been used.
        note: A signed URL only gives permission to upload, and takes no storage.
      - text: The parts of completed uploads, kept beside the whole.
        note: When an upload completes, its parts become the object, so there's no second copy.
    hint: What happens when a user gives up halfway?
    because: The parts of an abandoned upload stay in storage and are billed, but don't show up as objects. Abort incomplete uploads after a few days.

  - id: shifted-chunks
    ask: A client uploads only chunks with new hashes, and cuts them at a fixed {partMb} MB. A user inserts one byte in the middle of a {file} of {sizeMb} MB. About how many MB does it upload?
    number: sizeMb / 2
    unit: MB
    hint: What happens to the chunk boundaries after that byte?
    because: Every chunk after that byte shifts and gets a new hash, so the client uploads half the {file}, or {answer} MB.

  - id: hash-claim
    ask: "You deduplicate across all users: if you already have a hash, the client skips that chunk. What's the main risk?"
    right: Anyone who knows a hash can claim the contents, or learn that you have them.
    wrong:
      - text: At billions of chunks, two different ones will get the same SHA-256 hash.
        note: With 256 bits, even billions of chunks are practically certain to get different hashes.
      - text: One user's edit changes the shared chunk for all of the other users.
        note: An edit creates a new chunk with a new hash, and the other users keep the old one.
      - text: Two users who upload the same chunk at once will corrupt it.
        note: Both write identical bytes under the same name, so either order gives the same chunk.
    hint: What has the client proved by sending a hash?
    because: An attacker can send just the hash of someone else's chunk, skip the upload, and then download it as their own. So deduplicate only within an account.

  - id: chunk-cleanup
    ask: An upload skips chunks that you already have, and a job deletes chunks that no {file} refers to. Now and then, a new {file} is missing a chunk for good. Why?
    right: Garbage collection deleted the chunk after you told the client to skip it, but before the upload committed.
    wrong:
      - text: The chunk store is eventually consistent, and hasn't caught up yet.
        note: A delayed chunk would turn up later, but this one is gone for good.
      - text: The client's retry overwrote the chunk with an empty one.
        note: You check each chunk against its hash, so an empty one would be rejected.
      - text: The chunk's signed URL expired between its upload and the commit.
        note: An expired URL stops new requests. It doesn't remove what was stored.
    hint: When does an upload's reference to a chunk begin to exist?
    because: Until the upload commits, a chunk that the client skipped can look unused, so the job deletes that chunk. Protect skipped chunks during the upload.

  - id: proxy-bandwidth
    ask: Each second, {uploads} uploads start, with {averageMb} MB on average. A server can take in 5 Gbit/s. How many servers do you need just to receive the bytes, at 50% utilization?
    number: uploads * averageMb * 8 / 1000 / 2.5
    hint: Mind bits and bytes.
    because: The uploads add up to {uploads * averageMb * 8 / 1000} Gbit/s, so you need about {answer} servers that do little but copy bytes.

  - id: resume-offset
    ask: The connection drops. The client has written 300 MB to its socket. From where does it continue?
    right: It continues from the last offset that the server has durably stored.
    wrong:
      - text: From 300 MB, where the last successful write to the socket ended.
        note: Some of those bytes may still have been in the client's buffers, and never reached the server.
      - text: From the last byte that TCP acknowledged to the client.
        note: TCP acknowledges bytes when they arrive, and the server may have lost them before storing them.
      - text: From 300 MB minus one part, to leave a safe overlap.
        note: More than one part may have been lost on the way, which would leave a hole in the {file}.
    hint: Sent bytes may not have been stored.
    because: Only the server knows how many bytes it has stored safely, so the client asks the server for that offset.

  - id: other-server
    ask: You deploy, and the upload's server is replaced halfway through. What lets the upload continue?
    right: The received bytes and the offset are in shared storage.
    wrong:
      - text: Sticky sessions route the client by its upload's ID.
        note: That would route the client to a server that no longer exists.
      - text: The offset is in a replicated cache that all servers can read.
        note: The next server would know the offset, but the bytes were on the old one.
      - text: Connection draining gives it 30 seconds to finish.
        note: A large upload takes many minutes, so it would still be cut off.
    hint: What does the next server need?
    because: The next server can then see what has arrived, and carry on from there. So store each piece before you acknowledge it.

references:
  - title: "tus: the resumable upload protocol, on asking the server for its offset"
    url: https://tus.io/protocols/resumable-upload
