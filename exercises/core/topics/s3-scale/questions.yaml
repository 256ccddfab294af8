questions:
  - id: every-night
    kind: choice
    difficulty: advanced
    prompt: |
      A job runs every night at 2:00 and writes small files to `logs/<date>/<host>/…`, each night with the new date. These are the requests per second in its first hour:

      | time | PUT, status 200 | PUT, status 503 |
      | --- | --- | --- |
      | 2:05 | 3,500 | 2,600 |
      | 2:20 | 3,510 | 2,580 |
      | 2:35 | 6,090 | 0 |
      | 2:50 | 6,100 | 0 |

      The next night it is the same again. Why doesn't the split of the first night help?
    options:
      - text: S3 merges partitions again as soon as they are idle, which they are during the day.
        note: It may do so at some point. But even if it didn't, tonight's names would be new.
      - text: Each night's names begin with a new date, so they all come after the last split point.
        right: true
        note: Yesterday's split divided yesterday's names, and nobody writes those anymore.
      - text: The hosts come after the date, and S3 only splits at the first slash.
        note: Slashes mean nothing to the index. It did split between hosts, once the night's load was there.
      - text: The limit of 3,500 applies to the bucket for the first half hour of each day.
        note: It applies to each partitioned prefix, and there is no daily allowance.
    solution: |
      Within one night the load is spread over the hosts, so a split helps, after half an hour. But the date comes first. The next night's names are all new and sort after all existing ones, so they all go to the last partition.

      Put the host first: `logs/<host>/<date>/…`. Then each night's names fall into the same ranges, and the splits keep helping. This is inferred from partitions being ranges of names; Amazon documents the ranges, not this case.
    followUps:
      - question: Queries read one date at a time. What does the new order cost them?
        answer: One listing for each host, instead of one in all. A small, fixed number of hash prefixes before the date limits that, and a daily manifest avoids the listings.
    references: ["S3 User Guide, “Optimizing Amazon S3 performance”"]
  - id: part-size
    kind: number
    difficulty: beginner
    prompt: |
      You upload a disk image of 500 GiB as a multipart upload with equal parts (the last one may be smaller). S3 takes up to 10,000 parts of 5 MiB to 5 GiB. What is the smallest part size that works, in whole MiB?
    answer: 52
    unit: MiB
    mistakes:
      - answer: "51"
        why: It rounds 51.2 down, and then the image needs 10,040 parts.
      - answer: "50"
        why: It treats a GiB as 1,000 MiB.
      - answer: "5"
        why: That is the smallest part there is, but it would take 102,400 of them.
    solution: 500 GiB is 512,000 MiB. Divided by 10,000 parts that makes 51.2 MiB, so 52. Most tools would simply take 64 MiB.
    references: ["S3 User Guide, “Amazon S3 multipart upload limits”"]
  - id: slower-repair
    kind: number
    difficulty: advanced
    prompt: |
      An object has six shards on six disks, and any four of them rebuild it. Disks fail independently, and rarely. To save bandwidth, an engineer throttles repairs, and rebuilding a dead disk's shards now takes four hours instead of one. How many times more often do you lose objects?
    answer: 16
    tolerance: 0.05
    unit: times
    mistakes:
      - answer: "4"
        why: It counts only one more failure during the repair. It takes two more to lose the object.
      - answer: "64"
        why: It counts all three failures. But the first one may come at any time, and only the other two have to come during its repair.
    solution: |
      The object is lost when three disks are down at the same time. The first failure may come at any time. The second one has to come while the first disk is being repaired, which is four times as likely now. The same goes for the third: 4 × 4 = 16.
    followUps:
      - question: The object has nine shards now, and any six rebuild it. What does the same change do?
        answer: Losses become 4 × 4 × 4 = 64 times as frequent, since three more disks have to fail during the repair. They start from a much lower rate, though.
    references: ["Warfield 2023"]
  - id: after-the-launch
    kind: what-happens-next
    difficulty: intermediate
    prompt: |
      A new bucket gets 6,000 PUT requests a second, spread evenly over all names, for ten minutes. A partition serves 3,500 writes a second. Assume that S3 splits a busy one within five minutes. What happens?
    scenario: |
      scenario "A launch with uploads"
      system s3 { additions 0, traffic 6000, operation put }
      until 10min
    outcomes:
      - text: All are served from the start, since 6,000 is below the 11,000 that S3 promises.
        claim: "never: throttled happens"
        note: 11,000 is for reads.
      - text: Some fail at first, and after one split all are served.
        claim: "finally: index has partitions = 2 and traffic has served-rate > 5940"
      - text: Some fail until the end, since two partitions aren't enough.
        claim: "finally: traffic has throttled-rate > 100"
        note: Each half takes 3,000 writes, which is less than 3,500.
    solution: At first 2,500 writes a second get 503. Then each half of the names has a partition of its own and 3,000 writes a second to serve.
  - id: popular-video
    kind: choice
    difficulty: intermediate
    prompt: |
      A trailer of 40 MB is one object in S3. After a TV show, 20,000 clients a second ask for it, and most get 503. What helps within the next few minutes?
    options:
      - text: Copying it to four names in different folders of the bucket, and picking one at random.
        note: A new bucket has a single partition for all names, so the copies would share its limit until S3 splits it.
      - text: Waiting, since S3 splits partitions that stay busy.
        note: A split divides names, and this is a single one.
      - text: Putting a CDN in front of the bucket.
        right: true
        note: Then S3 serves each edge location once, and the rest of the requests never reach it.
      - text: Uploading it again in parts, so that the parts are served from different places.
        note: Parts exist during the upload. Afterward it is one object with one name.
    solution: |
      The load is on one name, so S3 can't split it. A cache can, because everybody wants the same bytes.

      If the load is spread over a million different small objects, it's the other way around: a CDN does little, and splits do a lot.
    references: ["S3 User Guide, “Optimizing Amazon S3 performance”"]
  - id: no-backups
    kind: short-answer
    difficulty: intermediate
    prompt: |
      "S3 has eleven nines of durability, so we've dropped our backups. On top of that we chose the One Zone class, which has eleven nines as well and costs less." What do you reply?
    rubric:
      - Durability is about S3 losing data, not about people or programs that delete or overwrite it.
      - Versioning, or copies under another account, protect against that.
      - In the One Zone class the data is gone if the zone is destroyed; the eleven nines hold only while it survives.
    solution: |
      The most likely way to lose an object is to delete it yourself, and S3 does that reliably. Switch on versioning, and keep what you can't lose in a second account, where the same script or the same stolen key can't reach it.

      One Zone is fine for data that you can compute again, such as thumbnails. Its eleven nines hold as long as the zone does. It is also designed for less availability, 99.5% instead of 99.99%.
    references: ["S3 User Guide, “Comparing the Amazon S3 storage classes”"]
