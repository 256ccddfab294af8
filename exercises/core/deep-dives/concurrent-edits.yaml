title: Concurrent edits
topic: crdts
blanks:
  document: What is edited, such as "cart".
  edit: One change, such as "change".
defaults:
  offlineEdits: 200
  otherEdits: 300
  editors: 5
vary:
  editors: [6, 8, 12]
opening: Two devices change the same {document} at the same time, and neither has seen the other's {edit}. One of them may have been offline. What does the {document} look like afterward?
hint: Do you refuse the second {edit}, or combine the two?

approaches:
  - id: operations
    name: Operations, ordered by the server
    says: Devices send operations, not the whole state. One server orders them, and transforms each against the concurrent ones before it.
    when: This is the default when there's a server anyway. Each edit keeps the effect that its author intended, and all devices share one history. Each operation needs an ID, and a long time offline makes merging expensive.
    probes: [lost-ack, optimistic-view, local-durable, diverged]

  - id: versions
    name: Version checks
    says: Each save names the version that it's based on. If that's out of date, I refuse it, and the device merges or keeps both copies.
    when: Right when conflicts are rare, or the contents can't be merged automatically. Nothing is lost silently, but the device or the user has to resolve each conflict.
    topic: isolation
    probes: [after-conflict, three-way, local-durable, diverged]

  - id: crdt
    name: A CRDT
    says: I use a data type whose changes merge to the same result in any order, so each device applies them without coordination.
    when: Right for offline work, or writes in several regions. It stores extra metadata. All devices reach the same result, but that result can still break your business rules.
    probes: [remove-add, crdt-rule, local-durable, diverged]

  - id: last-write
    name: Last write wins
    says: Each save of the {document} carries a timestamp from a synchronized clock, and every replica keeps the latest save.
    exposedBy: What happens to the {edit} with the earlier timestamp?
    unfit: Every replica keeps the later save and discards the other, so one device's {edit} is silently lost.
    topic: time-and-order

  - id: lock
    name: Locking while editing
    says: A device locks the {document} on the server before it changes anything, and the others can only read until it has saved.
    exposedBy: One of the devices is offline. How does it get the lock, or give it back?
    unfit: An offline device can't take the lock, so it can't edit. If it goes offline while it holds the lock, it blocks everyone else.

