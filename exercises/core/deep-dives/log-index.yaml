title: What to index
topic: search-and-location
defaults:
  lines: 1000
  hotDays: 2
vary:
  lines: [2000, 5000]
  hotDays: [3, 5]
opening: A million log lines of 500 bytes arrive each second. Engineers run ten searches a second, mostly in one service's last hour. How do you store and index 30 days of that?
hint: Most lines are never read. How much work should writing one take?

approaches:
  - id: labels
    name: Indexing labels and time
    says: I write compressed chunks to object storage, and index only their service and time. A search scans the matching chunks in parallel.
    when: This is the default when most searches cover one service and a short time. Writes are cheap, and a search across everything is slow.
    probes: [scan, trace-id, fresh, hot-size, retention, late-lines]

  - id: tiers
    name: A full-text index with hot and cold tiers
    says: I keep an inverted index of the last few days on SSDs, split by time, and move the older days to object storage.
    when: Right when many searches span all services. You pay to index every line, and you search recent and older days in two different ways.
    probes: [hot-size, retention, late-lines, scan, trace-id]

  - id: raw
    name: Raw files by hour
    says: I append all services' lines to hourly files in object storage as they come, and a query engine scans the hours in question.
    unfit: An hour of all services' lines is 1.8 TB. Each search would scan all of that, although it wants only one service's lines.

probes:
  - id: scan
    ask: A service writes {lines} lines a second, of 500 bytes. A core scans 300 MB a second. Without a text index, how many cores search its last hour in 2 seconds?
    number: lines * 500 * 3600 / 600000000
    hint: Start with how many bytes the service writes in an hour.
    because: That hour is {lines * 0.0018} GB, so {answer} cores can scan it in time. A search this narrow doesn't need a text index.

  - id: hot-size
    ask: Say a full-text index is as large as the raw lines, which come to 43 TB a day, and it has one replica. How many TB of SSD do {hotDays} days take?
    number: 86 * hotDays
    unit: TB
    hint: The replica needs SSDs too.
    because: With the replica, each day takes 86 TB, so you need {answer} TB. That's why older days move to cheaper storage.

  - id: trace-id
    ask: Logs are stored in chunks, indexed only by time and labels such as the service. Engineers want to find one trace ID across all services. What do you add?
    right: A Bloom filter of the trace IDs that are in each chunk.
    wrong:
      - text: The trace ID as a label, like the service.
        note: Each label value gets its own chunks, so every trace would have a tiny one.
      - text: The lowest and highest ID of each chunk.
        note: Trace IDs are random, so nearly every chunk's range would include the one that you want.
    hint: What could tell you cheaply that a chunk doesn't have the ID?
    because: Each chunk's small filter says whether the ID might be in it, so a search skips nearly all chunks. A false positive costs just one extra scan.

  - id: fresh
    ask: Writers fill a chunk of log lines for five minutes before they upload it, but a line has to be searchable in 30 seconds. What do you do?
    right: Have each search also query the unfinished chunks in the writers' memory.
    wrong:
      - text: Upload every few lines as an object of their own.
        note: That makes millions of tiny objects to pay for, and each search has to open far more of them.
      - text: Add the chunk to the index before it's full.
        note: The index would then point to a chunk that isn't uploaded yet.
      - text: Add writers, so that chunks fill sooner.
        note: Each writer would get fewer lines, so its chunks would fill more slowly.
    hint: Where is the line in the meantime?
    because: The newest lines are still in the writers' memory, so a search finds them by asking the writers too.

  - id: retention
    ask: You store a million log lines a second. How do you remove those that are 30 days old?
    right: Partition the data by day, and drop the oldest day's partitions whole.
    wrong:
      - text: Run a delete query by timestamp in the quiet hours.
        note: That query has to delete a whole day's lines, 86 billion of them, every night.
      - text: Write a tombstone for each line when it's due.
        note: A tombstone for each line would double your writes.
      - text: Filter them out of each search's results.
        note: That hides the old lines, but you still pay to store them.
    hint: You have to delete as fast as you write.
    because: Dropping a day's partition deletes a few large files, without touching any individual line.

  - id: late-lines
    ask: A server was cut off, and sends its log lines from 2:00 at 5:00. You file lines by their arrival. How does a search for 2:00 find them?
    right: The index records the range of event times in each file.
    wrong:
      - text: The ingest service restamps them with the time of arrival.
        note: The lines would then say 5:00, so a search for 2:00 would miss them.
      - text: Each search also reads five more minutes of files.
        note: These lines are three hours late, so five minutes won't cover them.
      - text: The log delivers them in the order of their timestamps.
        note: A log keeps the order of arrival, not that of timestamps.
    hint: The search has to know which files to open.
    because: The 5:00 file records that it has lines from 2:00, so a search for 2:00 opens it too.

references:
  - title: "Grafana Loki documentation: Overview, on indexing only labels"
    url: https://grafana.com/docs/loki/latest/get-started/overview/
