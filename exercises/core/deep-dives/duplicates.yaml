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
hint: You have to recognize the second one. What identifies it, and where do you remember that?

approaches:
  - id: same-transaction
    name: An idempotency key, stored with the effect
    says: Each {request} has a unique key. I store the key and the effect in one atomic write, and a repeat gets the stored result.
    when: The default when one store holds the effect. It's exact, and costs a stored key for each {request} for as long as retries can arrive.
    probes: [concurrent-retry, flow, key-storage, who-makes-key, short-memory, other-body, filter-ids]

  - id: natural
    name: A naturally idempotent write
    says: I store each {request} as a record under its own ID, so a repeat writes the same record. Totals are derived from those records.
    when: Right when the effect is a fact that you can store, not an increment. It needs no key table, but a late repeat must not undo a newer change.
    probes: [who-makes-key, flow, late-repeat, key-storage, short-memory, other-body, filter-ids]

  - id: stream-state
    name: Deduplication in a stream processor
    says: Everything goes through a log. The consumer keeps the IDs that it has seen in its state, and checkpoints them with its position.
    when: Right for high volumes when the sender doesn't need the result at once. The state is large, and the output has to be transactional or idempotent too.
    topic: stream-processing
    needs: [queue, pub/sub]
    probes: [state-restore, flow, key-storage, partition-by, short-memory, other-body, filter-ids]

  - id: seen-cache
    name: A set of seen IDs in a cache
    says: I put each ID into a shared cache with an atomic set-if-absent. If it's new, I go on to update the database. Otherwise I skip it.
    unfit: Your server sets the ID and crashes before it updates the database. The retry is skipped as a duplicate, so the {request} is lost.

  - id: broker
    name: Relying on the broker
    says: I turn on exactly-once delivery in the message broker, so my own code sees each {request} only once and needs no check.
    unfit: The broker recognizes repeats of its own sends. When the {sender} tries again, that's a new message to it. And a consumer that crashes after its write still gets the message again.
    topic: messaging

