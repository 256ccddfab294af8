title: Reserving across warehouses
topic: saga
defaults:
  rate: 1000
  stallSeconds: 60
vary:
  rate: [600, 1500]
  stallSeconds: [90, 120]
opening: An order has three products, whose stock is on different shards, and other orders want the same last units. How do you reserve all three or none, and never promise a unit twice?
hint: Each shard can decide for its own rows. What remembers the whole order if your server dies halfway?

approaches:
  - id: saga
    name: A saga of conditional updates
    says: I save the order as pending, and reserve each item with a conditional update. If one fails or the order stalls, a job releases the reserved items.
    when: This is the default. Locks are short, but a failing order briefly holds units that others could have bought.
    probes: [last-unit, overtaken, hot-row, cleanup-race, recount]

  - id: transaction
    name: A distributed transaction
    says: I use a database with transactions across shards, and commit the order together with a conditional update of each item's stock.
    when: Right when the store offers transactions across shards, and rows aren't hot. Locks are held across several round trips.
    probes: [last-unit, hot-row, recount, in-doubt]

  - id: handler
    name: Undoing in an error handler
    says: I decrement each item's stock in turn, and save the order at the end. If a step fails, my error handler adds the others back.
    exposedBy: Your server crashes after the second item. Who puts those units back?
    unfit: If your server crashes halfway, the handler never runs, and no saved order says which units you took. They stay reserved forever.

  - id: cached
    name: Confirming from the cache
    says: I check all three in the availability cache, confirm the order, and publish an event from which each shard lowers its stock.
    exposedBy: Two orders both see the last unit in the cache. What do you tell each customer?
    unfit: Two orders can both see the last unit in the cache, so you promise it to both customers.

probes:
  - id: last-unit
    ask: Two orders run the same conditional update on the last unit, in PostgreSQL at read committed. What happens to the second?
    right: It waits for the row lock, rechecks its condition against the new value, and updates no rows.
    wrong:
      - text: It succeeds too, since its snapshot still has the unit.
        note: That happens if you check with a separate SELECT, but this condition is in the update.
      - text: It's aborted with a serialization error to retry.
        note: PostgreSQL raises that error only at isolation levels stricter than read committed.
      - text: It deadlocks with the first, and one is aborted.
        note: A deadlock takes two locks, and these orders want the same one.
    hint: What does an update do when its row is locked?
    because: Once the first order commits, PostgreSQL checks the second one's condition again, and finds no unit left. Your code sees that no row changed, and tries another warehouse.

  # Only for interviews that have stopped at it.
  - id: stranded
    ask: Of {rate} orders a second, 5% stall after reserving two units. They're released after {stallSeconds} seconds. How many units are held for nothing at any time?
    number: rate * 0.1 * stallSeconds
    hint: Multiply the rate of stranded units by their wait.
    because: Stalled orders take {rate * 0.1} units a second and keep them for {stallSeconds} seconds, so {answer} units look sold to other customers.

  - id: overtaken
    ask: Your request to reserve a unit times out, so you send a release. The release reaches the stock's shard first. What should the shard do with it?
    right: The shard should store the release as a tombstone, so that it rejects the reservation if that arrives later.
    wrong:
      - text: Ignore it, and report that there's nothing to undo.
        note: The reservation then arrives, and nothing will ever release it.
      - text: Add the unit back now, so the two cancel out.
        note: If the reservation never arrives, you've added a unit that doesn't exist.
      - text: Fail it until the reservation has shown up.
        note: The reservation may have been lost, and you'd retry forever.
    hint: The reservation may be late, or lost.
    because: The shard remembers that this reservation was released, so the unit stays free whether the reservation arrives late or never.

  - id: hot-row
    ask: Suppose a transaction across shards holds a stock row's lock for {stallSeconds / 3} ms. A product is in five warehouses. At most how many orders a second can it take?
    number: 5000 / (stallSeconds / 3)
    unit: /s
    hint: Each warehouse's row takes one transaction at a time.
    because: Each warehouse's row takes one order at a time, so five allow about {answer} a second. A shorter lock would allow more.

  - id: cleanup-race
    ask: A cleanup job wants to release a stalled order's stock, just as a slow server is about to confirm that order. What does the job do first?
    right: It first cancels the order, with a conditional write that succeeds only if the order is still pending.
    wrong:
      - text: Release the stock, and then mark the order as canceled.
        note: The slow server can confirm the order after you've released its stock.
      - text: Check whether that server still sends heartbeats.
        note: A server that has gone silent can still wake up and confirm.
      - text: Read the order once more from the primary.
        note: The server can confirm the order right after that read.
    hint: Which write decides the order's fate?
    because: Canceling and confirming both require a pending order, so only one can succeed. The job releases the stock only if it was the cancellation that succeeded.

  - id: recount
    ask: A warehouse reports ten units on the shelf. You've reserved three that it hasn't heard of yet. How do you store the report?
    right: Store it as the on-hand count, and keep the reserved count in a separate field.
    wrong:
      - text: As the available units, since the shelf is the truth.
        note: Ten would then be available, and you'd sell the three reserved units again.
      - text: As the available units, if its timestamp is newer.
        note: The report is newer, but its ten still include the three reserved units, so you'd sell those again.
      - text: Not at all while any reservation is open.
        note: A popular product always has an open reservation, so you'd never update its stock.
    hint: The warehouse knows what's on the shelf, and you know what's reserved.
    because: The warehouse writes the units on hand, and you write the reserved ones, so neither overwrites the other. The difference, seven, is available.

  - id: in-doubt
    ask: In a two-phase commit, a shard has voted yes, and loses contact with the coordinator. What can it do with the locked stock row?
    right: It has to block and keep the row locked, since the transaction may still commit or abort.
    wrong:
      - text: Abort after a timeout, and free it for other orders.
        note: The other shards may already have committed, and the order would be missing this item.
      - text: Commit after a timeout, since it has voted yes.
        note: Another shard may have voted no, and then all of them have to abort.
      - text: Follow the votes of a majority of the shards.
        note: A majority of yes votes isn't enough, because a single no aborts the transaction.
    hint: What did the shard promise by preparing?
    because: By voting yes, the shard promised to follow the coordinator's decision, so it has to wait until that decision arrives. Replicating the coordinator keeps that wait short.

references:
  - title: "Azure Architecture Center: Saga pattern, on compensation, orchestration and the lack of isolation"
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/saga
  - title: "PostgreSQL documentation: Transaction Isolation, on conditional updates at read committed"
    url: https://www.postgresql.org/docs/15/transaction-iso.html
