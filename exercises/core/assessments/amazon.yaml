goal: 0.85
questions:
  - id: batch-or-query
    kind: number
    difficulty: advanced
    prompt: |
      A page shows the 40 items of an order, 1.5 KB each, which share a partition key. It reads them with `BatchGetItem`, eventually consistent. How many read capacity units (RCU) does each page save if it reads them with one `Query` instead?
    answer: 12.5
    unit: read units
    tolerance: 0.01
    mistakes:
      - answer: "0"
        why: It assumes that both cost the same for 60 KB. But they round up at different points.
      - answer: "25"
        why: That's right for strongly consistent reads, which cost twice as much.
    solution: |
      `BatchGetItem` rounds each item up to 4 KB: 40 × 1 unit, halved for eventually consistent reads, is 20. `Query` adds the sizes first: 60 KB are 15 × 4 KB, and half of that is 7.5. So the page saves 12.5 units, which is more than half.

      Small items that are read together should have the same partition key.
    references:
      - "Amazon DynamoDB Developer Guide: DynamoDB read and write operations"

  - id: index-on-status
    kind: choice
    difficulty: advanced
    prompt: |
      A sale has begun, and a shop saves 2,500 new orders a second, of 0.8 KB each. About 1,500 of them fail. The table has 10,000 write units, and order numbers are random. The exception mentions a key range that is too hot, and of the index `by-status`, whose partition key is `new`, `paid` or `shipped`, and whose sort key is the time. The index has 10,000 write units, too. What helps?
    options:
      - text: More write units for the index
        note: The index uses a tenth of its units. It has reached the limit of one key.
      - text: On-demand capacity, so that DynamoDB splits the hot partition
        note: New entries always land at the end of one key's range, so a split leaves all of them on one side.
      - text: An index key such as `new#0` to `new#7`, with the number drawn at random
        right: true
        note: With write sharding, eight keys can take eight times as much. Reading all new orders then takes eight queries.
      - text: A `KEYS_ONLY` projection, so that each index write costs less
        note: A write takes at least one unit, and these items are already under 1 KB.
    solution: |
      Each new order has the status `new`, so all of them go to the same key of the index, sorted by time. That end of the index takes 1,000 writes a second, and DynamoDB can't split it in a way that helps. The index has to get every write in the end, so DynamoDB throttles the *table*, which is GSI backpressure: 1,000 succeed and 1,500 fail.
    references:
      - "Amazon DynamoDB Developer Guide: Throttling resolution guide"

  - id: counter-in-every-transaction
    kind: choice
    difficulty: advanced
    prompt: |
      To book a seat, a service runs a DynamoDB transaction: it marks the seat as taken, saves the booking, and adds 1 to `stats#today`. It worked in tests. On the first day of sales, four out of five bookings are canceled, with these reasons:

      ```text
      [None, None, TransactionConflict]
      ```

      What do you change?
    options:
      - text: Retry canceled transactions sooner, since a conflict lasts only milliseconds.
        note: They would conflict on the same item again, and more of them at a time.
      - text: Raise the table's write capacity, so that transactions end faster.
        note: Nothing is throttled, or the reasons would say so.
      - text: Read `stats#today` first, and write it on the condition that it hasn't changed.
        note: That adds another way to fail, and all bookings still write to one item.
      - text: Take the counter out of the transaction, and count bookings from the table's stream.
        right: true
        note: Seats and bookings hardly ever conflict. Only the counter was in all transactions.
    solution: |
      DynamoDB's transactions don't wait for each other. If another one is pending on an item, the new one is canceled. An item that is in *every* transaction lets through only one at a time.

      The reasons are in the order of the actions, so the third one points to the counter.
    references:
      - "Joseph Idziorek et al.: Distributed Transactions at Scale in Amazon DynamoDB. USENIX ATC 2023, section 3"

  - id: old-plan-wins
    kind: choice
    difficulty: advanced
    prompt: |
      Two workers apply plans that say which addresses a DNS name resolves to. A later plan has a higher number. One day, the name no longer resolves:

      ```text
      worker 1   is 110 newer than what is in place, 105?   yes
      worker 2   is 145 newer than what is in place, 105?   yes
      worker 2   puts 145 in place
      worker 1   puts 110 in place
      worker 2   deletes the addresses of all plans before 130
      ```

      Which change makes this impossible, however slow a worker is?
    options:
      - text: The store compares the numbers when it gets a write.
        right: true
        note: The check and the write become one step, so there is no time in between.
      - text: Each worker compares the numbers again right before its write.
        note: It can be slow after the second check, too.
      - text: A plan is deleted only after the workers' timeout has passed.
        note: Then a worker that is a day late still causes it. And until then, an old plan would be in place.
      - text: A third worker restores the newest plan after each write.
        note: It repairs the damage only afterward, and it can be late as well.
    solution: |
      This is a check-then-act race. Worker 1 was right when it checked and wrong when it wrote. A condition that is evaluated with the write works like a fencing token: the plan's number only ever goes up.

      It's a simplified version of the bug that emptied DynamoDB's DNS record in October 2025. The numbers are made up.
    references:
      - "Amazon: Summary of the Amazon DynamoDB Service Disruption in the Northern Virginia (US-EAST-1) Region, October 2025"

  - id: settings-that-come-back
    kind: choice
    difficulty: advanced
    prompt: |
      Two admins edit the same settings, a JSON object in S3. The access log has no errors:

      ```text
      10:00:00.100  anna  GET  settings.json   200   etag "a1"
      10:00:00.900  ben   GET  settings.json   200   etag "a1"
      10:00:04.200  ben   PUT  settings.json   200   etag "b7"
      10:00:09.500  anna  PUT  settings.json   200   etag "c3"
      10:00:09.600  ben   GET  settings.json   200   etag "c3"
      ```

      Ben's change is gone. Both admins write through the same tool. What should it send with each PUT?
    options:
      - text: "`If-None-Match: *`"
        note: That allows a write only where there's no object yet. Nobody could ever change the settings again.
      - text: "`If-Match` with the ETag that it has read"
        right: true
        note: Ana's PUT would have failed with 412, since the object had become b7.
      - text: A checksum of the new content
        note: It finds bytes that were damaged on the way. Ana's were fine.
      - text: Nothing more, and read again before each PUT
        note: That narrows the gap. Ben can still write between Ana's second GET and her PUT.
    solution: |
      S3 did what it promises: each GET returned the latest object. But strong consistency doesn't tie a write to an earlier read, so this is a lost update.

      With `If-Match`, Ana's tool gets a 412, reads b7, applies her change to that, and tries again. If two conditional writes race, one of them may get a 409, which also means: read, and try again.
    references:
      - "Amazon S3 User Guide: Add preconditions to S3 operations with conditional requests"

  - id: forty-terabytes-by-eight
    kind: number
    difficulty: intermediate
    prompt: |
      A job has to read 40 TB from S3 in two hours. You measure 90 MB/s for each connection, and the network isn't the limit. About how many concurrent connections does it need?
    answer: 62
    unit: connections
    tolerance: 0.1
    mistakes:
      - answer: "1"
        why: One connection would take more than five days. S3 is only fast if you send many requests at once.
    solution: |
      40,000,000 MB / 7,200 s = 5,556 MB/s, and 5,556 / 90 = 61.7, so 62.

      Have each connection ask for byte ranges of some 8 to 16 MB. Then a slow request doesn't hold up much, and you can repeat it.
    references:
      - "Amazon S3 User Guide: Best practices design patterns: optimizing Amazon S3 performance"

  - id: somebody-elses-items
    kind: choice
    difficulty: intermediate
    prompt: |
      On busy days, almost every order also contains other people's items. It never happens in tests, and hardly ever at night.

      ```ts
      const items: Item[] = [];

      export async function handler(event: OrderEvent) {
        for (const id of event.itemIds) items.push(await load(id));
        return save({ customer: event.customer, items });
      }
      ```

      Why?
    options:
      - text: Two orders run in the same environment at once, and share the list.
        note: An environment handles one request at a time. They come one after the other.
      - text: Lambda copies the memory of a busy environment to start another one faster.
        note: Not while it's at work. SnapStart takes its copy before the first request.
      - text: "`save` is called before all items are loaded."
        note: The loop waits for each `load`. And then items would be missing, not added.
      - text: The execution environment is reused, and the list still holds the last order.
        right: true
        note: Variables outside the handler live for as long as the environment does.
    solution: |
      After a request, the environment is kept for the next one. `items` was made once, and grows with each order. At night, orders are so rare that most of them get a new environment, and so do tests.

      Put `const items` into the handler. Only keep things outside that are expensive to create and don't belong to a customer, such as a database connection.
    references:
      - "AWS Lambda Developer Guide: Understanding Lambda function scaling"

  - id: invoices-twice
    kind: choice
    difficulty: intermediate
    prompt: |
      A function makes invoices from an SQS queue, one message at a time. On busy days, some customers get two.

      | setting or metric | value |
      | --- | --- |
      | function's timeout | 120 s |
      | function's duration, p95 | 75 s |
      | errors | 0 |
      | queue's visibility timeout | 60 s |

      What do you do first?
    options:
      - text: Raise the visibility timeout to 720 s.
        right: true
        note: AWS advises at least six times the function's timeout. Now a message stays hidden while it's being worked on.
      - text: Lower the function's timeout to 60 s.
        note: Then every invoice that takes longer is cut off, and comes back as well.
      - text: Lower the function's concurrency.
        note: A second one still gets the message after 60 s, however few there are.
      - text: Send failed messages to a dead-letter queue after one attempt.
        note: Nothing has failed. And messages that merely take a long time would end up there.
    solution: |
      After 60 s, SQS assumes that a silent consumer is dead, and gives the message to another one. More than one in twenty invoices takes longer than that, so they are made twice, and both functions succeed.

      SQS may deliver a message twice anyway, so the function should also be idempotent.
    references:
      - "AWS Lambda Developer Guide: Using Lambda with Amazon SQS"

  - id: batches-side-by-side
    kind: number
    difficulty: advanced
    prompt: |
      A Lambda function reads a Kinesis stream with a single shard, in batches of 100 records. A batch takes 4 s, most of which is waiting for another service. 70 records arrive each second, with many different keys, and the iterator age grows. Which `ParallelizationFactor` do you need, at least?
    answer: 3
    tolerance: 0
    mistakes:
      - answer: "1"
        why: One batch at a time is 25 records a second. That's the current setting.
      - answer: "2"
        why: 50 records a second are still fewer than 70.
    solution: |
      One batch at a time handles 100 / 4 = 25 records a second. 70 / 25 = 2.8, so three at a time. The order of each key is kept.
    references:
      - "AWS Lambda Developer Guide: Lambda parameters for Kinesis event source mappings"

  - id: clicks-without-errors
    kind: choice
    difficulty: intermediate
    prompt: |
      At peak times, 2% of the clicks don't arrive in a Kinesis stream. The producer has logged no errors:

      ```ts
      try {
        await kinesis.putRecords({ StreamName: 'clicks', Records: records });
      } catch (error) {
        log.error(error);
        await retryLater(records);
      }
      ```

      `WriteProvisionedThroughputExceeded` isn't zero. Where are the clicks?
    options:
      - text: In the stream, but behind others, since `putRecords` doesn't keep their order.
        note: They would be late, and not missing.
      - text: In `retryLater`, which gives up at some point.
        note: It's never called, or there would be a line in the log.
      - text: Throttled by a hot shard, in calls that succeeded as a whole.
        right: true
        note: Only `FailedRecordCount` in the answer shows it, and the producer ignores that.
      - text: Overwritten by later clicks with the same partition key.
        note: A stream keeps each record. The key only decides which shard a record goes to.
    solution: |
      `putRecords` isn't all or nothing. A shard over its limit throttles some of the records, and the call still returns 200. Each record has its own result, in the order of the request.

      So after a pause, send the records with an `ErrorCode` again, and no others. Repeating the whole call would write the others twice.
    references:
      - "Amazon Kinesis Data Streams API Reference: PutRecords"

