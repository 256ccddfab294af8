title: Fan-out
topic: real-time-delivery
blanks:
  item: What is distributed, such as "post".
  source: Where it comes from, such as "account".
  reader: Who gets it, such as "follower".
  most: The readers of the largest source.
  reads: Reads a second.
  sources: How many sources one reader follows.
defaults:
  writeRate: 100000
  spareSeconds: 5
vary:
  spareSeconds: [2, 4, 8]
opening: A new {item} has to reach every {reader} of its {source}. Most have few {reader}s, and the largest has {most}. When do you do that work, and where does the {item} go?
hint: You can do the work when it's written, or when it's read. Which of the two happens more often?

approaches:
  - id: on-write
    name: Fan-out on write
    says: When a {item} is written, workers add its ID to a list for each {reader}. A read just fetches that one list.
    when: Right when reads far outnumber writes and audiences are bounded. One write costs as much as its audience is large, even for readers who never come.
    probes: [last-reader, behind-big, worker-crash, threshold, deleted-item, own-item]

  - id: on-read
    name: Fan-out on read
    says: I store each {item} once, under its {source}. A read fetches the latest from each {source} and merges them.
    when: Right when a reader follows few sources, or rarely reads. Writes are cheap, but each read is a scatter-gather that waits for its slowest part.
    probes: [lookups, slowest-shard, next-page, threshold, deleted-item, own-item]

  - id: hybrid
    name: A hybrid
    says: I copy a {item} to each {reader}'s list if the {source} is small. The large ones are fetched and merged in on each read.
    when: The usual answer for skewed audiences. It bounds both costs, but you run two paths, and a source can move from one to the other.
    probes: [hybrid-lookups, crossing, next-page, threshold, deleted-item, own-item]

  - id: in-request
    name: Fan-out inside the request
    says: I write the {item} to every {reader}'s list in one transaction before I confirm it, so that all of them see it together.
    unfit: For the largest {source}, that's one transaction with {most} writes across all of your shards, while the author waits.

