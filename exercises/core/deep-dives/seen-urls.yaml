title: Recognizing what you've crawled
topic: counting-at-scale
defaults:
  urls: 10000000000
vary:
  urls: [20000000000, 40000000000]
opening: You extract 19,000 links a second, and say they lead to {urls} distinct URLs. How do you know which ones you've already seen?
hint: You don't need the URL itself to recognize it. How much can you keep in memory, and what does a mistake cost?

approaches:
  - id: hashes
    name: A sharded set of hashes
    says: I normalize each URL, and look up its 64-bit hash in a set that's sharded by host, next to that host's queue.
    when: The default. It's almost exact, and the check is local. It takes several times a Bloom filter's memory.
    probes: [set-size, checkpoint, mirrors, filter-size, false-positive]

  - id: bloom
    name: A Bloom filter
    says: I normalize each URL, and test it against a Bloom filter in memory. Only those that it doesn't know are queued.
    when: Right when memory is tight and you can afford to miss some pages.
    probes: [filter-size, false-positive, mirrors, set-size, checkpoint]

  - id: recent
    name: A cache of recent URLs
    says: Each fetcher keeps the URLs that it has lately come across in an LRU cache, and queues those that aren't in it.
    unfit: Whatever is evicted, or was seen by another fetcher, is crawled again. The crawl goes in circles.

probes:
  - id: set-size
    ask: You keep 64-bit hashes of {urls} URLs on 20 machines, in hash tables that are half full. How many GB is that on each?
    number: urls * 16 / 20 / 1000000000
    unit: GB
    hint: Mind bits and bytes, and the empty slots.
    because: Each machine needs {answer} GB, so you can afford to keep all of the hashes.

  - id: filter-size
    ask: A Bloom filter with 1% false positives takes about ten bits for each entry. How many GB is that for {urls} URLs of 100 bytes?
    number: urls * 1.25 / 1000000000
    unit: GB
    hint: The filter doesn't store the URLs.
    because: The filter takes {answer} GB, however long the URLs are.

  - id: false-positive
    ask: What does a Bloom filter's mistake mean for the crawl?
    right: A new page is skipped every time that it's found.
    wrong:
      - text: A new page is skipped until another link leads to it.
        note: The second link has the same URL, so the filter makes the same mistake.
      - text: A known page is fetched a second time.
        note: A known URL's bits are set and stay set, so it's always recognized.
      - text: A known page is overwritten by another one.
        note: The filter doesn't decide where pages are stored.
    hint: Which of the filter's two answers, "seen" or "new", can be wrong?
    because: The filter wrongly says "seen", and the same URL always tests the same bits. If you can't accept that, check each "seen" against the disk.

  - id: checkpoint
    ask: After a crash, you restore the seen set from 12:05 and the queues from 12:00. What happens to URLs first found in between?
    right: They're never queued or fetched again.
    wrong:
      - text: They're queued again when their links are found again.
        note: The seen set says that they're known, so they aren't queued.
      - text: They're fetched twice, which does little harm.
        note: None of the restored queues has those URLs.
      - text: They're rebuilt from the entries of the seen set.
        note: You can't get a URL back from its hash.
    hint: Those URLs are in only one of the two restored structures.
    because: The seen set says that those URLs are known, but no queue has them. So save the set and the queues in the same checkpoint.

  - id: mirrors
    ask: The same article appears on many sites, each with a different footer. How do you recognize the copies?
    right: Compare SimHash fingerprints of the pages' text.
    wrong:
      - text: Compare SHA-256 digests of the whole body.
        note: One different byte changes the digest.
      - text: Compare the ETags that the servers send.
        note: Each server makes up its own ETags.
      - text: Compare the URLs after normalizing them.
        note: The copies are on different sites, so their URLs differ.
    hint: You need similar inputs to give similar results.
    because: A SimHash changes in only a few bits when the text changes a little, so near copies have nearly equal fingerprints.

references:
  - title: "Redis documentation: Bloom filter, on false positives and bits for each item"
    url: https://redis.io/docs/latest/develop/data-types/probabilistic/bloom-filter/
