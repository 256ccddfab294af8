questions:
  - id: what-the-bank-loses
    kind: number
    difficulty: beginner
    prompt: |
      An account has 100. Five requests withdraw 30 each, at the same time and at read committed. Each reads the balance, sees that there is enough, writes what is left, and pays out. All five read before the first one commits. How much does the bank lose, counting what the customer can still withdraw afterward?
    answer: 120
    tolerance: 0
    mistakes:
      - answer: "50"
        why: That's 150 paid out, less the 100 that were there. But the account isn't empty.
      - answer: "150"
        why: That's what the bank has paid out. 100 of it belonged to the customer.
      - answer: "70"
        why: That's what the account still shows.
    solution: |
      Each request reads 100 and writes 70, so the account ends at 70. The bank has paid out 150, and the customer can still get 70. That makes 220 from an account with 100, and a loss of 120.
    references: ["Warszawski and Bailis 2017, section 1"]
  - id: read-again-then-write
    kind: choice
    difficulty: intermediate
    prompt: |
      A row has `x = 1`. Transaction A runs in PostgreSQL, at repeatable read:

      ```text
      A: SELECT x                  -- 1
      B: UPDATE … SET x = 2, COMMIT
      A: SELECT x                  -- ?
      A: UPDATE … SET x = x + 1    -- ?
      ```

      What does A's second `SELECT` return, and what happens to its `UPDATE`?
    options:
      - text: It reads 2, and the update makes it 3.
        note: That's read committed, where each statement sees the latest commits.
      - text: It reads 1, and the update makes it 3.
        note: That's repeatable read in MySQL. There, the snapshot is only for reading, and writes change the latest version.
      - text: It reads 1, and the update fails.
        right: true
        note: A reads from its snapshot, and can't write a row that has changed since.
      - text: It reads 2, and the update fails.
        note: If A could see B's write, there would be no reason to refuse.
    solution: |
      The snapshot was taken with A's first statement, so A keeps reading 1. B has changed the row since then, and if A wrote it now, it would overwrite a version that it hasn't seen. PostgreSQL rolls A back with "could not serialize access due to concurrent update".
    references: ["PostgreSQL documentation, Repeatable Read Isolation Level"]
  - id: refused-by-a-snapshot
    kind: choice
    difficulty: intermediate
    prompt: |
      Two transactions run at the same time, with snapshot isolation. In which case is one of them aborted?
    options:
      - text: Both read x and y. One writes x, and the other writes y.
        note: That's write skew. They have written different rows, so both commit.
      - text: One reads x and y. The other writes both and commits in between.
        note: The reader has a snapshot and sees both as they were. It has written nothing, so there is nothing to refuse.
      - text: Both look for bookings of a room, find none, and add one each.
        note: That's a phantom. Each adds a row of its own, so both commit.
      - text: Both write x, without having read anything.
        right: true
        note: The second one would write a row that has changed since its snapshot.
    solution: |
      Snapshot isolation compares what transactions have *written*. What they have read doesn't matter. So it refuses two blind writes of the same row, which could have run in either order, and lets write skew through, for which there is no order.
    references: ["Berenson et al. 1995"]
  - id: attempts-at-a-counter
    kind: number
    difficulty: intermediate
    prompt: |
      20 clients record a visit at the same moment. Each transaction reads the counter and writes one more, with snapshot isolation. Those that are aborted all retry at the same moment. How many transactions does it take until every visit is counted?
    answer: 210
    unit: transactions
    tolerance: 0
    mistakes:
      - answer: "20"
        why: That would be right if no transaction were aborted.
      - answer: "400"
        why: Not everybody begins in every round. Each round, one client is done.
      - answer: "190"
        why: That's how many are aborted. The 20 successful ones count, too.
    solution: |
      In each round, the first committer wins, and all others have to retry. That makes 20 + 19 + … + 1 = 210 transactions for 20 visits, of which 190 were for nothing.

      Backoff with jitter helps a little. `UPDATE … SET visits = visits + 1` at read committed helps a lot: the clients wait for each other at the row, and 20 transactions are enough.
  - id: voucher-at-read-committed
    kind: choice
    difficulty: intermediate
    prompt: |
      A shop runs PostgreSQL at read committed. An order looks for the voucher's number in the table `uses`, and adds a row if it finds none. Attackers use a voucher for ten orders at once. Which change stops them?
    options:
      - text: The order looks with `SELECT … FOR UPDATE`.
        note: That locks the rows that it finds. It finds none.
      - text: The table gets a unique index on the voucher's number.
        right: true
        note: Of two rows with the same number, the second is refused, whatever the orders have read before.
      - text: All orders run at repeatable read, and retry on a serialization failure.
        note: Each order adds a row of its own, so none of them writes a row that has changed.
      - text: The order looks again, right before it commits.
        note: It can't see the rows of orders that haven't committed, and neither can they see its own.
    solution: |
      This is write skew through a phantom: each order relies on a row *not* being there. You can't lock those, and a snapshot doesn't show them. A unique index makes the database check at the moment when it writes.

      Serializable would also do, if every order runs at this level. Or lock something that exists, such as the voucher itself in another table.
    references: ["Warszawski and Bailis 2017, section 4.2.6"]
  - id: read-then-put
    kind: choice
    difficulty: intermediate
    prompt: |
      A Lambda function reads a shopping cart from DynamoDB with `GetItem`, adds a product, and writes the cart with `PutItem`. When two calls overlap, a product is sometimes missing. What do you change?
    options:
      - text: The write gets a condition on the version that was read.
        right: true
        note: If somebody else got there first, the condition fails, and the function tries again with the new cart.
      - text: The read becomes a strongly consistent one.
        note: Then both read the latest cart, and both still write what they have computed from it.
      - text: The write goes through `TransactWriteItems`, which is all or nothing.
        note: A single write already is. The read is still outside, since no DynamoDB transaction both reads and writes.
      - text: The read goes through `TransactGetItems`.
        note: It keeps you from seeing half of somebody's transaction. It doesn't hold anything until your write.
    solution: |
      This is a lost update. DynamoDB has no transaction that stays open while you think, so it can't know that the write depends on the read. You have to tell it, with optimistic locking: put `version = :read` into the condition, and increment the version in the new cart.

      If each product in a cart is an item of its own, nobody has to read the cart to add one.
    references: ["DynamoDB Developer Guide, “Amazon DynamoDB transactions: How it works”"]
  - id: move-to-mysql
    kind: short-answer
    difficulty: advanced
    prompt: |
      An accounting application has run on PostgreSQL for years, with every transaction at repeatable read and a loop that retries every serialization failure. It moves to MySQL. A colleague says: "MySQL's default is repeatable read as well, so there's nothing to do." What can go wrong, and what do you check?
    rubric:
      - At repeatable read, PostgreSQL refuses to write a row that has changed since the snapshot, and InnoDB doesn't.
      - Transactions that read a value, compute, and write it back can lose updates in MySQL.
      - The errors that the loop waits for no longer come, so nothing shows that updates get lost.
      - Names a remedy, such as SELECT … FOR UPDATE, arithmetic within the UPDATE, a version column in the condition, or serializable.
    solution: |
      The level has the same name and does less. In InnoDB, the snapshot is only for reading, and a write changes the latest version of the row, seen or unseen. In PostgreSQL, the application relied on a serialization failure. In MySQL, there is none, and the later write wins.

      Look for transactions that read a value and write something computed from it. Have them read with `SELECT … FOR UPDATE`, do the arithmetic in the `UPDATE`, or put a version into its condition. Then run two of each at the same time, as a test: one that fails in MySQL today.
    references: ["Warszawski and Bailis 2017, section 4.2.4", "MySQL 8.4 Reference Manual, section 17.7.2.3"]
  - id: rooms-without-overlap
    kind: design
    difficulty: advanced
    prompt: |
      You are building a system to book the 2,000 meeting rooms of a company, on PostgreSQL. A booking has a room, a start and an end, and two bookings of a room must never overlap. On Monday at nine, there are 50 bookings a second, many of them for the same few rooms. Users get an email when a room is theirs. How do you keep two bookings from overlapping?
    rubric:
      - Sees that checking for overlaps and then adding a row isn't safe at read committed or with a snapshot, because the row that matters isn't there yet.
      - Chooses a mechanism that works, such as an exclusion constraint on room and time, a lock on the room's row, or serializable transactions.
      - Says what it costs under load, such as waiting for the lock of a popular room, or serialization failures that have to be retried.
      - Retries an aborted transaction from its first read, a limited number of times and with backoff, and tells a user when the room is taken.
      - Sends the email only after the commit.
      - Tests it with overlapping bookings at the same time, not one after the other.
    solution: |
      Two users look for overlapping bookings, find none, and add one each. They have written different rows, so neither read committed nor repeatable read refuses anybody.

      The rule belongs in the database. PostgreSQL has exclusion constraints: `EXCLUDE USING gist (room WITH =, during WITH &&)` refuses a row whose time overlaps with that of another one for the same room. It holds for every program that ever writes to this table, whatever its isolation level. PostgreSQL needs the extension `btree_gist` for it. A range leaves out its end by default, so one meeting can begin at ten when another ends at ten.

      A lock works, too: `SELECT … FROM rooms WHERE id = 12 FOR UPDATE`, then check, then add. Bookings of one room wait for each other, and those of other rooms don't. At 50 a second and a few milliseconds each, that's fine. Serializable transactions need no extra thought about locks. But they are aborted most often when it's busiest, and every transaction has to take part.

      If the constraint refuses a booking, the room is taken, so say that, and offer another one. If the database aborted the transaction because of a deadlock or a conflict, retry it from the check. The email goes out after the commit, for example from a transactional outbox.
    references: ["PostgreSQL documentation, “Constraints”"]

  - id: last-seat-in-a-transaction
    kind: flow
    difficulty: beginner
    title: Two fans, one seat
    problem: Double booking
    prompt: |
      A ticket shop has wrapped its booking in a transaction at read committed, the default in Postgres.
    drawing: |
      flowchart LR
        users[Users] --> api[Booking service] --> db[(Postgres)]
    effect:
      records:
        - { name: seat, rule: one holder, example: seat 1 }
      faults: [race]
      plain:
        operations:
          book: Ana and Ben both want the last seat. Store the buyer as its holder, or refuse.
        must:
          - At most one booking succeeds.
          - The seat has a holder exactly if a booking succeeded.
      given: |
        table seat (id primary key, holder)
        insert into seat values (1, null)
        book x2:
        finally: succeeded(book) <= 1 else "Ana and Ben both hold seat 1."
        finally: count(seat where holder is not null) = succeeded(book) else "The seat's row doesn't match what the buyers were told."
    broken: |
      book:
        begin
        select holder from seat where id = 1
        if holder is not null return 409
        update seat set holder = :user where id = 1
        commit
        return 201
    hints:
      break: "A plain select takes no lock, even in a transaction."
      fix: "Make the second buyer wait before it reads, or let the update test the holder itself."
    steps: |
      book:
        begin
        select holder from seat where id = 1 for update
        if holder is not null return 409
        update seat set holder = :user where id = 1
        commit
        return 201
    solution: |
      At read committed, a plain read takes no lock. Both transactions see a free seat, and the second write only waits for the first commit before it overwrites the row. A transaction makes writes atomic, but it doesn't protect a **check-then-act**.

      `SELECT … FOR UPDATE` takes the row lock before the check. A conditional `UPDATE … WHERE holder IS NULL` does the same in one statement.

  - id: overdraft-by-write-skew
    kind: flow
    difficulty: advanced
    title: Two withdrawals at once
    problem: Lost update and write skew
    prompt: |
      A balance is the sum of an account's ledger entries. Each withdrawal sums them under snapshot isolation.
    drawing: |
      flowchart LR
        users[Users] --> api[Ledger service] --> db[(Postgres)]
    effect:
      records:
        - { name: balance, rule: limited stock, example: the last $80 }
      faults: [race]
      plain:
        operations:
          withdraw: Ana and Ben each withdraw the last $80. Add an entry, or refuse.
        must:
          - The balance doesn't end up negative.
          - It drops by $80 for each successful withdrawal.
      given: |
        table entry (amount)
        insert into entry values (80)
        withdraw x2:
        finally: sum(entry.amount) >= 0 else "Ana and Ben both get the last $80."
        finally: sum(entry.amount) = 80 - 80 * succeeded(withdraw) else "The ledger doesn't match the withdrawals."
    broken: |
      withdraw:
        begin repeatable read
        select sum(amount) as balance from entry
        if balance < 80 return 409
        insert into entry values (-80)
        commit
        return 200
    hints:
      break: "Each transaction sums its own snapshot, and two inserts never conflict."
      fix: "Which isolation level also notices what a transaction has read?"
    steps: |
      withdraw:
        begin serializable
        select sum(amount) as balance from entry
        if balance < 80 return 409
        insert into entry values (-80)
        commit
        return 200
    solution: |
      Snapshot isolation aborts a transaction only if another one changed the same row. These two insert different rows, so both commit. This is **write skew**. `FOR UPDATE` on the entries doesn't help, because the row that matters doesn't exist yet.

      Use serializable isolation, or give the transactions a row to conflict on: keep the balance in the account's row and update it conditionally.

  - id: bid-at-the-deadline
    kind: flow
    difficulty: advanced
    title: A bid at the deadline
    problem: Lost update and write skew
    prompt: |
      An auction ends while bids are still arriving. Bids use a conditional update.
    drawing: |
      flowchart LR
        users[Users] --> api[Bidding service] --> db[(Postgres)]
        job[Closing job] --> db
    effect:
      records:
        - { name: bid, rule: highest wins, example: the top bid, closes: true }
      faults: [race]
      plain:
        operations:
          bid: Raises the top bid from 10 to 20 if the auction is open.
          close: Meanwhile, a job stores the winning amount in `result`.
        must:
          - The result is 20 if the bid was accepted, and otherwise 10.
      given: |
        table auction (id primary key, amount, status)
        insert into auction values (1, 10, 'open')
        table result (amount)
        bid:
          update auction set amount = 20 where id = 1 and amount < 20 and status = 'open'
          if rows = 0 return 409
        close on job:
        finally: result.amount = 10 + 10 * succeeded(bid) else "The announced result isn't the highest accepted bid."
    broken: |
      close:
        select amount from auction where id = 1
        update auction set status = 'closed' where id = 1
        insert into result values (:amount)
    hints:
      break: "The auction is still open after the closer has read the amount."
      fix: "Read the amount only once it can no longer change."
    steps: |
      close:
        update auction set status = 'closed' where id = 1
        select amount from auction where id = 1
        insert into result values (:amount)
    solution: |
      The job reads the top bid, a higher bid is accepted, and then the job closes the auction and announces what it read. The bids are safe against each other, but **the close is a second writer**.

      Close first and read afterward, or do both in one statement. Once the row says closed, no conditional update matches, so the value is final.

  - id: saleor-oversells
    kind: flow
    difficulty: beginner
    title: Saleor sells the last unit twice
    problem: Double booking
    prompt: |
      In 2016, a bug report showed that two checkouts at once could allocate more than Saleor had in stock. This is a simplified checkout.
    drawing: |
      flowchart LR
        users[Users] --> api[Shop service] --> db[(Postgres)]
    effect:
      faults: [race]
      plain:
        operations:
          checkout: Two buyers want the last unit. Add an allocation, or refuse.
        must:
          - There is at most one allocation.
          - Allocations and successful checkouts are equal in number.
      given: |
        table stock (id primary key, quantity)
        insert into stock values (1, 1)
        table allocation (buyer)
        checkout x2:
        finally: count(allocation) <= 1 else "The last unit is allocated twice."
        finally: count(allocation) = succeeded(checkout) else "The allocations don't match the checkouts."
    broken: |
      checkout:
        begin
        select quantity from stock where id = 1
        select count(*) as allocated from allocation
        if allocated >= quantity return 409
        insert into allocation values (:user)
        commit
        return 201
    hints:
      break: "A checkout can't count an allocation that isn't committed yet."
      fix: "You can't lock an allocation that doesn't exist. Which row do all checkouts have in common?"
    steps: |
      checkout:
        begin
        select quantity from stock where id = 1 for update
        select count(*) as allocated from allocation
        if allocated >= quantity return 409
        insert into allocation values (:user)
        commit
        return 201
    solution: |
      Both checkouts count the allocations before either has added one. Lock the stock's row before counting. The second checkout then waits, and at read committed, its count includes the first one's row.
    references: ["https://github.com/saleor/saleor/issues/543", "https://github.com/saleor/saleor/pull/6897"]

  - id: calcom-double-booking
    kind: flow
    difficulty: intermediate
    title: Cal.com books a slot twice
    problem: Double booking
    prompt: |
      Cal.com's users reported two bookings for one slot. This simplified version even locks the bookings that it finds in the slot.
    drawing: |
      flowchart LR
        users[Users] --> api[Booking service] --> db[(Postgres)]
    effect:
      faults: [race]
      plain:
        operations:
          book: Two guests want the same slot. Add a booking, or refuse.
        must:
          - At most one booking is stored.
          - Stored bookings and successful requests are equal in number.
      given: |
        table booking (host, slot, guest)
        book x2:
        finally: count(booking) <= 1 else "The host has two bookings in one slot."
        finally: count(booking) = succeeded(book) else "The bookings don't match what the guests were told."
    broken: |
      book:
        begin
        select guest from booking where host = 1 and slot = 9 for update
        if found return 409
        insert into booking values (1, 9, :user)
        commit
        return 201
    hints:
      break: "Watch the table: which row does `for update` lock while the slot is free?"
      fix: "Let the database refuse the second row. You can add a constraint with `alter table`."
    steps: |
      alter table booking add unique (host, slot)
      book:
        insert into booking values (1, 9, :user)
        if duplicate return 409
        return 201
    solution: |
      A free slot has no row, so `FOR UPDATE` locks nothing in Postgres. The other request's row is a **phantom**. A unique constraint makes the second insert wait for the first, and then fail.
    references: ["https://github.com/calcom/cal.diy/issues/13397"]

  - id: saleor-bulk-deadlock
    kind: flow
    difficulty: advanced
    title: Saleor's bulk updates deadlock
    problem: Locks and leases
    prompt: |
      Saleor's bulk updates ran into deadlocks. Here, a single statement changes two rows.
    drawing: |
      flowchart LR
        users[Users] --> api[Shop service] --> db[(Postgres)]
    effect:
      faults: [race]
      plain:
        operations:
          add: Two requests each add 1 to the quantity of both rows.
        must:
          - Both succeed, and the quantities end at 2.
          - A reader never sees the two quantities differ.
      given: |
        table line (id primary key, quantity)
        insert into line values (1, 0), (2, 0)
        add x2:
        finally: succeeded(add) = 2 and line.quantity = 2 else "An update is missing."
        always: min(line.quantity) = max(line.quantity) else "A reader can see half of an update."
    broken: |
      add:
        update line set quantity = quantity + 1
        return 200
    hints:
      break: "One statement locks its rows one by one, and not always in the same order."
      fix: "Take all locks first, in an order that every request agrees on."
    steps: |
      add:
        begin
        select id from line order by id for update
        update line set quantity = quantity + 1
        commit
        return 200
    solution: |
      A statement locks its rows one at a time, in whatever order the query plan finds them. Each request can get one row and wait for the other, and then Postgres aborts one of them. Take the locks first, **in a fixed order**.
    references: ["https://github.com/saleor/saleor/pull/10696"]

  - id: lago-lost-credit
    kind: flow
    difficulty: beginner
    title: Lago loses a wallet credit
    problem: Lost update and write skew
    prompt: |
      In Lago, two jobs could change one wallet at the same time. This is a simplified version.
    drawing: |
      flowchart LR
        users[Users] --> api[Billing service] --> db[(Postgres)]
    effect:
      faults: [race]
      plain:
        operations:
          credit: Two jobs add 10 and 20 to an empty wallet.
        must:
          - The balance ends at 30.
      given: |
        table wallet (id primary key, balance)
        insert into wallet values (1, 0)
        credit(amount = 10 | 20):
        finally: wallet.balance = 30 else "A paid credit is missing from the balance."
    broken: |
      credit:
        select balance from wallet where id = 1
        update wallet set balance = :balance + :amount where id = 1
    hints:
      break: "Each job computes the new balance from the one that it has read."
      fix: "Let the database do the addition, or write only if the row is unchanged."
    steps: |
      alter table wallet add version default 0
      credit:
        select balance, version from wallet where id = 1
        update wallet set balance = :balance + :amount, version = version + 1 where id = 1 and version = :version
        if rows = 0 retry
    solution: |
      Both jobs start from the same balance, and the second write erases the first. That is a **lost update**. With **optimistic locking**, a job's write fails if the wallet's version has changed, and the job reads again. `balance = balance + :amount` works too.
    references: ["https://github.com/getlago/lago-api/pull/2664"]
