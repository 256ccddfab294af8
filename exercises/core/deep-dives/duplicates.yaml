title: Duplicate requests
topic: idempotency
blanks:
  request: What may arrive twice, such as "transfer".
  sender: Who sends it again, such as "app".
  effect: What must happen once, as a clause, such as "the money moves only once".
  rate: How many arrive each second, on average.
defaults:
  request: request
  sender: client
  effect: it takes effect only once
  rate: 2000
  retryHours: 24
  idBytes: 50
vary:
  retryHours: [30, 36, 48]
  idBytes: [32, 64]
opening: The {sender} sends a {request}, gets no answer, and sends it again. The first one may or may not have gone through. How do you make sure that {effect}?
hint: What identifies the second one, and where do you remember that?

approaches:
  - id: same-transaction
    name: An idempotency key, stored with the effect
    says: Each {request} has a unique key. I store the key and the effect in one atomic write, and a repeat gets the stored result.
    when: This is the default when one store holds the effect. It catches every repeat, and costs a stored key for each {request} for as long as retries can arrive.
    probes: [concurrent-retry, key-storage, who-makes-key, other-body, filter-ids, forgetting]

  - id: natural
    name: A naturally idempotent write
    says: I store each {request} as a record under its own ID, so a repeat writes the same record. Totals are derived from those records.
    when: Right when the effect is a fact that you can store, not an increment. It needs no key table, but a late repeat must not undo a newer change.
    probes: [who-makes-key, late-repeat, key-storage, other-body, filter-ids, forgetting]

  - id: stream-state
    name: Deduplication in a stream processor
    says: Everything goes through a log. The consumer keeps the IDs that it has seen in its state, and checkpoints them with its log offset.
    when: Right for high volumes when the sender doesn't need the result at once. The state is large, and the output has to be transactional or idempotent too.
    topic: stream-processing
    needs: [queue, pub/sub]
    probes: [state-restore, key-storage, partition-by, other-body, filter-ids, forgetting]

  - id: seen-cache
    name: A set of seen IDs in a cache
    says: I put each ID into a shared cache with an atomic set-if-absent. If it's new, I go on to update the database. Otherwise I skip it.
    exposedBy: Your server sets the ID, and crashes before it updates the database. What happens to the retry?
    unfit: Your server sets the ID and crashes before it updates the database. The retry is skipped as a duplicate, so the {request} is lost.

  - id: broker
    name: Relying on the broker
    says: I turn on exactly-once delivery in the message broker, so my own code sees each {request} only once and needs no check.
    exposedBy: The {sender} tries again, and your server publishes that as well. What does the broker see?
    unfit: The broker only drops repeats of a message that it already has. When the {sender} tries again, your server publishes a new message, so you get both.
    topic: messaging

  - id: look-first
    name: Looking for the ID first
    says: I look the ID up in the database. If it isn't there, I do the work, and record the ID afterward in a separate write.
    exposedBy: The retry arrives while the first {request} is still running. What does its lookup find?
    unfit: Both lookups find nothing, so both do the work. A crash between the work and the record has the same result.

