title: What to index
topic: search-and-location
defaults:
  lines: 1000
  hotDays: 2
vary:
  lines: [2000, 5000]
  hotDays: [3, 5]
opening: A million lines arrive each second, and engineers run ten searches a second, mostly in one service's last hour. How do you store and index 30 days of that?
hint: Most lines are never read. How much work do you want to do for each one when it's written?

approaches:
  - id: labels
    name: Indexing labels and time
    says: I write compressed chunks to object storage, and index only their service and time. A search scans the matching chunks in parallel.
    when: The default when searches are narrow. Writes are cheap, and a search across everything is slow.
    probes: [scan, trace-id, fresh, hot-size, retention, late-lines]

  - id: tiers
    name: A full-text index with hot and cold tiers
    says: I keep an inverted index of the last few days on SSDs, split by time, and move the older days to object storage.
    when: Right when many searches span all services. You pay to index every line, and run two query paths.
    probes: [hot-size, retention, late-lines, scan, trace-id]

  - id: raw
    name: Raw files by hour
    says: I append all services' lines to hourly files in object storage as they come, and a query engine scans the hours in question.
    unfit: One hour is 1.8 TB. Ten searches a second would scan 18 TB a second, to look at a thousandth of it.

probes:
  - id: scan
    ask: A service writes {lines} lines a second, of 500 bytes. A core scans 300 MB a second. Without a text index, how many cores search its last hour in 2 seconds?
    number: lines * 500 * 3600 / 600000000
    hint: Start with how many bytes the service writes in an hour.
    because: It takes only {answer} cores. Narrowing a search to one service and one hour does most of what a text index would.

  - id: hot-size
    ask: A million lines a second have 500 bytes each. Say a full-text index is as large as the raw lines, and has one replica. How many TB of SSD do {hotDays} days take?
    number: 86.4 * hotDays
    unit: TB
    hint: A day has 86,400 seconds.
    because: Those days take {answer} TB, which is why you don't keep the whole month on SSDs.

  - id: trace-id
    ask: Engineers want to find one trace ID in chunks that have no text index, across all services. What do you add?
    right: A Bloom filter of the trace IDs that are in each chunk.
    wrong:
      - text: The trace ID as a label, like the service.
        note: Each label value gets its own chunks, so every trace would have a tiny one.
      - text: The lowest and highest ID of each chunk.
        note: Trace IDs are random, so every chunk's range covers nearly all of them.
      - text: A cache of the latest search results.
        note: Each search is for a new trace ID, so the cache would never hit.
    hint: What could tell you cheaply that a chunk doesn't have the ID?
    because: Each chunk's small filter says whether the ID might be in it, so a search skips nearly all chunks. A false positive costs just one extra scan.

  - id: fresh
    ask: A chunk takes five minutes to fill, but a line has to be searchable in 30 seconds. What do you do?
    right: Search the writers' open chunks as well.
    wrong:
      - text: Upload each batch as an object of its own.
        note: That's 170 million small objects a day, to pay for and to open.
      - text: Add the chunk to the index before it's full.
        note: The index would then point to an object that doesn't exist yet.
      - text: Add writers, so that chunks fill sooner.
        note: Each writer would get fewer lines, so its chunks would fill more slowly.
    hint: Where is the line in the meantime?
    because: The newest lines are still in the writers' memory, so a search asks the writers too. If a writer crashes, the durable log still has its lines.

  - id: retention
    ask: How do you remove the lines that are 30 days old?
    right: Drop each day's partitions as a whole.
    wrong:
      - text: Run a delete query by timestamp in the quiet hours.
        note: That's 86 billion deletes each night.
      - text: Write a tombstone for each line when it's due.
        note: A tombstone for each line would double your writes.
      - text: Filter them out of the results of each search.
        note: You still pay to store them.
    hint: You have to delete as fast as you write.
    because: Dropping a day's partition deletes a few large files, without touching any individual line.

  - id: late-lines
    ask: An agent was cut off, and sends lines from 2:00 at 5:00. You file data by its arrival. How does a search for 2:00 find them?
    right: Each file's entry records the event times that it covers.
    wrong:
      - text: The ingest service restamps them with the time of arrival.
        note: The lines would then appear three hours after the incident.
      - text: Each search also reads five more minutes of files.
        note: These lines are three hours late, so five minutes won't cover them.
      - text: The log delivers them in the order of their timestamps.
        note: A log keeps the order of arrival, not that of timestamps.
    hint: The search has to know which files to open.
    because: The 5:00 file records that it has lines from 2:00, so a search for 2:00 opens it too.

references:
  - title: "Grafana Loki documentation: Overview, on indexing only labels"
    url: https://grafana.com/docs/loki/latest/get-started/overview/
