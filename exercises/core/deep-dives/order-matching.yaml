title: The matching engine
topic: event-sourcing
defaults:
  shares: 300
  snapshotMinutes: 10
vary:
  shares: [400, 600]
  snapshotMinutes: [20, 30]
opening: One stock symbol gets 5,000 orders a second, and they have to match by price and then by time. What does the matching, and how do you get exactly the same trades after a crash?
hint: Locks are too slow. What if only one thread ever touched a symbol's orders?

approaches:
  - id: standby
    name: A deterministic engine with a hot standby
    says: Orders go into a replicated log. One thread per symbol matches them in an in-memory order book, and a standby applies the same log.
    when: This is the default. It needs no locks, and failover is quick. The engine has to be strictly deterministic, and each symbol is limited to one core.
    probes: [book, sweep, determinism, replay, resent-trades, hot-symbol]

  - id: replay
    name: A deterministic engine with snapshots
    says: I log each order durably, and then match it in memory on one thread. After a crash, I load a snapshot and replay the log.
    when: Right when a short halt is acceptable. Nothing is lost, but trading stops during the replay.
    probes: [book, replay, determinism, sweep, resent-trades, hot-symbol]

  - id: database
    name: A transaction for each order
    says: Open orders are in a table indexed by price and time. A new order locks its symbol, takes the best-priced rows, and commits the trades.
    exposedBy: A commit takes about 2 ms. How many orders a second does one symbol get through?
    unfit: Orders take turns on that lock. At about 2 ms for each commit, you match 500 a second, not 5,000.

  - id: save-later
    name: Matching first, saving later
    says: One thread per symbol matches in memory and answers right away. A background writer then streams the trades to a database.
    exposedBy: The engine crashes just after it has confirmed a trade. Where is that trade?
    unfit: A crash loses the trades that weren't saved yet, although you've already confirmed them to the traders.

probes:
  - id: book
    ask: Most orders are canceled before they trade. Which structure makes both matching and canceling fast?
    right: A sorted tree of price levels, each with a linked list of its orders, plus a hash map from order ID to order.
    wrong:
      - text: A plain binary heap for each side, ordered by price and time.
        note: A heap can't look up an order by its ID, so a cancel has to search all of it.
      - text: A hash map from price to a queue, and a second map by order ID.
        note: When the best price's queue empties, a hash map can't find the next price.
      - text: One array for each side, kept sorted by binary insertion.
        note: Removing an order from the middle shifts the rest of the array.
    hint: A match needs the oldest order at the best price. A cancel names one order.
    because: The next order to trade is first in the best price's list. A cancellation finds its order in the map, and removes it from its list in constant time.

  - id: sweep
    ask: "Three sell orders rest in the book, oldest first: Ana's {shares} shares at $10.02, Ben's {shares} at $10.02, and Cleo's {shares / 2} at $10.01. A buy order for {shares * 1.75} arrives, with a limit of $10.02. How many shares does Ben sell?"
    number: shares / 4
    hint: Price goes first, and time breaks ties.
    because: Cleo is cheapest, so her {shares / 2} shares go first. Ana came before Ben and sells her {shares}, which leaves {answer} for him.

  - id: determinism
    ask: An auditor replays the log of orders through the same build, and gets different trades. What in the engine could cause that?
    right: The engine reads the system clock to expire resting orders.
    wrong:
      - text: The gateways' clocks disagreed on that day.
        note: The engine takes orders in the log's sequence, whatever the clocks said when they arrived.
      - text: The replay reads the log in much larger batches.
        note: The engine still applies the entries one by one, in the same order.
      - text: Two orders in the log have the same timestamp.
        note: The engine goes by their positions in the log, which are the same in every replay.
    hint: What does the engine read that isn't in the log?
    because: The clock shows a different time during the replay, so different orders expire. The engine has to take the time from the log.

  - id: replay
    ask: An engine gets 5,000 orders a second, and takes a snapshot every {snapshotMinutes} minutes. A fresh replica replays 200,000 a second. At worst, how many seconds does its replay take?
    number: snapshotMinutes * 60 * 5000 / 200000
    unit: s
    hint: The worst moment is just before the next snapshot.
    because: At worst, the replica replays {snapshotMinutes} minutes of orders, which takes {answer} seconds. Without a standby that's caught up, trading stops for that long.

  - id: resent-trades
    ask: The engine dies. Its successor recomputes the same trades, but doesn't know which were already published. What does it do?
    right: It publishes those trades again, with their original sequence numbers.
    wrong:
      - text: Publish only the trades of orders that arrive after the takeover.
        note: You'd lose the trades that were matched but never sent.
      - text: Resend them under fresh IDs that can't collide with the old engine's.
        note: A broker who already has a trade would take the fresh ID for a second one.
      - text: Cancel the doubtful trades, and match those orders again.
        note: Brokers have already acted on some of those trades.
    hint: How could a broker recognize a repeat?
    because: The old engine and its successor give each trade the same number, so brokers can recognize a repeat and ignore it.

  - id: hot-symbol
    ask: One thread matches all orders for a symbol, and is near its limit. How do you get headroom without changing who trades with whom?
    right: Move parsing, risk checks and I/O to other threads.
    wrong:
      - text: Split its book over two threads by broker ID.
        note: A buyer on one thread would then miss a cheaper seller on the other.
      - text: Run the bids on one thread and the asks on another.
        note: A new bid has to be matched against the asks, so each order would need both threads.
      - text: Let a pool of threads work on one lock-free book.
        note: Then whichever thread is faster trades first, even if its order came later.
    hint: Which part of the work really has to be serial?
    because: Only the matching has to run on one thread. Other threads can parse and check the orders beforehand, and publish the trades afterward.

references:
  - title: "exchange-core, a deterministic matching engine with a journal, snapshots and a pipeline"
    url: https://github.com/exchange-core/exchange-core