probes:
  - id: last-reader
    ask: Your workers can do {writeRate} list writes a second in total, and ordinary traffic uses half of that. The largest {source}, with {most} {reader}s, sends one {item}. If ordinary traffic goes first, how many seconds until the last {reader} has it?
    number: most / (writeRate / 2)
    unit: s
    hint: Only the spare capacity is available for it.
    because: At {writeRate / 2} spare writes a second, it takes {answer} seconds. That's why very large audiences are usually served on read.

  - id: behind-big
    ask: Say all fan-out shares one queue, and the list store can't go any faster. While the largest job runs, every small {source}'s {item}s are late too. What fixes that?
    right: Give large jobs their own queue, so that small ones can pass.
    wrong:
      - text: Partition the queue by {source}, and process each partition in order.
        note: Everything that shares a partition with the large one still waits.
      - text: Autoscale the workers on the depth of the queue.
        note: More workers don't make the list store any faster.
      - text: Raise the visibility timeout for the large job.
        note: A longer timeout only avoids repeats. The small jobs still wait behind the large one.
    hint: The small jobs are cheap. What are they waiting for?
    because: The small jobs are stuck behind the large one, which is head-of-line blocking. With a queue of their own, they no longer wait for it.

  - id: worker-crash
    ask: A worker crashes halfway through a batch, and the batch is delivered again. How do you keep the {item} from showing up twice?
    right: Make each list a set, keyed by the {item}'s ID.
    wrong:
      - text: Acknowledge the batch before starting on it.
        note: After a crash, the second half of the batch would never be written.
      - text: Record the {item}'s ID as processed, and skip it next time.
        note: If you record it before the writes, a crash loses half of them. If after, a crash repeats half.
      - text: Turn on exactly-once delivery in the broker.
        note: The broker can't undo writes to your list store.
    hint: Half of the writes will be made again. Can that be harmless?
    because: Adding an ID that's already in the set changes nothing, so the repeated batch does no harm.

  - id: lookups
    ask: There are {reads} reads a second. Each one covers {sources} {source}s and shows the newest 20 {item}s. How many {source} lookups a second is that?
    number: reads * sources
    unit: /s
    hint: Can you tell which ones have the newest 20 without asking?
    because: Each read has to ask every {source} that it covers, which makes {answer} lookups a second.

  - id: slowest-shard
    ask: A read asks 100 shards in parallel. Each answers in 5 ms, except that one call in a hundred, at random, takes a second. What do users see?
    right: More than half of all reads take a second.
    wrong:
      - text: About one read in a hundred takes a second.
        note: One call in a hundred is slow, but each read makes 100 calls.
      - text: Reads take about 15 ms, as the slow calls average out.
        note: A read waits for its slowest call, not for the average one.
      - text: The p99 gets worse, but the median stays at 5 ms.
        note: Most reads include at least one slow call, so the median rises too.
    hint: A read is fast only if every one of its calls is.
    because: All 100 are fast only 37% of the time. Hedge the slow calls, or answer without the stragglers.

  - id: next-page
    ask: The user scrolls to the second page, while new {item}s keep arriving. How do you fetch it from the merged sources?
    right: Ask each source for what's older than the last one shown, and merge again.
    wrong:
      - text: Ask each source for its entries 21 through 40, and merge those.
        note: The first page didn't take 20 from each source.
      - text: Merge again from the top, and skip the first 20 of the result.
        note: New arrivals have pushed everything down, so some are shown twice.
      - text: Keep a database cursor open on each shard, with a consistent snapshot for that user.
        note: Every shard would hold an open cursor for each user who might scroll.
    hint: What stays fixed while new entries arrive at the top?
    because: New arrivals don't change what's older than the last entry shown. So one cursor, made of that entry's time and ID, works for all sources. That's keyset pagination.

  - id: hybrid-lookups
    ask: There are {reads} reads a second. A reader follows {sources} {source}s, and one in ten of those counts as large. How many lists do you fetch each second?
    number: reads * (sources / 10 + 1)
    unit: /s
    hint: Each read needs its own list, and what else?
    because: Each read fetches its own list and {sources / 10} more, so {answer} a second. The large lists are few and shared, so they cache very well.

  - id: crossing
    ask: A large {source} shrinks below the threshold, so you stop merging it in on reads, and start copying its new {item}s. What do its {reader}s notice?
    right: Its recent {item}s vanish from their view.
    wrong:
      - text: Its recent {item}s show up twice, once from each path.
        note: That can happen in the other direction, when a small {source} becomes large.
      - text: Its recent {item}s move, as the two paths converge.
        note: Nothing ever copies the earlier {item}s into the lists.
      - text: Its new {item}s are late, until the cache has warmed up.
        note: The new ones take the ordinary path. Think about the earlier ones.
    hint: Where are the {item}s that it wrote while it was large?
    because: Its earlier {item}s were never copied into the lists, and you've stopped merging them in. Keep merging for a while, or copy them over.

  - id: threshold
    ask: Workers do {writeRate} list writes a second, and 70% of that is taken. One {item} may use the rest for {spareSeconds} seconds. Up to how many {reader}s can you fan out on write?
    number: writeRate * 0.3 * spareSeconds
    hint: Only the spare capacity counts.
    because: The spare capacity covers up to {answer} {reader}s in that time. So the threshold follows from your deadline and your headroom.

  - id: deleted-item
    ask: A {item} is deleted after its ID has reached many lists. How does it disappear quickly?
    right: Reads drop IDs that no longer resolve.
    wrong:
      - text: Workers remove it from each list, in a second fan-out.
        note: A second fan-out takes as long as the first, and can even overtake it.
      - text: The affected lists are dropped and rebuilt.
        note: That's a full rebuild for each reader.
      - text: It drops out as newer ones push it down.
        note: Readers would keep seeing the deleted {item} until then.
    hint: The lists hold only IDs. Where does a read get the contents?
    because: The contents are stored in one place, so deleting them there hides the {item} from every list at once.

  - id: own-item
    ask: An author reloads right after writing, and their {item} isn't there yet. What's the cheapest fix?
    right: Merge the author's own latest ones into what they read.
    wrong:
      - text: Confirm it only once every reader can see it.
        note: The author then waits for the whole audience.
      - text: Keep the author on the same application server.
        note: The lists aren't on that server.
      - text: Read all of the lists from their primaries.
        note: The {item} isn't in any list yet, because its job is still in the queue.
    hint: Which reader is the only one who knows that the {item} exists?
    because: Only the author can notice the delay, so only the author needs to read their own writes. Everyone else can wait for the fan-out.

references:
  - title: "The System Design Primer: Design the Twitter timeline, on fan-out and accounts with many followers"
    url: https://github.com/donnemartin/system-design-primer/blob/master/solutions/system_design/twitter/README.md
