title: Booking several nights
topic: isolation
defaults:
  lockMs: 5
  days: 500
vary:
  lockMs: [4, 10]
  days: [365, 730]
opening: Two guests want the last room of a type, for stays that overlap on one night. Each needs ten minutes to pay. How do you store availability, so that no night is oversold?
hint: A stay needs all of its nights or none. Which row do the two bookings both have to change?

approaches:
  - id: conditional
    name: A conditional update of each night
    says: I keep a booked count for each room type and night. One transaction raises each night's count if a room is left, and saves a hold that expires.
    when: This is the default. Bookings conflict only when they share a night. A job has to release expired holds.
    probes: [partial, rows, expiry, throughput, lock-order, release-twice]

  - id: locking
    name: Locking or versioning the nights
    says: I read the rows for the stay's nights with a lock or a version, check them in my code, and commit them with a hold that expires.
    when: Right when the rules are too complex for one condition. Popular nights see more waits or retries.
    probes: [lock-order, throughput, expiry, rows, release-twice]

  - id: count
    name: Counting overlapping bookings
    says: In one transaction with snapshot isolation, I count the bookings that overlap the stay, and insert mine if a room is left.
    exposedBy: Both guests count the bookings before either has inserted one. Which transaction fails?
    unfit: Both transactions count the same bookings, and each inserts a different row, so both commit and the night is oversold. That's write skew.

probes:
  - id: partial
    ask: One UPDATE raises the booked count for a stay's three nights, on the condition that each night has a room left. It reports two changed rows. What now?
    right: I roll back, because one of the nights is full.
    wrong:
      - text: Nothing, because the database aborts it by itself.
        note: Changing fewer rows than you hoped isn't an error, so the database aborts nothing.
      - text: I commit, and retry the third night separately.
        note: The guest would then hold a stay with one night missing.
      - text: I run it again, as the third row was locked.
        note: An update waits for a lock. It doesn't skip the row.
    hint: Is a row that doesn't match an error?
    because: The UPDATE skipped the full night without an error. So your code has to count the changed rows, and roll back if a night is missing.

  - id: rows
    ask: There are 200,000 hotels with five room types of 20 rooms each, bookable for {days} days. At 100 bytes a row, how many GB is the inventory?
    number: days / 10
    unit: GB
    hint: Guests book a type, not a particular room.
    because: One row for each room type and night makes {answer} GB, which fits in one database. If you shard, do it by hotel, so that a booking touches one shard.

  - id: expiry
    ask: A guest presses Pay a second before a job expires their hold on a room. The charge takes five seconds. How do you keep them from paying for a released room?
    right: Before charging, move the hold from "held" to "paying" with a conditional update.
    wrong:
      - text: Check the deadline right before calling the provider.
        note: The deadline can pass while the charge is running.
      - text: Run the expiry job ten seconds behind the deadline.
        note: A slow charge can take more than ten seconds, and the job then releases the room anyway.
      - text: Confirm the booking whenever a charge succeeds.
        note: Another guest may have the room by then.
    hint: The payment and the job both want to change the same hold.
    because: Once the hold is in the paying state, the expiry job leaves it alone. That state needs its own deadline, in case the charge never returns.

  - id: throughput
    ask: Every stay at a festival hotel includes Saturday night. A booking holds its locks for {lockMs} ms. How many seconds do 3,000 simultaneous attempts on one room type take?
    number: 3 * lockMs
    unit: s
    hint: All of these bookings need the row for Saturday night.
    because: The attempts take turns on Saturday's row, for {answer} seconds. Once that night is sold out, refuse them before they lock anything.

  - id: lock-order
    ask: Two bookings that lock some of the same nights sometimes deadlock. What prevents that?
    right: Every transaction locks its nights in date order.
    wrong:
      - text: Locking only the first night of each stay.
        note: Two stays can overlap without sharing their first night, so both could book the last room.
      - text: Running the bookings at the serializable level.
        note: Serializable transactions still take the same row locks, and can deadlock on them.
      - text: Committing each of the nights by itself.
        note: A crash would then leave only part of a stay booked.
    hint: Each has locked a night that the other wants.
    because: Both bookings then go for their earliest shared night first, so the loser waits without holding any night that the winner needs.

  - id: release-twice
    ask: A job releases an overdue hold by lowering each night's count of booked rooms. It crashes before it marks the hold as expired. What happens after its restart?
    right: The job lowers the counts a second time, so the hotel can be oversold.
    wrong:
      - text: It skips that hold, so the room stays blocked for good.
        note: The hold was never marked, so the job finds it overdue again.
      - text: It repeats an idempotent step, and all is well.
        note: "\"Subtract one\" isn't idempotent, so repeating it frees a room that another guest has."
      - text: It fails on the check that counts aren't negative.
        note: Other bookings keep the counts above zero, so that check passes.
    hint: What does the job see after its restart?
    because: The hold still looks overdue, so the job releases its rooms a second time. Mark the hold and lower the counts in one transaction.

references:
  - title: "PostgreSQL documentation: Transaction Isolation, on conditional updates at read committed"
    url: https://www.postgresql.org/docs/15/transaction-iso.html
  - title: "PostgreSQL documentation: Explicit Locking, on row locks and deadlocks"
    url: https://www.postgresql.org/docs/15/explicit-locking.html
