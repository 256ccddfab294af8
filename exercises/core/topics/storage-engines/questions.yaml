questions:
  - id: pages-for-rows
    kind: number
    difficulty: beginner
    prompt: |
      A B-tree has rows of 200 bytes in pages of 8,000 bytes. Clients change 5,000 rows a second, spread at random over a table that is much larger than memory. How many megabytes a second does it write for the pages alone, without its log?
    answer: 40
    unit: MB per second
    tolerance: 0.05
    mistakes:
      - answer: "1"
        why: Those are the rows. A disk gets whole pages.
      - answer: "80"
        why: Each page is also read, but this is about writes.
    solution: |
      Random rows are nearly always in different pages. So each change costs a page of 8,000 bytes, and 5,000 of them are 40 MB a second. Clients have changed 1 MB, so the write amplification is 40.

      If many changes hit the same pages between two checkpoints, they share a write, and it's much less.
    references: ["RocksDB Wiki, RocksDB Tuning Guide, Amplification factors"]
  - id: written-without-fsync
    kind: choice
    difficulty: beginner
    prompt: |
      A shop adds each order to a file with `write()`, and then tells the customer that the order is placed. It never calls `fsync`. Which failure can lose orders that customers believe are placed?
    options:
      - text: The process runs out of memory, and the system kills it.
        note: The operating system has the data by then. It writes it to disk later, whether the process lives or not.
      - text: A new version is deployed, and the old process doesn't shut down cleanly.
        note: After write() has returned, the data isn't in the memory of the process anymore.
      - text: The machine loses power.
        right: true
        note: The last orders were only in the memory of the operating system.
      - text: The file grows larger than the memory of the machine.
        note: The operating system writes the older parts to disk and makes room.
    solution: |
      `write()` hands the data to the operating system, which keeps it in the page cache for a while. That survives the end of the process, but not the end of the machine. Only `fsync` waits until the data is on disk.

      A test that only kills the process never finds this mistake. You have to cut the power, or simulate it.
    references: ["RocksDB, WriteOptions::sync"]
  - id: life-of-a-write
    kind: order
    difficulty: beginner
    sequences: [[1, 2, 3], [2, 4, 5]]
    prompt: |
      PostgreSQL changes a row with its default settings. Put the events in order.
    items:
      - The write-ahead log (WAL) gets a record of the change.
      - An `fsync` of the log returns.
      - The client learns that the transaction is committed.
      - A checkpoint writes the changed page to disk.
      - The record in the log isn't needed for a recovery anymore.
    solution: |
      The log comes first, and it is on disk before anybody is told. The page can wait: until the checkpoint has written it, crash recovery replays the change from the log.
    references: ["PostgreSQL documentation, Write-Ahead Logging (WAL)"]
  - id: disk-for-an-lsm-tree
    kind: number
    difficulty: intermediate
    prompt: |
      Clients write 10 MB a second of new rows to an LSM tree. It writes each row to its log, to a file in level 0, and then to four more levels with leveled compaction. Each level can hold ten times as much as the one before. It fills up bit by bit, is then merged into the next one, and is empty again. So on average, it's half full. About how many megabytes a second does the engine write to disk?
    answer: 240
    unit: MB per second
    tolerance: 0.1
    mistakes:
      - answer: "60"
        why: That's tiered compaction, where a row is written once on each level.
      - answer: "200"
        why: That's five times on each of the four levels. The log and level 0 add to that.
      - answer: "420"
        why: That would be right if each level were always full. Here, it's half full on average, so a row is written about five times on it.
    solution: |
      Ten merges fill a level. The first writes one part, the second writes two, and the tenth writes ten. That's 55 parts for ten, so a row is written 5.5 times on each level. Four levels make 22, and the log and level 0 add one each. 24 × 10 MB are 240 MB a second.

      Some engines keep their levels nearly full and merge a few files at a time. Then it's up to ten times on each level, or 420 MB a second.

      If the disk can write only 200 MB a second, this load won't work for long. It may well work for the first hour, until the lower levels begin to fill up.
    references: ["Callaghan, LSM math: fixing mistakes in my last post, 2019"]
  - id: cause-of-a-stall
    kind: choice
    difficulty: intermediate
    prompt: |
      An LSM tree takes 2,000 writes a second, each in a few milliseconds. But once an hour, all writes hang for several seconds. The load is even, and the disk's utilization never exceeds 50%. Before each pause, the number of files in level 0 climbs to its limit. Which change helps?
    options:
      - text: Give the Bloom filters more bits per row.
        note: They save reads. Nothing about the writes changes.
      - text: Lift the rate limit on compaction.
        right: true
        note: The disk has the headroom. An operator has probably set the limit to protect the clients, and it does the opposite.
      - text: Raise the limit on files in level 0.
        note: The pause comes a little later. Until then, reads are slower, and the merge is larger when it comes.
      - text: Move to a faster disk.
        note: The disk is half idle, so it isn't what holds compaction back.
    solution: |
      These are write stalls. Files pile up in level 0 because compaction falls behind. The disk is at most 50% utilized, so something else holds compaction back. It must be a setting: a rate limit, or too few threads.

      If the disk were busy all the time, you would need fewer writes, tiered compaction or a faster disk.
    references: ["RocksDB Wiki, Write Stalls"]
  - id: after-a-failed-fsync
    kind: what-happens-next
    difficulty: intermediate
    prompt: |
      A database with a B-tree confirms version 1 of a row. At the next checkpoint, the disk can't write the page, and `fsync` fails. The database does what PostgreSQL has done since 2019: it crashes on purpose, restarts, and replays its log. A second later, the machine loses power and restarts. What does a client read then?
    scenario: |
      scenario "After a failed fsync"
      system storage-engines { engines btree, writes 0, reads 0, after-error recover }
      until 4s
      at 500ms {
        app does "write k1"
        wait 100ms
        btree does "fail next write"
        btree does "checkpoint"
        wait 1s
        crash btree
        wait 300ms
        restart btree
        wait 100ms
        app does "read k1"
      }
    outcomes:
      - text: Version 1. The row was in the log, and then in a page that was written.
        claim: "finally: app has last-read = 1"
      - text: Version 0. The page was never written.
        claim: "finally: app has last-read = 0"
        note: That's what happened until 2019, when PostgreSQL called fsync again and forgot the log.
      - text: An error, because the page is damaged.
        claim: "eventually: torn-page happens"
        note: The disk has refused the page, so the old one is still complete.
    solution: |
      After the error, only the log still has the change for certain. By replaying it, the database changes the page in memory once more. So the next checkpoint writes the page again, instead of assuming that it's on disk.

      If the disk is broken for good, that checkpoint fails as well. But then the log is still there.
    references: ["PostgreSQL documentation, data_sync_retry"]
  - id: log-without-pages
    kind: short-answer
    difficulty: advanced
    prompt: |
      Half of what PostgreSQL writes to its log is copies of whole pages. A colleague wants to turn off `full_page_writes`: "Every changed row is in the log anyway, so we can repair everything." What can go wrong, when would it be all right, and what would you do instead?
    rubric:
      - A crash in the middle of writing a page leaves a torn page, a mixture of the old page and the new one.
      - The changed rows in the log can't repair that, because they have to be applied to an intact page.
      - It's all right if the file system or the disk writes a page either completely or not at all, as ZFS does.
      - Make checkpoints less often, so more changes share one copy of a page, or compress the copies.
    solution: |
      PostgreSQL writes pages of 8 KB, and a crash can come in the middle. Then the page is torn, half old and half new. The log says "change this row of the page", and that only works if the rest of the page is right. So rows are lost that nobody has touched for months.

      With ZFS, a page is never torn, and you can turn the copies off. Elsewhere, raise the time between checkpoints. A page is copied only at its first change after a checkpoint, so there are fewer copies. In return, a recovery takes longer. And `wal_compression` makes each copy smaller.
    references: ["PostgreSQL documentation, full_page_writes"]
  - id: store-for-sensors
    kind: design
    difficulty: advanced
    prompt: |
      A million sensors send a measurement of 100 bytes every five seconds. Users look at the latest value of a sensor, or at its last day. After 30 days, data can be deleted. Losing a second of measurements in a power cut is fine. Design the storage on a single server: which engine, which key, when you sync, and how you keep it from stalling.
    rubric:
      - Computes the load, which is 200,000 writes or 20 MB a second, and about 50 TB in 30 days.
      - Chooses an LSM tree, because a B-tree would have to write a page for nearly each measurement.
      - Sorts by sensor and then by time, so the last day of a sensor is one range.
      - Syncs the log in batches, for example every second, and says what a power cut takes away.
      - Compares the writes of compaction with what the disk can do, with headroom for peaks.
      - Drops old data in whole files instead of deleting rows.
      - Says what happens to incoming measurements during a write stall, such as a queue in front of the store.
    solution: |
      A million sensors every five seconds are 200,000 writes a second, or 20 MB. In 30 days, that's 52 TB.

      In a B-tree that is sorted by sensor, each new measurement goes to a different page. With pages of 8 KB, that would be 1.6 GB a second. An LSM tree collects measurements and writes each one perhaps ten or twenty times, so 200 to 400 MB a second. A good SSD can do that, but not forever, so look at its lifetime, too.

      The key is the sensor, then the time. A day of one sensor is 17,280 rows next to each other, and the latest value is the last of them. Keep the latest values in memory as well, since they are small.

      Sync the log once a second. That's within what may be lost, and costs nearly nothing.

      Keep the files of each day apart. After 30 days, delete the files. Each day has 17 billion rows, and deleting them one by one would cost as much as writing them.

      Compaction will fall behind at some point, after a restart or while a disk is slow. Put a queue in front that holds a few minutes, and raise an alarm when files pile up in level 0, not when writes stop.
    references: ["RocksDB Wiki, Write Stalls"]
