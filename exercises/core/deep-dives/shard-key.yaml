title: Choosing the shard key
topic: sharded-sql
defaults:
  lists: 3000
  buckets: 1024
vary:
  lists: [2000, 5000]
  buckets: [2048, 4096]
opening: Buyers list their orders, sellers list theirs, and services look orders up by number. How do you divide the orders over 16 shards?
hint: One key can serve only one of those directly. Which one, and what do the others do?

approaches:
  - id: buyer-index
    name: By buyer, with an index for sellers
    says: I shard by buyer, and keep a second table of summaries that's sharded by seller and fed from the change stream.
    when: This is the default. A buyer's list and a seller's list each read one shard, but the sellers' table lags a little.
    probes: [by-number, seller-write, scatter, unique]

  - id: buyer-scatter
    name: By buyer, with scatter-gather
    says: I shard by buyer. A seller's list asks all of the shards in parallel, and merges their newest orders into a page.
    when: Right while sellers rarely list their orders. Each such request waits for the slowest shard.
    probes: [scatter, by-number, unique]

  - id: date
    name: By range of order numbers
    says: I give each shard a range of order numbers, so that lookups are simple and old shards never have to be split.
    exposedBy: Which shard takes today's orders?
    unfit: Every new order has the highest number, so one shard takes all inserts. And a buyer's or seller's list has to ask all 16.

probes:
  - id: by-number
    ask: Orders are now sharded by buyer. A service has only the number of an order that was placed before sharding. How does it find the shard with one lookup?
    right: It uses a lookup table that maps old order numbers to their buyers.
    wrong:
      - text: From the hash of the number, modulo 16.
        note: The order's shard was chosen by the hash of its buyer, not of its number.
      - text: From the bits of the number that name a shard.
        note: That number was issued before there were shards, so no bits in it name one.
      - text: From the range of numbers on each shard.
        note: Each buyer has old and new orders, so every shard has numbers from the whole range.
    hint: What does an old number say about its buyer?
    because: An old number says nothing about its buyer, so you need a lookup table. New numbers can include a hash of the buyer's ID, which leads straight to the shard.

  # Only for interviews that have stopped at it.
  - id: growth
    ask: Buyers hash into {buckets} buckets, spread evenly over 16 shards. You grow to 20. At least how many buckets move?
    number: buckets / 5
    hint: Only the new shards need to receive any.
    because: The four new shards need a fifth of the buckets, so about {answer} move. Hashing buyers straight to shards, modulo their count, would move four-fifths.

  - id: seller-write
    ask: Orders are sharded by buyer, with a copy sharded by seller. A seller marks one as shipped. Where does that write go?
    right: It goes to the buyer's shard, which is the source of truth for that order.
    wrong:
      - text: To the seller's shard, which streams it to the other.
        note: Meanwhile, the buyer's shard could accept a cancellation of that order.
      - text: To both shards, in two parallel requests.
        note: One of the two writes can fail, and then the shards disagree.
      - text: To either one, with the later write winning.
        note: If the buyer cancels at the same time, you confirm both changes, and silently drop one.
    hint: The buyer may be canceling at the same time.
    because: If the buyer cancels, that write goes to the buyer's shard too, so one place decides whether the order ships.

  - id: scatter
    ask: Suppose {lists} sellers' lists a second each ask all 16 shards for their newest 20 orders. At most how many rows a second are fetched and thrown away?
    number: lists * 300
    unit: /s
    hint: How many orders does each list fetch, and how many does it show?
    because: Each list fetches 320 rows and shows 20, so you throw away up to {answer} a second. More shards would make that worse.

  - id: unique
    ask: The old table has a unique index on the payment's reference. You create it on every shard. What does it guarantee now?
    right: The reference is unique only within each shard.
    wrong:
      - text: Uniqueness overall, as it did before the move.
        note: A shard doesn't ask the others before it inserts a row.
      - text: Uniqueness overall, after a short lag.
        note: Shards never exchange their rows, so none ever notices the duplicate.
      - text: Uniqueness overall, if it's serializable.
        note: The isolation level applies only within one shard's database.
    hint: What can one shard's index see?
    because: Each shard's index sees only its own rows, so two shards can accept the same reference. For global uniqueness, keep a table that's sharded by that reference.

references:
  - title: "Citus documentation: Choosing Distribution Column"
    url: https://docs.citusdata.com/en/stable/sharding/data_modeling.html
