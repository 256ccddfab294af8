questions:
  - id: clicks-in-a-minute
    kind: number
    difficulty: beginner
    prompt: |
      A job counts clicks in windows of one minute. Its watermark stays 30 s behind the latest click, and it drops what comes after a window has closed. It reads clicks from these times, in this order:

      12:00:10, 12:00:50, 12:01:05, 12:00:30, 12:01:40, 12:00:55

      How many clicks does it report for the minute from 12:00 to 12:01?
    answer: 3
    unit: clicks
    tolerance: 0
    mistakes:
      - answer: "4"
        why: The click of 12:00:55 comes after that of 12:01:40, which has moved the watermark to 12:01:10.
      - answer: "2"
        why: The click of 12:01:05 doesn't close the window yet. The watermark is at 12:00:35 then.
    solution: |
      The window closes when the watermark passes 12:01:00, so when the job reads a click from 12:01:30 or later. That's the fifth one, from 12:01:40.

      Before it, there are three clicks from this minute: 12:00:10, 12:00:50 and 12:00:30. The last one comes too late.
    references: ["Apache Flink documentation, Event Time and Watermarks"]
  - id: last-week-again
    kind: choice
    difficulty: beginner
    prompt: |
      A job counts orders per minute. It had a bug last week, so you fix it and let it read last week's orders again from the log. That takes an hour. The job uses processing time. What do you get?
    options:
      - text: The right counts for each minute of last week, without the bug.
        note: For that, the job would have to look at the time in the orders.
      - text: A week of orders, spread over the minutes of this hour.
        right: true
        note: With processing time, an order counts when the job reads it.
      - text: Last week's counts, seven days later.
        note: The job reads as fast as it can, not at the pace at which people ordered.
      - text: Nothing, because all of these orders are too late.
        note: Nothing is ever late with processing time.
    solution: |
      The job reads 168 hours of orders in one, so each minute gets about 168 times the usual number. Event time would give the right counts.
    references: ["Apache Flink documentation, Notions of Time"]
  - id: no-new-numbers
    kind: choice
    difficulty: intermediate
    prompt: |
      A job reads the events of four factories from four partitions, one for each factory. One factory closes for the holidays. Since then, the job has had no new results for anybody, although it keeps up with reading. What do you change?
    options:
      - text: Add more workers, since the load is now uneven.
        note: The job keeps up with reading. It's waiting for a watermark, not for capacity.
      - text: Accept late events for longer.
        note: That concerns windows that have closed. Here, none closes.
      - text: Skip partitions that have been idle for a while.
        right: true
        note: Then the watermark is the lowest of the other three.
      - text: Let the watermark stay closer to the latest event.
        note: The closed factory has no new event that it could follow.
    solution: |
      The job's watermark is the lowest of its partitions' watermarks, and the one of the closed factory is stuck. So no window closes.

      The catch: if a factory is only offline, the job goes on without it, and its events are late when it's back.
    references: ["Apache Flink documentation, Dealing With Idle Sources"]
  - id: one-row-for-each-window
    kind: what-happens-next
    difficulty: advanced
    prompt: |
      A bill has one row for each window, and a new result for a window replaces its row. The job counts clicks by processing time. It crashes after it has sent a result and before its next checkpoint. Then it restarts. What is on the bill in the end?
    scenario: |
      scenario "One row for each window"
      system stream-processing { time processing-time, output upserts, checkpoint-interval 20s }
      until 60s
      at 12s { crash job wait 10s restart job }
      expect violation of billed-once
      expect violation of own-window
    outcomes:
      - text: Each click once, because the same row is written again.
        claim: "finally: bill has repeated = 0 and bill has billed > 0"
        note: It would be the same row if the clicks counted in the same window again.
      - text: Some clicks twice.
        claim: "finally: bill has repeated > 0"
      - text: Nothing from before the crash.
        claim: "finally: time of last result < 12s"
        note: The log still has these clicks, and the job reads them again.
    solution: |
      After the restart, the job reads the clicks again, and by its clock it's later now. So they count in another window and get a row of their own, while the old row stays.

      An upsert makes the sink idempotent only if the result is the same each time. With event time, it is.
    references: ["Apache Flink documentation, Exactly Once End-to-end"]
  - id: life-of-a-result
    kind: order
    difficulty: intermediate
    prompt: |
      A Flink job writes its results to Kafka with the guarantee "exactly once". Put the life of a result in order.
    items:
      - The job writes it to Kafka as part of an open transaction.
      - The next checkpoint begins, and the job makes sure that Kafka has everything from before it.
      - The checkpoint is saved, with the job's input offsets.
      - The transaction is committed.
      - A consumer that reads committed records gets it.
    solution: |
      This is a two-phase commit. First, everybody makes sure that they can commit. Once the checkpoint is saved, there is no way back: after a crash, the job starts from this checkpoint and commits the transaction that belongs to it.

      If the commit came before the checkpoint, a crash between the two would repeat a result that consumers have already seen.
    references: ["Apache Flink documentation, Apache Kafka Connector, Fault Tolerance"]
  - id: when-it-is-seen
    kind: number
    difficulty: intermediate
    prompt: |
      A city publishes how many cars cross its bridges, as one number for each minute. There is always traffic. The job behind it has a watermark that is 20 s behind the newest car, saves a checkpoint every two minutes, and writes in transactions. The website reads committed records only. A car crosses at 8:00:00. After how many seconds, at the latest, is it part of a number on the website? Ignore network and computing time.
    answer: 200
    unit: s
    tolerance: 0.03
    mistakes:
      - answer: "80"
        why: That's when the job writes the result. It still has to be committed.
      - answer: "120"
        why: The checkpoint is one part. Before that, the window has to close.
      - answer: "180"
        why: The window closes when the watermark passes its end, and the watermark is 20 s behind.
    solution: |
      The minute ends 60 s after the car, and its window closes 20 s later. If a checkpoint has just begun, the result waits for the next one, for up to 120 s. Together that makes 200 s.
    references: ["Tsafatinos et al. 2021, Exactly-Once"]
  - id: where-exactly-once-ends
    kind: choice
    difficulty: intermediate
    prompt: |
      A Flink job takes checkpoints, and writes its counts to a Kafka log in transactions. Readers of that log see only committed counts. Any of these programs can crash. Which effects can still happen twice?
    options:
      - text: A click raises a counter in the job's state.
        note: After a crash, the state goes back to the checkpoint, and so does the position in the log.
      - text: For each alert, the job itself sends an email.
        right: true
        note: The email is gone when the job goes back to its checkpoint, and then it sends another one.
      - text: The job writes a count to the log, and a dashboard reads it from there.
        note: The first attempt is never committed, so the dashboard doesn't see it.
      - text: A reader of the log adds each count to a total in a database, and then saves its offset.
        right: true
        note: If it crashes between the two, it adds the same count again. Kafka's transactions don't include the database.
    solution: |
      Exactly-once semantics cover what is rolled back after a crash: the job's state, its offsets, and transactions that weren't committed.

      For the database, store the offset in the same transaction as the total, or remember which counts you have already added. For the email, send an idempotency key that the mail service checks.
    references: ["Apache Kafka documentation, Message Delivery Semantics"]
  - id: clicks-of-a-day
    kind: short-answer
    difficulty: advanced
    prompt: |
      Advertisers complain that clicks from phones that were offline aren't counted. So a team sets the allowed lateness of its job from zero to 24 hours. The next day, advertisers complain that they pay too much, and the job needs far more memory. The service behind the bill adds each result that it gets. What happened, and what do you change?
    rubric:
      - Each late click makes the job send another result for the same window, with all of its clicks.
      - The bill adds these results, so it has the earlier clicks of the window several times.
      - The bill should keep one count for each ad and window, and replace it.
      - The job has to keep the windows of a whole day in memory and in its checkpoints, because any of them may still change.
    solution: |
      With allowed lateness, a window has more than one result. The first comes when it closes, and then there is a new one for each late click: 100, 101, 102. A service that adds them bills 303 clicks instead of 102.

      Upsert instead of adding: one row for each ad and window. For the memory, look at how late clicks really are. If nearly all come within an hour, allow that. Write the rest to a separate stream, and correct the bill from there once a day.
    references: ["Apache Flink documentation, Late elements considerations"]
  - id: half-an-hour-late
    kind: choice
    difficulty: advanced
    prompt: |
      A job with the guarantee "exactly once" takes a checkpoint every two minutes. Kafka aborts transactions that are open for more than 15 minutes. A machine fails, and it takes 30 minutes until the job runs again. Which data may be missing for good?
    options:
      - text: The events that came while the job was down.
        note: They are in the log, and the job reads them after its restart.
      - text: The events that it had read since its last checkpoint.
        note: It goes back to that checkpoint and reads them again.
      - text: The results from before its last checkpoint.
        right: true
        note: If the crash came before the commit, Kafka has aborted them by now. And the checkpoint says that they are done.
      - text: None, because that is what the guarantee says.
        note: It holds as long as the job is back before the transaction times out.
    solution: |
      A job that crashes between saving a checkpoint and committing its transaction has to commit after its restart.

      So the timeout has to be much longer than a checkpoint and the longest restart together. Kafka's brokers limit it, so you may have to raise that limit, too.
    references: ["Apache Flink documentation, Apache Kafka Connector, Fault Tolerance"]
  - id: year-2038
    kind: choice
    difficulty: advanced
    prompt: |
      A sensor with a broken clock sent a single reading from the year 2038. Since then, a job with event time has dropped all readings. The sensor has been replaced, and you have restarted the job from its latest checkpoint, which includes the watermark. It still drops everything. What helps?
    options:
      - text: Delete the reading from the log, filter out times in the future, and restart.
        note: The job has read it already. What it has left behind is in the checkpoint.
      - text: Filter out times in the future, and restart from an old checkpoint.
        right: true
        note: Then the watermark is right again, and the reading can't move it a second time.
      - text: Let the watermark stay a day behind the latest reading, and restart.
        note: The latest reading is still from 2038.
      - text: Skip idle partitions, such as the old sensor's, and restart.
        note: The partitions are busy. The watermark is too high, not too low.
    solution: |
      The reading has moved the watermark to 2038. It never goes back, and it's part of each checkpoint since then. So the state from before has to come back, and the job has to read everything since then again.

      If there is no such checkpoint anymore, start with an empty state at an old position in the log.

      Not every job saves its watermark. Windows in Flink SQL do. With Flink's DataStream API, the watermark starts over after a restart, so the job counts again. But what it has dropped until then is still missing, and only an older checkpoint brings it back.
    references: ["Apache Flink documentation, Interplay with watermarks", "Apache Flink, FLINK-24501"]