probes:
  - id: concurrent-retry
    ask: A retry with the same idempotency key reaches a second server, while the first attempt hasn't committed yet. What keeps both from going through?
    right: A unique constraint on the key lets only one of the two commit.
    wrong:
      - text: The second server looks up the key first, and finds it there.
        note: The first attempt hasn't committed, so the lookup finds nothing.
      - text: Snapshot isolation makes the second transaction see the first one's key.
        note: A snapshot shows only committed writes, and the first attempt hasn't committed its key.
      - text: Sticky sessions send both attempts to the same server, in order.
        note: One server also runs requests concurrently, so both attempts could still go through.
    hint: Both servers find no key. What happens when they write?
    because: Both servers can look up the key and find nothing. With a unique constraint, only one insert succeeds, and the other server returns the winner's result.

  - id: key-storage
    ask: You get {rate} {request}s a second on average. One in a hundred is repeated, at most {retryHours} hours later. At {idBytes} bytes for each ID, how many GB of IDs do you have to remember?
    number: rate * retryHours * 3600 * idBytes / 1000000000
    unit: GB
    hint: You can't know in advance which ones will be repeated.
    because: You can't know which ones will be repeated, so you keep every ID for {retryHours} hours, which is {answer} GB.

  - id: who-makes-key
    ask: You recognize a repeated {request} by its ID. Where does that ID come from?
    right: It exists before the first attempt, and the {sender} sends that same ID with every retry, as an idempotency key.
    wrong:
      - text: The API gateway assigns a UUID to each incoming request.
        note: The retry is another incoming request, so it gets a new ID.
      - text: The server hashes the contents together with the time of arrival.
        note: The retry arrives later, so its hash is different.
      - text: A Snowflake generator issues it when the record is written.
        note: The retry is a second write, so the generator gives it a new ID.
    hint: Who knows that it's a retry?
    because: Only the {sender} knows whether it's retrying or sending something new, so it has to supply the same ID each time.

  - id: late-repeat
    ask: One {request} is stored, and later canceled. Then a delayed copy of the original arrives. How do you keep it from coming back?
    right: Keep the record and mark it as canceled, and insert only if no record with that ID exists.
    wrong:
      - text: Delete the record on cancellation, and insert only if it's absent.
        note: The copy finds no record, and creates it again.
      - text: Use an upsert, which is idempotent however often it runs.
        note: The upsert would overwrite the cancellation with the original contents.
      - text: Resolve it with last write wins, by the server's time of arrival.
        note: The delayed copy arrives last, so it would overwrite the cancellation.
    hint: What does the store have to remember?
    because: The canceled record, called a tombstone, makes the late insert fail. Keep it for as long as a delayed copy can arrive.

  - id: state-restore
    ask: A consumer skips IDs that it has seen, and increments totals in an external database. It crashes, and resumes from its last checkpoint. What's in the database afterward?
    right: The totals are too high, because every replayed message is counted twice.
    wrong:
      - text: The right totals, with the replay filtered out by the restored IDs.
        note: The checkpoint has only the IDs from before it, so the replayed messages look new.
      - text: The right totals, if the checkpoints are in exactly-once mode.
        note: That mode covers only the consumer's own state, not the database.
      - text: Totals that are too low, by what came after the checkpoint.
        note: The consumer made those writes before the crash, and nothing took them back.
    hint: What didn't go back to the checkpoint?
    because: The database keeps the increments from before the crash, and gets them again in the replay. Write absolute totals instead.

  - id: partition-by
    ask: Twenty consumers share a partitioned log, and each remembers the IDs that it has seen. What does the log have to guarantee?
    right: That both copies of a {request} land in the same partition.
    wrong:
      - text: That messages have one total order across all partitions.
        note: Even in order, the two copies of a {request} could go to different consumers, and each would see it as new.
      - text: That the producer spreads messages evenly, in round-robin order.
        note: Then a {request} and its repeat go to different consumers, and each sees it as new.
      - text: That a message is on all replicas before it's read.
        note: Replication protects against loss. It doesn't help a consumer recognize a repeat.
    hint: A consumer can only recognize what it has seen itself.
    because: A consumer can only spot a duplicate if it gets both copies, so partition by the ID.

  - id: forgetting
    ask: You can't remember IDs forever, and a repeat could come after you've forgotten its ID. How do you make forgetting safe?
    right: Reject any {request} that was first sent before the start of your deduplication window.
    wrong:
      - text: Keep each ID for twice as long as the slowest repeat so far.
        note: That makes a duplicate rarer, but an even slower repeat still takes effect twice.
      - text: Forget an ID once you've answered its {request}.
        note: The answer can be lost, which is exactly when a repeat comes.
      - text: Have the {sender} use a fresh ID when it repeats an old {request}.
        note: Then you can't recognize it at all.
    hint: Could a repeat tell you when it was first sent?
    because: Each {request} carries the time of its first attempt. If that's before your window, you can't tell whether it's new or a repeat, so you return an error and check separately whether it took effect.

  # Only for interviews that have stopped at it.
  - id: short-memory
    ask: You get {rate} {request}s a second on average, and 2% are sent twice. One repeat in {retryHours * 10} comes after you've forgotten its ID. How many take effect twice each day?
    number: rate * 86400 * 0.02 / (retryHours * 10)
    hint: Start with the repeats of one day.
    because: You get {rate * 86400 * 0.02} repeats a day, and one in {retryHours * 10} looks new, which makes {answer}.

  - id: other-body
    ask: Because of a bug, the {sender} reuses an ID for a different {request}. What should happen?
    right: The server should reject it, because its contents differ from those first sent with that ID.
    wrong:
      - text: It's treated as a success, like any other repeat.
        note: The sender would be told that it worked, but the second one would never take effect.
      - text: It replaces the first one, as the more recent version.
        note: The first one has already taken effect, and replacing the record doesn't undo that.
      - text: It's given a fresh ID, and processed as a new one.
        note: Each retry of it would get a fresh ID too, and take effect again.
    hint: Is that really a retry?
    because: An error tells the {sender} about its bug. To notice the difference, store a hash of the contents with each ID.

  - id: filter-ids
    ask: To save memory, a teammate wants to keep the seen IDs only in a Bloom filter. What would that do?
    right: Now and then, a false positive would make you drop a new {request} as a duplicate.
    wrong:
      - text: Now and then, a repeat is let through as a new one.
        note: A Bloom filter never forgets an ID that was added.
      - text: The oldest IDs drop out as the filter fills up.
        note: A Bloom filter never clears a bit, so no ID drops out.
      - text: Lookups slow down as the filter fills up.
        note: A lookup tests the same number of bits, however full the filter is.
    hint: Which of the filter's answers can be wrong?
    because: A Bloom filter sometimes says "seen" for a new ID. So trust the filter when it says "new", and check an exact store when it says "seen".

references:
  - title: "Google API Improvement Proposal 155: Request identification"
    url: https://google.aip.dev/155
  - title: "Brandur Leach: Implementing Stripe-like Idempotency Keys in Postgres. 2017"
    url: https://brandur.org/idempotency-keys
