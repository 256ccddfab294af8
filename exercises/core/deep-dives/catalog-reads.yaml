title: Serving product pages
topic: caching
defaults:
  servers: 30
  feedRate: 1000
vary:
  servers: [50, 80]
  feedRate: [500, 2000]
opening: Shoppers view 45,000 products a second, a fifth of them the same deal, while sellers change 1,800 prices a second. How do you store and serve a product, so that a page is fast and at most a minute old?
hint: Descriptions are large and stable, and prices are small and busy. What keeps each cached copy current?

approaches:
  - id: refreshed
    name: Caches refreshed from the change stream
    says: I store products and offers separately by product ID. Their change stream refreshes a shared cache, and servers keep hot items briefly.
    when: The default. Even rarely viewed products stay cached, but freshness depends on the pipeline.
    probes: [deal, old-price, offers, feed-time, feed-order, long-tail]

  - id: expiring
    name: Caches with short lifetimes
    says: I store products and offers separately by product ID, and read through a shared and a local cache, whose TTLs add up to under a minute.
    when: Right when you want no pipeline. The database has to serve most of the long tail.
    probes: [long-tail, deal, offers, feed-time, feed-order]

  - id: long-ttl
    name: A long TTL, and a delete on each update
    says: I cache each product for a day in a sharded cache. The service that saves an update then deletes the entry, and the next view reloads it.
    unfit: A slow reader puts the old price back after the delete, and it stays for a day. The deal also lands on a single cache node.

probes:
  - id: deal
    ask: The deal gets 9,000 views a second on {servers} servers. Each keeps it for five seconds, and coalesces its misses. How many reads a second reach the shared cache?
    number: servers / 5
    unit: /s
    hint: How often does one server ask?
    because: Only {answer}. Those five seconds come out of your minute.

  - id: old-price
    ask: A reader misses, and loads the old price. The stream writes the new one to the cache, and then the reader writes its own. What prevents that?
    right: The cache refuses a version below the one that it has.
    wrong:
      - text: The reader loads with a strongly consistent read.
        note: The price was current when it was read.
      - text: The stream is partitioned by product, which keeps order.
        note: The reader's write isn't in the stream.
      - text: The stream deletes the entry instead of writing it.
        note: The reader still writes last.
    hint: The later write has the earlier data.
    because: A version from the database makes the order of cache writes irrelevant.

  - id: offers
    ask: Why keep each seller's offer in its own record, outside the product's document?
    right: Price changes stay small, and sellers don't conflict.
    wrong:
      - text: A page then needs fewer reads to show all the prices.
        note: One document would be a single read.
      - text: A hot product's views spread over more partitions.
        note: Each view still needs the same records.
      - text: A product and its prices then change atomically.
        note: That's easier within one document.
    hint: Nine in ten updates change only a price.
    because: Split data by who writes it and how often. A shared partition key still fetches it in one query.

  - id: feed-time
    ask: A seller uploads 10 million updates into the queue for live edits, which drains {feedRate} a second. How many minutes does the next edit wait?
    number: 10000000 / feedRate / 60
    unit: minutes
    hint: The whole feed is ahead of it.
    because: It waits {answer} minutes, against a goal of one. Feeds need their own throttled lane.

  - id: feed-order
    ask: A seller fixes a price by hand. Two hours later, their earlier feed reaches that row. How does the fix survive?
    right: Each write carries its submission time, and the later wins.
    wrong:
      - text: Each write gets the next version number as it's applied.
        note: The feed's row gets the higher one.
      - text: Live edits have a queue with a higher priority than feeds.
        note: That's why the fix was applied first.
      - text: The feed locks each row for as long as it's updating it.
        note: The fix finished two hours ago.
    hint: Which order did the seller intend?
    because: Order by when you received the change, not by when you got around to it.

  - id: long-tail
    ask: With a TTL of 30 seconds, the hit rate is poor, although the cache is half empty. Why?
    right: Most expire before their next view.
    wrong:
      - text: The deal keeps evicting the other products.
        note: It's one entry, and there's room.
      - text: The entries all expire at the very same moment.
        note: They're loaded at different times.
      - text: The keys are spread unevenly over the nodes.
        note: That changes the load, not whether an entry is there.
    hint: How often is the millionth most popular product viewed?
    because: A short TTL helps only keys that are read several times within it.
