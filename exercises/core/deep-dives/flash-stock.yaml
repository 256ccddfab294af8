title: Selling from one hot counter
topic: counting-at-scale
defaults:
  rowLimit: 500
  lagMs: 200
vary:
  rowLimit: [250, 400]
  lagMs: [50, 400]
opening: Each second, 8,300 buyers try to reserve a console, and the stock is one number. Say a database row takes {rowLimit} updates a second. How do you keep up, and never sell more than you have?
hint: You can split the number, move it somewhere faster, or let fewer buyers reach it.

approaches:
  - id: buckets
    name: Stock in several rows
    says: I split the stock over many rows. Each request picks one, and decrements it on the condition that it's above zero.
    when: This is the default when units are interchangeable. There's one source of truth, but near the end most rows are empty, so a request may have to try several.
    probes: [rows, empty-bucket, retry, sold-out, one-each]

  - id: redis
    name: An atomic counter in Redis
    says: A Redis script checks and decrements the stock atomically. If that succeeds, I reserve a unit in the database, and then confirm.
    when: The most common design. Buyers that Redis turns away never reach the database. A failover can lose decrements, so the database remains the source of truth.
    probes: [forgotten, leaked, retry, sell-out, sold-out]

  - id: waiting-room
    name: A waiting room
    says: Buyers wait in line, and I admit them at a rate that the row can take. Each request then runs a conditional decrement.
    when: Right when fairness matters and buyers accept a wait. It's another system to run.
    probes: [sell-out, retry, sold-out, line-polls, line-tabs, rows]

  - id: combine
    name: Pre-aggregation
    says: Each server confirms reservations against its cached count, adds them up in memory, and flushes the sum every two seconds.
    exposedBy: A hundred consoles are left. How many can your servers confirm before the next flush?
    unfit: In those two seconds, the servers confirm 16,600 reservations without seeing each other's. Near the end, they sell more than you have.

  - id: optimistic
    name: Optimistic locking
    says: Each request reads the stock with its version, and writes it back if the version is unchanged. Otherwise it retries with backoff.
    exposedBy: All buyers of one second read the same version. How many of them succeed?
    unfit: The row still takes only {rowLimit} updates a second. Nearly all of the 8,300 find that the version has changed, and their retries add to the load.

  - id: one-row
    name: A conditional update of one row
    says: Each request decrements the stock row in one atomic update, if it's above zero. I shard the database to take the load.
    exposedBy: On which shard do those 8,300 updates a second land?
    unfit: It never oversells, but the stock is still one row on one shard. That takes {rowLimit} updates a second, and the other buyers queue for its lock.

