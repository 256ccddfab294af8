questions:
  - id: scaling-s3-requests
    kind: short-answer
    title: S3 answers 503 Slow Down
    difficulty: advanced
    prompt: |
      On launch day, S3 starts returning 503 Slow Down. Why, and how do you get high throughput from S3?
    core: |
      S3's limits apply per partitioned prefix: at least 3,500 writes or 11,000 reads a second. It adds partitions gradually under sustained load, so a sudden launch gets throttled. Right now, I'd retry with backoff. Next time, I'd ramp up beforehand and spread the keys over many prefixes, instead of starting them with a timestamp. Popular objects go through CloudFront, and large transfers use parallel connections.
    solution: |
      A slash doesn't create a partition, so a new bucket can be throttled even if the keys are in a hundred folders. With a leading timestamp, all new writes land at the end of the range, wherever S3 splits it. A user ID or a short hash spreads them.

      Often the best fix is fewer requests. A million tiny events should be a few large files, which is also far cheaper. For bandwidth, one connection gives something under 100 MB a second, so I use multipart uploads and ranged GETs.
    rubric:
      - Request limits apply per partitioned prefix.
      - S3 splits gradually, so clients back off and load ramps up.
      - Key names must let the load spread.
      - Uses a CDN, batching or parallel transfers, depending on the limit.
    mistakes:
      - answer: Each folder gets 11,000 reads a second, so I'd create more folders.
        why: Different prefixes only make a split possible. The capacity arrives after S3 has seen the load and repartitioned.
    followUps:
      - question: Do a million uploads an hour need special key names?
        answer: |
          No. That's about 280 a second, far below one partition's limit, even with a peak of several times that. I'd still begin keys with the user ID, since it costs nothing.
      - question: How do you find a user's photos from last May?
        answer: |
          In a database that holds the metadata and the object's key. S3 lists only by prefix, a thousand keys at a time. For jobs over the whole bucket, I'd use S3 Inventory.
    scene: prefix-split
    references:
      - "S3 User Guide: Best practices design patterns: optimizing Amazon S3 performance. https://docs.aws.amazon.com/AmazonS3/latest/userguide/optimizing-performance.html"
      - "S3 User Guide: Uploading and copying objects using multipart upload. https://docs.aws.amazon.com/AmazonS3/latest/userguide/mpuoverview.html"

  - id: object-block-or-file
    kind: short-answer
    title: S3, EBS or EFS?
    difficulty: beginner
    prompt: |
      Compare object, block and file storage. When would you use S3, EBS or EFS?
    core: |
      Block storage, EBS, is a virtual disk with fast random writes, in one zone and usually for one instance. It's for databases. File storage, EFS, is a file system that many machines share. Object storage, S3, holds whole objects by key. It has higher latency and no updates in place, but it's cheap, durable and practically unlimited. It's my default for anything written once, like images and backups.
    solution: |
      EBS answers in about a millisecond or less, while S3 takes tens of milliseconds. EFS costs the most per gigabyte of active data, so I use it only for software that expects a shared directory.

      In a photo service, the photos go into S3. Their metadata goes into a database, which itself runs on block storage.
    rubric:
      - Block storage gives fast random writes, in one zone and usually for one instance.
      - File storage is shared, with file system semantics.
      - Object storage holds whole objects, cheaply and durably, with higher latency.
      - Keeps blobs in S3, and metadata in a database.
    mistakes:
      - answer: S3 is the cheapest, so I'd mount it and use it for everything.
        why: Mounting doesn't change how it works. Small writes replace whole objects, and renaming a directory means copying each one.
    followUps:
      - question: How do you choose an S3 storage class?
        answer: |
          By how often and how urgently the data is read. Standard is for active data, Infrequent Access for about monthly reads, and the Glacier classes for archives, with retrieval from milliseconds to two days. Lifecycle rules move objects by age, and Intelligent-Tiering by use. Retrieval fees and minimum sizes and durations can cancel the savings.
      - question: Why not store the photos in the database?
        answer: |
          They'd inflate its backups, replication and cache, on its most expensive storage. The cost of separating them is that there's no shared transaction, so I upload first, mark the row as ready afterward, and clean up orphans.
    references:
      - "Karan Pratap Singh: System Design, “Storage”. https://github.com/karanpratapsingh/system-design#storage"
      - "S3 User Guide: Using Amazon S3 storage classes. https://docs.aws.amazon.com/AmazonS3/latest/userguide/storage-class-intro.html"
      - "S3 User Guide: Data protection in Amazon S3. https://docs.aws.amazon.com/AmazonS3/latest/userguide/DataDurability.html"
