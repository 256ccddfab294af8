title: Eviction and expiry
topic: caching
defaults:
  gets: 450000
  overhead: 60
vary:
  gets: [300000, 600000]
  overhead: [80, 120]
opening: A node's memory is full, and another entry arrives. What do you drop, and how do you find it without slowing down the gets?
hint: What predicts that an entry will be read again?

approaches:
  - id: lru
    name: Least recently used
    says: I keep a hash map and a doubly linked list. Each get moves its entry to the front, and I evict from the back.
    when: This is the default. Every operation takes constant time, but each read changes the list, and a scan of many keys pushes out the popular ones.
    probes: [misses, list-lock, scan, small-entries, expired]

  - id: sampled
    name: Sampling by recency or frequency
    says: Each entry records how recently or how often it's used. I sample a few entries at random, and evict the least used of them.
    when: Right when a list of all entries would take too much memory or locking. Sampling sometimes evicts a useful entry.
    probes: [misses, expired, scan, small-entries]

  - id: ttl-only
    name: Expiry alone
    says: Every entry has a TTL, and a timer removes it when that runs out. New entries get the space that this frees up.
    unfit: Memory is full now, and no TTL may run out for a while. Until one does, you'd refuse new entries and keep ones that are never read.

probes:
  - id: misses
    ask: The cluster serves {gets} gets a second. A worse policy lowers the hit rate from 96% to 90%. How many more reads a second reach the databases?
    number: gets * 0.06
    unit: /s
    hint: The databases see the misses.
    because: Misses go from 4% to 10% of the gets, and each one reads a database. The extra 6% is {answer} reads a second.

  - id: list-lock
    ask: Your cache keeps its entries in one LRU list. On 32 cores, gets are hardly faster than on two, because they wait for that list's lock. What do you change?
    right: Use lock striping, which splits the keys into segments that each have their own LRU list.
    wrong:
      - text: Use a read-write lock, so gets run in parallel.
        note: Each get moves an entry in the list, so it needs the write lock.
      - text: Replace the list with a heap by time of access.
        note: Each get would then have to lock the one shared heap.
      - text: Switch to a concurrent hash map for the keys.
        note: The gets are waiting for the list's lock, not the map's.
    hint: In an LRU cache, is a get only a read?
    because: Each segment has its own list and lock, so gets run in parallel.

  - id: scan
    ask: A nightly job reads millions of keys once each, and pushes out the popular ones. What protects those?
    right: Put new entries into a probationary segment, and promote them only on a second hit.
    wrong:
      - text: Give the popular entries a much longer time to live.
        note: The popular entries are evicted for space, long before they expire.
      - text: Coalesce concurrent misses for the same key.
        note: Coalescing merges simultaneous reads of one key, but the job reads each key only once.
      - text: Evict in the order of insertion instead.
        note: The job's keys are the newest insertions, so the popular ones would still be evicted first.
    hint: How often is each of the job's keys read?
    because: You evict entries on probation first. The job's keys never get a second hit, so they only push out each other. That's a segmented LRU.

  - id: small-entries
    ask: One team stores 200 million entries of 40 bytes. Pointers and metadata add {overhead} bytes to each. How many GB do they take?
    number: 0.2 * (40 + overhead)
    unit: GB
    hint: Count the bookkeeping too.
    because: Each entry really takes {40 + overhead} bytes, so they need {answer} GB for only 8 GB of data.

  - id: expired
    ask: You check the TTL only when an entry is read. What does that cost you?
    right: Expired entries keep taking up memory, while valid ones are evicted to make room.
    wrong:
      - text: The first read after the deadline gets the old value.
        note: That read checks the TTL first, and sees that the entry has expired.
      - text: Entries that are read all the time never expire at all.
        note: Reading an entry doesn't extend its TTL.
      - text: Each get has to search a queue of timers.
        note: A get only compares the clock with one number in the entry.
    hint: What happens to an entry that is never read again?
    because: An expired entry that is never read again keeps its memory. Add a background sweep that samples entries and removes the expired ones.

references:
  - title: "Redis documentation: Key eviction, on sampled LRU and LFU"
    url: https://redis.io/docs/latest/develop/reference/eviction/
