questions:
  - id: video-at-the-peak
    kind: number
    difficulty: intermediate
    prompt: |
      People watch 12 million videos a day, of 40 MB each. At the peak, traffic is three times the average. How many gigabits a second do you have to be able to send?
    answer: 133
    unit: Gbit/s
    tolerance: 0.12
    mistakes:
      - answer: "44"
        why: That's the average, but you need enough for the evening peak.
      - answer: "17"
        why: That's in gigabytes. Networks are sold in bits.
    solution: |
      12 million × 40 MB = 480 TB a day. A day has 86,400 s, so that's 5.6 GB/s, or 44 Gbit/s, and three times as much at the peak: about 133.

      In an interview, round: “500 TB in 100,000 seconds is 5 GB a second, so 40 gigabits, and 120 at the peak.” That's within the tolerance here, and good enough to see that you need a CDN.
    references:
      - "Martin Kleppmann: Designing Data-Intensive Applications, 2017, chapter 1"

  - id: who-is-online
    kind: number
    difficulty: intermediate
    prompt: |
      Eight million apps report every 30 seconds that they are online. A server can take 15,000 reports a second, and your target utilization is 60%. How many servers do you need?
    answer: 30
    unit: servers
    tolerance: 0.04
    mistakes:
      - answer: "18"
        why: It leaves no headroom. When one fails, the others are overloaded.
    solution: |
      8,000,000 / 30 s = 267,000 reports a second. Each server takes 0.6 × 15,000 = 9,000 of them, which makes 29.6, so 30.

      Before you order them, ask whether a report every 60 seconds would do, which halves the load.
    references:
      - "Amazon: Summary of the Amazon Kinesis Event in the Northern Virginia (US-EAST-1) Region, November 25th, 2020"

  - id: backlog-after-an-outage
    kind: number
    difficulty: advanced
    prompt: |
      Workers that handle jobs from a queue usually run at 60% utilization. A bad release stops them for 25 minutes, while jobs keep arriving as always. How many minutes after they are back is the queue empty?
    answer: 37.5
    unit: minutes
    tolerance: 0.03
    mistakes:
      - answer: "15"
        why: It divides the backlog by the full capacity, and forgets that most of it is needed for new jobs.
      - answer: "25"
        why: That's only true for workers at 50% utilization.
    solution: |
      Call the capacity 1. Then 0.6 arrives, and 25 × 0.6 = 15 minutes' worth of work is waiting. The spare capacity is 1 − 0.6 = 0.4, so it takes 15 / 0.4 = 37.5 minutes to drain that backlog.

      At 90% utilization, it would take 225 minutes to recover from the same outage.
    references:
      - "John D. C. Little: A proof for the queuing formula L = λW. Operations Research, 1961"

  - id: first-question-about-ranks
    kind: choice
    difficulty: intermediate
    prompt: |
      “Design the leaderboard of a game with 50 million players.” You may ask one question before you begin. Which answer changes the design most?
    options:
      - text: Do we need 99.9% or 99.99% availability?
        note: Either way, you replicate the same data structure and automate the failover.
      - text: Does each player see their exact rank, or only the top 100?
        right: true
        note: The top 100 fit into one small list. Exact ranks for 50 million need a structure of their own, or an approximation.
      - text: Will there be 50 or 100 million players in two years?
        note: That's 5 GB or 10 GB of scores. Both fit on one node.
      - text: Does the leaderboard reset every week, or only once a month?
        note: A reset starts a new key, however often it happens.
    solution: |
      A good first question rules out half of the designs. For a top 100, each server can keep a list, and one more merges them. An exact rank means counting how many of 50 million are better, each time a score changes.

      And there is a useful middle: exact for the best thousand, “top 12%” for everybody else, from a histogram of scores.
    references:
      - "Martin Kleppmann: Designing Data-Intensive Applications, 2017, chapter 1"

  - id: post-seen-twice
    kind: choice
    difficulty: intermediate
    prompt: |
      While people scroll through a busy feed, some posts show up twice. The second page is loaded like this:

      ```sql
      SELECT * FROM posts WHERE feed = $1
      ORDER BY created_at DESC, id DESC
      LIMIT 20 OFFSET 20
      ```

      What's the best fix?
    options:
      - text: Use keyset pagination, and ask for the posts after the last one shown.
        right: true
        note: New posts at the top don't change which posts come after it.
      - text: Load the first 200 posts at once, and show them bit by bit.
        note: Ten times the work for everybody, and the same bug at number 201.
      - text: Remember in the app which posts were shown, and leave out the others.
        note: That hides the duplicates, but pages get shorter, and the database still reads all the posts that it skips.
      - text: Run both queries in one transaction.
        note: It would have to stay open while somebody reads, for minutes and for millions of readers.
    solution: |
      Between the two requests, new posts have come in at the top and pushed the old ones down. Number 20 is now number 23, so it's on the second page as well.

      Keyset (cursor) pagination names a post instead of a number: `WHERE (created_at, id) < ($2, $3)`. With an index on these columns, page 500 is as fast as page 1. An offset reads and throws away everything before it.
    references:
      - "PostgreSQL manual: LIMIT and OFFSET"

  - id: key-for-restaurants
    kind: choice
    difficulty: advanced
    prompt: |
      A delivery service has outgrown its database, and wants to shard the orders across 20 shards. These are the queries at the peak:

      | query | per second |
      | --- | --- |
      | a customer's current and past orders | 9,000 |
      | new order, or change of its state | 1,500 |
      | a restaurant's open orders | 300 |
      | all orders of a city, for reports | 0.1 |

      The biggest restaurant chain has 8% of all orders. Which shard key do you choose?
    options:
      - text: By city, since most queries stay in one.
        note: Cities differ by a factor of a thousand. One shard would have London, and another one three villages.
      - text: By restaurant, since a kitchen can't miss an order.
        note: A customer's orders would be on all shards, 9,000 times a second, and the chain would fill more than one shard by itself.
      - text: By time, so that old orders can be moved to cheaper disks.
        note: All new orders would go to one shard, and the other 19 would be idle.
      - text: By customer, with a second copy by restaurant that may be a moment late.
        right: true
        note: Each of the frequent queries needs only one shard, and restaurants get their own list through change data capture.
    solution: |
      Start from the most frequent queries, and check for keys that are too big. If you split by customer, each of the 9,000 reads and 1,500 writes a second needs only one shard, and no customer is too big.

      The restaurants' query would then scatter-gather over all 20 shards, 300 times a second. A copy by restaurant avoids that. It costs a second write and some lag, so say what happens if the lag is a minute: the kitchen starts late, and nothing is lost.
    references:
      - "Martin Kleppmann: Designing Data-Intensive Applications, 2017, chapter 6"

  - id: pool-is-empty
    kind: choice
    difficulty: advanced
    prompt: |
      **The shop that got slow at noon.** Every page takes seconds, and nobody has deployed anything.

      | | 11:55 | 12:05 |
      | --- | --- | --- |
      | page, median | 40 ms | 2,900 ms |
      | query for a page, median | 8 ms | 8 ms |
      | database CPU | 22% | 25% |
      | connections in use, of 50 | 9 | 50 |
      | requests for pages, per second | 900 | 900 |
      | exports, per second | 0.2 | 9 |

      An export runs a query for 5 s. What do you do first?
    options:
      - text: Add an index for the query of the pages.
        note: It takes 8 ms, as before. The time goes into waiting for a connection.
      - text: Allow 2 exports at a time, and let the others wait.
        right: true
        note: They then hold 2 connections instead of 45, and the pages get the rest.
      - text: Move the database to a machine with twice the CPUs.
        note: Three quarters of the CPU are idle.
      - text: Add web servers, since pages take longer.
        note: They would wait for the same 50 connections.
    solution: |
      One thing doesn't fit: pages are slow, but their queries aren't. So the time goes into waiting for something, and the pool is full.

      Little's law says who fills it: 9 exports a second × 5 s = 45 connections. The pages need 900 × 8 ms = 7 more, and now they queue for 5. With a bulkhead of separate pools, the exports couldn't have starved the pages.
    references:
      - "Michael T. Nygard: Release It! Second edition, 2018, chapter 5"

  - id: which-fact-refutes-it
    kind: choice
    difficulty: advanced
    prompt: |
      **The theory of the bad release.** Since 14:00, one request in ten fails with “too many open files”. A colleague says: “The release of 13:40 leaks connections. Roll it back.” It has reached half of the servers so far. Which observation is the strongest evidence against that theory?
    options:
      - text: The release changes nothing in the code that opens connections or closes them.
        note: It may have updated a library that does. That's a reason for doubt, but no proof.
      - text: Errors began twenty minutes after the release, and not with it.
        note: That fits a leak well. It takes a while to use up all files.
      - text: Servers with the old release have as many open files, and fail as often.
        right: true
        note: If the release were the cause, they would be fine.
      - text: A server that was restarted works again.
        note: You would expect that of any leak, whatever has caused it.
    solution: |
      Look for a test that the theory could fail. The half-done release is an experiment that is already running: same load, same time, and only the release differs. If both halves look alike, it's something else, such as a dependency that has stopped closing its side since 14:00.

      Roll back anyway, if it's quick and safe.
    references:
      - "Site Reliability Engineering, 2016, chapter 12, Effective Troubleshooting"

  - id: cold-cache
    kind: choice
    difficulty: advanced
    prompt: |
      **The empty cache.** A cache was restarted by mistake at 9:00, and is empty. Half an hour later the shop is still down:

      | | 8:55 | 9:30 |
      | --- | --- | --- |
      | requests, per second | 20,000 | 31,000 |
      | hit rate | 96% | 3% |
      | database, queries per second | 800 | 2,000, its limit |
      | queries that end after the client's timeout | 0% | 98% |

      A value gets into the cache when its query is answered in time. What gets the shop back soonest?
    options:
      - text: Wait. Each answer fills the cache a little more.
        note: Hardly any answer comes in time, so hardly anything is stored. It has been like this for half an hour.
      - text: Restart the database, to get rid of the old queries.
        note: The next 31,000 requests a second fill its queue again within a second.
      - text: Double the client's timeout, so that more answers count.
        note: The queue gets twice as long, and the waiting time with it.
      - text: Admit a twentieth of the requests, and more as the hit rate rises.
        right: true
        note: The database can answer those in time, so the cache fills, and each hit makes room for more.
    solution: |
      The trigger was over at 9:01. A metastable failure keeps the shop down: no hits, so too many queries, so no answers in time, so nothing in the cache. Retries add half of the load again.

      A twentieth is 1,550 requests a second, which the database can take even if all of them miss. Popular pages repeat, so the hit rate climbs within seconds. Then open up step by step. For next time: coalesce the requests for each key, and store late answers, too.
    references:
      - "Nathan Bronson et al.: Metastable Failures in Distributed Systems. HotOS 2021, section 2"

  - id: course-of-an-incident
    kind: order
    difficulty: intermediate
    prompt: |
      Checkout fails for a third of all customers. Nothing was deployed, so there is nothing to roll back. Put the steps of your investigation in order.
    items:
      - Find out which customers are affected, what they see, and since when.
      - Follow a failing request inward, to the first part that behaves differently than before.
      - State a cause, and what else you should see if it's true.
      - Look for the evidence that would confirm or refute that cause.
      - Apply the mitigation that fits the cause, and say what you expect of it.
      - Compare what happens with what you expected, and only then call it solved.
    solution: |
      Work from the outside in. Then form a hypothesis, test it, apply the mitigation, and check the numbers that you began with.

      Under pressure, people skip the fourth step and the last. Without the fourth, you mitigate the wrong cause. Without the last, you go to bed while the loop that keeps the system down is still running.

      If a mitigation is safe and quick, such as a rollback, you may apply it earlier.
    references:
      - "Site Reliability Engineering, 2016, chapter 12, Effective Troubleshooting"

