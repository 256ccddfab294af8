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
    hint: Start with the size of that hour.
    because: It takes {answer}. Narrowing by service and time does most of an index's job.

  - id: hot-size
    ask: A million lines a second have 500 bytes each. Say a full-text index is as large as the raw lines, and has one replica. How many TB of SSD do {hotDays} days take?
    number: 86.4 * hotDays
    unit: TB
    hint: A day has 86,400 seconds.
    because: They take {answer} TB, which is why the whole month doesn't stay there.

  - id: trace-id
    ask: Engineers want to find one trace ID in chunks that have no text index, across all services. What do you add?
    right: A Bloom filter of the trace IDs that are in each chunk.
    wrong:
      - text: The trace ID as a label, like the service.
        note: Each trace then gets tiny chunks of its own.
      - text: The lowest and highest ID of each chunk.
        note: Random IDs span the whole range in every chunk.
      - text: A cache of the latest search results.
        note: Each search is for a new ID.
    hint: You only need to rule out most chunks.
    because: A small filter skips nearly all chunks, and a false positive costs just one scan.

  - id: fresh
    ask: A chunk takes five minutes to fill, but a line has to be searchable in 30 seconds. What do you do?
    right: Search the writers' open chunks as well.
    wrong:
      - text: Upload each batch as an object of its own.
        note: That's 170 million small objects a day, to pay for and to open.
      - text: Add the chunk to the index before it's full.
        note: The entry then points to an object that isn't there.
      - text: Add writers, so that chunks fill sooner.
        note: Each then gets fewer lines.
    hint: Where is the line in the meantime?
    because: Queries merge recent lines from memory with stored chunks. The durable log covers a writer's crash.

  - id: retention
    ask: How do you remove the lines that are 30 days old?
    right: Drop each day's partitions as a whole.
    wrong:
      - text: Run a delete query by timestamp in the quiet hours.
        note: That's 86 billion deletes each night.
      - text: Write a tombstone for each line when it's due.
        note: That doubles your writes.
      - text: Filter them out of the results of each search.
        note: You still pay to store them.
    hint: You have to delete as fast as you write.
    because: Dropping a time partition touches no individual line.

  - id: late-lines
    ask: An agent was cut off, and sends lines from 2:00 at 5:00. You file data by its arrival. How does a search for 2:00 find them?
    right: Each file's entry records the event times that it covers.
    wrong:
      - text: The ingest service restamps them with the time of arrival.
        note: They then appear three hours after the incident.
      - text: Each search also reads five more minutes of files.
        note: These are three hours late.
      - text: The log delivers them in the order of their timestamps.
        note: A log keeps the order of arrival.
    hint: The search has to know which files to open.
    because: Prune by each file's range of event times, and late data needs no rewrite.