retest:
  - id: counter-moves-out
    kind: number
    difficulty: advanced
    prompt: |
      Each product is a DynamoDB item of 6.5 KB, with its description, its prices and the number of its views. Products are viewed 200 times a second in total, and each view adds one to that number with `UpdateItem`. How many write capacity units (WCU) do you save if the number becomes an item of its own, of 0.1 KB?
    answer: 1200
    unit: write units/s
    tolerance: 0.01
    mistakes:
      - answer: "0"
        why: It assumes that an update pays for what it changes. It pays for the whole item.
      - answer: "1,280"
        why: It multiplies by 6.4 KB. But both sizes are rounded up to whole kilobytes.
    solution: |
      An update costs as much as writing the item anew, rounded up to whole kilobytes. That's 7 units for 6.5 KB and 1 unit for 0.1 KB. 200 × (7 − 1) = 1,200.

      So separate what changes all the time from what is large. The page then reads two items. If they share a partition key, one `Query` gets both.
    references:
      - "Amazon DynamoDB Developer Guide: DynamoDB read and write operations"

  - id: nothing-on-the-first-page
    kind: choice
    difficulty: advanced
    prompt: |
      A support tool shows a customer's open tickets. For some long-standing customers it shows none, although they have several:

      ```ts
      const { Items } = await dynamo.query({
        TableName: 'tickets',
        KeyConditionExpression: 'customer = :customer',
        FilterExpression: 'ticketState = :open',
        Limit: 50,
        ExpressionAttributeValues: { ':customer': customer, ':open': 'open' },
      });
      ```

      Why?
    options:
      - text: The query reads eventually consistent, and finds closed tickets only.
        note: That explains a ticket that is missing for a second, and not for months.
      - text: It reads 50 tickets, filters those, and stops there.
        right: true
        note: The limit counts what is read, and not what is left after the filter.
      - text: Filters are ignored for customers with more than 1 MB of tickets.
        note: The filter is applied. But 1 MB is another limit after which a query stops.
      - text: Open tickets come last, since items are sorted by their state.
        note: They are sorted by the sort key, which isn't the state.
    solution: |
      The first 50 tickets of these customers are old and closed. The answer has no items, but a `LastEvaluatedKey`, and that says that there's more. The tool has to go on until there's none.

      It still pays for each ticket that it reads. If open tickets are what everybody looks for, a sparse index helps: only open tickets have its key, so it contains nothing else.
    references:
      - "Amazon DynamoDB Developer Guide: Query operations in DynamoDB, Filter expressions"

  - id: points-after-the-break
    kind: choice
    difficulty: advanced
    prompt: |
      A job gives customers their monthly points, in DynamoDB transactions with a `ClientRequestToken`. One of them timed out. The job tried again, and the customer got the points twice:

      ```text
      02:00:14   transaction, token "may/4711"   timeout
      02:00:15   the job's machine is replaced
      02:26:40   transaction, token "may/4711"   ok
      ```

      What was the mistake?
    options:
      - text: The token should have been a new one for the second attempt.
        note: Then DynamoDB could never recognize it, not even after a second.
      - text: The first transaction was still pending, and was executed later.
        note: It would have been executed or canceled within moments. It had succeeded, and only the answer was missing.
      - text: A token belongs to a connection, and the new machine has another.
        note: It belongs to the request, whoever sends it.
      - text: DynamoDB remembers a token for ten minutes, and 26 had passed.
        right: true
        note: After that, the same token is a new request.
    solution: |
      The token is made for retries within seconds. A job that may continue after half an hour needs its own deduplication record.

      So put it into the transaction: create an item `may/4711` on the condition that there is none, and add the points. The second attempt then fails, however late it comes, and the job knows that the customer already has them.
    references:
      - "Amazon DynamoDB API Reference: TransactWriteItems"

  - id: replacements-that-never-start
    kind: choice
    difficulty: advanced
    prompt: |
      A service runs on 30 instances. Each loads its settings from another team's service when it starts, and keeps them in memory. That service is down for two hours. For the first 40 minutes, nobody notices. Then the group replaces instances that have failed or are due for a new version, and the replacements don't come up. After an hour, half of the capacity is gone. What would have helped most?
    options:
      - text: Falling back to the last known good settings, baked into the image
        right: true
        note: An instance can then start with settings that are a day old, and nobody else is needed for it.
      - text: Retries with backoff when an instance loads its settings
        note: They'd go on for two hours, and the instances wouldn't be up any sooner.
      - text: A warm standby fleet in another region, which scales up on demand
        note: Its new instances need the same settings service to start.
      - text: A health check that tests whether the settings can be loaded
        note: Then even the instances that work would be taken out.
    solution: |
      The running instances had everything they needed. What failed was a *change*: starting something new depended on a service that wasn't there. Outages often get worse in this way, because they make you start things.

      A system is statically stable if it goes on with what it has while others are down. Old settings are nearly always better than no instance. It also helps to stop all replacements that aren't urgent.
    references:
      - "Becky Weiss and Mike Furr: Static stability using Availability Zones. Amazon Builders' Library"

  - id: thumbnail-of-the-old-photo
    kind: choice
    difficulty: advanced
    prompt: |
      Each upload to `photos/ann.jpg` starts a function that makes `small/ann.jpg` from it. Sometimes the small picture shows the photo before the last one, and stays like that:

      ```text
      09:00:01.2   upload of photo 1
      09:00:01.4   function A reads photo 1
      09:00:01.9   upload of photo 2
      09:00:02.1   function B reads photo 2
      09:00:02.8   function B writes small/ann.jpg
      09:00:03.5   function A writes small/ann.jpg
      ```

      Which change makes this impossible?
    options:
      - text: The functions wait for a second before they read the photo.
        note: Function A can still be the slower one, by any amount.
      - text: The functions read with strong consistency.
        note: S3 always does. Each of them got the photo that was there at that moment.
      - text: The bucket keeps all versions of an object.
        note: Then both small pictures are kept, and the wrong one is still the latest.
      - text: The small picture's name contains the photo's ETag.
        right: true
        note: Each function writes to a name of its own, and the page asks for the one that belongs to the current photo.
    solution: |
      The slower function wins, since the last writer wins. Neither did anything wrong: they just don't know of each other.

      If both write to the same name, their order decides. So give different content different names. It also lets browsers and CDNs keep a picture forever. A job deletes the small pictures that no photo refers to.
    references:
      - "Amazon S3 User Guide: Amazon S3 data consistency model"

  - id: prefixes-for-a-crowd
    kind: number
    difficulty: intermediate
    prompt: |
      A training job reads 30 million small files from S3, at 96,000 GET requests a second. S3 promises at least 11,000 of them a second for each partitioned prefix. Over how many prefixes do you spread the files, at least?
    answer: 9
    unit: prefixes
    tolerance: 0
    mistakes:
      - answer: "28"
        why: It divides by 3,500, which is the promise for writes.
    solution: |
      96,000 / 11,000 = 8.7, so nine. The files have to be read evenly from all of them, so their names should begin with something like a hash, and not with the date.

      S3 doesn't split the bucket at once. Until it has, you get `503 Slow Down`, so begin slowly. And ask whether it has to be 30 million files: a thousand large ones with many pictures each need a tiny part of the requests.
    references:
      - "Amazon S3 User Guide: Best practices design patterns: optimizing Amazon S3 performance"

  - id: no-space-left
    kind: choice
    difficulty: intermediate
    prompt: |
      A function converts videos. It loads each one into `/tmp`, converts it there, and uploads the result. Every few hundred videos, it fails:

      ```text
      ENOSPC: no space left on device, write '/tmp/8123.mp4'
      ```

      `/tmp` holds 2 GB, and no video is larger than 300 MB. When the event is sent again, it usually works. Why?
    options:
      - text: Videos of earlier invocations are still there.
        right: true
        note: An execution environment is reused, and its disk isn't emptied in between.
      - text: Several videos are converted in one environment at a time.
        note: An environment handles one event after the other.
      - text: Environments on the same machine share their disk.
        note: Each has its own `/tmp`.
      - text: Lambda counts files in `/tmp` as memory.
        note: They are separate settings. And then the error would be another one.
    solution: |
      After six or so videos with their results, the 2 GB are full. On quiet days, an environment rarely lives long enough for that. The retry works because it usually gets another environment.

      Delete the files in a `finally`, so that it also happens after an error. What you *want* to keep, such as a model that takes long to load, is fine there. But check whether it's complete before you use it.
    references:
      - "AWS Lambda Developer Guide: Understanding the Lambda execution environment lifecycle"

  - id: gone-before-monday
    kind: choice
    difficulty: intermediate
    prompt: |
      Orders that fail again and again go to a dead-letter queue, where somebody looks at them every Monday. Both are standard SQS queues that keep messages for four days. An order came in on Wednesday evening, failed until Saturday, and was moved. On Monday morning the dead-letter queue is empty. Where is the order?
    options:
      - text: It's back in the first queue, since nobody has confirmed it.
        note: Nothing moves messages back unless you ask for it.
      - text: It has been deleted, since it was four days old.
        right: true
        note: Its age counts from Wednesday. Moving it doesn't make it younger.
      - text: It's hidden, because somebody has looked at it before.
        note: The queue would still count it as a message in flight, and show it again soon.
      - text: It was never moved, since SQS gives up after three days.
        note: SQS tries until the number of attempts is used up or the message is too old.
    solution: |
      In a standard queue, the age of a message counts from the moment at which it was first sent. The first queue used up three of its four days, so the second one had it for a single day, until Sunday evening.

      AWS advises a longer retention period for a dead-letter queue (DLQ) than for its source queue. The maximum is 14 days. And an alarm when the first message arrives is better than a look on Mondays.
    references:
      - "Amazon SQS Developer Guide: Dead-letter queues"

  - id: calls-of-a-quiet-stream
    kind: number
    difficulty: advanced
    prompt: |
      A Kinesis stream has 8 shards, each of which gets 40 records a second, of 1 KB. A Lambda function reads it, one batch for each shard at a time, with a batch size of 500 and a batching window of 5 s. It handles a batch within milliseconds. How many times an hour is it invoked?
    answer: 5760
    unit: invocations
    tolerance: 0.02
    mistakes:
      - answer: "2,304"
        why: It waits for full batches. But in 5 s, only 200 records come together.
      - answer: "720"
        why: That's for a single shard. A batch never has records of two.
    solution: |
      A batch is sent when it has 500 records, when it has reached 6 MB, or when 5 s are over. In 5 s, a shard gets 200 records, so the window ends first. 3,600 / 5 × 8 = 5,760.

      With a window of 12.5 s, batches would be full, and there would be 2,304 invocations. Without any window, the function is called as soon as there are records, which means very often and with very few.
    references:
      - "AWS Lambda Developer Guide: How Lambda processes records from stream and queue-based event sources"

  - id: the-first-two-minutes
    kind: choice
    difficulty: intermediate
    prompt: |
      A shop writes its orders to a Kinesis stream. For a new bonus program, you connect a Lambda function to it, with the starting position `LATEST`:

      ```text
      10:00:00   event source mapping created
      10:02:10   first invocation
      ```

      There are no errors. Still, customers who ordered at 10:01 get no bonus. Why?
    options:
      - text: Their records were in a shard that the function doesn't read.
        note: A function reads all shards. And then others would be missing, too, and not only those of 10:01.
      - text: The function began with what came in after it had started to read.
        right: true
        note: It takes some minutes until a new mapping reads the stream, and `LATEST` means "from then on".
      - text: Their records had expired before the function was ready.
        note: A stream keeps records for at least 24 hours.
      - text: Another function had read the records and removed them.
        note: Reading doesn't remove anything from a stream.
    solution: |
      “Latest” isn't the moment at which you create the mapping, but the one at which it begins to read. What comes in between is skipped, without an error.

      `AT_TIMESTAMP` with 10:00 begins where the program does. `TRIM_HORIZON` begins with the oldest record, so here it would give a bonus for yesterday's orders, too.
    references:
      - "AWS Lambda Developer Guide: Process Amazon Kinesis Data Streams records with Lambda"

  - id: failover-without-the-wait
    kind: choice
    difficulty: advanced
    prompt: |
      Your store is built like DynamoDB: writes commit on two of three logs, and the leader answers strong reads alone while it holds a lease. To shorten failovers, a colleague lets a newly elected leader serve at once. What can go wrong now?
    options:
      - text: Two leaders commit different writes at one log position.
        note: The old leader needs a second log, and both peers have promised to follow the new one.
      - text: A strong read misses a write that was acknowledged.
        right: true
        note: The old leader still trusts its lease, and answers without asking a peer.
      - text: The new leader lacks a write that was acknowledged.
        note: That write is in two logs, so one of the two voters reports it.
      - text: A follower's B-tree gets ahead of its own log.
        note: A replica applies only records that it has logged, whoever leads.
    solution: |
      Quorums protect the writes, with or without a lease. The lease protects the reads, which skip the quorum. A leader that is only cut off keeps answering them until its lease expires, so its successor must not acknowledge a write before then.
    references:
      - "Elhemali et al.: Amazon DynamoDB. USENIX ATC 2022, sections 3 and 6.2"

  - id: entry-before-the-shards
    kind: choice
    difficulty: advanced
    prompt: |
      Your object store keeps shards on disks, and an index that points to them. To speed up overwrites, a front end now commits the index entry while the shards are still on their way. It acknowledges the PUT once both are done. What can a crash of that front end cause that it couldn't before?
    options:
      - text: A PUT that was acknowledged has too few shards.
        note: The acknowledgment still waits for the shards.
      - text: Shards that no entry points to take up space.
        note: That could happen before, too. Garbage collection removes them.
      - text: A key that was readable can't be read anymore.
        right: true
        note: Its entry now points to shards that never arrived.
      - text: A PUT takes effect although its client got an error.
        note: That could happen before, too, with a crash right after the commit.
    solution: |
      The index entry is the commit point: it replaces the old version for all readers. If it is written first, a failed PUT destroys a good object. With the data first and the pointer last, a crash leaves only orphans.
    references:
      - "AWS re:Invent 2025, STG407: Deep dive on Amazon S3"

  - id: twenty-minutes-on-two
    kind: choice
    difficulty: advanced
    prompt: |
      Your store commits a write on two of three replicas. Replacing a dead replica means copying 200 GB, which takes 20 minutes. Twice this year, a second replica failed in that time, and writes stopped. What shortens that window the most, while every acknowledged write stays on two disks?
    options:
      - text: Let the leader commit alone until the copy is done.
        note: Those writes would be on one disk only.
      - text: Copy from both surviving replicas at the same time.
        note: At best, that leaves ten minutes.
      - text: Add a member that stores only the recent log.
        right: true
        note: It can acknowledge new writes within seconds.
      - text: Halve the timeout after which a replica counts as dead.
        note: That saves seconds of the 20 minutes.
    solution: |
      To acknowledge a write, a replica only has to append it to a log. So DynamoDB first adds a log replica, which restores the quorum's margin in seconds. The items are copied afterward.
    references:
      - "Elhemali et al.: Amazon DynamoDB. USENIX ATC 2022, sections 5.1 and 6.1"

  - id: two-keys-in-one-slot
    kind: choice
    difficulty: advanced
    prompt: |
      Like S3, your caches ask a witness whether a key was written after their entry's sequence number. To save memory, the witness hashes keys into slots, and each slot keeps the highest number of its keys. A rarely written key shares a slot with a busy one. What happens to its reads?
    options:
      - text: They stay correct, but go to the index more often.
        right: true
        note: The busy key's writes make the other key's entry look stale.
      - text: They are sometimes stale, until the entry expires.
        note: That would take a number that is too low. The slot's can only be too high.
      - text: They sometimes return the content of the busy key.
        note: The witness has no content, only numbers.
      - text: They wait until the busy key's writes have committed.
        note: The witness locks nothing. It only compares two numbers.
    solution: |
      A witness may overestimate. A wrong "stale" costs one read of the index, while a wrong "current" would break consistency. That is why it can be small, and live in memory.
    references:
      - "AWS re:Invent 2025, STG407: Deep dive on Amazon S3"

  - id: check-then-refund
    kind: choice
    difficulty: advanced
    prompt: |
      A Lambda handler skips refunds that a table lists as done, pays the others, and then lists them. Its reads are strongly consistent, and it takes 8 s. The caller invokes it synchronously, and retries after 5 s. Some refunds are paid twice. Why?
    options:
      - text: The retry ran in a second microVM while the first was still paying.
        right: true
        note: Both read the table before either had written to it.
      - text: The retry entered the same microVM, and overwrote its variables.
        note: A microVM runs one invocation at a time.
      - text: Lambda ran the first call in two zones, to survive the loss of one.
        note: A running handler isn't replicated.
      - text: Lambda replayed the first call from the assignment service's journal.
        note: That service tracks environments. Payloads go straight to the worker.
    solution: |
      A caller's timeout doesn't stop the handler. The retry is a new invocation, and gets another microVM because the first is busy. Pass the refund's ID to the payment service as an idempotency key, and let the caller wait longer than the function can run.
    references: ["Agache et al., Firecracker, NSDI 2020, section 4.1"]

  - id: four-stripes-first
    kind: choice
    difficulty: advanced
    prompt: |
      Lambda's workers ask five cache nodes for a chunk's stripes, and need any four. To save traffic, a colleague would ask only four, and the fifth after a timeout. What gets worse?
    options:
      - text: The latency of cold starts, whenever one node is slow.
        right: true
        note: A start reads many chunks, so it almost certainly meets that node.
      - text: The durability of images, whenever one node is lost.
        note: S3 has the durable copy, and the cache still stores five stripes.
      - text: The load on S3, whenever one node is down.
        note: The fifth stripe still completes the chunk, only later.
      - text: The latency of assignment, whenever one node restarts.
        note: The assignment service reads no chunks.
    solution: |
      Asking four means waiting for the slowest of them, or for a timeout. Asking five hides one slow or dead node, and does the same work with and without a failure.
    references: ["Brooker, Erasure Coding versus Tail Latency, 2023"]

  - id: puts-during-a-zone-outage
    kind: choice
    difficulty: advanced
    prompt: |
      While a zone fails, a producer without retries puts 1,000 records into Kinesis. It gets 960 sequence numbers and 40 timeouts. How many of the records can a consumer read afterward?
    options:
      - text: Between 960 and 1,000.
        right: true
        note: A put that timed out may have committed.
      - text: Exactly 960.
        note: A timeout may mean that only the reply was lost.
      - text: Between 640 and 960.
        note: The zones hold copies of each record, not a third of the records each.
      - text: Exactly 1,000.
        note: Some puts may never have reached a leader.
    solution: |
      A record is replicated across zones before its reply, so all 960 survive. Each of the other 40 may or may not be stored. Send them again, with IDs that let the consumer drop duplicates.
    references: ["Kinesis Data Streams Developer Guide, Handling Duplicate Records"]

  - id: split-with-a-backlog
    kind: choice
    difficulty: advanced
    prompt: |
      A consumer that uses the Kinesis Client Library is an hour behind on a stream's only shard. You split the shard, and add a second worker. What does the new worker do at first?
    options:
      - text: It waits until the first worker has finished the parent.
        right: true
        note: The children get their leases only then.
      - text: It processes the half of the backlog that moved to its child.
        note: A split moves no records.
      - text: It processes new records while the first works off the backlog.
        note: That would put a key's newer records before its older ones.
      - text: It reads the backlog from one of the parent's two replicas.
        note: Replicas are hidden behind the front ends, and a shard has one lease.
    solution: |
      The backlog stays in the closed parent, which one worker reads to its end. That keeps each key in order, and means that a split speeds up only the records that come after it.
    references: ["AWS re:Invent 2025, ANT423"]
