questions:
  - id: throttled-at-ten-percent
    kind: choice
    difficulty: intermediate
    prompt: |
      A table is provisioned for 10,000 WCU. Its metrics show 1,050 WCU in use, and 900 throttled writes a second. The errors give the reason `TableWriteKeyRangeThroughputExceeded`. The items are under 1 KB. What is going on?
    options:
      - text: The table has outgrown the write capacity that is provisioned for it.
        note: The table uses a tenth of its units. More of them change nothing.
      - text: A global secondary index has too few write units.
        note: That can throttle a table too, but then the reason begins with "Index" instead of "Table".
      - text: The account has reached its write quota for the region.
        note: Then the reason in the exceptions would be the account's limit.
      - text: Most writes go to one partition, and that one is at its limit.
        right: true
        note: 1,000 units a second is what one partition can serve. The other 50 are the rest of the traffic.
    solution: |
      The reason in the exception settles it: a key range, not the provisioned throughput. The numbers agree, as about 1,000 consumed units are one hot partition at its limit.

      Next, find the key, for example with CloudWatch Contributor Insights. If many items share it, DynamoDB may already be splitting the partition, and the problem may end in a few minutes. If it is a single item, you have to spread it over several keys.
    references: ["DynamoDB Developer Guide, “Throttling resolution guide”"]
  - id: order-costs
    kind: choice
    difficulty: beginner
    prompt: |
      A shop writes 300 orders a second, 2.3 KB each. A global secondary index has the customer as its key, and copies the order's status, 150 bytes in all. Another one has the status as its key, and its entries are as small. Each order is written once and then updated once, from "new" to "paid". How many write capacity units (WCU) do the table and its two indexes need for the *updates* alone?
    options:
      - text: '900'
        note: That is the table. Each update also changes both indexes.
      - text: '1,500'
        note: "The second index takes two writes: the status is its key, so the entry moves."
      - text: '2,700'
        note: An index pays for its own small entries, not for the whole order.
      - text: '1,800'
        right: true
        note: 900 for the table, 300 for the first index and 600 for the second.
    solution: |
      An update costs as much as writing the whole item: 2.3 KB round up to 3 units, and 300 times 3 is 900.

      The first index holds the status as an ordinary attribute: one write of 1 unit, so 300. In the second index the status is the key. The old entry is deleted and a new one is put, which makes 600.

      An index on an attribute that changes all the time is expensive, and if the *index* runs out of units, the table is throttled.
    references: ["DynamoDB Developer Guide, “Using global secondary indexes”"]
  - id: which-recover
    kind: choice
    difficulty: advanced
    prompt: |
      Four tables have a hot partition that gets twice the load it can serve, hour after hour. None has run out of provisioned throughput. Which of them recover by themselves?
    options:
      - text: "Partition key: tenant. One tenant writes to its 40,000 documents, all equally often."
        right: true
        note: The documents can be divided between partitions, since they have different sort keys.
      - text: "Partition key: sensor, sort key: time. One sensor writes 2,000 measurements a second."
        note: Each new item lands at the end of the range, and a split doesn't change that.
      - text: "Partition key: user. By chance, two users who write 1,000 items a second each are next to each other."
        right: true
        note: The split goes between them.
      - text: "Partition key: tenant, and a local secondary index. One tenant writes to its 40,000 documents."
        note: The index keeps all documents of the tenant in one partition.
    solution: |
      A split helps if it divides the load, not just the keys. It can't divide a single item or the end of an ever-growing list, and it may not divide the items of one partition key where a local secondary index exists.

      For the sensor, use write sharding: add a number to the partition key to spread the writes, such as `sensor#0` to `sensor#3`, and read all four.
    references: ["Elhemali et al. 2022, section 4.4", "DynamoDB Developer Guide, “Burst and adaptive capacity”"]
  - id: how-long-does-it-last
    kind: choice
    difficulty: intermediate
    prompt: |
      A table has 600 read capacity units (RCU) and has been idle all night. At 8:00 a job starts that reads 1,000 items a second, strongly consistent, 3 KB each, spread over all keys. When do the first reads fail, if DynamoDB grants all of its burst capacity?
    options:
      - text: At 8:05, since DynamoDB saves five minutes.
        note: It saves five minutes' worth of units. How long they last depends on how fast you spend them.
      - text: At 8:03, when 180,000 units have been spent.
        note: New units come in while the job spends the old ones.
      - text: At about 8:07:30.
        right: true
        note: 600 × 300 = 180,000 saved units, of which the job takes 400 a second.
      - text: At once, since the job asks for more than is provisioned.
        note: That would be true if the table had nothing saved.
    solution: |
      The job needs 1,000 units a second, 600 of which are provisioned. The other 400 come from burst capacity: 600 × 300 s = 180,000 units last for 180,000 / 400 = 450 s.

      Don't rely on it. Burst capacity is best effort, and a partition never gets more than its throughput limit. But keep it in mind when you read the results of a load test: in a five-minute test, everything would have looked fine.
    references: ["DynamoDB Developer Guide, “Burst and adaptive capacity”"]
  - id: request-path
    kind: order
    difficulty: intermediate
    prompt: Put the steps of a write in order, as Amazon described them in 2022.
    items:
      - A request router authenticates the request.
      - The router checks that the table has capacity units left.
      - The leader of the key's partition checks that the partition is below its throughput limit.
      - Two of the three replicas have the write in their logs on disk.
      - The application is told that the write has succeeded.
    solution: |
      The table's throughput is checked first, at the router, with units that global admission control hands out. The partition's limit is checked where the partition is.
    references: ["Elhemali et al. 2022, sections 3 and 4.2"]
  - id: more-capacity-helped
    kind: short-answer
    difficulty: advanced
    prompt: |
      "In 2016 our hot partition throttled, and we fixed it by doubling the table's write capacity. Last month we tried the same, and it did nothing." Both tables had write units to spare when they throttled. Explain why it worked then and doesn't now.
    rubric:
      - In 2016 each partition had a fixed, equal share of the table's throughput.
      - The hot partition had used up its share, which was below the limit of a partition, so more throughput for the table raised it.
      - Today the units are counted for the whole table, and a partition may use what the others leave.
      - So a partition that throttles today is at its own limit, which capacity doesn't raise.
    solution: |
      Suppose the table had 1,600 write units in four partitions. Each had 400, and the hot one throttled at 400. Doubling the table's capacity raised its share to 800.

      Global admission control has done away with the shares. The hot partition now gets up to 1,000 units without any help. If it still throttles, it needs more than that, and the only fix is to spread the load over more keys.
    references: ["Elhemali et al. 2022, section 4"]
  - id: like-button
    kind: design
    difficulty: advanced
    prompt: |
      Design the like counter of a social network on DynamoDB. Most posts get a few likes a day, some get 20,000 a second for an hour. The number is shown with every post and may be a few seconds old. Say which items you store, what a like and a view do, and what you do when a post becomes popular.
    rubric:
      - Says that one item takes at most 1,000 writes a second, whatever the table's capacity or mode.
      - Shards a popular post's counter over at least 20 keys, or adds up likes in batches before they reach it.
      - Adds the parts up for reading, and caches the sum because it may be a few seconds old.
      - Spreads only the posts that need it, or explains what it costs to spread all of them.
      - Handles repeated likes, since adding one isn't idempotent and clients retry.
    solution: |
      One item for each part of a counter: `post#123#7`. A like adds one to a random part, a view shows the cached sum, and a job or the first reader after a few seconds adds up the parts. 20,000 likes a second need at least 20 parts; take more, because chance doesn't spread
      them evenly.

      Start every post with one part and keep the number of parts with the post. Raise it when the writes are throttled for their key range.

      Adding one is not idempotent: a retry after a timeout may count twice. If that matters, store the like itself with a condition that it doesn't exist yet, and count the likes from the table's stream. The stream's consumer can get a batch twice, so it has to deduplicate too: it marks each like as counted, on the condition that it isn't yet, in the same transaction as the increment. Use the user as the partition key (`user#9`, `post#123`). With the post as the key, all its likes would hit one partition, and DynamoDB needs minutes to split it. An alternative
      is to put likes into a stream and add them up in batches, which turns 20,000 writes into a few.
    references: ["DynamoDB Developer Guide, “Best practices for designing and using partition keys effectively”"]