probes:
  - id: flow
    ask: Now show me in your flow. Change its steps so that {effect}, even with a crash and a retry.
    flow: true
    hint: What if the server crashes between recording the ID and making the change?
    because: The ID and the effect have to be stored atomically. In either order, two separate writes lose or repeat something.

  - id: concurrent-retry
    ask: The retry reaches a second server while the first attempt is still running and hasn't committed. What keeps both from going through?
    right: A unique constraint on the key lets only one of the two commit.
    wrong:
      - text: The second server looks up the key first, and finds it there.
        note: The first attempt hasn't committed, so the lookup finds nothing.
      - text: Snapshot isolation makes the second transaction see the first one's key.
        note: A snapshot hides exactly those writes that haven't committed.
      - text: Sticky sessions send both attempts to the same server, in order.
        note: A retry often comes on a new connection, and one server runs requests concurrently too.
    hint: Both servers look, and both find nothing. What happens when they write?
    because: Both servers can look up the key and find nothing. With a unique constraint, only one insert succeeds, and the other server returns that one's result.

  - id: key-storage
    ask: You get {rate} {request}s a second on average. One in a hundred is repeated, at most {retryHours} hours later. At {idBytes} bytes for each ID, how many GB of IDs do you have to remember?
    number: rate * retryHours * 3600 * idBytes / 1000000000
    unit: GB
    hint: You can't know in advance which ones will be repeated.
    because: You need every ID of the last {retryHours} hours, which is {answer} GB before replication. A repeat that comes later than you remember counts as new.

  - id: who-makes-key
    ask: Everything depends on that ID. Where does it come from?
    right: It's fixed before the first attempt, and the {sender} reuses it.
    wrong:
      - text: The API gateway assigns a UUID to each incoming request.
        note: The retry is another incoming request, so it gets a new ID.
      - text: The server hashes the contents together with the time of arrival.
        note: The retry arrives later, so its hash is different.
      - text: A Snowflake generator issues it when the record is written.
        note: That's unique for each write, so the retry gets a new one.
    hint: It has to be the same for a retry, and different for a second {request} that merely looks the same.
    because: Only the sender knows whether it's repeating itself. It has to keep the ID across its retries, and across restarts.

  - id: late-repeat
    ask: A {request} is stored, and later canceled. Then a delayed copy of the original arrives. How do you keep it from coming back?
    right: Keep the record with a canceled mark, and insert if absent.
    wrong:
      - text: Delete the record on cancellation, and insert only if it's absent.
        note: The copy finds no record, and creates it again.
      - text: Use an upsert, which is idempotent however often it runs.
        note: It's idempotent as long as nothing happens in between. Here, it overwrites the cancellation.
      - text: Resolve it with last write wins, by the server's time of arrival.
        note: The delayed copy arrives last, so it wins.
    hint: What does the store have to remember in order to refuse the copy?
    because: The canceled record, called a tombstone, makes the late insert fail. Keep it for as long as a delayed copy can arrive.

  - id: state-restore
    ask: The consumer increments totals in an external database as it goes. It crashes, restores its last checkpoint, and reads on from there. What's in the database afterward?
    right: Totals that are too high, by everything that was replayed.
    wrong:
      - text: The right totals, with the replay filtered out by the restored IDs.
        note: The IDs went back to the checkpoint too, so the replay looks new.
      - text: The right totals, if the checkpoints are in exactly-once mode.
        note: That mode covers only the consumer's own state, not the database.
      - text: Totals that are too low, by what came after the checkpoint.
        note: The consumer made those writes before the crash, and nothing took them back.
    hint: The consumer's state and position went back to the checkpoint. What didn't?
    because: The database keeps the increments from before the crash, and gets them again. Write absolute totals instead, or commit the output together with the checkpoint.

  - id: partition-by
    ask: You scale out to 20 consumers, each with its own set of IDs. What does the log have to guarantee?
    right: That both copies of a {request} land in the same partition.
    wrong:
      - text: That messages have one total order across all partitions.
        note: Two consumers would still each see one copy, in whatever order.
      - text: That the producer spreads messages evenly, in round-robin order.
        note: Then the two copies go to different consumers.
      - text: That a message is on all replicas before it's read.
        note: Replication protects against loss. It doesn't send both copies to the same consumer.
    hint: A consumer can only recognize what it has seen itself.
    because: A consumer can only spot a duplicate if it gets both copies. So partition by the ID, or by a field that both copies share.

  - id: short-memory
    ask: You get {rate} {request}s a second, and 2% are sent twice. One repeat in {retryHours * 10} comes after you've forgotten its ID. How many take effect twice each day?
    number: rate * 86400 * 0.02 / (retryHours * 10)
    hint: Start with the repeats of one day.
    because: About {answer} take effect twice each day. To prevent that, refuse anything that's older than the IDs that you remember.

  - id: other-body
    ask: Because of a bug, the {sender} reuses an ID for a different {request}. What should happen?
    right: It's refused for its different contents.
    wrong:
      - text: It's treated as a success, like any other repeat.
        note: The sender would be told that it worked, but the second one would never take effect.
      - text: It replaces the first one, as the more recent version.
        note: The first one has already taken effect, and replacing the record doesn't undo that.
      - text: It's given a fresh ID, and processed as a new one.
        note: Each retry of it would get a fresh ID too, and take effect again.
    hint: The ID is the same and the contents differ. Is that a retry?
    because: Store a hash of the contents with the ID. If they don't match, return an error, so that the sender learns about its bug.

  - id: filter-ids
    ask: To save memory, a teammate wants to keep the seen IDs only in a Bloom filter. What would that do?
    right: Now and then, a new one is mistaken for a repeat and dropped.
    wrong:
      - text: Now and then, a repeat is let through as a new one.
        note: A Bloom filter never forgets an ID that was added.
      - text: The oldest IDs drop out as the filter fills up.
        note: A Bloom filter never clears a bit, so no ID drops out.
      - text: Lookups slow down as the filter fills up.
        note: A lookup tests the same number of bits, however full the filter is.
    hint: Which of the filter's answers can be wrong?
    because: A Bloom filter sometimes says "seen" for a new ID. So trust it when it says "new", and check an exact store when it says "seen".

references:
  - title: "Google API Improvement Proposal 155: Request identification"
    url: https://google.aip.dev/155
  - title: "Brandur Leach: Implementing Stripe-like Idempotency Keys in Postgres. 2017"
    url: https://brandur.org/idempotency-keys
