title: The matching engine
topic: event-sourcing
defaults:
  shares: 300
  snapshotMinutes: 10
vary:
  shares: [400, 600]
  snapshotMinutes: [20, 30]
opening: One symbol gets 5,000 orders a second, and they have to match by price and then by time. What does the matching, and how do you get exactly the same trades after a crash?
hint: Locks are too slow at this rate. What if only one thread ever touched a symbol's order book?

approaches:
  - id: standby
    name: A deterministic engine with a hot standby
    says: Orders go into a replicated log. One thread per symbol matches them in an in-memory book, and a standby applies the same log.
    when: The default. It needs no locks, and failover is quick. The engine has to be strictly deterministic, and a symbol gets one core.
    probes: [book, sweep, determinism, replay, resent-trades, hot-symbol]

  - id: replay
    name: A deterministic engine with snapshots
    says: I log each order durably, and then match it in memory on one thread. After a crash, I load a snapshot and replay the log.
    when: Right when a short halt is acceptable. Nothing is lost, but trading stops during the replay.
    probes: [book, replay, determinism, sweep, resent-trades, hot-symbol]

  - id: database
    name: A transaction for each order
    says: The book is a table indexed by price and time. Each order locks its symbol, takes the best rows, and commits the trades.
    unfit: A commit holds that lock for about 2 ms. That's 500 orders a second, and this symbol gets 5,000.

  - id: save-later
    name: Matching first, saving later
    says: One thread per symbol matches in memory and answers right away. A background writer then streams the trades to a database.
    unfit: A crash forgets orders and trades that you've acknowledged, and brokers have already acted on them.

probes:
  - id: book
    ask: Most orders are canceled before they trade. Which structure makes both matching and canceling fast?
    right: Sorted price levels with linked lists, and a map by order ID.
    wrong:
      - text: A plain binary heap for each side, ordered by price and time.
        note: A cancel would have to search the whole heap.
      - text: A hash map from price to a queue, and a second map by order ID.
        note: When the best price's queue empties, a hash map can't find the next price.
      - text: One array for each side, kept sorted by binary insertion.
        note: Removing an order from the middle shifts the rest of the array.
    hint: A match needs the oldest order at the best price. A cancel names one order.
    because: The next order to trade is at the front of the best price's list. For a cancel, the map finds the order, and unlinking it takes constant time.

  - id: sweep
    ask: "Three sell orders rest in the book, oldest first: Ana's {shares} shares at $10.02, Ben's {shares} at $10.02, and Cleo's {shares / 2} at $10.01. A buy order for {shares * 1.75} arrives, with a limit of $10.02. How many shares does Ben sell?"
    number: shares / 4
    hint: Price goes first, and time breaks ties.
    because: Cleo has the best price and sells first. Ana came before Ben, which leaves {answer} shares for him.

  - id: determinism
    ask: An auditor replays the log through the same build, and gets different trades. Which of these could cause that?
    right: The engine reads the system clock to expire resting orders.
    wrong:
      - text: The gateways' clocks disagreed on that day.
        note: The log has already fixed the order, whatever the gateways' clocks said.
      - text: The replay reads the log in much larger batches.
        note: The engine still applies the entries one by one, in the same order.
      - text: Two orders in the log have the same timestamp.
        note: The two orders still have different sequence numbers in the log.
    hint: What does the engine read that isn't in the log?
    because: The replay reads a different time, so different orders expire. The time has to come from the log, like the orders, and so does anything random.

  - id: replay
    ask: An engine gets 5,000 orders a second, and takes a snapshot every {snapshotMinutes} minutes. A fresh replica replays 200,000 a second. At worst, how many seconds does its replay take?
    number: snapshotMinutes * 60 * 5000 / 200000
    unit: s
    hint: The worst moment is just before the next snapshot.
    because: The replay takes {answer} seconds. Without a standby that's already caught up, trading stops for that long.

  - id: resent-trades
    ask: The engine dies, and its successor doesn't know which trades were already published. What does it do?
    right: Resend them under their original sequence numbers.
    wrong:
      - text: Publish only the trades of orders that arrive after the takeover.
        note: You'd lose the trades that were matched but never sent.
      - text: Resend them under fresh IDs that can't collide with the old engine's.
        note: A broker would then book each of those trades twice.
      - text: Cancel the doubtful trades, and match those orders again.
        note: Brokers have already acted on some of those trades.
    hint: The old engine and its successor compute identical trades from the same log.
    because: Both engines give each trade the same number, so brokers can recognize a repeat and ignore it.

  - id: hot-symbol
    ask: One symbol's thread is close to its limit. How do you get headroom without changing who trades with whom?
    right: Move parsing, risk checks and I/O to other threads.
    wrong:
      - text: Split its book over two threads by broker ID.
        note: A buyer then misses a better price in the other half.
      - text: Run the bids on one thread and the asks on another.
        note: "Each order needs both sides: it matches against one, and may then join the other."
      - text: Let a pool of threads work on one lock-free book.
        note: Then thread timing decides who trades first.
    hint: Which part of the work really has to be serial?
    because: Only the matching has to run on one thread. Other threads can prepare the orders before it, and publish the results after it.

references:
  - title: "exchange-core, a deterministic matching engine with a journal, snapshots and a pipeline"
    url: https://github.com/exchange-core/exchange-core