retest:
  - id: moving-house
    kind: number
    difficulty: intermediate
    prompt: |
      You move 600 TB to another data center over a 10 Gbit/s link, and may use 60% of it. How many days does that take?
    answer: 9.3
    unit: days
    tolerance: 0.1
    mistakes:
      - answer: "1.2"
        why: It takes gigabits for gigabytes.
      - answer: "5.6"
        why: It uses the whole link, and your customers need 40% of it.
    solution: |
      60% of 10 Gbit/s is 6 Gbit/s, or 0.75 GB/s. 600,000 GB / 0.75 = 800,000 s, which is 9.3 days.

      In an interview: “Not even a gigabyte a second, and a day has 100,000 seconds. So that's about 70 TB a day, and nine days.” The next thing to say is that data keeps changing in those nine days, so you need a way to send the changes, too.
    references:
      - "Martin Kleppmann: Designing Data-Intensive Applications, 2017, chapter 1"

  - id: workers-for-the-evening
    kind: number
    difficulty: intermediate
    prompt: |
      In the evening, 18,000 photos a second have to be checked, and each occupies one worker for 25 ms. There are 32 workers on a server, half of which should always be free. How many servers does that take?
    answer: 29
    unit: servers
    tolerance: 0.032
    mistakes:
      - answer: "15"
        why: That's without any worker to spare. Photos don't come evenly, so some would have to wait.
    solution: |
      By Little's law, 18,000 × 0.025 s = 450 workers are busy at a time. With 16 busy workers on each server, that's 28.1, so 29.

      Half sounds like a waste. But if one of three zones fails, the other two get one and a half times their load, and run at 75% utilization.
    references:
      - "John D. C. Little: A proof for the queuing formula L = λW. Operations Research, 1961"

  - id: after-the-sale
    kind: number
    difficulty: advanced
    prompt: |
      Workers that send order confirmations usually run at 75% utilization. For the 20 minutes of a sale, twice as many orders come in as usual. How many minutes after the sale do confirmations go out without a delay again?
    answer: 40
    unit: minutes
    tolerance: 0.03
    mistakes:
      - answer: "10"
        why: It drains the backlog with all workers, although most of them are needed for new orders.
      - answer: "80"
        why: It takes the whole 20 minutes for the backlog. But the workers have kept up with two thirds of the orders.
    solution: |
      Call the capacity 1. In the sale, 1.5 come in, so 0.5 is left over, for 20 minutes: 10 minutes' worth of work. After it, 0.75 come in, and the spare 0.25 need 10 / 0.25 = 40 minutes.

      So a sale of 20 minutes delays confirmations for an hour in total. If that's too long, add workers *before* the sale. A third more would shorten the wait to a few minutes.
    references:
      - "John D. C. Little: A proof for the queuing formula L = λW. Operations Research, 1961"

  - id: looking-at-this-hotel
    kind: choice
    difficulty: intermediate
    prompt: |
      “Design the line that says how many people are looking at this hotel right now.” You may ask one question first. Which answer changes the design most?
    options:
      - text: Does the count have to load in 50 ms, or is 200 ms enough?
        note: A cached number meets both goals.
      - text: Do we need 99.9% or 99.99% availability?
        note: The page can leave the line out when the count is unavailable, so neither goal shapes the design.
      - text: Are there 100,000 hotels, or closer to a million?
        note: A million counters still take only megabytes.
      - text: Does it have to be right, or is “about 40” enough?
        right: true
        note: A rough number can be counted on each server and added up now and then. An exact one has to know each visitor who leaves.
    solution: |
      “Right now” and “how many” sound exact, but nobody can check them. If “about 40” will do, each server counts the visitors of the last few minutes in its memory, and the sums are exchanged every ten seconds. Losing a server costs a wrong number for a moment.

      If it has to be exact, you need to notice when somebody closes a laptop, and nobody can do that. So the question also saves you from promising it.
    references:
      - "Martin Kleppmann: Designing Data-Intensive Applications, 2017, chapter 1"

  - id: export-takes-minutes
    kind: choice
    difficulty: intermediate
    prompt: |
      `GET /export` collects a customer's data and returns it as a file. For large customers that takes three minutes, and the load balancer cuts every request off after one. What should the API look like?
    options:
      - text: The load balancer waits for ten minutes, for this address only.
        note: Until a customer needs eleven. And each deployment cuts off the exports that are in progress.
      - text: The client asks again after a minute, and by then it's cached.
        note: The first request has been cut off, and with it the export. The second starts from zero.
      - text: Return 202 right away, with a URL to poll for the file.
        right: true
        note: The export goes on by itself, and the client asks that address until it's there.
      - text: The file is sent in pieces, each of which takes less than a minute.
        note: The time goes into collecting the data. There's nothing to send in the first minute.
    solution: |
      A request is a bad place for long work: it ends when a connection does. So `POST /exports` creates an export and returns `/exports/71`. That says “running, 40%”, and later where the file is.

      Now a lost connection costs nothing, and exports can wait in a queue when many want one. If the same customer asks twice, return the export that's already running.
    references:
      - "RFC 9110: HTTP Semantics, 2022, section 15.3.3"

  - id: key-for-heartbeats
    kind: choice
    difficulty: advanced
    prompt: |
      Two million watches send a heart rate every ten seconds. You want to spread the data over 50 shards. These are the queries:

      | query | per second |
      | --- | --- |
      | one person's last 24 hours | 3,000 |
      | one person's highest value in a month | 40 |
      | average of all people in a minute, for researchers | 0.01 |

      Which shard key and sort key do you choose?
    options:
      - text: By minute, and sorted by person
        note: All 200,000 writes a second go to one shard, and a minute later to another one.
      - text: By person, and sorted by time
        right: true
        note: Writes are spread evenly, and each of the frequent queries reads one piece of one shard.
      - text: By a random number, and sorted by time
        note: Writes are spread evenly, and each query has to ask all 50 shards.
      - text: By a hash of person and time, for the most even load
        note: Writes spread evenly, but each of 3,000 queries a second then has to ask all 50 shards.
    solution: |
      The frequent queries name a person and a range of time. So the shard follows from the person, and the order within it from the time. 24 hours are then 8,640 neighboring values.

      The researchers' query has to read everything. That's fine at once in two minutes, and better from a copy, such as sums by minute that are written along the way.
    references:
      - "Martin Kleppmann: Designing Data-Intensive Applications, 2017, chapter 6"

  - id: the-popular-server
    kind: choice
    difficulty: advanced
    prompt: |
      **The most popular server.** Since 15:10, nearly half of all requests fail. A load balancer sends each request to the server with the fewest requests in flight:

      | | server 7 | each of the 19 others |
      | --- | --- | --- |
      | requests, per second | 3,300 | 190 |
      | errors | 100% | 0% |
      | time for a request | 2 ms | 95 ms |
      | CPU | 4% | 31% |

      What do you do first?
    options:
      - text: Take server 7 out of the load balancer.
        right: true
        note: The 19 others have plenty of headroom for its requests.
      - text: Switch to least response time, so that the healthiest servers get the traffic.
        note: Server 7 fails in 2 ms, so it looks like the best server by that measure too.
      - text: Add servers, since server 7 is overloaded at 3,300 requests a second.
        note: Its CPU utilization is 4%. It gets the traffic because it fails quickly, not the other way around.
      - text: Let clients retry failed requests.
        note: Most of the retries would land on server 7 as well.
    solution: |
      Server 7 fails so quickly that it always seems to be free. So it becomes a black hole, which attracts as many requests as all others together.

      Take it out first, and look for the reason afterward: perhaps a full disk, or a password that only this server lacks. For next time, count errors as load, or use outlier detection, which ejects a server that fails far more often than the others. But never let that rule remove more than a few.
    references:
      - "Site Reliability Engineering, 2016, chapter 20, Load Balancing in the Datacenter"

  - id: the-fraud-check
    kind: choice
    difficulty: advanced
    prompt: |
      **The theory of the fraud check.** Since Monday, one order in twenty takes more than six seconds. A colleague says: “On Monday we began to send each customer's order through the new fraud check. Switch it off.” Which observation is the strongest evidence against that theory?
    options:
      - text: The fraud check answers in 90 ms on average.
        note: An average says little about one order in twenty. Some of its answers may take six seconds.
      - text: Orders are slowest at noon, when there are most of them.
        note: That fits nearly any cause, and an overloaded fraud check as well.
      - text: The fraud service's dashboard shows no errors and low CPU utilization.
        note: A slow call isn't an error, and waiting for a lock or a connection uses no CPU.
      - text: Orders by employees, which skip the check, are slow as often.
        right: true
        note: If the check were the cause, these would be fast.
    solution: |
      You want a control group that differs only in the suspected cause. Employees' orders take the same path through the same system at the same time, without the check. If one in twenty of those is slow too, it's something else that has changed on Monday.

      Such a group often exists already: another country, an old version of the app, a test account. Look for it before you switch anything off.
    references:
      - "Site Reliability Engineering, 2016, chapter 12, Effective Troubleshooting"

  - id: busy-and-falling-behind
    kind: choice
    difficulty: advanced
    prompt: |
      **The workers that can't keep up.** A queue has been growing for two hours, although its workers take out more than comes in:

      | per second | this morning | now |
      | --- | --- | --- |
      | messages that are sent to the queue | 500 | 500 |
      | messages that workers receive | 500 | 640 |
      | messages that workers delete when they are done | 500 | 410 |

      A message that isn't deleted within 30 s is redelivered. What do you look at first?
    options:
      - text: How long the workers need for a message
        right: true
        note: If it's more than 30 s for some, those are done twice and more, and the workers lack that time for others.
      - text: Whether the producers' retries are flooding the queue
        note: Sends are unchanged at 500 a second. The extra receives are redeliveries.
      - text: How many workers there are, to double their number
        note: It would help for a while. But a third of the work would still be done for nothing.
      - text: Whether the queue needs more partitions for this throughput
        note: The queue already delivers 640 messages a second, which is more than it receives.
    solution: |
      640 received and 410 deleted: each second, 230 messages are handed out that don't get finished in time. They come back and take the place of new ones. So the workers are busier than ever, and get less done.

      Perhaps a service that they call has become slower. Raise the 30 s visibility timeout first, which stops the redeliveries at once. Then find out what takes so long.
    references:
      - "Amazon SQS Developer Guide: Amazon SQS visibility timeout"

  - id: course-of-a-bad-release
    kind: order
    difficulty: intermediate
    prompt: |
      One payment in ten fails. Put the steps in order in which you'd handle that, if the last release can be undone within a minute.
    items:
      - See that the failures began with the release.
      - Roll back to the previous version.
      - Check that payments work as they did yesterday.
      - Find the mistake in the logs of failed payments.
      - Write a test that fails because of it.
      - Release the corrected version as a canary, to a few customers first.
    solution: |
      Customers come first, and curiosity second. You don't need to know what is wrong with a release to undo it. It's enough that the times match, and that the rollback is quick and safe.

      People forget the third step. If payments still fail with the old version, it wasn't the release, and you've lost only a few minutes.
    references:
      - "Site Reliability Engineering, 2016, chapter 12, Effective Troubleshooting"

  - id: minutes-until-the-pager
    kind: number
    difficulty: intermediate
    prompt: |
      An alert fires when more than 1.44% of the last hour's requests have failed. Traffic is even, and nothing has failed all day. At noon, one of eight servers begins to fail everything that it gets, and the load balancer doesn't notice. How many minutes later does the alert fire?
    answer: 6.9
    unit: minutes
    tolerance: 0.05
    solution: |
      12.5% of the new requests fail. They make up 1.44% of an hour's requests after 60 × 1.44 ÷ 12.5 minutes, which is about 7. The worse the failure, the sooner the same rule fires.
    references: ["The Site Reliability Workbook, chapter 5"]

  - id: invoice-numbers-twice
    kind: choice
    difficulty: advanced
    prompt: |
      The east loses power, and the shop fails over to its asynchronous replica in the west. A day later, the east's disks can be read again. Some invoice numbers exist in both databases, for different customers. Why?
    options:
      - text: Some clients kept the east's address, and placed orders there.
        note: Without power, the east took no orders.
      - text: The two regions' clocks disagreed at the time of the failover.
        note: A sequence doesn't depend on a clock.
      - text: The west hadn't received the east's last invoices.
        right: true
        note: It handed out their numbers again.
      - text: The west applied part of the east's log twice.
        note: That would repeat an invoice for the same customer.
    solution: |
      The east issued numbers that never reached the west, so the west continued from an earlier one. Skip well ahead in every sequence when you promote a replica.
    references: ["AWS: Disaster Recovery of Workloads on AWS"]

  - id: import-that-times-out
    kind: choice
    difficulty: intermediate
    prompt: |
      `POST /imports` takes up to five minutes. The gateway gives up after 30 s, clients retry, and files are imported several times. Which API fixes both problems?
    options:
      - text: Raise the timeout of the gateway to ten minutes, and ask clients not to retry.
        note: Connections still drop, and the client cannot tell whether the import ran.
      - text: Answer 202 with a new operation for each request, and let the client poll it.
        note: If the 202 is lost, the retry starts a second import.
      - text: Answer 200 at once, run the import in a background thread, and log failures.
        note: A crash loses the import, and the client never learns the result.
      - text: Answer 202 with one operation for each idempotency key, and let the client poll it.
        right: true
        note: The request is short, and a retry gets the same operation.
    solution: |
      A long-running operation separates accepting the work from finishing it. Creating the operation is still a write that can be retried, so it needs an idempotency key.
    references:
      - 'Google AIP-151: Long-running operations'

  - id: poll-after-an-id
    kind: choice
    difficulty: advanced
    prompt: |
      Several workers give events Snowflake IDs, and insert them into one table. A consumer polls with `WHERE id > $last ORDER BY id`, and occasionally misses an event for good. Why?
    options:
      - text: Two workers made the same ID within one millisecond.
        note: Their worker numbers differ, so their IDs do too.
      - text: A smaller ID was committed after a larger one.
        right: true
        note: The consumer had already moved past it.
      - text: The sequence number started again at zero in a new millisecond.
        note: The timestamp has the higher bits, so the ID still grows.
      - text: The index sorts by worker number before it sorts by time.
        note: It sorts by the whole ID, which begins with the timestamp.
    solution: |
      IDs are only roughly ordered: clocks differ, and an insert can be slow. To see every row, read the commit log through change data capture.
    references:
      - 'Twitter: Snowflake'
