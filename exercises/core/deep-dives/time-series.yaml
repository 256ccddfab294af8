title: Storing time series
topic: what-users-suffer
defaults:
  customers: 1000
  days: 15
vary:
  customers: [400, 2500]
  days: [10, 30]
opening: Half a million samples arrive each second, and a dashboard asks for one metric across thousands of servers, over an hour or a year. How do you store them?
hint: Samples of one series look alike, and are read together. Does a year's chart need all of them?

approaches:
  - id: tsdb
    name: A time-series database
    says: I shard by series, meaning a metric and its labels. I append samples to compressed chunks, index the labels, and downsample older data.
    when: This is the default. A sample takes a byte or two, but each series costs memory, so you have to limit cardinality, which is the number of series.
    probes: [cardinality, percentiles, roll-up, disk, limit, shard-key]

  - id: columns
    name: A column store
    says: I insert batches into a column store, partitioned by day and sorted by metric and time, with summary tables for long ranges.
    when: Right for many labels and ad hoc queries. It needs large batches, and more work for each dashboard query.
    probes: [disk, percentiles, roll-up, cardinality, shard-key]

  - id: rows
    name: A row for each sample
    says: I insert each sample as a row in a relational database, with an index on each label, and aggregate on read replicas.
    unfit: That's 43 billion rows a day for one primary to insert and index, and a year's chart has to read billions of them.

probes:
  - id: cardinality
    ask: A metric has 5 series on each of 10,000 servers. A team adds a customer label, and each of those series sees {customers} customers. At 2 kB for each active series, how many GB is that?
    number: customers / 10
    unit: GB
    hint: Each combination of label values is a series.
    because: The label turns 50,000 series into {customers * 50000}, which take {answer} GB. So keep IDs out of labels, and put them in logs.

  - id: percentiles
    ask: A dashboard needs the p99 latency of the whole fleet. What does each server report?
    right: A histogram, with the number of requests in each latency bucket.
    wrong:
      - text: Its p99 and its traffic, for a weighted average.
        note: No average of the servers' percentiles gives the percentile of all requests.
      - text: Its p99, so that I can take the p99 of those.
        note: That tells you about the worst servers, not the slowest 1% of all requests.
      - text: Its mean and its standard deviation.
        note: Those give you the p99 only for a bell curve, and latency has a long tail.
    hint: What can be merged without losing the answer?
    because: You can add up the servers' counts for each bucket, and read the p99 from the sum. Percentiles themselves can't be combined.

  - id: roll-up
    ask: You replace a metric's ten-second samples with one summary every five minutes. Charts should still show spikes and correct averages. What do you keep?
    right: Keep the sum, the count, the minimum and the maximum of each five minutes.
    wrong:
      - text: The average and the last of the samples.
        note: A ten-second spike would disappear in the average.
      - text: The median and the p99 of the samples.
        note: You can't compute an hour's average from those.
      - text: Every thirtieth sample, unchanged.
        note: The spike is usually among the 29 samples that you drop.
    hint: Summaries get merged again, over time and over servers.
    because: The minimum and maximum keep the spikes, and the sum and count give the average.

  - id: disk
    ask: You keep 500,000 samples a second for {days} days, compressed to 2 bytes each, in three copies. How many TB is that?
    number: 0.2592 * days
    unit: TB
    hint: A day has 86,400 seconds.
    because: The samples take only {answer} TB. The number of series is a bigger risk than the number of samples.

  - id: limit
    ask: One team's new label is exhausting the store's memory. Which limit protects the others?
    right: A cardinality limit, which caps the number of each team's active series.
    wrong:
      - text: A cap on the labels of each metric.
        note: Even one label can have a million values, and each makes a new series in memory.
      - text: A cap on each team's days of retention.
        note: Shorter retention frees disk space, but not memory.
      - text: A cap on each team's metric names.
        note: One metric can fill the memory by itself, with a series for each value of that label.
    hint: What does the memory grow with?
    because: Memory grows with the number of active series, so cap that number for each team. Refuse new series above the cap, and keep accepting samples for the existing ones.

  - id: shard-key
    ask: How do you spread the incoming samples evenly, and keep them compressible?
    right: Shard by series, using a hash of the metric's name and its labels.
    wrong:
      - text: By a hash of the metric's name alone.
        note: Some metrics have thousands of times as many series as others, and would overload their shard.
      - text: By the hour in which they were measured.
        note: All incoming samples are from the current hour, so they go to one shard.
      - text: By sending each to the next shard in turn.
        note: Every shard would then hold a few samples of every series, which compress badly.
    hint: Compression works on consecutive samples of one series.
    because: Each series, one metric with one set of labels, stays on one shard, where its similar samples compress well. Millions of series spread evenly.

references:
  - title: "Prometheus documentation: Histograms and summaries, on why percentiles can't be averaged"
    url: https://prometheus.io/docs/practices/histograms/
  - title: "Prometheus documentation: Metric and label naming, on cardinality"
    url: https://prometheus.io/docs/practices/naming/