probes:
  # Only for interviews that have stopped at it.
  - id: rebase-work
    ask: A device comes back with {offlineEdits} operations, and the server has taken {otherEdits} others since. If each has to be adjusted for every concurrent one, how many adjustments is that?
    number: offlineEdits * otherEdits
    hint: Each of the device's operations has missed all of the server's.
    because: The server makes {offlineEdits} times {otherEdits} adjustments, which is {answer}.

  - id: lost-ack
    ask: A device sends an operation, and the connection drops before the acknowledgment. What does it do after reconnecting?
    right: It resends the operation with the same ID as the first time.
    wrong:
      - text: It resends it as a new operation, based on the latest version.
        note: If the first attempt arrived, the server now applies the operation twice.
      - text: It drops it, and reloads the server's state as the source of truth.
        note: If the first one didn't arrive, the user's {edit} is lost.
      - text: It resends it without an ID, if its operations commute.
        note: Operations that commute can be applied in any order. But adding something twice still adds it twice.
    hint: Did the operation reach the server?
    because: A device ID and a counter let the server recognize a repeat, and acknowledge it without applying it.

  - id: optimistic-view
    ask: A device shows its own {edit} at once. Before that's confirmed, another device's operation arrives, which the server put first. What does the device do?
    right: It rebases its pending operation on top of the one that arrived.
    wrong:
      - text: It applies that operation as it is, on top of what it shows.
        note: The server applied the two in the other order, so the results can differ.
      - text: It discards its pending one, as the server's order is final.
        note: The server will still apply that operation, so the user would see it vanish and come back.
      - text: It compares their timestamps, and keeps the later one.
        note: That would throw away one device's {edit}, and both have to take effect.
    hint: How does the device end up matching the server?
    because: The device applies the other operation first, and adjusts its own to follow it. That's the server's order, so the device and the server get the same result.

  # Only for interviews that have stopped at it.
  - id: version-retries
    ask: Say {editors} devices save at once, all based on the same version. Each one that's refused merges and tries again right away. In the worst case, how many saves are refused in total?
    number: editors * (editors - 1) / 2
    hint: Only one gets through in each round.
    because: Only one save wins each round, so {editors - 1} are refused, then {editors - 2}, and so on, which adds up to {answer}.

  - id: after-conflict
    ask: A save is refused, because another device saved first. The client library fetches the new version number, and resends the same contents with it. What have you built?
    right: Last write wins, with one more round trip.
    wrong:
      - text: Optimistic concurrency control, as it's meant to work.
        note: Optimistic concurrency redoes the change on the new contents. This library ignores them.
      - text: A livelock, in which neither device can ever save.
        note: The second attempt does succeed, and overwrites the other change.
      - text: An idempotent retry, which leaves the data as it was.
        note: "The data does change: these contents replace what the other device saved."
    hint: What happened to the other device's {edit}?
    because: The library overwrites the other device's change, as if there were no version check. It should merge the two first.

  - id: three-way
    ask: Your copy has an entry that the server's copy lacks. To merge, you have to know whether you added it or they removed it. What tells you?
    right: The common ancestor, which is the version that both copies started from.
    wrong:
      - text: The modification times of the two copies.
        note: The times say which copy was saved later, but not what each side changed.
      - text: A Merkle tree over each of the two copies.
        note: A Merkle tree finds where the copies differ, which you already know.
      - text: The sizes of the two copies' entry lists.
        note: Your list is longer whether you added the entry or they removed it.
    hint: What else could you compare the two copies with?
    because: If the starting version has the entry, the other side removed it, and otherwise you added it. That's a three-way merge.

  # Only for interviews that have stopped at it.
  - id: tombstones
    ask: Over its life, a {document} has had 5,000 elements added, and 90% of them removed. Say it's a sequence CRDT with no garbage collection, and each element that it has to remember takes 20 bytes of metadata. How many KB of metadata is that?
    number: 5000 * 20 / 1000
    unit: KB
    hint: What if an offline device mentions a removed element?
    because: The CRDT keeps a marker, called a tombstone, for each removed element, since another device may still refer to it. So all 5,000 count, which is {answer} KB.

  - id: remove-add
    ask: Your CRDT is an observed-remove set. One device removes an element, while another adds that same element again. What's the result after they sync?
    right: The element stays in the set, because the removal covers only the additions that its device had seen.
    wrong:
      - text: It's gone. A tombstone takes precedence over a concurrent addition of it.
        note: That's the rule of another CRDT, the two-phase set, in which a removed element can never come back.
      - text: It depends on which of the two has the later timestamp.
        note: An observed-remove set doesn't use timestamps.
      - text: It depends on which change reaches the server first.
        note: A CRDT has to give the same result in whichever order the changes arrive.
    hint: Each addition has its own unique tag.
    because: Each addition gets a unique tag, and a removal deletes only the tags that its device has seen. The new tag isn't among them.

  - id: crdt-rule
    ask: You merge with a CRDT, and a {document} may never exceed a fixed size. Each device checks that before each {edit}. Does the rule hold?
    right: No. Two changes that are each valid can merge into a state that breaks the invariant.
    wrong:
      - text: Yes. Strong eventual consistency preserves what each replica has checked.
        note: Strong eventual consistency promises the same state everywhere, but not a valid one.
      - text: Yes, provided that changes are delivered in causal order.
        note: Two devices can each add something before hearing from the other, and causal order doesn't prevent that.
      - text: No. The replicas can diverge once the limit is reached.
        note: The replicas still converge, on a state that's too large.
    hint: Each device has room for one more, and each adds one.
    because: Each device sees room for its own change, and the merge keeps both, so together they exceed the size.

  # Only for interviews that have stopped at it.
  - id: log-replay
    ask: Suppose you keep each {edit} of a {document}, {editors * 5000} so far, with a snapshot after every {editors * 50}. How many does a load replay on average?
    number: editors * 25
    hint: A load starts from the latest snapshot.
    because: A load replays only what came after the latest snapshot. On average, that's half of the {editors * 50} between snapshots, or {answer}.

  - id: local-durable
    ask: A user changes the {document} offline, and the app is killed. What has to be true for that {edit} to count exactly once?
    right: The app saved the change on the device's disk, together with a unique ID, before showing it as done.
    wrong:
      - text: It was on the device's disk, and gets its ID when sent.
        note: If the app sends it again after a restart, it gets another ID and counts twice.
      - text: The app sends what's pending when it's closed.
        note: The app is offline, and is killed without warning.
      - text: The server keeps that device's session open.
        note: The device was offline, so the server's session knows nothing about the change.
    hint: The app may send the change again after a restart.
    because: The disk keeps the change from being lost, and the stored ID lets the server recognize it if it's sent twice.

  - id: diverged
    ask: A merge bug leaves two devices with different contents at the same version. How would you notice?
    right: Compare a hash of the contents that each has at that version.
    wrong:
      - text: Compare the version vectors of the two devices.
        note: Both devices have seen the same changes, so their version vectors match.
      - text: Look for gaps in the numbers of their changes.
        note: Both devices have every change, so there are no gaps.
      - text: Alert on the rate of saves that the server refuses.
        note: The server accepted every save, so that alert stays quiet.
    hint: Neither device sees an error.
    because: The versions match, so only the contents can reveal the bug, and a hash is a cheap way to compare them.

references:
  - title: "ProseMirror Guide: Collaborative editing, on a central order and rebasing"
    url: https://prosemirror.net/docs/guide/#collab
