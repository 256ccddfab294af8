title: Recognizing what you've crawled
topic: counting-at-scale
defaults:
  urls: 10000000000
vary:
  urls: [20000000000, 40000000000]
opening: You extract 19,000 links a second, and say they lead to {urls} distinct URLs. How do you know which ones you've already seen?
hint: You don't need the whole URL to recognize it. What does a mistake cost?

approaches:
  - id: hashes
    name: A sharded set of hashes
    says: I normalize each URL, and look up its 64-bit hash in a set that's sharded by host, next to that host's queue.
    when: This is the default. Two URLs rarely share a hash, so it's almost exact, and the check runs on the machine that queues the URL. The set takes several times a Bloom filter's memory.
    probes: [set-size, checkpoint, mirrors, filter-size, false-positive]

  - id: bloom
    name: A Bloom filter
    says: I normalize each URL, and test it against a Bloom filter in memory. I queue only the URLs that the filter hasn't seen.
    when: Right when memory is tight and you can afford to miss some pages.
    probes: [filter-size, false-positive, mirrors, set-size, checkpoint]

  - id: recent
    name: A cache of recent URLs
    says: Each fetcher keeps the URLs that it has lately come across in an LRU cache, and queues those that aren't in it.
    exposedBy: Another fetcher saw the same URL yesterday. What does this one do with it?
    unfit: A fetcher doesn't know the URLs that it has evicted, or that other fetchers saw. So you crawl the same pages over and over.

probes:
  - id: set-size
    ask: You keep 64-bit hashes of {urls} URLs on 20 machines, in hash tables that are half full. How many GB is that on each?
    number: urls * 16 / 20 / 1000000000
    unit: GB
    hint: Mind bits and bytes, and the empty slots.
    because: With the empty slots, each URL takes 16 bytes, so a machine needs {answer} GB. That fits in memory.

  - id: filter-size
    ask: A Bloom filter with 1% false positives takes about ten bits for each entry. How many GB is that for {urls} URLs of 100 bytes?
    number: urls * 1.25 / 1000000000
    unit: GB
    hint: The filter doesn't store the URLs.
    because: The filter stores ten bits for each URL, not the URL itself, so it takes {answer} GB.

  - id: false-positive
    ask: A Bloom filter tells you which URLs you've seen. When it gives a wrong answer, what does that mean for the crawl?
    right: A false positive makes you skip a new page, every time that you find a link to it.
    wrong:
      - text: A new page is skipped until another link leads to it.
        note: The second link has the same URL, so the filter makes the same mistake.
      - text: A known page is fetched a second time.
        note: A Bloom filter never forgets a URL that was added, so it can't call a known page new.
    hint: Which answer can be wrong, "seen" or "new"?
    because: The filter wrongly says "seen" for a new URL, and says so each time. If you can't accept that, check each "seen" against an exact list on disk.

  - id: checkpoint
    ask: After a crash, you restore the set of seen URL hashes from 12:05, and the fetch queues from 12:00. What happens to URLs first found in between?
    right: Those URLs are never crawled.
    wrong:
      - text: They're queued again when their links are found again.
        note: The seen set says that they're known, so they aren't queued.
      - text: They're fetched twice, which does little harm.
        note: The 12:00 queues don't have those URLs, so nothing fetches them again.
      - text: They're rebuilt from the entries of the seen set.
        note: You can't get a URL back from its hash.
    hint: Which of the two has those URLs?
    because: The seen set says that those URLs are known, but no queue has them. So save the set and the queues in the same checkpoint.

  - id: mirrors
    ask: The same article appears on many sites, each with a different footer. How do you recognize the copies?
    right: Compare SimHash fingerprints of the pages' text.
    wrong:
      - text: Compare SHA-256 digests of the whole body.
        note: The footers differ, and one different byte changes the whole digest.
      - text: Compare the ETags that the servers send.
        note: Each server makes up its own ETags, so the copies won't match.
      - text: Compare the URLs after normalizing them.
        note: The copies are on different sites, so their URLs differ.
    hint: You need similar inputs to give similar results.
    because: A SimHash changes in only a few bits when the text changes a little, so near copies have nearly equal fingerprints.

references:
  - title: "Redis documentation: Bloom filter, on false positives and bits for each item"
    url: https://redis.io/docs/latest/develop/data-types/probabilistic/bloom-filter/