probes:
  - id: rows
    ask: Suppose all 8,300 attempts a second reach the database, and a row takes {rowLimit}. Over how many rows do you split the stock to keep each at half its limit?
    number: 8300 / rowLimit * 2
    hint: How many updates a second may one row get?
    because: Each row may get {rowLimit / 2} updates a second, so 8,300 need about {answer} rows.

  - id: empty-bucket
    ask: The stock is split over many rows, called buckets. Near the end, a buyer picks one that's empty. What now?
    right: Try other buckets, and skip the empty one for a short while.
    wrong:
      - text: Tell the buyer that the consoles are sold out.
        note: Other buckets may still have consoles.
      - text: Let it go negative if the sum is still positive.
        note: Many buyers can see the same positive sum at once, and together oversell.
      - text: Lock all buckets, and spread the rest evenly again.
        note: Thousands of requests a second would queue for those locks.
    hint: What does one empty bucket say about the rest?
    because: Buckets run out at different times, so another one may still have stock. Remember an empty one only briefly, because expired reservations refill it.

  - id: forgotten
    ask: Redis grants 8,300 reservations a second, and its replica is {lagMs} ms behind. It fails over, which takes 10 seconds. How many consoles does it hand out a second time?
    number: 8.3 * lagMs
    hint: Which decrements does the replica lack?
    because: The replica never got the last {lagMs} ms of reservations, so it hands those {answer} consoles out again.

  - id: leaked
    ask: A server's script decrements the stock in Redis, and the server crashes before it writes the reservation to the database. How does that console get back on sale?
    right: The script also records a hold, and a reconciliation job releases holds that have no reservation in the database.
    wrong:
      - text: The server increments the counter in its error handler.
        note: A server that crashes doesn't run its error handler.
      - text: Redis rolls the script back when the connection is closed.
        note: The script has finished, and Redis has no rollback.
      - text: The counter has a TTL, which undoes the decrement.
        note: A TTL would delete the whole counter, not undo one decrement.
    hint: What records who took that console?
    because: If the script records each hold along with the decrement, a job can find holds that never became reservations, and put those consoles back.

  - id: retry
    ask: A buyer's reservation succeeds, but the response is lost, and their app retries. What keeps them from taking two consoles?
    right: A unique constraint on the buyer's ID, in the same transaction that decrements the stock.
    wrong:
      - text: The condition that the stock has to be above zero.
        note: The stock is above zero for the retry too, so it takes a second console.
      - text: A lookup of their reservations on a replica beforehand.
        note: The replica may not have the first reservation yet.
      - text: A rate limit of one request a second for each buyer.
        note: The retry comes a few seconds later, so it passes that limit.
    hint: How can the write tell that this buyer already has a console?
    because: The database refuses a second reservation for the same buyer, and rolls back its change to the stock too.

  - id: sell-out
    ask: Suppose the database confirms {rowLimit * 0.8} reservations a second. There are 50,000 consoles and 500,000 buyers. After how many seconds is the last console reserved?
    number: 50000 / (rowLimit * 0.8)
    unit: s
    hint: Only the buyers who get a console need a write.
    because: Only the 50,000 winners need a reservation, and at {rowLimit * 0.8} a second, that takes {answer} seconds.

  - id: one-each
    ask: Each customer may buy one console. A reseller sends ten orders from one account at once, and they pick different buckets. What stops nine of them?
    right: A unique constraint on the customer's ID, in the same transaction as the reservation.
    wrong:
      - { text: A query for the customer's earlier orders before each reservation., note: "All ten run that query before any has committed." }
      - { text: The row lock that each reservation takes on its bucket., note: "They lock ten different rows." }
      - { text: An idempotency key that the app sends along with each order., note: "The reseller sends ten different keys." }
    hint: Which row do all ten have to write?
    because: The ten orders lock different buckets, so they don't conflict there. They do conflict on the customer's ID, so only one commits. That ID isn't a hot key, since each customer has their own.

  # Only for interviews that have stopped at it.
  - id: tries
    ask: In another sale, the stock is split into {rowLimit / 10} buckets, and only 2 still have any. A request keeps picking at random, and remembers nothing. How many tries does it take on average?
    number: rowLimit / 20
    hint: What's the chance that one try picks a bucket with stock?
    because: One try in {answer} finds stock, so a request needs that many on average. The database's load multiplies just as the stock runs out.

  - id: sold-out
    ask: All consoles are reserved, and 450,000 people keep trying. One holder in five won't pay. How do you answer the crowd?
    right: Answer from a cached "sold out" flag with a short TTL, since stock can come back.
    wrong:
      - text: From a flag that's set for good when the stock hits zero.
        note: A fifth of the consoles will come back unpaid, and you'd still be saying "sold out".
      - text: With a locking read of the stock, since it has to be exact.
        note: All 450,000 people would wait in line for one row's lock.
      - text: With a fifth more reservations, to cover the dropouts.
        note: If more of them pay than you expect, you've sold consoles that you don't have.
    hint: Is a slightly outdated "sold out" harmful?
    because: A cached "sold out" flag keeps the crowd off the database. It expires quickly, so buyers can get the consoles that come back unpaid.

  - id: line-polls
    ask: Suppose all 500,000 buyers wait in line, and each one's page asks for its place every {rowLimit / 20} seconds. How many requests a second does the waiting room get?
    number: 500000 / (rowLimit / 20)
    unit: /s
    hint: Every buyer asks once in each interval.
    because: That's {answer} a second, more than the sale itself. So publish the last admitted place in line through a CDN, and let each page compare that with its own place.

  - id: line-tabs
    ask: A reseller opens 200 browser tabs, and gets 200 places in your line. What limits them best?
    right: One place in line for each verified account.
    wrong:
      - text: One place in line for each IP address.
        note: The reseller rents proxies, while real buyers behind one carrier's NAT share an address.
      - text: A cookie that marks a browser as already waiting.
        note: A private window or a script starts without that cookie.
      - text: A random order for all who arrive before noon.
        note: That removes the advantage of speed, but 200 tabs still get 200 chances.
    hint: Look for something that is expensive to get 200 of.
    because: Tabs, cookies and addresses are cheap to multiply. An account with a verified phone number or card isn't.

references:
  - title: "Redis documentation: Programmability, on atomic scripts"
    url: https://redis.io/docs/latest/develop/programmability/
  - title: "Redis documentation: Replication, on writes that a failover loses"
    url: https://redis.io/docs/latest/operate/oss_and_stack/management/replication/
