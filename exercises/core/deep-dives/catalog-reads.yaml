title: Serving product pages
topic: caching
defaults:
  servers: 30
  feedRate: 1000
vary:
  servers: [50, 80]
  feedRate: [500, 2000]
opening: Shoppers view 45,000 products a second, a fifth of them the same deal, while sellers change 1,800 prices a second. How do you store and serve a product, so that a page is fast and at most a minute old?
hint: Descriptions are large and rarely change, while prices are small and change often. What keeps each cached copy current?

approaches:
  - id: refreshed
    name: Caches refreshed from the change stream
    says: I store products and offers separately by product ID. Their change stream refreshes a shared cache, and servers keep hot items briefly.
    when: This is the default. Even rarely viewed products stay cached, but freshness depends on the change stream keeping up.
    probes: [deal, old-price, offers, feed-time, feed-order, long-tail]

  - id: expiring
    name: Caches with short lifetimes
    says: I store products and offers separately by product ID, and read through a shared and a local cache, whose TTLs add up to under a minute.
    when: Right when you don't want to run a change stream. Rarely viewed products expire between views, so the database serves most of their reads.
    probes: [long-tail, deal, offers, feed-time, feed-order]

  - id: long-ttl
    name: A long TTL, and a delete on each update
    says: I cache each product for a day in a sharded cache. The service that saves an update then deletes the entry, and the next view reloads it.
    exposedBy: A slow reader loads the old price, and caches it just after your delete. How long does it stay?
    unfit: A slow reader can put the old price back after the delete, where it stays for a day. And all views of the deal hit one cache node.

  - id: replicas
    name: Read replicas
    says: I keep products in a normalized SQL database, and add read replicas until they carry the views. Each page joins the product's tables.
    exposedBy: A fifth of the views are for one deal. How many times a second do you run the same joins for it?
    unfit: You run the same joins 9,000 times a second for one product, and every replica also has to apply all 1,800 changes. That's a large fleet for what a cache answers.

probes:
  - id: deal
    ask: Take a fleet of {servers} servers, which share a product's 9,000 views a second. Each keeps it for five seconds, and coalesces its misses. How many reads a second reach the shared cache?
    number: servers / 5
    unit: /s
    hint: How often does one server have to reload it?
    because: Each of the {servers} servers asks once every five seconds, so the shared cache gets {answer} reads a second.

  - id: old-price
    ask: A reader misses the cache, and loads the old price. The change stream caches the new one, and then the reader overwrites it. What prevents that?
    right: Cache writes are conditional, so the cache rejects a value with an older version than the one that it holds.
    wrong:
      - text: The reader loads with a strongly consistent read.
        note: The reader's price was current when it was read. It went stale afterward.
      - text: The stream is partitioned by product, which keeps order.
        note: The reader writes to the cache directly, so the stream's order doesn't cover it.
      - text: The stream deletes the entry instead of writing it.
        note: The reader would still write its old price after the delete.
    hint: How could the cache tell which write has older data?
    because: If each value carries its version from the database, the cache keeps the newest one, in whatever order the writes arrive.

  - id: offers
    ask: Why keep each seller's offer in its own record, outside the product's document?
    right: Price changes stay small, and sellers don't conflict.
    wrong:
      - text: A page then needs fewer reads to show all the prices.
        note: It needs more reads, if anything. With the offers inside the document, one read gets everything.
      - text: A hot product's views spread over more partitions.
        note: Every view of that product still reads the same records.
      - text: A product and all of its prices can then change atomically.
        note: An atomic change is easier if everything is in one document.
    hint: Nine in ten updates change only a price.
    because: A price change then writes one small record that belongs to one seller, instead of a large document that all sellers share.

  - id: feed-time
    ask: A seller uploads 10 million updates into the queue for live edits, which drains {feedRate} a second. How many minutes does the next edit wait?
    number: 10000000 / feedRate / 60
    unit: minutes
    hint: The edit waits behind all 10 million updates.
    because: The edit is behind all 10 million updates, so it waits {answer} minutes. Give bulk uploads their own queue.

  - id: feed-order
    ask: A seller uploads a bulk feed of prices, and then fixes one by hand. Two hours later, the feed's import reaches that row. How does the fix survive?
    right: Each write carries the time when the seller submitted it, and the later submission wins.
    wrong:
      - text: Each write gets the next version number as it's applied.
        note: The feed's row is applied later, so it gets the higher version and wins.
      - text: Live edits have a queue with a higher priority than feeds.
        note: Priority only makes the fix go first. The feed still overwrites it later.
      - text: The feed locks each row for as long as it's updating it.
        note: The fix finished two hours ago, so a lock doesn't hold the feed back.
    hint: Which order did the seller intend?
    because: The seller submitted the fix after the feed, so the fix should win, even though the feed's row is processed later.

  - id: long-tail
    ask: You cache millions of products with a TTL of 30 seconds. The hit rate is poor, although the cache is half empty. Why?
    right: Most entries expire before their product is viewed again.
    wrong:
      - text: The deal keeps evicting the other products.
        note: The cache is half empty, so it doesn't have to evict anything.
      - text: The entries all expire at the very same moment.
        note: Entries are loaded at different times, so they expire at different times.
      - text: The keys are spread unevenly over the nodes.
        note: Uneven keys make some nodes busier, but they don't cause misses.
    hint: How often is the millionth most popular product viewed?
    because: Most products are viewed less than once in 30 seconds, so their entries expire unused. A short TTL helps only popular keys.

references:
  - title: "Redis documentation: Client-side caching, on invalidation races, lost connections and TTLs"
    url: https://redis.io/docs/latest/develop/reference/client-side-caching/
