questions:
  - id: url-shortener
    kind: design
    difficulty: beginner
    prompt: |
      Design a URL shortener. People paste a long address and get a short one, such as `sho.rt/x7Kp2`. Anyone who opens the short address is redirected.

      - 100 million new addresses a month, and 100 redirects for each of them over its lifetime
      - A redirect should take less than 50 ms in Europe and in the US
      - Addresses never change, and they never expire
    essential: [2, 4, 6]
    areas: { requirements: [1], estimation: [2, 3], api-and-data: [4, 5], architecture: [6, 8], failures: [9], trade-offs: [7] }
    rubric:
      - Asks something that changes the design, such as whether codes may be guessed or clicks are counted.
      - Estimates about 40 writes a second and 4,000 redirects a second on average, with a factor for the peak.
      - Estimates the storage at some tens of GB a month, and concludes that size is not the problem.
      - Makes short codes that can't collide, or handles the collision with a conditional write.
      - Says how long codes have to be. Seven characters out of 62 give 3.5 trillion.
      - Uses the fact that addresses never change, so that caches and replicas are never stale, only incomplete.
      - Chooses between a permanent redirect (browsers remember it) and a temporary one (every click can be counted).
      - Says what happens when an address is opened right after it was created, on another continent.
      - Names a failure and what users notice, for example that redirects still work while no new addresses can be made.
    levels:
      mid: Stores codes in a key-value store, makes them unique with a conditional write, and puts a cache in front.
      senior: Uses the fact that addresses never change, so that copies are never wrong, only incomplete. Says what happens to an address that is opened a second after it was made, on another continent.
      principal: Sees that it's a small system, and says so with numbers. Spends the time on what could ruin the service, such as spam, and on whether the clicks are what the company wants to sell.
    estimates:
      - { id: writes, ask: New addresses a second on average, unit: /s, times: [100000000], over: [2592000], note: A month has 2.6 million seconds. }
      - { id: peak, ask: Redirects a second at the peak, unit: /s, times: [writes, 100], within: [1, 10], note: "That's the average. A peak may be up to ten times as high." }
      - { id: latency, ask: How long a redirect takes in your design, unit: ms, times: [50], within: [0.01, 1], note: "That's the limit." }
      - { id: in-flight, ask: Redirects in flight at the peak, times: [peak, latency], over: [1000], note: "By Little's law: the rate, times how long each one takes." }
    turns:
      - prompt: "Change of plan: it's a hit. There are ten times as many new addresses and ten times as many redirects. What do you change, and what can stay?"
        estimates:
          - { id: new-peak, ask: Redirects a second at the new peak, unit: /s, times: [peak, 10] }
          - { id: year, ask: "Storage for a year of new addresses, at 500 bytes each", unit: GB, times: [writes, 10, 31500000, 500], over: [1000000000] }
        areas: { scaling: [1, 2, 3] }
        rubric:
          - Finds the part that reaches its limit first, with a number, before changing anything.
          - Says that caches take most of the additional redirects, because addresses never change.
          - Splits the store by code, which works since every request names exactly one.
        solution: Hardly anything changes, and that's the point to make. Redirects scale with the CDN and with replicas. The store gets a few hundred writes a second and some terabytes a year, so split it by a hash of the code once one server's disk is no longer enough. Seven characters still last for centuries.
        conditions: { load: 100000 }
      - prompt: "A customer wants their addresses to expire after a day. Which part of your design relied on \"never changes\"?"
        areas: { api-and-data: [2, 3], architecture: [1] }
        rubric:
          - Names the caches, which would keep redirecting after the day is over.
          - Limits how long a copy lives to the time that the address has left.
          - Says that expired codes aren't given out again, or what happens to old links if they are.
        solution: Every cache did. Each address now has an expiry time, and no copy of it may live any longer. A permanent redirect is out for these addresses, because the browser would keep it. The store checks the end on each read, so it does no harm if the cleaning job runs late. Don't reuse the code, or an old link leads somewhere new.
    solution: |
      **Questions that matter.** Does anybody count clicks? May somebody guess other people's addresses? Can a user choose the code? Say we count clicks roughly and codes must not be guessable.

      **Numbers.** 100 million a month is 100 × 10⁶ ÷ 2.6 × 10⁶ s, about 40 writes a second. Redirects are a hundred times that, 4,000 a second, perhaps 10,000 at the peak. At 500 bytes each, a month adds 50 GB. It's a small system that reads a lot.

      **Simplest design.** One service, and a key-value store from code to address. To create one, draw seven random characters out of 62 and write them *if the code doesn't exist yet*. With 10 billion codes taken out of 3.5 trillion, one attempt in 350 collides and is simply repeated. Random codes need no counter that all servers share, and nobody can guess the neighbors. But one random guess in 350 hits an address, so limit misses per client, or use ten characters if addresses are secret.

      **The hard part is reading fast everywhere.** Entries never change, so every copy is right forever. Replicate the store to both continents, and let a CDN cache the redirects.
      The only problem is an address that hasn't arrived yet: somebody creates one in Virginia, and a friend opens it in Frankfurt a second later. So a miss isn't "not found". It asks the region where the address was created, and only then says 404. The first character can name that region, with half of the 62 for each.

      **301 or 302?** A permanent redirect is kept by the browser: fast and cheap, and you never see that visitor again. If clicks are to be counted, answer with 302 and count in the CDN's logs, never in the path of the redirect.

      **How it fails.** If the store is down for writes, replicas and caches still answer redirects. If one code goes viral, the CDN takes it. If the CDN fails, 10,000 reads a second of one key reach the store, so keep a small cache in the service as well.
    conditions:
      load: 10000
      requests:
        - { name: redirect, share: 100, does: reads, size: 500, words: [GET, resolve, look up, read, visit] }
        - { name: create, share: 1, does: writes, size: 500, words: [POST, shorten, write, new, key gen, id gen] }
      goals: ['p99 of "redirect" below 50 ms', errors below 1%]
      failures:
        - { when: a store crashes, meanwhile: ['errors of "redirect" below 1%'] }
        - { when: a server crashes }
      responsibilities:
        - id: keep-links
          does: keeps the links durably
          otherwise: A restart loses links, and they are meant to last forever.
          remedy: Keep each code and its address in a replicated database, with a cache only in front of it.
          area: failures
          operations: [redirect, create]
          by: [database, object store]
          evident: [database]
          words: [url, link, address, mapping]
          doubts: [memory only]
        - id: unique-codes
          does: makes sure that two addresses never get the same code
          otherwise: A new link can overwrite an older one, whose visitors then land on the wrong page.
          remedy: Write a random code only if it's absent, or hand out disjoint ranges of a counter.
          operations: [create]
          words: [key gen, keygen, kgs, id gen, id alloc, id service, code gen, key service, key pool, counter, range, snowflake, ticket, sequence, zookeeper, collision, random, conditional write]
          doubts: [overwrit, truncat, md 5]
        - id: serve-nearby
          does: answers redirects on the visitor's own continent
          otherwise: One of the two continents waits for a round trip across the Atlantic, which alone takes more than 50 ms.
          remedy: Run the service with a copy of the links on both continents, or cache redirects at the edge.
          area: scaling
          operations: [redirect]
          by: [cdn, server, database, cache]
          evident: [cdn]
          words: [global table, multi region, each region, per region, both regions, cross region, edge]
          unless: [single region, us only, only region]
          doubts: [one region]
          regions: 2
    design: |
      flowchart LR
        subgraph us-east-1
          americans[US visitors] --> usCdn[US CDN] --> usApi[US service x4] --> primary[("Address table<br/>random code, written if absent")]
        end
        subgraph eu-west-1
          europeans[European visitors] --> euCdn[EU CDN] --> euApi[EU service x4]
          copy[(EU copy)]
        end
        euApi -- writes --> primary
        euApi -- reads --> copy
        primary --> copy
        %% primary: 2 replicas
        %% copy: 1 replica
    mistakes:
      - answer: Hash the long address and keep the first seven characters.
        why: Two addresses can have the same seven characters, and then the second visitor lands on the wrong page. Without a conditional write you won't even notice.
      - answer: A global counter, encoded in base 62.
        why: It works, but every create needs the counter, and anybody can walk through all addresses by counting.
      - answer: Keep the addresses in one region, and let the CDN hide the distance.
        why: The CDN only has what somebody has opened lately. Every other redirect from Europe crosses the Atlantic, and that alone takes more than 50 ms.
        design:
          changes: |
            - copy[(EU copy)]
            - euApi -- writes --> primary
            - euApi -- reads --> copy
            - primary --> copy
            + euApi --> primary
            - %% copy: 1 replica
          misses: p99 of "redirect" below 50 ms
    followUps:
      - A customer wants their addresses to expire after a day. Which part of your design relied on "never changes"?
      - Spammers create a million addresses an hour. Where do you stop them?
      - Marketing wants exact click counts. What does "exact" cost?
    references: ["Kleppmann 2017, chapter 5"]
    checkedOn: "2026-12-20"
    interview:
      opening: We want a service that turns long links into short ones, like Bitly. How would you design it?
      aliases: [TinyURL, Bitly, short links]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, words: [shorten, operations], answer: "It has two features: create a short link, and redirect whoever opens it. Leave out the web page and billing." }
        - { id: traffic, about: [traffic], essential: true, question: How many links are created and opened?, words: [new links, new urls, how many urls, how many redirects, created, shortened, generated], answer: "We get 100 million new links a month, and each is opened about 100 times." }
        - { id: ratio, about: [ratio], question: What is the ratio of reads to writes?, answer: "There are 100 redirects for each new link." }
        - { id: peak, about: [peak], question: How high is the peak?, answer: "Plan for a peak of 10,000 requests a second." }
        - { id: users, about: [users], question: How many users are there?, answer: "About 5 million people create links each month. Anyone on the internet may open one." }
        - { id: latency, about: [latency], essential: true, question: How fast does a redirect have to be?, answer: "A redirect should take less than 50 ms at the 99th percentile. Creating a link may take a second." }
        - { id: regions, about: [regions], essential: true, question: Where are the users?, answer: "Visitors are in the US and in Europe, and the latency goal holds on both continents." }
        - { id: lifetime, about: [retention], essential: true, question: Do links expire?, words: [lifetime, live, valid, permanent link], answer: "Links never expire." }
        - { id: edits, question: Can a link be changed or deleted?, words: [edit, update, modify, delete, remove, mutable, immutable, destination, target], answer: "A link never changes once it exists, and its owner can't delete it." }
        - { id: custom, question: Can users choose their own code?, words: [custom, alias, vanity, branded, slug, pick], answer: "Users can't choose a code. We generate all of them." }
        - { id: code, question: How short does the code have to be?, words: [characters, length, alphabet, base62, how long code, short url long, case sensitive], answer: "A code should have at most ten letters and digits." }
        - { id: guessing, about: [security], essential: true, question: May codes be guessable?, words: [predictable, sequential, enumerate, random, private, secret], answer: "Codes must not be guessable from one another, because people shorten private links." }
        - { id: same-url, about: [duplicates], question: Does the same URL always get the same code?, words: [same long url, identical, already], answer: "Shortening the same URL twice may give two different codes." }
        - { id: clicks, about: [analytics], essential: true, question: Do we count clicks?, words: [click, count, referrer, "301", "302"], answer: "Owners want a rough click count. It may be an hour late." }
        - { id: size, about: [size, storage], question: How large is a link?, words: [long url length, original url], answer: "A link takes about 500 bytes with its metadata. URLs have at most 2,048 characters." }
        - { id: availability, about: [availability, failure], question: How available does it have to be?, answer: "Redirects need 99.99% availability. Creating links may be down for a few minutes." }
        - { id: consistency, about: [consistency], question: How soon does a new link have to work?, words: [immediately, right away, right after, propagate], answer: "A new link has to work everywhere as soon as its owner has it." }
        - { id: durability, about: [durability], question: May we lose a link?, answer: "We must never lose a link that we have handed out." }
        - { id: viral, about: [skew], question: Are some links much more popular than others?, answer: "One viral link can get 5% of all redirects. Our largest customer's links get 30%." }
        - { id: accounts, about: [auth], question: Do users need an account?, words: [api key], answer: "Creating a link takes an account, and sign-in already exists. Opening one is anonymous." }
        - { id: abuse, about: [abuse], question: Do we have to deal with spam?, answer: "Spammers will try it. Say where you would stop them, but don't design that in detail." }
        - { id: growth, about: [growth], question: How much growth should I plan for?, answer: "Plan for ten years of links at today's rate." }
      requirements: |
        - **Functional:** create a short link, and redirect to its URL. Count clicks roughly. Out of scope: custom codes, edits and expiry.
        - **Non-functional:** redirects under 50 ms at p99 in the US and Europe, with 99.99% availability. No link is ever lost, and codes can't be guessed.
        - **What shapes the design:** links are immutable and reads outnumber writes 100 to 1, so every copy can be cached forever.
      estimation: |
        - Writes: 100 million a month ÷ 2.6 million seconds ≈ 40 a second.
        - Redirects: 40 × 100 = 4,000 a second on average, and 10,000 at the peak.
        - Storage: 100 million × 500 bytes = 50 GB a month, or 6 TB in ten years.

        One database could take the writes. The hard requirement is latency on two continents.
      api: |
        ```text
        POST /links   { url }, header Idempotency-Key   → 201 { code, shortUrl }
        GET  /{code}                                    → 302 Location: url, or 404
        ```

        The idempotency key keeps a retried request from creating a second link. The redirect is a 302, so that clicks reach our logs.
      dataModel: |
        ```text
        links(code PK, url, owner_id, created_at)
        ```

        Every redirect looks up exactly one code, so the code is the partition key. Random codes spread the load evenly.
      security: Rate-limit creation by account, check new URLs against a list of malicious sites, and limit 404s by client so that codes can't be enumerated.
      cost: The CDN's requests cost more than everything else, because the data is small.
      partitioning:
        responsibility: keep-links
        table: [links, url, mapping, short]
        operations: [redirect, create]
        keys:
          - { name: the short code, words: [code, short, slug, alias, hash, key, id], hottest: 0.05 }
          - { name: the owner, words: [owner, user, customer, account, creator], hottest: 0.3 }
      rubric:
        - { area: api-and-data, point: "Defines an endpoint that creates a link and one that redirects, with their status codes." }
        - { area: api-and-data, point: "Makes the code the key of the links table, because every redirect looks up one code." }
        - { area: trade-offs, point: "Says how abuse is limited, such as spam links or guessing codes." }

  - id: rate-limiter
    kind: design
    difficulty: intermediate
    prompt: |
      Design a rate limiter for a public API: each customer may send 100 requests a second. The API runs on 50 servers behind a load balancer, gets 200,000 requests a second in total, and has a latency budget of 5 ms for everything that isn't business logic.
    essential: [3, 6, 7]
    areas: { requirements: [1], estimation: [4], api-and-data: [6, 8], architecture: [3], scaling: [5], failures: [7], trade-offs: [2, 9] }
    rubric:
      - Asks how exact the limit has to be, and what may happen when the limiter is unavailable.
      - Chooses an algorithm and knows its weakness, for example that a fixed window lets twice the limit through at its edge.
      - Notices that 50 servers have to share a count, or explains why they don't have to.
      - Estimates the load on a shared counter, and sees that 200,000 updates a second need several nodes or batching.
      - Keeps the shared state off the path of most requests, or shows that it fits into 5 ms.
      - Makes the update atomic, so that two servers can't both take the last token.
      - Decides between letting requests through and refusing them when the counters can't be reached, and gives a reason.
      - Tells clients what happened with status 429 and when to try again.
      - Says how far a customer can get above the limit in this design, as a number.
    levels:
      mid: Keeps a token bucket for each customer in a shared store, and updates it in one step.
      senior: Computes that 200,000 updates a second are too many, and lets servers spend tokens in batches. Says by how much a customer can then exceed the limit.
      principal: Asks whether it's for fairness or for the bill, since these need different systems. Decides what customers see when the limiter is down, and agrees on that before it happens.
    estimates:
      - { id: per-server, ask: Requests a second on each API server, unit: /s, times: [200000], over: [50] }
      - { id: batch, ask: Requests for each update of a shared counter in your design, times: [10], within: [0.1, 10], note: "One is exact and means 200,000 updates a second. With more, the limit gets inexact." }
      - { id: updates, ask: Updates of the shared counters a second, unit: /s, times: [200000], over: [batch] }
    turns:
      - prompt: The API gets a second region, and the limit of 100 requests a second has to hold for both together. A round trip between them takes 80 ms.
        estimates:
          - { id: waiting, ask: "Requests that would be waiting if each asked the other region first", times: [200000, 80], over: [1000], note: "By Little's law: 200,000 a second, each for 80 ms." }
        areas: { estimation: [1], scaling: [2], trade-offs: [3] }
        rubric:
          - Rules out asking the other region for each request, because 80 ms don't fit into 5 ms.
          - Gives each region a share of the limit, and moves the shares to where the traffic is.
          - Says how far a customer can exceed the limit for a moment, and why that's acceptable.
        solution: Each region gets half of a customer's limit and enforces it alone. Every few seconds, the regions tell each other how much was used and shift the shares. A customer who suddenly moves all traffic to one region is refused too early for a few seconds. If that's worse than letting too much through, start with larger shares and accept up to twice the limit for that long.
      - prompt: "Some requests cost a hundred times as much as others. What do you count?"
        areas: { api-and-data: [1], architecture: [2] }
        rubric:
          - Counts cost instead of requests, such as tokens by the kind of request.
          - Deals with a cost that is only known afterwards, by taking an estimate first and settling later.
        solution: Take as many tokens as a request is expected to cost. If the cost is only known afterwards, take a typical amount first and settle the difference when the answer is there. The bucket may go below zero, and the customer then waits a little longer.
      - prompt: "Sales calls. One customer now pays for 10,000 requests a second. What do you change?"
        estimates:
          - { id: hot, ask: "Updates a second of this customer's counter, without any change to your design", unit: /s, times: [10000], over: [batch] }
        areas: { scaling: [1, 2], trade-offs: [3] }
        rubric:
          - Sees that all of these requests meet in one counter, and that more counter nodes don't help.
          - Lets a server count more requests between two updates for this customer than for others.
          - Leaves the small customers as they are.
        solution: This customer's bucket is a single key, and a key lives on one node. So make the batches as large as the limit allows. With 100 tokens at a time, it takes 100 updates a second. The 50 servers may then hold 5,000 tokens, half a second's worth, which nobody notices at 10,000 a second. A small customer keeps small batches, because 5,000 spare tokens would be 50 times their limit.
        conditions: { given: { users: hot key 5% } }
    solution: |
      **Questions that matter.** Is this for fairness or for billing? For fairness, 5% too many is fine. What if the limiter is down? An API that refuses everybody because it can't count is worse than one that doesn't count for a minute.

      **Algorithm.** A token bucket per customer: it refills with 100 tokens a second and holds 100. It needs two numbers per customer, and never lets more than 100 requests through at once. A fixed window that resets each second would: 100 at 0.99 s, and 100 more at 1.01 s. The bucket isn't exact either. After a quiet second, it lets nearly 200 through in the next one. If that's too many, let it hold fewer tokens.

      **First design.** Keep the buckets in Redis. One script reads, refills and takes a token in a single step, so no two servers take the same one. A round trip within the data center is below 1 ms, which fits. But 200,000 scripts a second are too many for one node, so the customers are spread over several by a hash of their id.

      **Better.** Most customers are far below their limit, so asking each time is a waste. Let servers take tokens in batches: a server fetches 10 for a customer and spends them locally. That's a tenth of the traffic. But if a customer's requests reach all 50 servers, the batches can hold 500 tokens, five times the limit. So let the load balancer send a small customer to two or three servers. Without any sharing, 2 tokens a second per server would be simpler still, but a load balancer never spreads one customer that evenly.

      **A large customer**, who pays for 10,000 requests a second, is one hot key. With batches of 100 they become 100 updates a second. The size of a batch should grow with the limit.

      **How it fails.** A counter node goes down: servers fall back to a local limit of a fiftieth, with some room, and raise an alarm. A server crashes with tokens in hand: they are lost, and the bucket refills. Clocks differ between servers: only the Redis node's clock is used to refill.
    conditions:
      load: 200000
      requests:
        - { name: call, share: 1, does: reads, words: [request, allow, check] }
      given: { users: hot key 0.05% }
      goals: [p99 below 50 ms, errors below 1%]
      failures:
        - { when: a store crashes, meanwhile: [errors below 1%] }
        - { when: a cache crashes }
      responsibilities:
        - id: enforce
          does: decides whether a request is within the customer's limit
          otherwise: Every request reaches the business logic, however many a customer sends.
          remedy: Check a token bucket or a sliding window in the gateway, or in middleware on each API server.
          operations: [call]
          by: [gateway, server, cache]
          words: [rate limit, limiter, token bucket, leaky bucket, sliding window, fixed window, throttl, gcra, "429"]
        - id: share-count
          does: keeps one count for each customer across all 50 servers
          otherwise: Each server counts alone, so a customer gets either 50 times the limit or a fiftieth of it.
          remedy: Keep the buckets in a shared in-memory store, or route each customer to the same server.
          operations: [call]
          by: [cache]
          evident: [cache]
          words: [consistent hash, sticky, gossip, hash by, route by, routed by]
          unless: [not shared]
          doubts: [per server + only, local + only, independent, no sharing, no sync, no coordination]
          shardKey: customer
        - id: spread-counts
          does: spreads 200,000 counter updates a second over several nodes
          otherwise: One node handles every request of every customer, so it overloads and takes the API down with it.
          remedy: Shard the counters by customer, or let servers take tokens in batches.
          area: scaling
          operations: [call]
          words: [sharding, cluster + redis, batch, lease, sticky, gossip, periodic, local + sync]
          unless: [single redis]
          doubts: [single instance, single node, one node, one instance]
        - id: atomic-update
          does: keeps two servers from taking the same token
          otherwise: Concurrent requests read the same count, so the limit leaks exactly under heavy load.
          remedy: Update the bucket in one atomic step, such as INCR or a Lua script.
          operations: [call]
          words: [conditional write, incr, decr, eval, script, batch, lease, sticky, local + bucket]
          unless: ["read, then write"]
    design: |
      flowchart LR
        customers[Customers] --> lb[Load balancer x4] --> api[API x50]
        api --> tokens[Local token bucket]
        api -. next batch .-> counters[(Counter store)]
        %% api: timeout 20 ms
        %% tokens: cache, 50 servers, hit rate 90%
        %% counters: database, 0.02 ms, 1 at a time
        %% counters: 8 partitions
        %% request "call": api -> tokens, api -> counters
    mistakes:
      - answer: Every server allows 100 requests a second divided by 50.
        why: With connections kept open, a customer's requests often reach only a few of the servers. They'd be refused at a tenth of what they pay for.
      - answer: Read the counter, compare, then write it back.
        why: Between the read and the write, another server does the same. Both see 99, and both let a request through.
      - answer: Ask one Redis server for a token before each request.
        why: It runs one script at a time. At 20 µs each, that's 50,000 a second, and 200,000 arrive.
        design:
          changes: |
            - api --> tokens[Local token bucket]
            - api -. next batch .-> counters[(Counter store)]
            + api --> counters[(Counter store)]
            - %% tokens: cache, 50 servers, hit rate 90%
            - %% counters: 8 partitions
            - %% request "call": api -> tokens, api -> counters
          misses: errors below 1%
      - answer: Refuse a request if its counter can't be reached.
        why: One of eight counter nodes goes down, and an eighth of the customers with it. The limiter was there to protect the API.
        design:
          changes: |
            - api --> tokens[Local token bucket]
            - api -. next batch .-> counters[(Counter store)]
            + api --> counters[(Counter store)]
            - %% tokens: cache, 50 servers, hit rate 90%
            - %% request "call": api -> tokens, api -> counters
          misses: errors below 1%
          when: a store crashes
    followUps:
      - The API runs in three regions. Is the limit per region or in total, and what does each cost?
      - Some requests are a hundred times as expensive as others. What do you count?
    references: ["Kleppmann 2017, chapter 7, on lost updates"]
    checkedOn: "2026-12-20"
    interview:
      opening: A few customers keep overloading our public API. Design something that stops them.
      aliases: [throttling, API quota, token bucket]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, answer: "It decides for each API call whether to allow or reject it. Leave out the API's business logic." }
        - { id: limit, essential: true, question: What is the limit?, words: [quota, threshold, allowance, each customer send, requests allowed, per customer per second, window, limit per customer, rate limit], answer: "Each customer may send 100 requests a second." }
        - { id: traffic, about: [traffic], essential: true, question: How much traffic is there?, words: [total, overall], answer: "The API gets 200,000 requests a second in total." }
        - { id: servers, essential: true, question: How many servers run the API?, words: [fleet, instances, nodes, machines, hosts, distributed, single server, load balancer], answer: "The API runs on 50 servers behind a load balancer." }
        - { id: latency, about: [latency], essential: true, question: How fast does it have to be?, words: [overhead, add, latency budget, delay], answer: "The latency budget is 5 ms for everything that isn't business logic, the limiter included." }
        - { id: accuracy, about: [consistency], essential: true, question: How exact does the limit have to be?, words: [accurate, precise, approximate, strict, overshoot, soft, hard limit, slightly], answer: "The limit needn't be exact. Letting about 5% too many requests through is fine." }
        - { id: failure, about: [failure], essential: true, question: What if the limiter is down?, words: [unreachable, crash], answer: "An outage of the limiter must not take the API down. A minute without exact limits is acceptable." }
        - { id: purpose, question: Is it for fairness or for billing?, words: [purpose, bill, charge, protect, motivation, fairness], answer: "The limit is for fairness and protects the API. Billing has its own records." }
        - { id: key, about: [auth], question: How do we identify a customer?, words: [api key, ip, ip address, per user, per ip, tenant], answer: "We limit by customer. Each request carries an API key, which has already been verified." }
        - { id: users, about: [users], question: How many users are there?, words: [how many customers, number of customers, how many tenants, how many keys], answer: "There are about 100,000 active customers, and most stay far below their limit." }
        - { id: peak, about: [peak], question: May a customer send bursts?, answer: "A short burst of up to one second's allowance is fine. The total of 200,000 requests a second is already the peak." }
        - { id: rejection, question: What happens to a call over the limit?, words: [reject, exceed, "429", throttled, queue, over limit, status code, hit limit], answer: "Reject a call over the limit right away, and don't queue it." }
        - { id: headers, question: Do callers see their remaining allowance?, words: [header, remaining, retry after, reset, inform], answer: "Callers should learn how much allowance is left and when to try again." }
        - { id: tiers, question: Are there different plans?, words: [tier, premium, paid, free, different limits, same limit, vary], answer: "Today, every customer has the same limit." }
        - { id: endpoints, question: Do endpoints have separate limits?, words: [route, per endpoint, path, method], answer: "One limit covers all endpoints for now." }
        - { id: rules, question: Can operators change the rules at runtime?, words: [configure, configurable, dynamic, admin, redeploy, override], answer: "Operators change limits without a deployment. A change may take a minute to apply." }
        - { id: placement, question: Where does the limiter sit?, words: [gateway, middleware, sidecar, library, server side, client side, standalone], answer: "The limiter runs on our side. Gateway, middleware or separate service is your choice." }
        - { id: routing, question: Does a customer always reach the same server?, words: [sticky, affinity, round robin, routed], answer: "The load balancer spreads connections, so one customer's calls reach the servers unevenly. You may change its routing." }
        - { id: regions, about: [regions], question: Which regions does it run in?, answer: "The API runs in one region today." }
        - { id: durability, about: [durability], question: Do the counters have to survive a restart?, answer: "Losing the counters in a restart is acceptable." }
        - { id: availability, about: [availability], question: How available does it have to be?, answer: "The API promises 99.99% availability, and the limiter must not lower that." }
        - { id: ddos, question: Does it have to stop DDoS attacks?, words: [attack, bot, malicious, flood], answer: "The network edge handles floods of anonymous traffic. They're out of scope." }
        - { id: technology, about: [technology], question: Which technology can I use?, answer: "You can use an in-memory store such as Redis. A round trip to it takes under 1 ms." }
      requirements: |
        - **Functional:** allow or reject each call by customer, and tell the caller when to retry.
        - **Non-functional:** 100 req/s for each customer, 200,000 req/s on 50 servers, under 5 ms added. About 5% too many is fine.
        - **What shapes the design:** 50 servers share one count, and the API has to outlive the limiter.
      estimation: |
        - Each server: 200,000 ÷ 50 = 4,000 req/s.
        - Counters: 200,000 updates a second need several nodes. Batches of 10 make that 20,000.
        - State: 100,000 customers × 100 bytes = 10 MB, so only the update rate matters.
      api: |
        ```text
        GET /v1/{resource}, header Authorization  → 200 with the remaining allowance, or 429 with Retry-After
        take(customerId, tokens)                  → { granted, retryAfterMs }
        ```

        `take` is internal, and grants a batch of tokens in one atomic step. It isn't retried, because a lost batch refills by itself.
      dataModel: |
        ```text
        buckets(customer_id PK, tokens, refilled_at)
        limits(customer_id PK, rate, burst)
        ```

        Buckets live in memory, sharded by customer, and expire when idle. Limits are durable, and each server caches them.
      security: Count by the authenticated customer, never by a header that the caller can forge.
      rubric:
        - { area: api-and-data, point: "Keeps a small record for each customer, keyed by customer, and lets idle records expire." }
        - { area: trade-offs, point: "Limits by a verified identity, so that a caller can't evade the limit or spend another customer's." }

  - id: ticket-booking
    kind: design
    difficulty: advanced
    prompt: |
      Design the sale of tickets for concerts with numbered seats. A popular concert has 10,000 seats, and 200,000 people are waiting when the sale opens. Nobody may buy a seat that is sold, and nobody may pay without getting a seat. People choose a seat, then have five minutes to pay. The payment provider takes up to 30 s to answer, and sometimes doesn't answer at all.
    essential: [2, 3, 5]
    areas: { requirements: [1], api-and-data: [2, 3, 5], scaling: [8], failures: [4, 6, 7, 10], trade-offs: [9] }
    rubric:
      - Recognizes the double booking as the hard part, before drawing anything for scale.
      - Settles a seat with one atomic conditional update, instead of a check followed by a write.
      - Gives holds an expiry, and says whose clock counts.
      - Handles a payment that succeeds after the hold has expired.
      - Sends an idempotency key to the payment provider, so that a retry can't charge twice.
      - Treats a missing answer as unknown, neither as success nor as failure, and finds out later.
      - Persists the state of the purchase before calling the provider, so that a crash can be recovered from.
      - Protects the database from the crowd with a waiting room or a limit on admissions, with an estimate of how many it can take.
      - Accepts that the seat map may be seconds old, because the conditional update decides.
      - Names a metric or a check that would reveal a double sale or an orphaned payment.
    levels:
      mid: Gives a seat to one person with a conditional update, and holds it for five minutes.
      senior: Treats a payment without an answer as unknown, stores each step before it takes it, and keeps the crowd away from the database.
      principal: Notices that nobody is worse off if the seats are gone in two minutes instead of one. Slows the sale down instead of buying servers, and plans for the payment provider's bad day.
    estimates:
      - { id: refresh, ask: "Requests a second if 200,000 people refresh the seat map every 2 s", unit: /s, times: [200000], over: [2] }
      - { id: holds, ask: Attempts to take a seat that reach your database each second, unit: /s, times: [1000], within: [0.05, 5], note: "A single database does a few thousand conditional updates a second." }
      - { id: sold-out, ask: "How long it takes at least until all 10,000 seats are held", unit: s, times: [10000], over: [holds], note: If each attempt finds a free seat. }
      - { id: paying, ask: "Payments in progress, if 100 people a second pay and each payment takes 30 s", times: [100, 30], note: "By Little's law: the rate, times how long each one takes." }
    turns:
      - prompt: "The company sells ten popular concerts at the same moment, in two countries, and the budget is one database server per country."
        estimates:
          - { id: crowd, ask: "Attempts to take a seat each second, for all ten concerts", unit: /s, times: [holds, 10] }
        areas: { estimation: [2], scaling: [1, 3] }
        rubric:
          - Sees that concerts share no seats, so each of them can live entirely in one place.
          - Compares the new load with what one database can do.
          - Slows down the waiting rooms, or starts the sales a few minutes apart, instead of buying servers.
        solution: No transaction ever spans two concerts, so put each concert's seats into the country where it takes place. That leaves about five concerts for each server. If the load is too much, let people in more slowly. The seats are then gone in two minutes instead of one, and nobody can tell the difference. Starting the sales ten minutes apart is free as well.
        conditions: { load: 500000 }
      - prompt: "The payment provider is down for ten minutes in the middle of the sale. What do people see?"
        areas: { failures: [1, 2, 3] }
        rubric:
          - Stops letting people in, instead of filling the seats with holds that can't be paid.
          - Extends the holds of those who are already paying.
          - Finds out what happened to each open payment before charging anybody again.
        solution: "Tell them the truth: \"Payment is down, your seat is safe until 20:25.\" Extend the holds that are in the middle of paying, stop the waiting room, and probe the provider with a few payments. Once it's back, ask about each open attempt by its key. Only then does anybody pay again."
        conditions:
          failures: [{ when: an outside service is down, meanwhile: ['errors of "seat map" below 1%'] }]
    solution: |
      **The hard part** is two people and one seat, with a slow payment in between. The crowd comes second.

      **Data.** A row per seat: concert, seat, state (free, held, sold), holder, held until. To hold it: *set the holder to Ann until now + 5 min, if it is free or its hold has expired*. One conditional update in one row, by the database's clock. The other person sees "just taken, here are others". If Ann's own request arrives twice, the second one finds the seat in her name, and that's a yes as well.

      **The purchase is a saga.** Its state is written down before each step.

      1. Hold the seat.
      2. Write "paying, attempt 7f3" and then call the provider with 7f3 as the idempotency key.
      3. The provider confirms: *set the seat to sold, if Ann still holds it*. Extend the hold while a payment is under way, and step 3 hardly ever fails.
      4. If it does fail, refund. That's the compensation, and it needs a key and retries of its own.

      **No answer** after 30 s means unknown. Ask the provider about 7f3, or repeat the call with the same key. Never start a second payment with a new key. A background job looks for purchases that have been "paying" for more than a minute, and finishes them. That also covers a server that crashed after step 2.

      **The crowd.** 200,000 people who refresh a seat map every 2 s are 100,000 requests a second, for a map that may be a second old: cache it. Only holds and sales reach the database. Say that it does 2,000 conditional updates a second with ease. Then admit 1,000 people a second from a waiting room, and the seats are gone in under a minute, without any trouble. Give out random places in line, so that it doesn't pay to hammer the server at 10:00:00.

      **How it fails.** If the database fails over, holds that weren't replicated are lost, and somebody else may get the seat. So the leader replicates synchronously: a few milliseconds per hold is a good price. To find any mistakes, compare sold seats with settled payments every hour.
    conditions:
      load: 101100
      requests:
        - { name: seat map, share: 1000, does: reads, words: [GET, browse, availab, event, view, static] }
        - { name: hold, share: 10, does: writes, words: [reserv, lock, seat + select, booking] }
        - { name: pay, share: 1, does: charges, words: [checkout, charge, purchase, order, confirm, capture] }
      given: { outside service: 2 s }
      goals: ['"hold" done within 2 s', errors below 1%, no accepted order lost, nobody charged twice]
      failures:
        - { when: a store crashes }
        - { when: an outside service is slow }
      responsibilities:
        - id: keep-seats
          does: keeps the seats and orders durably
          otherwise: A restart forgets which seats are sold, and they're sold again.
          remedy: Keep seats, holds and orders in a replicated, transactional database.
          area: failures
          operations: [hold, pay]
          by: [database]
          evident: [database]
          words: [seat, order, booking, ticket, inventory]
          doubts: [memory only]
        - id: one-buyer
          does: makes sure that only one buyer gets a seat
          otherwise: Two buyers see the same free seat, and both pay for it.
          remedy: Take the seat with one conditional update that succeeds only while it's free.
          operations: [hold]
          words: [conditional write, where status, if free, if available]
          unless: ["read, then write"]
        - id: release-holds
          does: frees a seat that isn't paid for within five minutes
          otherwise: Abandoned holds keep seats off the market for good.
          remedy: Store an expiry time with each hold, and treat an expired hold as free.
          words: [expiry, "5 min", five min, held until]
          unless: [never expir]
        - id: absorb-crowd
          does: keeps 200,000 waiting people away from the seat database
          otherwise: The whole crowd hits the database in the first second, and buyers time out.
          remedy: Admit buyers through a waiting room, and serve the seat map from a cache.
          area: scaling
          by: [cache, cdn, queue, gateway]
          evident: [cache, cdn]
          words: [waiting room, waiting queue, virtual queue, admission, admit]
        - id: charge
          does: takes the payment
          otherwise: Nobody ever pays for a seat.
          remedy: Call a payment provider once the seat is held.
          operations: [pay]
          by: [outside service, server]
          evident: [outside service]
          words: [payment provider]
        - id: charge-once
          does: stops a second charge when a payment call times out and is retried
          otherwise: The provider sometimes doesn't answer, so a retry charges the buyer twice, or a buyer pays without getting the seat.
          remedy: Send an idempotency key with each payment, and reconcile the ones whose outcome is unknown.
          area: failures
          operations: [pay]
          words: [idempotency key, reconcil, void, refund, webhook]
    design: |
      flowchart TB
        fans[Customers] --> cdn[CDN] --> api[Booking service x20] --> seats[("Seat table<br/>conditional update, holds expire")]
        api --> paying[[Purchases queue]] --> worker[Payment worker] --> provider[Payment provider]
        worker --> seats
        %% fans: idempotency key
        %% cdn: hit rate 99%
        %% seats: 2 replicas, synchronous replication, failover 10 s
        %% paying: visibility timeout 40 s
        %% worker: timeout 30 s
        %% worker: 6 servers, 500 at a time
        %% request "hold": api -> seats
        %% request "pay": api -> seats, api -> paying -> worker -> provider, worker -> seats
    mistakes:
      - answer: A distributed lock per seat, in Redis.
        why: It adds a second source of truth. The lock can expire while its holder is paused, and then two people have the seat. The row in the database has to decide anyway, so let it.
      - answer: Charge first, then look whether the seat is still free.
        why: With 200,000 people and 10,000 seats, that's up to 190,000 refunds.
      - answer: Put all requests into a queue and process them one by one.
        why: It's correct, and everybody waits for the slowest payment. Only the decision about a seat has to happen in order, and only per seat.
        design:
          changes: |
            - %% worker: 6 servers, 500 at a time
            + %% worker: 1 at a time
            - %% request "hold": api -> seats
            + %% request "hold": api -> paying -> worker -> seats
          misses: '"hold" done within 2 s'
      - answer: Read the seat map from the database, so that it's never out of date.
        why: That's 100,000 queries a second, and the holds wait among them. The map is out of date by the time somebody clicks anyway.
        design:
          changes: |
            - fans[Customers] --> cdn[CDN] --> api[Booking service x20] --> seats[("Seat table<br/>conditional update, holds expire")]
            + fans[Customers] --> api[Booking service x200] --> seats[(Seat table)]
            - %% cdn: hit rate 99%
            + %% A seat map has 10,000 rows.
            + %% seats: 5 ms
          misses: errors below 1%
    followUps:
      - A group wants four seats next to each other. What changes?
      - Scalpers hold thousands of seats with bots and let the holds expire. What do you do?
      - The payment provider is down for ten minutes in the middle of the sale. What do people see?
    references: ["Amazon Builders' Library: Making retries safe with idempotent APIs", "Kleppmann 2017, chapter 7"]
    checkedOn: "2026-12-20"
    interview:
      opening: We sell concert tickets online, like Ticketmaster. How would you design the sale?
      aliases: [Ticketmaster, seat reservation, BookMyShow, event booking]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, answer: "Buyers view the seat map, hold a seat and pay for it. Leave out search and setting up events." }
        - { id: seating, essential: true, question: Are seats numbered?, words: [assigned, general admission, pick, choose, specific seat, best available, reserved seating, standing, numbered], answer: "Seats are numbered, and buyers choose their own." }
        - { id: venue, question: How many seats does a concert have?, words: [how many seats, how many tickets, stadium, arena, venue size, capacity, inventory], answer: "A popular concert has 10,000 seats." }
        - { id: peak, about: [peak, users, skew], essential: true, question: How many people come when a sale opens?, words: [crowd, concurrent, demand, fans], answer: "200,000 people are waiting when the sale of a popular concert opens." }
        - { id: traffic, about: [traffic], question: How much traffic is there?, answer: "Plan for about 100,000 seat map views, 1,000 holds and 100 payments a second during a sale." }
        - { id: ratio, about: [ratio], question: What is the ratio of reads to writes?, answer: "There are about 100 views of the seat map for each attempt to hold a seat." }
        - { id: double-sale, about: [consistency], essential: true, question: May a seat be sold twice?, words: [double book, overbook, oversell, same seat, sold twice, two people], answer: "Nobody may buy a seat that is already sold." }
        - { id: hold, essential: true, question: How long is a seat held?, words: [hold, reserve, reservation, lock, expire, time to pay, checkout timer, abandon, cart], answer: "After choosing a seat, a buyer has five minutes to pay. Then the seat is free again." }
        - { id: provider, essential: true, question: Who processes payments?, words: [payment provider, stripe, gateway, third party, psp, payment take, handle payment, payment processing], answer: "An external provider takes the payments. It needs up to 30 s to answer, and sometimes doesn't answer at all." }
        - { id: paid, about: [duplicates], essential: true, question: May a buyer be charged without getting a seat?, words: [double charge, charged twice, payment succeeds], answer: "Nobody may pay without getting a seat, or pay twice for one." }
        - { id: provider-keys, question: Does the provider support idempotency keys?, words: [idempotency key, webhook, payment status], answer: "The provider accepts an idempotency key, and you can ask it for a payment's status." }
        - { id: map, question: Does the seat map have to be live?, words: [seat map, real time, refresh, up to date, map stale, seat availability], answer: "The seat map may be a second or two old." }
        - { id: fairness, question: Does the sale have to be fair?, words: [fairness, first come, waiting room, queue, line, lottery], answer: "Buyers accept waiting in line. Reloading faster must not improve their chances." }
        - { id: quantity, question: How many tickets may one person buy?, words: [per person, per user, multiple seats, group, adjacent, together, several seats], answer: "Design for one seat per purchase, and at most four purchases per person." }
        - { id: refunds, question: Can buyers cancel or resell?, words: [refund, cancellation, resale, transfer, return, cancel, resell], answer: "Cancellations and resale are out of scope." }
        - { id: pricing, question: Do prices change?, words: [dynamic pricing, price, discount], answer: "Each seat has a fixed price." }
        - { id: latency, about: [latency], question: How fast does it have to be?, answer: "A buyer should know within 2 s whether they got the hold." }
        - { id: availability, about: [availability], question: How available does it have to be?, answer: "Aim for 99.9% availability. Pausing a sale is better than selling a seat twice." }
        - { id: durability, about: [durability], question: May we lose data?, answer: "A confirmed order must never be lost, even when a database fails over." }
        - { id: abuse, about: [abuse], question: Do we have to deal with abuse?, answer: "Scalpers use bots. Say how you'd slow them down, but don't design bot detection." }
        - { id: auth, about: [auth], question: Is authentication part of it?, words: [guest], answer: "Buyers sign in before the sale, and sign-in already exists. Browsing is anonymous." }
        - { id: regions, about: [regions], question: Which regions does it run in?, answer: "Assume one country and one region for now." }
        - { id: privacy, about: [privacy, security], question: Are there compliance requirements?, words: [card data, credit card], answer: "Card numbers go straight to the provider, and we never store them." }
      requirements: |
        - **Functional:** view the seat map, hold a seat for five minutes, and pay. Out of scope: search and resale.
        - **Non-functional:** no seat is sold twice, and nobody pays without a seat. 200,000 people want 10,000 seats, and the map may be a second old.
        - **What shapes the design:** two buyers compete for one seat, with a slow and unreliable payment in between.
      estimation: |
        - Seat map: 200,000 people ÷ 2 s = 100,000 req/s, which a cache has to take.
        - Holds: admitting 1,000 people a second stays within one database's 2,000 conditional updates a second.
        - Storage: 10,000 rows for a concert, which is negligible.
      api: |
        ```text
        GET  /events/{id}/seats                                        → 200 seat map, cached for 1 s
        POST /events/{id}/holds { seat }                               → 201 { holdId, expiresAt }, or 409
        POST /orders { holdId, paymentToken }, header Idempotency-Key  → 202 { orderId, state }
        GET  /orders/{id}                                              → 200 { state: paying, paid, declined or refunded }
        ```

        Paying returns 202, because the provider may take 30 s. Repeating your own hold succeeds.
      dataModel: |
        ```text
        seats(event_id, seat, state, holder_id, held_until, PK (event_id, seat))
        orders(order_id PK, user_id, event_id, seat, state, payment_key, idempotency_key UNIQUE)
        ```

        One row for each seat makes a hold a single conditional update. Both tables share a relational database, so one transaction sells the seat and completes the order.
      security: Sign the waiting room's admission tokens and bind them to an account. Card numbers go only to the provider.
      rubric:
        - { area: api-and-data, point: "Separates holding a seat from paying for it in the API, and returns a conflict for a taken seat." }
        - { area: api-and-data, point: "Models each seat as one row with its state, holder and expiry." }
        - { area: trade-offs, point: "Says how bots are kept from skipping the line or hoarding seats." }

  - id: key-value-store
    kind: design
    difficulty: advanced
    prompt: |
      Design a key-value store with `get`, `put` and `delete`. Many teams of a company will keep their data in it.

      - 20 TB of data, with values of 1 KB on average
      - 400,000 reads and 50,000 writes a second at the peak
      - A server may die at any time, and no write that was confirmed may get lost
      - A server holds 2 TB and does 20,000 operations a second; each copy of a write counts as one
    essential: [4, 5, 8]
    areas: { requirements: [1], estimation: [2, 3], architecture: [6], scaling: [5, 9], failures: [4, 8], trade-offs: [7] }
    rubric:
      - Decides whether reads may be old, and asks whether anybody needs ranges of keys or transactions.
      - Computes 30 servers for three copies of the data, before any room to spare.
      - Computes the operations as well, counting a write three times, and takes the larger of the two results.
      - Confirms a write only when a majority of its copies have it on disk.
      - Splits the data into many more partitions than servers, and says what that buys when a server is lost.
      - Says how a client finds the right server, and what happens when its map is out of date.
      - Names the price of reads that are never old, as servers, as latency or as downtime.
      - Keeps a leader that was replaced from answering reads.
      - Sees that one very popular key can't be helped by more partitions.
    levels:
      mid: Splits the data by a hash of the key, and keeps three copies with a leader.
      senior: Sizes the store by space and by load. Explains how a leader that was replaced is kept from answering, and how quickly a dead server's data is copied.
      principal: Decides on one promise for many teams, and says what it costs those who don't need it. Plans how one team can't harm the others, and how the store grows without anybody noticing.
    estimates:
      - { id: copies, ask: How many copies of the data you keep, times: [3], within: [0.99, 1.7] }
      - { id: storage, ask: Storage with all copies, unit: TB, times: [20, copies] }
      - { id: by-space, ask: "Servers that you need for the space, at 2 TB each", times: [storage], over: [2] }
      - { id: reads, ask: How many copies a read asks in your design, times: [1], within: [1, 3] }
      - { id: operations, ask: "Operations a second at the peak, with each copy counted", unit: /s, times: [400000, reads], within: [1.1, 2], note: "Those are the reads. 50,000 writes a second to each copy come on top." }
      - { id: by-load, ask: "Servers that you need for the load, at 20,000 operations a second each", times: [operations], over: [20000] }
    turns:
      - prompt: "One more requirement: a whole data center may fail, and the store has to go on without losing a confirmed write. You may use up to three of them, 2 ms apart."
        estimates:
          - { id: slower, ask: How much longer a write takes at least, unit: ms, times: [2], within: [0.5, 2] }
        areas: { scaling: [3], failures: [1], trade-offs: [2] }
        rubric:
          - Puts the three copies into three data centers, and explains why two aren't enough.
          - Says that each write now waits for a majority, and so for another data center.
          - Keeps enough spare capacity for the load of the data center that is gone.
        solution: "One copy in each of the three data centers. A write is confirmed by two of them, so it survives the loss of either. With only two data centers, one of them holds the majority, and when that one fails everything stops. A write takes 2 ms longer. When a data center is gone, the other two carry its load, so none may be more than two thirds full."
        conditions: { failures: [{ when: a zone is gone }] }
      - prompt: "One team's key gets 60,000 reads a second. What happens, and what do you do?"
        areas: { scaling: [1, 3], trade-offs: [2] }
        rubric:
          - Sees that one key can't be spread, and that a server does only 20,000 operations a second.
          - Offers reads from all copies or from a cache, and says that these may be old.
          - Protects the other teams on that server, for example with a limit for each team.
        solution: A key lives in one partition, so its leader gets three times what it can do, and the other teams on that server suffer with it. First limit what a single team may take. Then ask the team whether a value may be a second old. If so, the clients cache it, and 60,000 reads become one per client and second.
        conditions: { given: { users: "1,000,000 keys, hot key 13%" } }
      - prompt: "May a read return an old value in your design? Show me the moment at which it could."
        areas: { requirements: [1], failures: [2], trade-offs: [3] }
        rubric:
          - Gives a plain yes or no for the design on the board.
          - Finds the dangerous moment, such as a leader that was replaced while it was paused, or a copy that is behind.
          - Says what rules it out, and what that costs on each read.
        solution: "No, and the dangerous moment is a pause. The leader stops for ten seconds, the others elect a new one, and the new one confirms a write. Then the old leader wakes up with a read in its queue, and its memory says something else. It may only answer while it holds a lease that has run out before a successor can start. That costs nothing for each read, and it trusts the clocks to run at about the same speed. Asking a majority first trusts no clock, and adds a round trip to 400,000 reads a second."
    solution: |
      **Questions that matter.** May a read be old? Some teams will say yes and mean no, so let's never return an old value unless the caller asks for it. No ranges and no transactions: then any key may live anywhere.

      **Numbers.** Three copies of 20 TB are 60 TB, so 30 servers for the data. Operations: 400,000 reads and 3 × 50,000 copies of writes make 550,000 a second, so 28 servers. If each read had to ask two copies, it would be 950,000, and 48 servers. Keep that in mind for the next decision.

      **One server first.** It appends each write to a log, flushes the log, and answers. After a crash it reads the log again. Everything else is about having more than one of these.

      **Three copies with a leader.** The leader puts the writes in order and confirms one when two of three copies have it on disk. Reads go to the leader alone, so they're never old and cost one operation, not two. The price is a pause: when a leader dies, nobody can read or write its data until the others have noticed and elected a new one. Without a leader there's no such pause, but clients have to sort out conflicting versions. For a store that many teams use, I'd take the pause.

      **Partitions.** Cut the keys by hash into 1,024 partitions of 20 GB, and give each its own leader. With 40 servers, each holds 1.5 TB and leads about 26 partitions. Why so many? When a server dies, 1.5 TB have to be copied. From one neighbor at 100 MB/s, that takes more than four hours. From all 39 others at once, it takes under seven minutes, and the chance that a second disk dies in between shrinks with it.

      **Who has what?** Five small servers agree on the map from partition to leader. Clients keep a copy. If it's out of date, the server they ask says "not mine anymore", and they fetch a new one. So the map is hardly ever read, and the store goes on when those five are down, as long as nothing has to move.

      **How it fails.** A leader is paused, gets replaced, and wakes up: it must not answer from memory. So it either asks a majority first, or holds a lease that runs out before a successor may start. One key gets 50,000 reads a second: it lives in one partition, and no split helps. Let clients cache it, or read it from the followers and accept that it may be old.

      The scene *The leader dies after "done"* (Replication) shows the write that you lose when the leader confirms too early.
    conditions:
      load: 450000
      requests:
        - { name: get, share: 8, does: reads, size: 1000, words: [read] }
        - { name: put, share: 1, does: writes, size: 1000, words: [write, delete, set] }
      given: { users: "1,000,000 keys, hot key 0.1%" }
      goals: [p99 below 100 ms, errors below 1%, no confirmed write lost, people see their own writes]
      failures: [{ when: a store crashes }]
      fleet: 100
      responsibilities:
        - id: partition
          does: spreads the keys over the servers
          otherwise: One server holds 2 TB and does 20,000 operations a second, a small part of what is needed.
          remedy: Split the keys into many partitions by hash or range, and assign them to servers.
          area: scaling
          operations: [get, put]
          words: [sharding, ring, range, tablet]
          unless: [hash mod, modulo, mod n]
        - id: replicate
          does: has a second copy of a write before it's confirmed
          otherwise: A server that dies takes confirmed writes with it.
          remedy: Confirm a write once a majority of three replicas has it.
          area: failures
          operations: [put]
          words: [synchronous replication, w 2, w 3, "2 of 3", chain repl]
          unless: [rf 1]
          doubts: [asynchronous replication, w 1, single copy, one copy]
        - id: persist
          does: writes each value to disk
          otherwise: A power failure erases all replicas at once.
          remedy: Append each write to a write-ahead log before confirming it.
          area: failures
          operations: [put]
          by: [database, server, object store]
          evident: [database]
          words: [wal, write ahead, commit log, disk, ssd, lsm, sstable, rocks, fsync, storage node, storage engine]
          doubts: [memory only]
        - id: handle-loss
          does: notices a dead server and replaces its copies
          otherwise: The partitions of a dead server stay short of a copy, or without a leader, until the next failure loses them.
          remedy: Detect failures with heartbeats or gossip, elect a new leader, and rebuild the missing replicas.
          area: failures
          words: [gossip, heartbeat, failure detect, failover, elect, raft, paxos, hinted, anti entropy, repair, rebalanc, placement, membership, controller, control plane, zookeeper, etcd, cluster manager, health]
    design: |
      flowchart LR
        clients[Clients] --> store[(Partitioned store)]
        %% A server does 20,000 operations a second, and a write counts three times.
        %% store: 40 partitions, 16 at a time, 0.8 ms, writes 1.4 ms, 2 replicas, failover 3 s
        %% store: synchronous replication
        %% store: no replica reads
    mistakes:
      - answer: 30 servers, because three copies of the data fit on them.
        why: They do, but with nothing to spare. When the first server dies, there is no room for its data.
      - answer: The server is hash(key) modulo the number of servers.
        why: Add one server to 40, and nearly all keys have a new home. Fix the number of partitions, and move whole partitions.
      - answer: The leader confirms a write at once, and sends it to the followers afterward.
        why: It saves a millisecond. When the leader dies, the writes that it hadn't sent yet are gone, although they were confirmed.
        design:
          changes: "- %% store: synchronous replication"
          misses: no confirmed write lost
          when: a store crashes
      - answer: Any of the three copies answers reads.
        why: A write is confirmed by two copies, and the third may not have it yet. A client that reads from that one doesn't find what it has just written.
        design:
          changes: "- %% store: no replica reads"
          misses: people see their own writes
    followUps:
      - A team stores values of 5 MB. What breaks first?
      - How do you add ten servers without anybody noticing?
      - Two data centers now. Where is the majority?
    checkedOn: "2026-12-20"
    interview:
      opening: Many of our teams need somewhere to keep simple data. Design a distributed key-value store for them.
      aliases: [DynamoDB, Cassandra, KV store, NoSQL database]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, words: [operations, api], answer: "The store offers get, put and delete on single keys." }
        - { id: storage, about: [storage], essential: true, question: How much data is there?, words: [how many keys], answer: "The store holds 20 TB of data, before replication." }
        - { id: size, about: [size], question: How large are keys and values?, words: [value size, blob, object size], answer: "Values are 1 KB on average and 1 MB at most. Keys have up to 256 bytes." }
        - { id: traffic, about: [traffic, peak], essential: true, question: How much traffic is there?, words: [operations per second, how many reads, how many writes], answer: "The peak is 400,000 reads and 50,000 writes a second." }
        - { id: ratio, about: [ratio], question: What is the ratio of reads to writes?, answer: "There are eight reads for each write." }
        - { id: durability, about: [durability], essential: true, question: May we lose data?, words: [acknowledged, confirmed, in memory, disk], answer: "No confirmed write may get lost." }
        - { id: failure, about: [failure], question: Which failures must it survive?, words: [die, crash, fault], answer: "Any server may die at any time." }
        - { id: hardware, essential: true, question: What can one server do?, words: [machine, per node, per server, single node, specs, node capacity, server capacity, server hold], answer: "A server holds 2 TB and does 20,000 operations a second. Each copy of a write counts as one operation." }
        - { id: consistency, about: [consistency], essential: true, question: How consistent does it have to be?, words: [old value, cap, latest, tunable], answer: "Teams expect a read to return the latest confirmed write, unless they explicitly accept an old value." }
        - { id: ranges, essential: true, question: Do we need range queries?, words: [scan, prefix, sorted, iterate, secondary index, list keys], answer: "Nobody needs range queries, scans or secondary indexes." }
        - { id: transactions, question: Do we need transactions?, words: [multi key, atomic, acid, multiple keys, batch, transactions], answer: "No transaction spans several keys." }
        - { id: conflicts, question: What if two writers update the same key?, words: [conflict, concurrent, compare and swap, cas, conditional, last write wins, versioning], answer: "Of two concurrent writes to a key, the later one wins. A conditional put is welcome but optional." }
        - { id: latency, about: [latency], question: How fast does it have to be?, answer: "Gets and puts should take less than 100 ms at p99, and usually a few milliseconds." }
        - { id: availability, about: [availability], question: How available does it have to be?, answer: "Aim for 99.99% availability. Some keys may pause for a few seconds after a server dies." }
        - { id: replicas, question: How many replicas do we keep?, words: [replication factor, copies, quorum], answer: "The number of replicas is your decision. Justify it." }
        - { id: regions, about: [regions], question: Which regions does it run in?, answer: "Assume one data center for now." }
        - { id: skew, about: [skew], question: Is the load skewed?, answer: "Today, the most popular key gets about 0.1% of the requests." }
        - { id: retention, about: [retention], question: Do keys expire?, answer: "A key stays until its owner deletes it." }
        - { id: tenants, about: [users], question: Who uses the store?, words: [tenant, multi tenant, teams, namespace, isolation, internal], answer: "Many teams of our company share the store, each with its own namespace." }
        - { id: growth, about: [growth], question: How much growth should I plan for?, words: [add nodes, rebalance, elastic], answer: "We must be able to add servers without downtime." }
        - { id: auth, about: [auth, security], question: Is authentication part of it?, answer: "Callers are internal services with verified identities. A team may only access its own keys." }
        - { id: technology, about: [technology], question: Which technology can I use?, answer: "Build the distributed part yourself. You may use an existing storage engine on each server." }
        - { id: clients, about: [clients], question: Which clients are there?, words: [library], answer: "Services call the store through a client library that we provide." }
      requirements: |
        - **Functional:** get, put and delete by key, for many teams. No ranges or transactions.
        - **Non-functional:** 20 TB, 400,000 reads and 50,000 writes a second. No confirmed write is lost, and reads are current by default.
        - **What shapes the design:** servers die routinely, so every partition needs replicas and automatic failover.
      estimation: |
        - Storage: 3 × 20 TB ÷ 2 TB = 30 servers.
        - Operations: (400,000 + 3 × 50,000) ÷ 20,000 = 28 servers.
        - Take the larger number and add headroom: about 40 servers.
      api: |
        ```text
        GET    /{namespace}/{key}?stale=false                       → 200 { value, version }, or 404
        PUT    /{namespace}/{key} { value, ifVersion?, requestId }  → 200 { version }, or 412
        DELETE /{namespace}/{key} { requestId }                     → 204
        ```

        The request ID keeps a late retry from overwriting a newer value. A server that no longer leads the partition tells the client to refresh its map.
      dataModel: |
        ```text
        items(namespace, key, value, version, deleted), partitioned by (namespace, key)
        partitions(partition_id PK, leader, replicas, epoch)
        ```

        A hash of namespace and key selects one of 1,024 partitions. A delete writes a tombstone, which compaction removes later.
      security: Authorize each call against its namespace, and encrypt data in transit and at rest.
      cost: Disks set the server count, and replication triples it.
      rubric:
        - { area: api-and-data, point: "Defines what get, put and delete return, including for a missing key and a retried write." }
        - { area: trade-offs, point: "Keeps teams from reading or overwriting each other's keys." }

  - id: ledger
    kind: design
    difficulty: advanced
    prompt: |
      Design the ledger of a payment company. Customers send money to each other, and the company keeps a small fee each time.

      - 50 million accounts, 20 million transfers a day, five times the average at the peak
      - No account may go below zero, and customers see their new balance immediately
      - Auditors may ask for the balance of any account on any day of the last ten years
    essential: [2, 3, 4]
    areas: { estimation: [1], api-and-data: [2, 3, 4, 6], scaling: [5], failures: [7, 8] }
    rubric:
      - Estimates about 230 transfers a second on average and about 1,200 at the peak, and concludes that one database may do.
      - Records each transfer as entries that add up to zero, and never changes an entry.
      - Checks the balance and writes the entries in one transaction.
      - Gives each transfer an id chosen by the client, so that a retry doesn't send the money twice.
      - Notices that every transfer touches the fee account, and compares that with what one row can do.
      - Finds the balance of an old day without adding up ten years of entries.
      - Makes sure that a failover doesn't lose a confirmed transfer.
      - Names checks that would find missing money, such as a sum over all entries or a comparison with the bank's statement.
    levels:
      mid: Records each transfer as entries that add up to zero, in one transaction with the balances.
      senior: Finds the row that every transfer changes, computes what it can take, and uses the fact that it only ever receives.
      principal: "Builds for the day on which a cent is missing: entries that never change, sums that are checked every night, and corrections that say why. Knows when one database is no longer enough, and that it isn't now."
    estimates:
      - { id: average, ask: Transfers a second on average, unit: /s, times: [20000000], over: [86400], note: "A day has 86,400 seconds." }
      - { id: peak, ask: Transfers a second at the peak, unit: /s, times: [average, 5] }
      - { id: lock, ask: How long a transaction locks a balance in your design, unit: ms, times: [5], within: [0.1, 10], note: "As long as it takes until the change is on disk, in more than one place." }
    turns:
      - prompt: "A large shop joins. During its sales, it receives 2,000 payments a second, and it pays its suppliers from the same account."
        estimates:
          - { id: parts, ask: How many sub-accounts the shop needs at least, times: [2000, lock], over: [1000], within: [0.9, 5], note: "One row can change once in the time that a transaction locks it." }
        areas: { estimation: [1], api-and-data: [3], scaling: [2] }
        rubric:
          - Compares 2,000 a second with what one row can do.
          - Spreads the income over several sub-accounts.
          - Still keeps the shop from spending more than it has.
        solution: One row can't change 2,000 times a second, so the income goes to sub-accounts, picked at random. The shop pays from one main account, and a job moves the income there every few seconds. The condition "if there is enough" only looks at the main account, so it stays right, and at worst the shop waits for a moment for money that it already has.
        conditions: { load: 6400 }
      - prompt: "The fee was wrong for three hours. How do you pay it back?"
        areas: { api-and-data: [1, 2] }
        rubric:
          - Adds new entries and never changes old ones.
          - Makes the correction safe to repeat, with one id for each transfer that is corrected.
        solution: Entries are never changed. For each transfer of those three hours, a job adds a correction whose id is made from the transfer's id. If the job stops halfway, run it again. The ledger refuses corrections that it already has. Auditors see the mistake and its correction.
      - prompt: "The shop's account isn't the row that is written most often. Which one is, and how long does it last?"
        estimates:
          - { id: row-rate, ask: How often a second one row can change in your design, unit: /s, times: [1000], over: [lock] }
        areas: { estimation: [2], scaling: [1, 3] }
        rubric:
          - Names the company's own fee account, which is part of every transfer.
          - Compares the transfers at the peak with what one row can do.
          - Uses the fact that this account only ever receives, so nobody has to check its balance.
        solution: The fee account. Every transfer pays into it, 1,200 a second at the peak and 3,200 with the shop, and a row that is locked for 5 ms changes 200 times a second. But a balance is only needed to refuse a payment, and nobody ever refuses to receive a fee. So insert the entries, keep no balance, and add them up once a minute.
    solution: |
      **Questions that matter.** Does money leave the system, to banks and cards? Say that somebody else does that part, and we get their statements. One currency for now. Amounts are whole cents, never floating-point numbers.

      **Numbers.** 20 million transfers ÷ 86,400 s are about 230 a second, or 1,200 at the peak. Each makes three entries: the payer, the payee and the fee. At 200 bytes, that's 12 GB a day and 44 TB in ten years, for one copy. The rate is no problem for a relational database. The history is, so older years move to cheaper storage.

      **The core is one transaction.** For a transfer of €10.00 with a fee of 20 cents: insert the transfer under the id that the client chose, insert the entries −10.00, +9.80 and +0.20, lower the payer's balance *if it's at least 10.00*, and raise the payee's. If the id exists, return the first result. If the balance is too low, nothing happens at all. Update the two balances in the order of their account numbers, or two people who pay each other will deadlock.

      **The row that is written most** is the balance of the fee account. Each transaction locks it until it's on the disks of two servers. If that takes 5 ms, the row can change 200 times a second, and we need 1,200. But nobody ever has to check whether the fee account has enough money. So don't keep a balance for it: only insert entries, and let a job add them up each minute. A big shop that receives thousands of payments is the same problem. It does spend money, so give it several sub-accounts and sweep them into one.

      **History.** Each night, write down the balances of all accounts that have changed. The balance on May 3 is the last one written down before that day, plus that day's entries.

      **Two databases, one day.** Split by account, and a transfer may span two of them. Then each database gets an account for money in transit. First the payer's side: Ann −10.00, transit +10.00. Then the other side: transit −10.00, Bob +10.00, under the same id, repeated until it succeeds. Each database adds up to zero at any time, and all the transit accounts together say how much money is on its way.

      **How it fails.** A client hears nothing and sends the transfer again: the id takes care of it. The primary dies: a replica takes over that has every confirmed transfer, because each commit waited for it. A programmer makes a mistake: the sum of all entries isn't zero that night, or it doesn't match the bank's statement, and somebody gets a call. Repair it with new entries that say why.

      The scene *Double spending without a version check* (Event sourcing) shows what happens when the balance is checked first and the entry written later.
    conditions:
      load: 2400
      requests:
        - { name: transfer, share: 1, does: charges, words: [POST, debit, credit, write, send, append] }
        - { name: balance, share: 1, does: reads, words: [GET, read] }
      goals:
        - p99 below 500 ms
        - errors below 1%
        - no confirmed transfer lost
        - nobody charged twice
        - people see their own writes
      failures:
        - { when: a server crashes }
        - { when: a store crashes }
      responsibilities:
        - id: keep-entries
          does: keeps the ledger durably
          otherwise: A restart loses money.
          remedy: Keep the ledger in a replicated, transactional database.
          area: failures
          operations: [transfer, balance]
          by: [database]
          evident: [database]
          words: [ledger, entr, journal, account, transfer]
          doubts: [memory only, asynchronous replication]
          shardKey: account
        - id: no-overdraft
          does: checks the balance and moves the money in one step
          otherwise: Two transfers at once both pass the check and overdraw the account, or a crash leaves money debited but never credited.
          remedy: Check the balance and write both entries in one transaction, or use a saga across shards.
          operations: [transfer]
          words: [conditional write, saga, two phase, "2 pc"]
          unless: ["read, then write", balance + stale]
          doubts: [balance + replica, balance + eventual]
        - id: move-once
          does: stops a retried transfer from moving the money twice
          otherwise: A customer whose request times out sends it again, and pays twice.
          remedy: Let the client choose each transfer's id, and store that id with the entries.
          area: failures
          operations: [transfer]
          words: [idempotency key, transfer id]
        - id: keep-history
          does: can show any account's balance on any day of the last ten years
          otherwise: Auditors get today's balances and nothing else.
          remedy: "Never change an entry: append to a journal, and add daily snapshots."
          words: [entries, journal, append, immutable, snapshot, archive, warehouse, event store, history, audit log, audit trail, "10 years"]
          unless: [current balance + only]
          doubts: [in place, overwrit]
    design: |
      flowchart LR
        customers[Customers] --> api[Ledger service x3] --> ledger[("Ledger database<br/>append-only entries, one transaction")]
        %% customers: timeout 2 s, 2 retries, backoff 1 s, retry budget
        %% customers: idempotency key
        %% api: deadlines
        %% ledger: 2 replicas, no replica reads, failover 10 s
        %% ledger: synchronous replication
    mistakes:
      - answer: Two updates, one that lowers a balance and one that raises the other.
        why: The balances are right, but nobody can say how they came about. The first unexplained cent takes a week to find.
      - answer: Read the balance, compare it in the application, then write.
        why: Two requests at the same moment read the same balance, and both find that there is enough.
      - answer: A blockchain.
        why: It decides who may write if nobody trusts anybody. Here one company writes, and auditors can be given the entries.
      - answer: Keep a balance for the fee account, as for any other.
        why: Every transfer locks that one row for 5 ms, so it changes 200 times a second. At the peak, 1,200 transfers wait for it.
        design:
          changes: |
            + api -- writes --> fees[(Balance of the fee account)]
            + %% fees: 1 at a time, writes 5 ms
          misses: errors below 1%
      - answer: The server gives each transfer its id.
        why: A server dies after the commit and before its answer. The app sends the transfer again, it gets a new id, and the money leaves twice.
        design:
          changes: "- %% customers: idempotency key"
          misses: nobody charged twice
          when: a server crashes
    followUps:
      - A transfer has to be held for a day because it looks like fraud. Where is the money in the meantime?
      - The fee was wrong for three hours. How do you pay it back?
      - Show me the query that an auditor runs first.
      - One database isn't enough anymore. How does a transfer span two?
    references: ["Arithmetic: 2 × 10⁷ × 3 × 200 B × 3,650 days ≈ 4.4 × 10¹³ B"]
    checkedOn: "2026-12-20"
    interview:
      opening: We're a payment company, and our customers send money to each other. Design the system that keeps track of it.
      aliases: [digital wallet, PayPal, Venmo, money transfer, double-entry bookkeeping]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, answer: "Customers transfer money to each other, and see their balance and past transfers." }
        - { id: users, about: [users], question: How many users are there?, words: [how many accounts, how many customers, number of accounts, wallets], answer: "There are 50 million accounts." }
        - { id: traffic, about: [traffic], essential: true, question: How much traffic is there?, words: [how many transfers, how many transactions, how many payments], answer: "Customers make 20 million transfers a day." }
        - { id: peak, about: [peak], question: How high is the peak?, answer: "The peak is five times the average rate." }
        - { id: overdraft, essential: true, question: May a balance go negative?, words: [overdraft, overdraw, below zero, insufficient, double spend, credit line, negative], answer: "No account may go below zero." }
        - { id: consistency, about: [consistency], essential: true, question: How soon does a customer see the new balance?, words: [immediately, right away, real time, instantly], answer: "Customers see their new balance immediately." }
        - { id: retention, about: [retention, privacy], essential: true, question: What do auditors need?, words: [auditor, past balance, point in time, historical, audit trail], answer: "Auditors may ask for the balance of any account on any day of the last ten years." }
        - { id: fees, essential: true, question: Do we charge a fee?, words: [commission, cut, revenue], answer: "The company keeps a small fee from each transfer." }
        - { id: duplicates, about: [duplicates], essential: true, question: Are duplicates acceptable?, words: [resend, timeout], answer: "Apps resend a transfer after a timeout, and the money must move only once." }
        - { id: durability, about: [durability], question: May we lose data?, answer: "A confirmed transfer must never be lost." }
        - { id: currency, question: Are there several currencies?, words: [fx, exchange, conversion, multi currency, euro, dollar, currencies], answer: "There is one currency for now." }
        - { id: precision, question: How precise are amounts?, words: [decimal, cents, rounding, fraction, precise], answer: "Amounts are whole cents." }
        - { id: banks, question: Does money go to banks or cards?, words: [external, deposit, withdrawal, top up, settlement, ach, banks], answer: "Another team moves money to and from banks and cards. We get their statements." }
        - { id: edits, question: Can a transfer be changed or canceled?, words: [edit, delete, reverse, reversal, refund, immutable, chargeback, canceled, cancel], answer: "A completed transfer is final, and auditors must always be able to see it as it was." }
        - { id: scheduled, question: Are there scheduled or pending transfers?, words: [recurring, hold, asynchronous, synchronous, scheduled], answer: "A transfer succeeds or fails right away. Scheduled transfers are out of scope." }
        - { id: latency, about: [latency], question: How fast does it have to be?, answer: "Transfers and balance reads should take less than 500 ms at p99." }
        - { id: availability, about: [availability, failure], question: How available does it have to be?, answer: "Aim for 99.99% availability, but refuse a transfer rather than risk a wrong balance." }
        - { id: ratio, about: [ratio], question: What is the ratio of reads to writes?, answer: "There is about one balance read for each transfer." }
        - { id: size, about: [size, storage], question: How large is an entry?, answer: "A ledger entry takes about 200 bytes." }
        - { id: regions, about: [regions], question: Which regions does it run in?, answer: "All customers are served from one region with several availability zones." }
        - { id: abuse, about: [abuse], question: Do we have to deal with abuse?, words: [kyc, laundering, aml], answer: "Another service checks for fraud before a transfer reaches the ledger." }
        - { id: sign-in, question: Is authentication part of it?, words: [auth, login, authenticated, authorization], answer: "Sign-in exists. Only an account's owner may send money from it." }
      requirements: |
        - **Functional:** transfer money with a fee, show the balance, and show any past day's balance.
        - **Non-functional:** no overdraft, no lost or doubled transfer, current balances, and ten years of history.
        - **What shapes the design:** correctness matters more than scale, so a transfer should be one transaction.
      estimation: |
        - Transfers: 20 million ÷ 86,400 s ≈ 230 a second, and 1,200 at the peak. One relational database can take that.
        - Storage: 20 million × 3 entries × 200 bytes = 12 GB a day, or 44 TB in ten years.
      api: |
        ```text
        POST /transfers { from, to, cents }, header Idempotency-Key  → 201 { transferId, balance }, or 422
        GET  /accounts/{id}/balance?on=date                          → 200 { cents }
        GET  /accounts/{id}/entries?after=cursor&limit=50            → 200 { entries, next }
        ```

        The client's key becomes the transfer's ID, so a retry returns the first result. A 422 means insufficient funds.
      dataModel: |
        ```text
        entries(account_id, created_at, transfer_id, cents, PK (account_id, created_at, transfer_id))
        transfers(transfer_id PK, payer_id, payee_id, cents, fee_cents)
        accounts(account_id PK, owner_id, balance_cents)
        daily_balances(account_id, day, cents, PK (account_id, day))
        ```

        Entries are append-only, and those of one transfer add up to zero. The fee account has entries but no running balance.
      security: Check that the caller owns the paying account. No database role may update or delete entries.
      cost: Old entries are nearly all of the data, so move past years to cheaper storage.
      rubric:
        - { area: api-and-data, point: "Stores amounts as integers in the smallest unit, never as floating-point numbers." }
        - { area: api-and-data, point: "Pages through an account's entries with a cursor." }
        - { area: trade-offs, point: "Says who may move money from an account, and what keeps insiders from changing entries." }

  - id: chat
    kind: design
    difficulty: intermediate
    prompt: |
      Design a messenger for phones and laptops.

      - 20 million people a day, who send 40 messages each; a message goes to four others on average, and groups have up to 500 members
      - 5 million devices are connected at the peak
      - Anyone who is online gets a message within a second
      - All members of a conversation see its messages in the same order, on all of their devices
    essential: [3, 4, 5]
    areas: { estimation: [1], api-and-data: [3, 5, 6, 9], architecture: [7], scaling: [2], failures: [4], trade-offs: [8] }
    rubric:
      - Estimates about 9,000 messages a second on average, and multiplies by four for deliveries.
      - Sizes the connections on their own, and says what happens to the clients of a server that dies.
      - Numbers the messages of each conversation in one place, and needs no order across conversations.
      - Stores a message before confirming it to the sender.
      - Lets the sender choose the message's id, so that a retry doesn't show it twice.
      - Lets a device catch up by asking for everything after the last number it has.
      - Treats the push to a device as a hint that may get lost.
      - Stores a message once per conversation, or says what a copy per member costs.
      - Doesn't order messages by the clocks of phones.
    levels:
      mid: Keeps connections open, stores messages, and sends them to whoever is online.
      senior: Numbers the messages of each conversation in one place, so that catching up is one question. Treats fast delivery as a bonus that may fail.
      principal: Separates the store from the connections, because they fail and grow for different reasons. Thinks of the moment at which millions of phones come back at once, and tests it before it happens.
    estimates:
      - { id: average, ask: Messages a second on average, unit: /s, times: [20000000, 40], over: [86400] }
      - { id: peak, ask: Messages a second at the peak, unit: /s, times: [average], within: [1.5, 10], note: "One and a half to ten times the average, since people write in the evening." }
      - { id: deliveries, ask: Deliveries a second at the peak, unit: /s, times: [peak, 4] }
      - { id: connections, ask: How many connections one of your servers keeps open, times: [100000], within: [0.1, 10] }
      - { id: servers, ask: Connection servers for 5 million devices, times: [5000000], over: [connections], within: [0.9, 2.5] }
    turns:
      - prompt: "Two weeks before the launch, a partner brings ten times as many users."
        estimates:
          - { id: new-peak, ask: Messages a second at the new peak, unit: /s, times: [peak, 10] }
          - { id: new-servers, ask: Connection servers that you need now, times: [servers, 10] }
        areas: { scaling: [1, 2], failures: [3] }
        rubric:
          - Says which parts grow by adding servers, and why they do.
          - Finds something that doesn't, such as the shared table of who is connected where.
          - Thinks of what happens when a connection server dies and its devices all come back at once.
        solution: Conversations are independent of each other, so add partitions to the store, and add connection servers. Each delivery has to look up the table of connections, so split it by user. The worst moment is a restart. If a server with 100,000 devices dies, they all come back within a second, and each asks for the messages that it has missed. Let them wait a random time first.
        conditions: { load: 420000 }
      - prompt: "How do you show that somebody is typing, and what may that cost?"
        areas: { scaling: [2], trade-offs: [1] }
        rubric:
          - Never stores it, and drops it when there is too much to do.
          - Limits how often it's sent, and to whom.
        solution: It goes straight through the connection servers, is stored nowhere, and is never repeated. Send it every few seconds at most, only to members who have the conversation open, and not at all in large groups. It's the first thing to switch off under load.
      - prompt: "Somebody writes three messages in a tunnel, and comes out a minute later. Walk me through it."
        areas: { api-and-data: [1, 2, 3] }
        rubric:
          - Keeps the three messages on the phone, and sends them in the order in which they were written.
          - Recognizes a message that had arrived before the tunnel, although its answer hadn't.
          - Fetches everything that others wrote in the meantime with one request.
        solution: "The phone shows the three with a clock, keeps them in a queue, and sends them one after the other once it's connected again. Each has an id from the phone. If the first one had got through before the signal was lost, the store finds its id and returns the number that it already has. Then the phone asks for everything after the last number that it knows. The others see the three messages after their own, because the store numbers them as they arrive. That's honest: nobody could have read them earlier."
    solution: |
      **Questions that matter.** Is the history kept on the server? Yes, since a new laptop should show it. End-to-end encryption changes who can read the text, but not how it travels, so I'd leave it out for now.

      **Numbers.** 20 million × 40 are 800 million messages a day, or 9,300 a second. Say 28,000 at the peak, and 111,000 deliveries. At 300 bytes, a year takes 88 TB, times three copies. If a server keeps 100,000 connections open, we need 50 of them. So there are two systems here: a store that writes 28,000 small records a second, and a fleet that mostly waits.

      **The store decides on the order.** A conversation is a list, and each message gets the next number in it. One server is responsible for a conversation at a time, so counting is easy. Conversations are spread over many servers by their id. A message counts as sent once it's stored under its number, and that's when the sender sees a check mark.

      **No signal.** The phone gives each message an id and sends it until it gets an answer. If the message was stored and only the answer got lost, the store recognizes the id and returns the old number. On the way back it's just as simple: the phone has everything up to 4,210, so it asks for all later messages. That one request covers tunnels, new devices, crashes and our own mistakes.

      **Fast delivery is a bonus on top.** The connection servers note in a shared table which device is connected where. When message 4,211 is stored, the store looks up the members and sends them the message through those servers. If the table is wrong or a server has just died, nothing is lost: the device sees 4,212 after 4,210 and fetches what is missing. If a device doesn't confirm within five seconds, send a push notification through the phone's vendor instead.

      **Groups.** Store the message once, and deliver it 499 times. A copy for each member would make reading a little simpler and the store five times as large. For "read by", keep one number per member, not a flag per message.

      **How it fails.** A connection server dies, and 100,000 phones come back at once. If they all do it in the same second, that's 2,000 new connections for each of the other 49. Let them wait a random time of up to 20 s, and it's 100 a second. If the store of a conversation is down, its members can't send for a few seconds. The phones keep trying, and show a clock in place of the check mark.

      The scene *A reply overtakes its question: causal consistency* (Consistency models) shows a reply that overtakes its question. Numbered messages prevent that.
    conditions:
      load: 42000
      requests:
        - { name: send, share: 2, does: writes, words: [POST, publish, deliver, ingest, store, write, fan out, persist] }
        - { name: catch up, share: 1, does: reads, words: [GET, history, sync, fetch, read] }
      given: { users: "1,000,000 keys, hot key 0.1%, 5,000,000 open connections" }
      goals:
        - '"send" delivered within 1 s'
        - errors below 1%
        - no accepted message lost
        - no message stored twice
        - people see their own writes
      failures:
        - { when: a server crashes }
        - { when: a store crashes }
        - { when: a cache crashes }
        - { when: a zone is gone }
      fleet: 500
      responsibilities:
        - id: keep-messages
          does: keeps the messages durably
          otherwise: A message that was confirmed is gone after a restart, and an offline device never gets it.
          remedy: Store each message in a partitioned, replicated database before confirming it.
          area: failures
          operations: [send, catch up]
          by: [database]
          evident: [database]
          words: [message, conversation, history, inbox]
          doubts: [memory only]
          shardKey: conversation
        - id: hold-connections
          does: holds the recipient's connection
          otherwise: "Nothing can reach a device, so it has to poll: either messages are late, or five million devices flood the servers."
          remedy: Keep a WebSocket from each device to a fleet of connection servers.
          operations: [send]
          by: [server, gateway]
          words: [persistent connection]
          doubts: [poll + every, short poll]
        - id: find-recipient
          does: gets a message to the server that its recipient is connected to
          otherwise: A message only reaches people who happen to be on the sender's server.
          remedy: Keep a registry of who is connected where, or publish to a channel that the recipient's server subscribes to.
          operations: [send]
          by: [cache, pub/sub, database, queue]
          evident: [pub/sub]
          words: [session, presence, registry, connection, routing, router, pub sub, subscribe, who is, fan out]
        - id: order
          does: gives the messages of a conversation one order
          otherwise: Members see the same messages in different orders.
          remedy: Number each conversation's messages in one place, such as the partition that owns it.
          operations: [send]
          words: [seq, ordered, ordering, fifo, offset, by conversation, per conversation, conversation id, conv id, by chat, chat id, by conv, key + conversation]
          unless: [client clock, device clock, sender timestamp, round robin + partition, random partition]
          doubts: [client timestamp, client time]
    design: |
      flowchart LR
        phones[Phones] --> sockets[Connection server x65] --> chat[Chat service x40]
        chat --> store[("Conversation store<br/>sequence number per conversation")]
        chat -.-> push[Delivery worker x16] --> members[Members' phones]
        %% phones: timeout 2 s, 3 retries, backoff 1 s, retry budget
        %% phones: idempotency key
        %% chat -> push: fan-out 4
        %% push: 1 ms
        %% store: 64 partitions, writes 10 ms, 2 replicas, no replica reads, failover 5 s, deadlines
        %% store: synchronous replication
    mistakes:
      - answer: Sort the messages by the time at which they were sent.
        why: It's the phone's time. With a clock that is two minutes slow, an answer stands above its question.
      - answer: Put a queue for each user in the middle, and delete what was delivered.
        why: Delivered to which device? The laptop that is opened tonight finds an empty queue. Keep the list, and let each device remember its place.
      - answer: Confirm a message as soon as one server has it, and copy it in the background.
        why: The sender sees a check mark, the server dies, and the copy that takes over has never heard of the message.
        design:
          changes: "- %% store: synchronous replication"
          misses: no accepted message lost
          when: a store crashes
      - answer: The server gives each message its id, and the phone sends it until it gets an answer.
        why: If only the answer got lost, the second attempt looks like a new message, and everybody reads it twice.
        design:
          changes: "- %% phones: idempotency key"
          misses: no message stored twice
          when: a zone is gone
    followUps:
      - A channel with a million readers. What changes?
      - Somebody deletes a message. Who still has it?
      - How do you show that somebody is typing, and what may that cost?
    references: ["Arithmetic: 8 × 10⁸ × 300 B × 365 days ≈ 8.8 × 10¹³ B"]
    checkedOn: "2026-12-20"
    interview:
      opening: We want to build a messenger, something like WhatsApp. How would you design it?
      aliases: [chat, WhatsApp, Slack, Discord, Telegram, instant messaging]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, answer: "People send text messages in conversations, and catch up on what they missed. Leave out calls and contacts." }
        - { id: users, about: [users], essential: true, question: How many users are there?, answer: "20 million people use the messenger each day." }
        - { id: traffic, about: [traffic], essential: true, question: How much traffic is there?, words: [how many messages, messages per user, message rate], answer: "Each person sends 40 messages a day, and a message goes to four others on average." }
        - { id: groups, about: [skew], essential: true, question: Are there group chats?, words: [group, group size, members, participants, one to one, one on one, channel, "1 1", how big group, how large group], answer: "There are one-to-one conversations and groups of up to 500 members." }
        - { id: connections, essential: true, question: How many devices are connected at once?, words: [concurrent, simultaneous, connection, concurrent users, users online, websocket], answer: "5 million devices are connected at the peak." }
        - { id: peak, about: [peak], question: How high is the peak?, answer: "The peak is about three times the average message rate." }
        - { id: latency, about: [latency], essential: true, question: How fast does it have to be?, words: [real time, delay, instantly], answer: "Anyone who is online gets a message within a second." }
        - { id: ordering, about: [ordering, consistency], essential: true, question: Does ordering matter?, words: [same order], answer: "All members of a conversation see its messages in the same order, on all of their devices." }
        - { id: clients, about: [clients], question: Can one person use several devices?, words: [multi device, multiple devices, laptop, phone, sync], answer: "People use phones and laptops, often both at once." }
        - { id: offline, essential: true, question: What if the recipient is offline?, words: [disconnected, reconnect, not online, comes back, undelivered, offline], answer: "A device that was offline gets everything that it missed when it reconnects." }
        - { id: retention, about: [retention], question: How long do we keep the data?, words: [store messages, stored on server, old messages], answer: "The server keeps the history indefinitely, so that a new laptop can show it." }
        - { id: durability, about: [durability], question: May we lose data?, answer: "Once the sender sees a check mark, the message must not be lost." }
        - { id: duplicates, about: [duplicates], question: Are duplicates acceptable?, answer: "A message must never appear twice in a conversation." }
        - { id: size, about: [size, storage], question: How large is a message?, answer: "A message takes about 300 bytes with its metadata." }
        - { id: media, question: Can people send images or files?, words: [photo, video, attachment, picture, voice, text only, images, files], answer: "Messages are text only. Attachments are out of scope." }
        - { id: receipts, question: Do we need read receipts?, words: [seen, delivered status, delivery status, check mark, tick, unread, receipts], answer: "Senders see that a message was sent, and who has read it." }
        - { id: presence, question: Do we show who is online?, words: [presence, last seen, typing, online status, indicator], answer: "Leave presence and typing indicators out of the first design." }
        - { id: push, question: Do we send push notifications?, words: [notify, apns, fcm, background], answer: "A phone that isn't connected gets a push notification through its vendor." }
        - { id: security, about: [security], question: What are the security requirements?, words: [end to end, e2e, e2ee], answer: "Encrypt in transit and at rest. End-to-end encryption is out of scope." }
        - { id: edits, question: Can messages be edited or deleted?, words: [unsend, recall, remove, reaction, edited, deleted], answer: "Editing, deleting and reactions are out of scope." }
        - { id: search, question: Can people search their messages?, words: [full text, find, search], answer: "Search is out of scope." }
        - { id: availability, about: [availability, failure], question: How available does it have to be?, answer: "Aim for 99.99% availability, also when a server or an availability zone is lost." }
        - { id: regions, about: [regions], question: Which regions does it run in?, answer: "Assume one region with three availability zones." }
        - { id: auth, about: [auth], question: Is authentication part of it?, answer: "Sign-in exists. Only members may read or write a conversation." }
      requirements: |
        - **Functional:** send text to conversations of up to 500 members, deliver it live, and catch up on any device.
        - **Non-functional:** delivery within a second, one order for each conversation, and no lost or duplicate message.
        - **What shapes the design:** it's two systems, an ordered store and a fleet that holds 5 million connections.
      estimation: |
        - Messages: 20 million × 40 ÷ 86,400 s ≈ 9,300 a second. The peak is 28,000, with 111,000 deliveries.
        - Connections: 5 million ÷ 100,000 for each server = 50 servers.
        - Storage: 800 million × 300 bytes = 240 GB a day, or 88 TB a year before replication.
      api: |
        ```text
        POST /conversations/{id}/messages { clientMessageId, text }  → 201 { seq }
        GET  /conversations/{id}/messages?after=seq&limit=100        → 200 { messages, hasMore }
        PUT  /conversations/{id}/read { seq }                        → 204
        WebSocket /events                                            → pushes { conversationId, seq, text }
        ```

        The client's message ID is the idempotency key. The sequence number is the cursor, and a gap tells a device to catch up.
      dataModel: |
        ```text
        messages(conversation_id, seq, client_message_id, sender_id, text, PK (conversation_id, seq))
        members(conversation_id, user_id, read_seq, PK (conversation_id, user_id))
        connections(user_id, device_id, server, PK (user_id, device_id))
        ```

        The conversation is the partition key and the sequence number is the sort key, so catching up is one range read. An index on `user_id` lists a person's conversations.
      security: Check membership on every send and read, and authenticate a WebSocket when it connects.
      cost: History grows by 88 TB a year for each copy, so move old messages to cheaper storage.
      partitioning:
        responsibility: keep-messages
        table: [messages, history]
        operations: [send, catch up]
        keys:
          - { name: the conversation, words: [conversation, conv, chat, channel, room, thread, group], hottest: 0.001 }
          - { name: the user, words: [user, sender, recipient, receiver, author], hottest: 0.001 }
          - { name: the message's ID, words: [message, msg, id], hottest: 0.0001 }
      rubric:
        - { area: api-and-data, point: "Partitions messages by conversation, and sorts them by sequence number." }
        - { area: api-and-data, point: "Defines how a device sends, receives, and pages through history." }
        - { area: trade-offs, point: "Checks that the caller is a member before it reads or writes a conversation." }

  - id: news-feed
    kind: design
    difficulty: advanced
    prompt: |
      Design the home feed of a social network: the latest posts of everybody you follow, newest first.

      - 50 million people a day, who open their feed ten times and see 20 posts each time
      - 10 million new posts a day
      - An account has 200 followers on average, and the most popular one has 30 million
      - A post should be in the feeds of its readers within ten seconds
    essential: [2, 4]
    areas: { estimation: [1, 3], api-and-data: [5], architecture: [6], scaling: [4], failures: [7], trade-offs: [2, 8] }
    rubric:
      - Estimates about 6,000 feeds opened a second on average, and about 120 posts.
      - Compares the work of building feeds when somebody posts with that of building them when somebody reads, in numbers.
      - Computes what a post by the most popular account would cost if it were copied to each follower.
      - Treats accounts with very many followers differently, and merges their posts when a feed is read.
      - Keeps ids in the feeds, not whole posts, so that an edit or a deletion counts everywhere.
      - Shows people their own post immediately, even if the feeds are behind.
      - Says what happens when the stored feeds are lost, and why they can be.
      - Doesn't keep feeds for people who haven't been there for weeks.
    levels:
      mid: Prepares the feeds when somebody posts, and reads them from a cache.
      senior: Compares preparing with putting together in numbers, and treats accounts with millions of followers differently.
      principal: Sees that the lists are only copies, which may be short, late or lost, and saves most of the money there. Asks what the feed is to become, since ranking changes what has to be kept.
    estimates:
      - { id: feeds, ask: Feeds opened a second on average, unit: /s, times: [50000000, 10], over: [86400] }
      - { id: posts, ask: Posts a second on average, unit: /s, times: [10000000], over: [86400] }
      - { id: on-read, ask: "Accounts that people follow, added up over all feeds opened in a second", unit: /s, times: [feeds, 200], note: "An account follows as many others on average as it has followers. That's how many lookups it takes to put the feeds together when they are read." }
      - { id: on-write, ask: "Followers, added up over all posts of a second", unit: /s, times: [posts, 200], note: "That's how many writes it takes to prepare the feeds when somebody posts." }
    turns:
      - prompt: "The memory for the lists has to cost half as much. What do you give up?"
        estimates:
          - { id: length, ask: How many posts a list keeps in your design, times: [250], within: [0.1, 4] }
          - { id: memory, ask: "Memory for the lists of 50 million people, at 16 bytes a post", unit: GB, times: [50000000, 16, length], over: [1000000000] }
        areas: { estimation: [3], trade-offs: [1, 2] }
        rubric:
          - Shortens the lists, or drops those of people who haven't come for a while.
          - Says what these people notice, and how their feed is rebuilt.
          - Gives the saving as a number.
        solution: Hardly anybody scrolls past a hundred posts, so shorter lists save the most and cost the least. Anyone who does scroll further gets the rest from the accounts themselves, more slowly. The lists of people who haven't come for two weeks can go altogether. When they return, their feed is put together once by reading, which takes half a second.
      - prompt: "Somebody unfollows an account. What do you do with the posts that are in their list already?"
        areas: { api-and-data: [1], trade-offs: [2] }
        rubric:
          - Filters them when the feed is read.
          - Doesn't search all lists for them.
        solution: Nothing, in the list itself. Reading a feed fetches the posts anyway, and at that moment drops those of accounts that the reader no longer follows. The ids leave the list by themselves as new ones come in.
      - prompt: "The most popular account posts. Walk me through the next minute."
        estimates:
          - { id: copying, ask: "How long 30 million writes take, at 100,000 a second", unit: s, times: [30000000], over: [100000] }
        areas: { scaling: [1, 2, 3] }
        rubric:
          - Says when the first and the last of the 30 million followers can see the post.
          - Keeps everybody else's posts from waiting behind this one.
          - Expects a crowd that reads the same post, and serves it from many caches.
        solution: Copied to 30 million lists, the post would take five minutes, and all other posts would wait behind it. So it's written once, to the account's own list. Each feed that is opened merges that list in, and a second later everybody can see the post. Now the crowd arrives, and all of it reads one row. Each server keeps that row in its memory for a second or two, so a hundred servers ask the store a hundred times a second at most.
    solution: |
      **What the question doesn't say.** Ten seconds late is fine for other people's posts. For your own it isn't: people post again when they don't see it.

      **Numbers.** 500 million feeds a day are 5,800 a second, and 10 million posts are 116. So feeds are read fifty times as often as anybody posts.

      **First design: build the feed when it's read.** Fetch the latest posts of the 200 accounts that somebody follows, and merge them. There's nothing to keep up to date, and it's right by construction. But 5,800 feeds × 200 accounts are 1.2 million lookups a second, and three times that in the evening.

      **Second design: build it when somebody posts.** Each reader has a list of post ids. A new post is appended to the lists of 200 followers: 116 × 200 = 23,000 small writes a second, a fiftieth of the work. Opening the feed is now one lookup, plus the 20 posts themselves. A list of 500 ids at 16 bytes takes 8 KB, so 50 million lists are 400 GB. That fits into the memory of a dozen servers, copies included.

      **The account with 30 million followers** posts. At 100,000 writes a second, its 30 million lists take five minutes. Everybody else's posts wait behind them, or the queue has to be cut into fair shares. And hardly any of those readers will look in those five minutes. So don't copy the posts of accounts with more than, say, 100,000 followers. Whoever opens the feed gets their list, merged with the latest posts of the few such accounts that they follow. If that's five, a feed costs six lookups instead of one. The five are read by everybody, so each server keeps their latest posts in its own memory for a second or two.

      **Details that people notice.** The feed has ids only, so a deleted post disappears for everybody when the posts are fetched, and blocked accounts are filtered there too. Your own latest posts are merged in the same way, so you see them at once. People who haven't been here for a month have no list. When they come back, build it by the first design.

      **How it fails.** The copying falls behind: feeds are old but fast, and an alarm on the age of the oldest post in the queue tells us. A server with lists dies: they are only copies, so the first design builds them again. Limit how many are built at a time, or the people of a whole server ask for 200 lookups each at the same moment, and the store of the posts is the next to go.

      The scene *A stale read from a lagging read model* (CQRS and read models) shows a client that doesn't see its own deposit.
    conditions:
      load: 18000
      requests:
        - { name: open the feed, share: 50, does: reads, size: 20000, words: [GET, feed service, feed api, timeline service, read, hydrate, merge] }
        - { name: post, share: 1, does: writes, size: 1000, words: [create, publish, write, fan out, upload] }
      given: { users: hot key 0.1% }
      goals: ['p99 of "open the feed" below 500 ms', errors below 1%, '"post" done within 10 s', no accepted post lost]
      failures:
        - { when: a cache crashes }
        - { when: a server crashes }
      responsibilities:
        - id: keep-posts
          does: keeps the posts durably
          otherwise: A restart loses posts.
          remedy: Keep the posts in a partitioned, replicated database.
          area: failures
          operations: [post]
          by: [database]
          evident: [database]
          words: [post, tweet]
          doubts: [memory only]
        - id: keep-follows
          does: knows who follows whom
          otherwise: Nothing can tell whose feed a post belongs in.
          remedy: Keep the follower graph in a store that can list both directions.
          by: [database, cache]
          words: [follow, graph, social, friend]
        - id: precompute
          does: has each person's feed ready before they ask
          otherwise: Each of 18,000 feed loads a second queries about 200 accounts, which is 3.6 million lookups a second.
          remedy: "Fan out on write: push each post's id into a cached list for every follower."
          area: scaling
          operations: [open the feed, post]
          by: [cache, database]
          words: [feed cache, timeline, feed list, feed store, feed table, feeds, inbox, precomput, fan out, feed + redis]
          doubts: [join]
        - id: celebrities
          does: handles a post by an account with 30 million followers
          otherwise: One such post takes minutes to fan out, and everybody else's posts wait behind it.
          remedy: Skip the fan-out for very popular accounts, and merge their posts in when a feed is read.
          area: scaling
          words: [celeb, popular, hybrid, influencer, hot account, big account, large account, threshold, pull, vip]
          unless: ["30 m + fan out + includ"]
          doubts: [all followers, every follower]
    design: |
      flowchart LR
        readers[Readers] --> api[API x20] --> posts[("Cassandra with posts<br/>and the follower graph")]
        api --> lists[(Redis with feed lists x12)]
        api --> builder["Merge service x8<br/>pulls celebrities' posts"] --> posts
        api --> queue[[New posts queue]] --> copier[Fan-out worker x4] --> lists
        %% posts: 40 partitions
        %% builder -> posts: fan-out 200
        %% copier -> lists: fan-out 200
        %% lists: hit rate 99%
        %% request "open the feed": api -> lists, api -> builder -> posts
        %% request "post": api -> posts, api -> queue -> copier -> lists
    mistakes:
      - answer: Copy every post to all followers, and add servers until it's quick enough.
        why: The average hides the account with 30 million followers. One post of theirs is as much work as 150,000 ordinary ones.
      - answer: Cache the finished feed of each person for a minute.
        why: People open the feed ten times a day. The minute is nearly always over when they come back.
        design:
          changes: |
            - api --> lists[(Redis with feed lists x12)]
            + api --> lists[(Redis with finished feeds x12)]
            - api --> queue[[New posts queue]] --> copier[Fan-out worker x4] --> lists
            - %% copier -> lists: fan-out 200
            - %% lists: hit rate 99%
            + %% lists: hit rate 5%
            - %% request "post": api -> posts, api -> queue -> copier -> lists
            + %% request "post": api -> posts
          misses: errors below 1%
    followUps:
      - Somebody follows 5,000 accounts. Which of your numbers change?
      - The company wants the feed sorted by relevance. What is left of the lists?
      - Somebody unfollows an account. What do you do with the ids that are there already?
    references: ["Arithmetic: 3 × 10⁷ followers ÷ 10⁵ writes/s = 300 s"]
    checkedOn: "2026-12-20"
    interview:
      opening: Design the home feed of a social network, like Twitter's.
      aliases: [Twitter, timeline, Instagram, Facebook, social feed]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, answer: "People post, follow accounts, and open a feed with the latest posts of everybody they follow." }
        - { id: users, about: [users], essential: true, question: How many users are there?, answer: "50 million people use it each day." }
        - { id: traffic, about: [traffic], essential: true, question: How often is the feed opened?, words: [feed loads, feed reads, refresh, views], answer: "Each person opens the feed ten times a day." }
        - { id: posts, essential: true, question: How many new posts are there?, words: [how many posts, posts per day, posts a day, tweets per day, how many tweets, post rate, write volume], answer: "People write 10 million new posts a day." }
        - { id: ratio, about: [ratio], question: What is the ratio of reads to writes?, answer: "Feeds are opened 50 times as often as anybody posts." }
        - { id: peak, about: [peak], question: How high is the peak?, answer: "The evening peak is about three times the average." }
        - { id: followers, essential: true, question: How many followers does an account have?, words: [average, followees, friends, following, people follow, user follow, how many followers], answer: "An account has 200 followers on average, and follows about as many." }
        - { id: skew, about: [skew], essential: true, question: Are there celebrities?, words: [influencer, most followers, maximum followers, max followers, famous, millions of followers], answer: "The most popular account has 30 million followers." }
        - { id: consistency, about: [consistency], essential: true, question: How soon does a post appear in feeds?, words: [fresh, freshness, show up, delay, real time, propagate, visible], answer: "A post should be in its readers' feeds within ten seconds." }
        - { id: own-post, question: Do authors see their own post immediately?, words: [own post, own feed, author], answer: "Authors expect to see their own post immediately." }
        - { id: ranking, about: [ordering], essential: true, question: Is the feed ranked or chronological?, words: [algorithm, relevance, sorted, newest, recommendation, ml, ranked, chronological], answer: "The feed is chronological, newest first. There is no ranking." }
        - { id: page, question: How long is a page of the feed?, words: [pagination, per page, scroll, page size, posts per page, infinite], answer: "People see 20 posts each time, and can scroll for more." }
        - { id: latency, about: [latency], question: How fast does it have to be?, words: [feed load time], answer: "The feed should open in less than 500 ms at p99." }
        - { id: size, about: [size, storage], question: How large is a post?, words: [characters], answer: "A post takes about 1 KB with its metadata." }
        - { id: media, question: Do posts have images or videos?, words: [photo, picture, attachment, text only, images, videos], answer: "Posts can link to images and videos, which an existing service stores and serves." }
        - { id: edits, question: Can posts be edited or deleted?, words: [remove, modify, edited, deleted], answer: "Authors can edit and delete posts, and the change has to show in every feed." }
        - { id: likes, question: Do we need likes and comments?, words: [reply, retweet, repost, reaction, share, ads, likes, comments], answer: "Likes, comments, reposts and ads are out of scope." }
        - { id: graph, question: Is following mutual?, words: [bidirectional, one way, symmetric, friendship, asymmetric, mutual], answer: "Following is one-way and needs no approval." }
        - { id: privacy, about: [privacy], question: Are there private or blocked accounts?, words: [block, mute, public, visibility, blocked], answer: "Posts are public, but people don't see accounts that they have blocked." }
        - { id: inactive, question: Are many accounts inactive?, words: [dormant, inactive users, registered, inactive], answer: "Many registered accounts haven't been here for weeks." }
        - { id: retention, about: [retention], question: How long do we keep the data?, answer: "Posts are kept forever. A feed only needs the latest few hundred." }
        - { id: durability, about: [durability], question: May we lose data?, answer: "An accepted post must never be lost." }
        - { id: availability, about: [availability, failure], question: How available does it have to be?, answer: "Aim for 99.99% availability. An old feed is better than an error." }
        - { id: regions, about: [regions], question: Which regions does it run in?, answer: "Assume one region." }
      requirements: |
        - **Functional:** post, follow, and read a chronological feed in pages of 20. Out of scope: ranking, likes and media.
        - **Non-functional:** a feed opens in 500 ms, a post arrives within ten seconds, and no post is lost.
        - **What shapes the design:** reads outnumber posts 50 to 1, and follower counts range from 200 to 30 million.
      estimation: |
        - Reads: 500 million feeds a day ≈ 5,800 a second, and 18,000 at the peak.
        - Posts: 10 million a day ≈ 116 a second, or 23,000 feed inserts at 200 followers each.
        - Feeds: 50 million × 500 IDs × 16 bytes = 400 GB of memory.
      api: |
        ```text
        GET  /feed?before=cursor&limit=20             → 200 { posts, next }
        POST /posts { text }, header Idempotency-Key  → 201 { postId }
        PUT  /following/{accountId}                   → 204
        ```

        The cursor is the last post's ID, and IDs sort by time. An offset would repeat posts as new ones arrive.
      dataModel: |
        ```text
        posts(post_id PK, author_id, text, created_at, deleted)
        follows(followee_id, follower_id, PK (followee_id, follower_id))
        feeds(user_id PK, latest 500 post IDs)
        ```

        Posts are also indexed by author, and follows by follower. Feeds are a cache that can be rebuilt from those two tables.
      security: Filter blocked accounts and deleted posts when the feed is read.
      cost: Memory for the feeds is the main cost, so keep only IDs, and only for active readers.
      partitioning:
        responsibility: keep-posts
        table: [posts, tweets]
        operations: [post]
        keys:
          - { name: the post's ID, words: [post, tweet, id], hottest: 0.0001 }
          - { name: the author, words: [author, user, account, creator, poster], hottest: 0.001 }
      rubric:
        - { area: api-and-data, point: "Pages the feed with a cursor, because new posts would shift an offset." }
        - { area: api-and-data, point: "Stores follows so that both an account's followers and its followees can be listed." }

  - id: notifications
    kind: design
    difficulty: intermediate
    prompt: |
      Design the service through which a shop sends its push notifications, e-mails and text messages. Other teams call it with a customer and a text.

      - 30 million notifications a day
      - A sign-in code has to arrive within ten seconds
      - Marketing sends an e-mail to 5 million customers at once, and the provider takes 2,000 e-mails a second
      - Nobody wants to get anything twice, and nobody may get marketing after they have unsubscribed
    essential: [3, 4, 5]
    areas: { requirements: [1], estimation: [2], api-and-data: [5], architecture: [3, 7], scaling: [8], failures: [4, 6, 10], trade-offs: [9] }
    rubric:
      - Sorts notifications by how urgent they are, and asks for each kind whether a duplicate or a loss is worse.
      - Computes that the campaign keeps the provider busy for at least 42 minutes.
      - Keeps urgent notifications from waiting behind the campaign, at the provider as well.
      - Stores a notification before it confirms it to the team that called.
      - Recognizes a notification that the calling team sends a second time.
      - Asks or says what happens if a worker dies right after calling the provider.
      - Looks at the customer's settings right before sending.
      - Keeps a slow provider from taking all workers.
      - Gives each notification an expiry time, after which it isn't sent anymore.
      - Puts messages that fail each time aside, where somebody looks at them.
    levels:
      mid: Puts notifications into a queue, and repeats those that fail.
      senior: Keeps a sign-in code from waiting behind a campaign, at the provider as well. Decides for each kind whether twice or never is worse.
      principal: "Protects customers from the company: a limit for each person, whatever the teams send. Measures whether codes are entered, and doesn't believe the provider."
    estimates:
      - { id: average, ask: Notifications a second on average, unit: /s, times: [30000000], over: [86400] }
      - { id: share, ask: How many e-mails a second the campaign sends in your design, unit: /s, times: [2000], within: [0.1, 0.99], note: "That's all that the provider takes, and urgent e-mails need some of it." }
      - { id: campaign, ask: How long the campaign takes, unit: minutes, times: [5000000], over: [share, 60] }
      - { id: calls, ask: "Calls in flight at 2,000 a second, if the provider takes 200 ms", times: [2000, 200], over: [1000], note: "By Little's law: the rate, times how long each one takes." }
    turns:
      - prompt: "The provider gets slow: each call takes 5 s, not 200 ms. You have 1,000 workers."
        estimates:
          - { id: slow-calls, ask: "Calls in flight now, if you keep up 2,000 a second", times: [2000, 5] }
          - { id: rate, ask: "E-mails a second that your 1,000 workers still manage", unit: /s, times: [1000], over: [5] }
        areas: { estimation: [1], scaling: [2], failures: [3] }
        rubric:
          - Computes that the workers are all busy and that the queue grows.
          - Keeps sign-in codes moving, with workers of their own.
          - Sets a timeout, and knows that a call that timed out may have sent the e-mail.
        solution: All 1,000 workers wait, and send 200 e-mails a second between them. The queue grows by everything above that. Sign-in codes need workers that the campaign can't take, and the campaign stops altogether until the provider has recovered. A short timeout frees workers, but each call that timed out may have sent its e-mail, so only codes are tried again.
        conditions: { given: { outside service: "5 s, rate limit 2,000 a second" } }
      - prompt: "The provider says that it took the e-mail, and it never arrives. How would you notice?"
        areas: { failures: [1, 2] }
        rubric:
          - Looks at something behind the provider, such as bounces, opened e-mails, or codes that were entered.
          - Sends test e-mails to mailboxes of its own.
        solution: Watch what people do next. Of a hundred sign-in codes, perhaps ninety are entered within a minute. If that falls to fifty, something is wrong, whatever the provider says. Send an e-mail to mailboxes of your own every minute as well, and raise an alarm if it doesn't arrive.
      - prompt: "I've looked it up: the provider has no idempotency keys. A worker calls it and crashes. What now?"
        areas: { failures: [1, 3], trade-offs: [2] }
        rubric:
          - Sees that the outcome is unknown, and that no ordering of two writes avoids this.
          - Chooses between twice and never for each kind of notification, and gives a reason.
          - Has written something down before the call, or nobody would know that there was one.
        solution: Nobody can tell whether the e-mail left. Writing "sent" before the call risks that it never goes out, and writing it afterwards risks that it goes out twice. So write "trying" first. If that is still there after five seconds, the kind of notification decides. A sign-in code goes out again, since two codes do no harm. A marketing e-mail doesn't, and a handful of 5 million customers miss it.
    solution: |
      **Questions that matter.** What's worse, getting a message twice or not at all? For a sign-in code, not at all. For marketing, twice: it annoys people, and they unsubscribe. So one rule for all kinds can't be right.

      **Numbers.** 30 million a day are 350 a second. That's nothing. The campaign is the problem: 5 million ÷ 2,000 a second are 2,500 s, or 42 minutes. A sign-in code that waits behind it in a queue arrives far too late.

      **Simplest design.** An API that checks the request, stores it and says yes. Behind it, a queue and some workers that call the provider. The caller chooses an id, so its retries don't make a second notification.

      **Two queues, and a share of the provider.** Codes and order confirmations have a queue of their own, and workers of their own. That isn't enough: both kinds call the same provider, and it doesn't know what's urgent. So the campaign may only use 1,500 of the 2,000 e-mails a second. It takes 56 minutes then, and nobody minds.

      **Twice or never.** A worker calls the provider and crashes before it can write "sent". Did the e-mail leave? Ask whether the provider takes an idempotency key. If it doesn't, nobody can tell. So write "trying" before the call. If it still says "trying" after five seconds, the kind decides. A code is sent again, since two codes do no harm. A marketing e-mail is not, so a handful of 5 million customers miss it.

      **Unsubscribed.** Look at the settings right before the call, not when the campaign starts: the two can be an hour apart. For the same reason, each notification has an expiry time. Nobody wants a code from yesterday.

      **How it fails.** The provider answers in 5 s instead of 200 ms. At 2,000 a second, 10,000 calls would be open, not 400. If push notifications share those workers, they stop as well, although their provider is fine. So each provider gets its own workers, a timeout, and a breaker that stops calling for a while. A text that can't be rendered fails each time: after three attempts it's put aside, and an alarm says so. And a bug in another team's code sends the same customer a thousand messages. A limit of, say, ten an hour for each customer costs only a few lines of code.

      The scene *Redelivery charges a card twice* (Idempotency and idempotency keys) shows the crash between doing something and recording it.
    conditions:
      load: 4200
      requests:
        - { name: sign-in code, share: 1, does: writes, words: [otp, urgent, high, priority, transactional, code, critical] }
        - { name: campaign, share: 20, does: writes, words: [marketing, bulk, low, batch] }
      given: { outside service: "200 ms, rate limit 2,000 a second" }
      goals: ['"sign-in code" done within 10 s', errors below 1%, no accepted notification lost]
      failures: [{ when: a server crashes }]
      responsibilities:
        - id: buffer
          does: holds notifications durably until a provider takes them
          otherwise: A campaign arrives far faster than the provider sends, and whatever is waiting in memory is lost in a crash.
          remedy: Put notifications into a durable queue, and let workers send them.
          area: failures
          operations: [sign-in code, campaign]
          by: [queue, database]
          evident: [queue]
          words: [outbox]
          doubts: [memory only]
        - id: urgent-first
          does: keeps a sign-in code from waiting behind a campaign
          otherwise: A code waits behind five million e-mails, for about 40 minutes.
          remedy: Give urgent notifications their own queue and workers, and their own share of the provider's limit.
          area: scaling
          operations: [sign-in code]
          by: [queue]
          words: [otp, urgent, priorit, transactional, critical, high, sign in, fast lane]
          unless: [single + queue, one queue, shared queue, single topic, one topic, same queue]
        - id: deliver
          does: delivers to phones and mailboxes
          otherwise: Nothing ever leaves the system.
          remedy: Call the push, e-mail and SMS providers from workers.
          operations: [sign-in code, campaign]
          by: [outside service, server]
          evident: [outside service]
          words: [provider, ses, sendgrid, twilio, apns, fcm]
        - id: send-once
          does: stops a notification from being sent twice
          otherwise: Every retry, by a caller or by a worker, reaches the customer again.
          remedy: Record each notification's idempotency key, and check it before sending.
          area: failures
          words: [idempotency key, conditional write, already sent, sent log]
        - id: unsubscribes
          does: checks whether a customer has unsubscribed
          otherwise: Customers get marketing after they have opted out.
          remedy: Check the customer's preferences just before sending.
          by: [database, cache]
          words: [preference, prefs, unsubscri, opt out, opt in, consent, suppress]
    design: |
      flowchart LR
        teams[Callers] --> api[API x4] --> store[("Notification table<br/>preferences, sent log")]
        api --> urgent[[Urgent queue]] --> quick[Urgent worker x4] --> provider[E-mail provider]
        api --> bulk[[Campaign queue]] --> slow[Campaign worker x6] --> provider
        %% store: 6 partitions
        %% store: 1 replica, synchronous replication, failover 10 s
        %% urgent: visibility timeout 5 s
        %% quick: timeout 3 s
        %% slow: 1 ms, timeout 3 s
        %% slow: 50 at a time
        %% request "sign-in code": api -> store, api -> urgent -> quick -> provider
        %% request "campaign": api -> store, api -> bulk -> slow -> provider
    mistakes:
      - answer: Use a queue with exactly-once delivery.
        why: The queue can only promise that for its own messages. The e-mail leaves through somebody else's server, and no queue can call it back.
      - answer: One queue with priorities.
        why: The workers may all be busy with slow campaign e-mails when the code comes in. Urgent work needs free hands, not only a better place in line.
      - answer: One queue for everything, first come, first served.
        why: The campaign fills the queue faster than the provider empties it, and each sign-in code waits behind all of that.
        design:
          changes: |
            - api --> urgent[[Urgent queue]] --> quick[Urgent worker x4] --> provider[E-mail provider]
            - api --> bulk[[Campaign queue]] --> slow[Campaign worker x6] --> provider
            + api --> bulk[[Queue]] --> slow[Worker x8] --> provider[E-mail provider]
            - %% urgent: visibility timeout 5 s
            - %% quick: timeout 3 s
            - %% request "sign-in code": api -> store, api -> urgent -> quick -> provider
          misses: '"sign-in code" done within 10 s'
      - answer: Two queues, and the campaign goes as fast as its workers can.
        why: Both queues end at the same provider. The campaign uses up its 2,000 a second, and the provider turns away sign-in codes like anything else.
        design:
          changes: |
            - %% slow: 50 at a time
            + %% slow: 200 at a time
          misses: '"sign-in code" done within 10 s'
    followUps:
      - Customers shouldn't be woken at night. Whose night, and what happens at 8:00?
      - The provider says that it took the e-mail, and it never arrives. How would you notice?
      - Add a second provider. When do you switch, and what does that do to "twice"?
    references: ["Arithmetic: 5 × 10⁶ ÷ 2,000/s = 2,500 s"]
    checkedOn: "2026-12-20"
    interview:
      opening: Our shop sends customers all kinds of messages. Design one notification service that every team can use.
      aliases: [push notifications, email, SMS, notification system]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, words: [api, callers], answer: "Other teams call the service with a customer and a text, and it delivers the notification." }
        - { id: channels, question: Which channels do we support?, words: [sms, push, in app, text message, email only, channel, which channels], answer: "We send push notifications, e-mails and text messages." }
        - { id: traffic, about: [traffic], essential: true, question: How much traffic is there?, words: [how many notifications, how many messages], answer: "We send 30 million notifications a day." }
        - { id: users, about: [users], question: How many users are there?, words: [how many customers, recipients], answer: "The shop has about 20 million customers." }
        - { id: latency, about: [latency], essential: true, question: How fast does it have to be?, words: [real time, delay, otp, sign in code, arrive], answer: "A sign-in code has to arrive within ten seconds. Marketing may take an hour or more." }
        - { id: kinds, essential: true, question: Are some notifications more urgent than others?, words: [priority, types, kinds of notifications, transactional, critical, categories, urgent], answer: "There are urgent sign-in codes, order confirmations, and marketing that can wait." }
        - { id: peak, about: [peak], essential: true, question: Are there bulk campaigns?, words: [broadcast, blast, mass, bulk, campaigns], answer: "Marketing sends an e-mail to 5 million customers at once." }
        - { id: provider-limit, essential: true, question: How much can the provider take?, words: [rate limit, provider limit, quota, throttle, provider throughput], answer: "The e-mail provider takes 2,000 e-mails a second." }
        - { id: providers, about: [technology], question: Do we deliver them ourselves?, words: [third party, twilio, sendgrid, ses, apns, fcm, external], answer: "External providers deliver everything, one for each channel. A call to one normally takes 200 ms." }
        - { id: duplicates, about: [duplicates], essential: true, question: Are duplicates acceptable?, answer: "Nobody wants to get anything twice. For a sign-in code, though, not getting it is worse." }
        - { id: unsubscribe, about: [privacy], essential: true, question: Can customers unsubscribe?, words: [opt out, preferences, settings, consent, opt in, unsubscribe], answer: "Nobody may get marketing after they have unsubscribed." }
        - { id: durability, about: [durability], question: May we lose data?, answer: "A notification that we have accepted must survive a crash." }
        - { id: expiry, question: Does a notification become useless after a while?, words: [expire, ttl, too late, outdated, valid], answer: "A sign-in code is useless after five minutes, and an offer after its campaign ends." }
        - { id: templates, question: Who writes the content?, words: [template, personalize, localization, language, render], answer: "The calling team supplies the text. We only put it into the channel's layout." }
        - { id: scheduling, question: Can notifications be scheduled?, words: [send later, quiet hours, time zone, recurring, scheduled], answer: "Scheduling and quiet hours are out of scope." }
        - { id: contacts, question: Where do addresses come from?, words: [phone number, device token, contact, email address, profile], answer: "An existing customer service has each customer's address, phone number and device tokens." }
        - { id: cap, about: [abuse], question: Is there a cap for each customer?, words: [frequency, per user limit, flood, fatigue, too many], answer: "A bug in a calling team must not flood a customer with messages." }
        - { id: analytics, about: [analytics], question: Do callers need the delivery status?, words: [receipt, opened, click], answer: "Callers can look up whether a notification was sent. Marketing reports are out of scope." }
        - { id: ordering, about: [ordering], question: Does ordering matter?, answer: "Notifications may arrive in any order." }
        - { id: availability, about: [availability], question: How available does it have to be?, answer: "Accepting notifications needs 99.99% availability, because sign-in depends on it." }
        - { id: failure, about: [failure], question: Which failures must it survive?, answer: "Providers fail now and then. Trouble with one channel must not stop the others." }
        - { id: retention, about: [retention, size], question: How long do we keep sent notifications?, answer: "Keep each notification's record, about 1 KB, for 30 days." }
        - { id: auth, about: [auth], question: Is authentication part of it?, answer: "Only authenticated internal services may send notifications." }
      requirements: |
        - **Functional:** accept a notification, send it by push, e-mail or SMS, and honor unsubscribes.
        - **Non-functional:** codes arrive within ten seconds, nothing accepted is lost, and duplicates are rare.
        - **What shapes the design:** urgent codes and campaigns of 5 million share a provider that takes 2,000 a second.
      estimation: |
        - Average: 30 million ÷ 86,400 s ≈ 350 a second.
        - Campaign: 5 million ÷ 2,000 a second = 42 minutes at best.
        - Calls in flight: 2,000 a second × 0.2 s = 400.
      api: |
        ```text
        POST /notifications { customerId, kind, channel, text, expiresAt }, header Idempotency-Key  → 202 { id }
        POST /campaigns { segmentId, text, expiresAt }, header Idempotency-Key                      → 202 { campaignId }
        GET  /notifications/{id}                                                                    → 200 { state }
        ```

        A 202 means stored, not delivered. The kind decides the queue and whether an unknown outcome is retried.
      dataModel: |
        ```text
        notifications(notification_id PK, customer_id, kind, channel, text, state, attempts, expires_at)
        preferences(customer_id, kind, channel, allowed, PK (customer_id, kind, channel))
        ```

        The ID comes from the caller and its key, or from the campaign and the customer, so a repeat finds the same row. The state goes from queued to trying to sent.
      security: Authorize which team may send which kind, and keep sign-in codes out of logs.
      cost: Text messages cost far more than e-mail or push, so reserve them for urgent kinds.
      rubric:
        - { area: api-and-data, point: "Makes the API asynchronous: it returns an ID, and callers look up the status." }
        - { area: trade-offs, point: "Restricts who may send urgent notifications, or how many one customer can get." }

  - id: job-scheduler
    kind: design
    difficulty: advanced
    prompt: |
      Design a service that runs jobs at a given time. Customers say "call this address on May 3 at 14:00" or "every day at 7:00", and you make the call.

      - 100 million jobs a day; most take a second, some take ten minutes
      - A job starts within ten seconds of its time
      - No job is forgotten, even if servers die
      - A fifth of all jobs are due at a full hour
    essential: [2, 5, 6]
    areas: { requirements: [7], estimation: [1, 2], api-and-data: [4, 5, 9], scaling: [3], failures: [6, 8, 10] }
    rubric:
      - Estimates about 1,200 jobs a second on average, and sees that the full hours are the real load.
      - Computes that about 830,000 jobs are due in the same second, and says how many workers that takes.
      - Finds a way to flatten the peak, or asks whether customers would accept a minute.
      - Finds jobs that are due without reading all jobs.
      - Lets a worker claim a job with a conditional update that runs out after a while.
      - Notices when a worker dies, and gives the job to another one.
      - Says whether a job may run twice, instead of leaving it open.
      - Ignores the result of a worker that has lost its claim.
      - Creates the next run of a repeated job without losing or doubling it.
      - Decides what happens to the jobs that were due during an outage.
    levels:
      mid: Finds due jobs in a table, and lets workers claim them for a limited time.
      senior: Computes that the full hours are the real load, and says why a job can run twice and who has to notice.
      principal: "Changes the product before the system: most customers don't need 14:00 sharp, and a price for it removes the peak. Decides beforehand what happens to jobs that were missed."
    estimates:
      - { id: average, ask: Jobs a second on average, unit: /s, times: [100000000], over: [86400] }
      - { id: hour, ask: Jobs that are due at a full hour, times: [100000000], over: [5, 24] }
      - { id: starts, ask: "Starts a second, if all of them begin within ten seconds", unit: /s, times: [hour], over: [10] }
      - { id: running, ask: "Jobs that run at the same time then, at one second each", times: [starts, 1], note: "By Little's law: the rate, times how long each one takes." }
    turns:
      - prompt: "You get a tenth of the servers that you asked for."
        estimates:
          - { id: minutes, ask: How long it takes until the jobs of a full hour have all started, unit: s, times: [10, 10], note: "A tenth of the capacity needs ten times as long." }
        areas: { scaling: [3], trade-offs: [1, 2] }
        rubric:
          - Says which promise no longer holds, with a number.
          - Decides which jobs go first, or lets customers pay for being on time.
          - Uses the quiet rest of the hour.
        solution: The jobs of a full hour now take 100 s to start instead of 10. So not every job can start on time. Let customers choose between "at 14:00" and "in the minutes after 14:00", start the former first, and make the latter the default. For the rest of the hour, a tenth of the servers is plenty.
      - prompt: "How do you deploy a new version while ten-minute jobs are running?"
        areas: { failures: [1, 2] }
        rubric:
          - Lets old workers finish what they have, and gives them nothing new.
          - Relies on claims that run out, in case a worker is stopped anyway.
        solution: A worker that is to be replaced takes no new jobs, and ends when its last one is done, after ten minutes at most. New workers start beside it. If somebody kills it earlier, its claims run out and others repeat the jobs. Customers have to be ready for that anyway.
      - prompt: "A bank wants it in the contract: each job runs exactly once. Do you sign?"
        areas: { requirements: [1], api-and-data: [2], trade-offs: [3] }
        rubric:
          - Says no, with a crash or a pause that shows why.
          - Offers "at least once", and sends the same id with each attempt.
          - Says that only the bank's own server can recognize the second call.
        solution: No. A worker can die after the call and before it has written "done", and then nobody knows whether the call came through. We can make the call again or leave it, so the choice is between "at least once" and "at most once". I'd sign the first, and send a run id that stays the same with each attempt. If the bank stores that id in the same transaction as the job's effect, each job *counts* once. That's what they wanted.
    solution: |
      **Questions that matter.** Do customers mean "at 14:00:00" or "around two"? Most mean the second. May a job start while its previous run is still going? And what should we do with runs that we missed?

      **Numbers.** 100 million ÷ 86,400 are 1,200 jobs a second, and if one in a thousand takes ten minutes, about 1,900 run at any time. Easy. But a fifth of them are due at a full hour: 20 million ÷ 24 are 830,000, all in the same second. To start them within ten seconds, we need room for 83,000 at a time, for ten seconds an hour.
      So let customers choose. "At 14:00 sharp" costs extra. "In the minute after 14:00" is the default, and spreads the same jobs to 14,000 a second.

      **The table.** A row per run: when it's due, its state, who has it and until when. To find what is due, read the rows in the order of their time. One table sorted by time would mean that all workers read and write the same end of it. So spread the rows over 64 partitions by a hash of the job, and sort by time within each.

      **Running a job.** A worker claims it: *set the owner to me until now + 60 s, if nobody has it or the old claim has run out*. It makes the call, renews the claim every 20 s if the job is long, and writes "done" *if the claim is still its own*. If the worker dies, the claim runs out and somebody else takes over.

      **Exactly once? No.** The worker may die right after the call, and nobody knows whether it came through. Or it's only paused for two minutes, and then two workers run the same job. We can promise "at least once", and send the same run id with each attempt. The customer's server remembers ids. That's the only place where the second call can be recognized.

      **Every day at 7:00.** The worker that claims today's run inserts tomorrow's in the same transaction, with the job and the time as its key. If two workers try, one insert fails, and that's fine. Store the customer's time zone, not an offset, and decide what 2:30 means in the night when the clocks change: that time may come twice, or not at all.

      **How it fails.** We're down for an hour, and 4 million runs are overdue. With room for 14,000 a second, of which 1,200 are needed for new ones, that takes over five minutes. If you run the oldest first, current jobs wait behind those that were due at noon and are useless now. So let each job say whether to catch up on a missed run or to skip it. One customer's server hangs, and all its jobs wait for the timeout: give each customer a limit on running jobs, or they take everybody's workers.

      The scene *A fencing token stops a paused lock holder* (Locks, leases and fencing) shows why "done" has to check the claim.
    conditions:
      load: 14000
      requests:
        - { name: job, share: 1, does: writes, words: [schedule, due, run, dispatch, execut] }
      given: { outside service: 1 s }
      goals: [done within 15 s, errors below 1%, no accepted job lost]
      failures: [{ when: a server crashes }]
      fleet: 10000
      responsibilities:
        - id: keep-jobs
          does: keeps the jobs durably
          otherwise: A restart forgets the jobs.
          remedy: Store each job in a replicated database before confirming it.
          area: failures
          operations: [job]
          by: [database]
          evident: [database]
          words: [job, schedule, run, execution]
          doubts: [memory only]
          shardKey: job id
        - id: find-due
          does: finds the jobs that are due
          otherwise: Jobs are stored, but never started.
          remedy: Let schedulers scan an index of due times, each for its own partitions.
          by: [server, cache]
          words: [due, poll, scan, dispatcher, scheduler, timer, timing wheel, sweep, watcher]
        - id: share-peak
          does: spreads the jobs of a full hour over several schedulers
          otherwise: One scheduler has to start 830,000 jobs within ten seconds, and nothing starts while it's down.
          remedy: Partition the jobs, give each scheduler some partitions, and load the next minutes ahead of time.
          area: scaling
          words: [sharding, bucket, prefetch, lookahead, ahead, skip locked]
          unless: [single scheduler, one scheduler]
          doubts: [single instance, single node, single server, one instance]
        - id: hand-over
          does: holds due jobs until a worker is free
          otherwise: A ten-minute job blocks the scheduler, and the jobs behind it start late.
          remedy: Put due jobs into a queue that a fleet of workers drains.
          area: scaling
          operations: [job]
          by: [queue, database]
          evident: [queue]
          words: [claim, skip locked]
        - id: survive-worker
          does: gives a job to another worker when its worker dies
          otherwise: A job whose worker dies is never finished.
          remedy: Claim a job with a lease that the worker renews, and acknowledge it only when it's done.
          area: failures
          words: [lease, visibility, heartbeat, redeliver, requeue, reaper, stuck, ack after, retry, retries, at least once]
          unless: [ack before, auto ack, at most once, ack on rec]
          doubts: [delete on, fire and forget]
    design: |
      flowchart LR
        customers[Customers] --> api[Scheduler service x8]
        api --> due[[Table of due runs]] --> worker[Worker]
        worker --> targets[Customer's endpoint]
        worker --> finished[(Result table)]
        %% A row that a worker claims for 60 s behaves like a message in a queue.
        %% due: queue, visibility timeout 60 s
        %% targets: outside service
        %% finished: 16 partitions
        %% finished: 1 replica, synchronous replication, failover 10 s
        %% worker: timeout 30 s
        %% worker: 40 servers, 500 at a time
        %% request "job": api -> due -> worker -> targets, worker -> finished
    mistakes:
      - answer: Each server keeps its jobs in memory and sets a timer.
        why: The server restarts, and its timers are gone. Timers are fine for the next minute, as long as the table knows about the job.
        design:
          changes: |
            - api --> due[[Table of due runs]] --> worker[Worker]
            + api -.-> worker[Worker with timers]
            - %% A row that a worker claims for 60 s behaves like a message in a queue.
            - %% due: queue, visibility timeout 60 s
            - %% request "job": api -> due -> worker -> targets, worker -> finished
            + %% request "job": api -> worker -> targets, worker -> finished
          misses: no accepted job lost
          when: a server crashes
      - answer: A leader that starts all jobs, so that none starts twice.
        why: A leader that was replaced may not know it yet, and starts a job as well. It also has to start 830,000 jobs by itself.
        design:
          changes: |
            - api --> due[[Table of due runs]] --> worker[Worker]
            + api --> due[[Table of due runs]] --> worker[Leader]
            - %% worker: 40 servers, 500 at a time
            + %% worker: worker, 2,000 at a time
          misses: done within 15 s
    followUps:
      - Job B may only start when A has succeeded. What do you add?
      - A customer deletes a job at 13:59:59. What do you promise?
      - How do you deploy a new version while ten-minute jobs are running?
    references: ["Arithmetic: 3,600 s × 1,157/s ÷ (14,000 − 1,157)/s ≈ 324 s"]
    checkedOn: "2026-12-20"
    interview:
      opening: Customers want us to run their jobs at a time that they choose. Design that service.
      aliases: [cron, task scheduler, delayed jobs, timers]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, answer: "Customers create and cancel jobs and see their runs. We start each job when it's due." }
        - { id: job, question: What is a job?, words: [arbitrary code, container, script, http, webhook, kind of job, type of job, callback, execute code], answer: "A job is an HTTP call to an address that the customer gives us. We don't run their code." }
        - { id: recurring, essential: true, question: Are jobs one-time or recurring?, words: [cron, repeat, periodic, one off, interval, ad hoc, recurring], answer: "Both exist: \"on May 3 at 14:00\" and \"every day at 7:00\"." }
        - { id: traffic, about: [traffic], essential: true, question: How much traffic is there?, words: [how many jobs, executions], answer: "We run 100 million jobs a day." }
        - { id: duration, essential: true, question: How long does a job run?, words: [long running, duration, jobs take, runtime, execution time, timeout], answer: "Most jobs take a second. About one in a thousand takes ten minutes." }
        - { id: latency, about: [latency], essential: true, question: How punctual does a start have to be?, words: [precise, precision, accurate, late, delay, granularity, scheduled time, jitter, punctual], answer: "A job starts within ten seconds of its time." }
        - { id: peak, about: [peak, skew], essential: true, question: How high is the peak?, words: [top of the hour, midnight, full hour, cluster, same time], answer: "A fifth of all jobs are due at a full hour." }
        - { id: durability, about: [durability, failure], essential: true, question: May we lose data?, words: [forgotten, worker dies, crash], answer: "No job may be forgotten, even if servers die." }
        - { id: duplicates, about: [duplicates], question: May a job run twice?, words: [more than once], answer: "A forgotten run is worse than a repeated one. Tell me what you can promise." }
        - { id: retries, question: What if the customer's endpoint returns an error?, words: [job fails, failed job, backoff, retry policy, retry failed, attempts], answer: "Retry a failed call a few times, then record the run as failed." }
        - { id: missed, question: What about runs that were due during an outage?, words: [missed, catch up, overdue, skip, backfill], answer: "Some customers want a missed run made up, and others want it skipped." }
        - { id: overlap, question: May runs of one job overlap?, words: [previous run, still running, concurrently, overlap], answer: "A run shouldn't start while the same job's previous run is still going." }
        - { id: dependencies, about: [ordering], question: Do jobs depend on each other?, words: [dag, workflow, chain, dependency, depend], answer: "Jobs are independent, and there are no workflows." }
        - { id: priorities, question: Do jobs have priorities?, words: [urgent, important, priorities], answer: "All jobs have the same priority today." }
        - { id: time-zones, question: Do we handle time zones?, words: [timezone, dst, daylight saving, utc, local time], answer: "\"Every day at 7:00\" means the customer's local time, also after the clocks change." }
        - { id: edits, question: Can a job be changed or canceled?, words: [cancellation, update, delete, pause, reschedule, canceled], answer: "Customers can change or cancel a job until its run has started." }
        - { id: users, about: [users], question: How many users are there?, words: [how many customers, tenant, multi tenant, noisy neighbor], answer: "There are about 50,000 customers. The largest owns 5% of the jobs, and must not delay the others." }
        - { id: horizon, question: How far ahead can a job be scheduled?, words: [advance, far future], answer: "A job can be scheduled up to a year ahead." }
        - { id: size, about: [size, storage], question: How large is a job?, answer: "A job takes about 1 KB with its payload." }
        - { id: retention, about: [retention], question: How long do we keep the data?, words: [results, status, logs], answer: "Customers can see the outcome of each run for 30 days." }
        - { id: availability, about: [availability], question: How available does it have to be?, answer: "Aim for 99.99% availability." }
        - { id: regions, about: [regions], question: Which regions does it run in?, answer: "Assume one region with several availability zones." }
        - { id: security, about: [security, auth, abuse], question: What are the security requirements?, words: [ssrf], answer: "Customers have API keys, and can enter any address. They need to verify that a call came from us." }
      requirements: |
        - **Functional:** schedule one-time and recurring HTTP calls, cancel them, and list their runs.
        - **Non-functional:** 100 million jobs a day, each started within ten seconds, at least once.
        - **What shapes the design:** a fifth of the jobs are due at a full hour, and workers die in the middle of a job.
      estimation: |
        - Average: 100 million ÷ 86,400 s ≈ 1,200 a second.
        - Full hour: 20 million ÷ 24 ≈ 830,000 jobs. That's 83,000 a second over ten seconds, or 14,000 over a minute.
        - Storage: 100 GB a day at 1 KB each, or 3 TB for 30 days.
      api: |
        ```text
        POST   /jobs { url, payload, at or cron, timeZone, ifMissed }, header Idempotency-Key  → 201 { jobId }
        DELETE /jobs/{id}                                                                      → 204
        GET    /jobs/{id}/runs?after=cursor                                                    → 200 { runs, next }
        ```

        Our call to the customer carries a run ID that stays the same for every attempt.
      dataModel: |
        ```text
        runs(job_id, due_at, state, owner, lease_until, attempt, PK (job_id, due_at))
        jobs(job_id PK, customer_id, url, payload, cron, time_zone, if_missed)
        ```

        A hash of the job's ID selects one of 64 partitions, each with an index on `due_at`. Partitioning by time would send all current work to one partition.
      security: Refuse addresses inside our own network (SSRF), and sign each call.
      cost: The full hour sets the size of the fleet, so spreading those jobs saves the most.
      partitioning:
        responsibility: keep-jobs
        table: [runs, executions, jobs, schedules, tasks]
        operations: [job]
        keys:
          - { name: the job's ID, words: [job, run, execution, task, id], hottest: 0.0001 }
          - { name: the customer, words: [customer, tenant, user, account], hottest: 0.05 }
      rubric:
        - { area: api-and-data, point: "Separates a job's definition from its runs in the data model." }
        - { area: trade-offs, point: "Keeps customers from aiming jobs at internal addresses, or signs the calls." }

  - id: metrics-pipeline
    kind: design
    difficulty: intermediate
    prompt: |
      Design the system that collects the metrics of 10,000 servers, draws dashboards and raises alarms.

      - Each server reports 500 metrics every ten seconds, p99 latencies among them
      - An alarm goes off within a minute
      - Dashboards show the last 15 days in full detail, and the last year in steps of five minutes
    essential: [1, 4, 5]
    areas: { estimation: [1, 2], api-and-data: [6, 7], architecture: [4], scaling: [3], failures: [5, 8, 9] }
    rubric:
      - Estimates 500,000 values a second, in 5 million series.
      - Estimates the storage of 15 days, with an assumption about the size of a value.
      - Sends the values of a server in batches.
      - Puts a buffer between the servers and the store, and says how long it has to last.
      - Keeps the alarms working when the dashboards or the store are slow.
      - Keeps the year in coarser steps, and says what each step holds.
      - Doesn't average percentiles when it combines servers or minutes.
      - Raises an alarm when no values come, or says how to tell a silent server from a healthy one.
      - Doesn't let the monitoring depend on what it monitors.
    levels:
      mid: Collects values in batches, sends them through a log, and stores them by series.
      senior: Keeps alarms away from the store, adds up histograms instead of averaging percentiles, and limits new series.
      principal: Asks who is woken by it, and builds that part so that it survives everything else. Knows that most metrics are never read, and makes teams pay for what they send.
    estimates:
      - { id: values, ask: Values a second, unit: /s, times: [10000, 500], over: [10] }
      - { id: bytes, ask: "Bandwidth at 16 bytes a value", unit: MB/s, times: [values, 16], over: [1000000] }
      - { id: size, ask: How many bytes a stored value takes in your design, unit: bytes, times: [2], within: [0.5, 8] }
      - { id: detail, ask: Storage for 15 days in full detail, unit: GB, times: [values, size, 1296000], over: [1000000000], note: "15 days have 1.3 million seconds." }
    turns:
      - prompt: "The budget is cut: storage may cost a quarter of what you planned. Alarms have to stay as they are."
        estimates:
          - { id: less, ask: Storage that is left for the full detail, unit: GB, times: [detail], over: [4] }
        areas: { trade-offs: [1, 2, 3] }
        rubric:
          - Keeps the alarms out of it, since they need only the last few minutes.
          - Gives up detail or days, and says who will miss them.
          - Looks for metrics that nobody reads.
        solution: Alarms read the stream, so they don't notice. Hardly anybody looks at ten-second values that are more than three days old, so keep those for three days (0.26 TB) and use the five-minute steps after that. The year is the bigger part, with 4.2 TB. In steps of half an hour after the first 15 days, it takes 0.9 TB. And look at which metrics appear in no dashboard and no alarm. It's often half of them.
      - prompt: "All 10,000 servers restart in the same second, and from then on they all report at the same moment. What do you change?"
        estimates:
          - { id: burst, ask: Requests that arrive in that one second, times: [10000] }
        areas: { scaling: [1], trade-offs: [2] }
        rubric:
          - Spreads the reports over the ten seconds, with a random delay or one made from the server's name.
          - Doesn't size the system for the peak.
        solution: Each agent waits for a part of the ten seconds before its first report, at random or by a hash of its name. The same 10,000 requests then come as 1,000 a second. It's one line of code. The alternative is ten times as many servers.
        conditions: { load: 10100 }
      - prompt: "A team adds the customer's id to one of its metrics. There are 100,000 customers, and each server sees 1,000 of them. What happens?"
        estimates:
          - { id: series, ask: Series that this one metric has now, times: [10000, 1000], note: "It had 10,000, one for each server. All other metrics together have 5 million." }
        areas: { estimation: [2], api-and-data: [1], scaling: [3] }
        rubric:
          - Sees that each new value of a label is a new series.
          - Compares the new series with all that there were before.
          - Limits what one team can add, and tells them where such data belongs.
        solution: Each pair of server and customer is a series of its own, so this metric grows from 10,000 series to 10 million. That's twice as many as everything else together, and the index no longer fits into memory. A quota for each team stops it within a minute, drops what is above, and says so. What happened to one customer is a question for logs and traces.
    solution: |
      **Questions that matter.** Who is woken by this? If the alarms go out to people at night, then alarms come first, and the dashboards may be down for an hour. May we lose a value? Yes. A gap of ten seconds in a chart bothers nobody, and that makes everything cheaper.

      **Numbers.** 10,000 servers × 500 metrics ÷ 10 s are 500,000 values a second, in 5 million series. A value with its time takes 16 bytes, so 8 MB/s. Neighboring values are much alike and compress well. At 2 bytes each, 15 days take 1.3 TB. For the year, keep the smallest, the largest, the sum and the count of each five minutes: 4.2 TB. This is a system that writes all the time and reads rarely.

      **Simplest design.** An agent on each server collects 500 values and sends them as one request. That makes 1,000 requests a second, not 500,000. One big server could store them. Split the series by a hash of their names over a few, and keep two copies.

      **A log in between.** The agents write to a stream, and the store reads from it. When the store restarts for ten minutes, nothing is lost, and it catches up. At 8 MB/s and 1 MB/s for each shard, eight shards are just enough, so take twelve. The key is the server's name. With the metric's name as the key, everybody's CPU would end up in one shard.

      **Alarms don't ask the store.** They read the same stream and keep the last few minutes in memory. So a dashboard that reads a whole year can't delay them. An alarm also has to go off when there's nothing: a dead server reports no errors. So define for each alarm what silence means.

      **A dangerous label.** A team adds the customer's id to a metric. It looks like one more label. But each new value of a label is a new series. With 100,000 customers, of which each server sees 1,000, the metric has 10 million series instead of 10,000. That's twice as many as everything else together, and the store's index no longer fits into memory. So each team gets a quota of series, and the system drops any series above it and tells the team. Data about a single customer belongs in logs and traces.

      **Percentiles.** The average of 100 servers' p99 isn't the p99 of anything. If one server has a tenth of the traffic and is slow, the average hides it. Let servers report a histogram, since counts can be added up, and compute the percentile at the end.

      **How it fails.** The readers of the stream fall behind, and the charts are twenty minutes old but look healthy: show the age of the latest value, and put an alarm on it. And when the data center has a bad day, so does the monitoring inside it. The last alarm, "the monitoring itself is silent", has to come from somewhere else.

      The scene *Three consumers exceed a shard's read limit* (Kinesis: shards and consumers) shows a new dashboard that makes everybody late.
    conditions:
      load: 1010
      requests:
        - { name: report, share: 100, does: writes, size: 8000, words: [agent, push, ingest, collect, write, scrape, metrics, batch] }
        - { name: chart, share: 1, does: reads, words: [dashboard, grafana, query, engineer, read] }
      given: { users: hot key 0.01% }
      goals: ['"report" done within 30 s', errors below 1%]
      failures:
        - { when: a store crashes, meanwhile: ['errors of "report" below 1%'] }
      fleet: 10000
      responsibilities:
        - id: buffer
          does: holds the metrics while the store is slow or down
          otherwise: Metrics are dropped exactly during the incidents that they're needed for.
          remedy: Put a log such as Kafka between the collectors and the store.
          area: failures
          operations: [report]
          by: [queue]
          evident: [queue]
          words: [buffer, spool, wal, scrape, prometheus]
        - id: keep-series
          does: stores 500,000 values a second as time series
          otherwise: A row for each value overwhelms a general-purpose database.
          remedy: Use a sharded time-series store, which compresses each series in blocks.
          area: scaling
          operations: [report, chart]
          by: [database, object store]
          words: [tsdb, time series, timescale, influx, prometheus, mimir, thanos, cortex, victoria, m 3, clickhouse, cassandra, druid, timestream, series]
          doubts: [row per, single instance, single node, memory only]
        - id: alarm
          does: evaluates the alarms
          otherwise: Nobody is told when something is wrong.
          remedy: Evaluate the rules on the stream or on recent data, apart from the dashboards.
          by: [server]
          words: [alert, alarm, rule]
          within: 60
        - id: downsample
          does: condenses old data into steps of five minutes
          otherwise: A year in full detail takes 30 times the space, and a chart of it reads millions of points.
          remedy: Roll the data up into five-minute steps, and keep histograms so that percentiles can be merged.
          area: scaling
          words: [downsampl, roll up, "5 min", five min, "5 m", compact]
          unless: [average + p 99, avg + p 99]
    design: |
      flowchart LR
        agents[Agents] --> intake[Intake service x3]
        intake --> stream[[Stream]] --> writer[Store worker x4] --> series[("Series store<br/>old data downsampled")]
        stream --> rules[Rule worker x4]
        engineers[Engineers] --> charts[Chart service x2] --> series
        %% agents: users
        %% series: 4 partitions, 1 replica, 100 ms
        %% request "report": agents -> intake -> stream -> writer -> series, stream -> rules
        %% request "chart": engineers -> charts -> series
    mistakes:
      - answer: Store each value as a row in a relational database.
        why: 500,000 inserts a second, and an index entry for each. The index would be many times as large as the data.
        design:
          changes: |
            - %% series: 4 partitions, 1 replica, 100 ms
            + %% series: 4 partitions, 1 replica, 100 ms, writes 1 ms
            + %% writer -> series: fan-out 500
          misses: '"report" done within 30 s'
      - answer: Keep everything in full detail for a year, as storage is cheap.
        why: The storage may be. But a chart over a year would read 3 million values of each series, to draw a thousand pixels.
      - answer: The agents write straight to the store.
        why: Whenever a part of the store restarts, the reports for it fail. The gap in the charts is just where somebody will want to look.
        design:
          changes: |
            - intake --> stream[[Stream]] --> writer[Store worker x4] --> series[("Series store<br/>old data downsampled")]
            - stream --> rules[Rule worker x4]
            + intake --> series[(Series store)]
            - %% request "report": agents -> intake -> stream -> writer -> series, stream -> rules
            + %% request "report": agents -> intake -> series
          misses: errors of "report" below 1%
          when: a store crashes
    followUps:
      - A server's clock is an hour ahead. What do the charts show?
      - 10,000 servers restart at the same second, and from then on they all report at the same moment. What do you change?
      - Which metrics of this system itself do you want to see first?
    references: ["Arithmetic: 5 × 10⁵/s × 2 B × 86,400 s × 15 ≈ 1.3 × 10¹² B", "Amazon: Kinesis Data Streams Developer Guide, Quotas and limits"]
    checkedOn: "2026-12-20"
    interview:
      opening: We run a lot of servers and can't see what they're doing. Design a metrics system for them.
      aliases: [Datadog, Prometheus, CloudWatch, monitoring, time series]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, answer: "It collects the servers' metrics, draws dashboards and raises alarms." }
        - { id: servers, essential: true, question: How many servers report?, words: [how many servers, hosts, machines, fleet, instances, sources], answer: "10,000 servers report metrics." }
        - { id: traffic, about: [traffic], essential: true, question: How many metrics does each server report?, words: [how many metrics, per server, per host, data points, ingest, ingestion], answer: "Each server reports 500 metrics every ten seconds." }
        - { id: interval, question: How often are values collected?, words: [frequency, interval, sample rate, scrape interval], answer: "Each metric has one value every ten seconds." }
        - { id: types, essential: true, question: What kinds of metrics are there?, words: [counter, gauge, histogram, percentile, p99, metric types, kinds of metrics, types of metrics], answer: "There are counters, gauges and latencies, including p99 latencies." }
        - { id: alarms, essential: true, question: How soon does an alarm have to go off?, words: [alert, fire, alert latency, detect, alarm fast, alert quickly], answer: "An alarm goes off within a minute." }
        - { id: retention, about: [retention], essential: true, question: How long do we keep the data?, words: [downsample, resolution, roll up, granularity, old data], answer: "Dashboards show the last 15 days in full detail, and the last year in steps of five minutes." }
        - { id: durability, about: [durability], essential: true, question: May we lose data?, words: [gap, missing], answer: "Losing an occasional value is fine. A ten-second gap in a chart bothers nobody." }
        - { id: latency, about: [latency], question: How fast does a dashboard have to load?, words: [query latency], answer: "A chart of recent data should load in a second or two." }
        - { id: consistency, about: [consistency], question: How fresh are the charts?, words: [freshness, real time, delay, visible], answer: "A value should be in the charts within 30 seconds." }
        - { id: ratio, about: [ratio], question: What is the ratio of reads to writes?, answer: "It's write-heavy: about 100 reports arrive for each chart that is drawn." }
        - { id: users, about: [users], question: How many users are there?, words: [who looks, how many dashboards, how many queries], answer: "A few hundred engineers use it, and draw about ten charts a second." }
        - { id: queries, question: What do people query?, words: [aggregate, aggregation, group by, filter, query pattern], answer: "People chart one metric over a time range, for one server or combined across many." }
        - { id: labels, question: Do metrics have labels?, words: [tag, dimension, cardinality, series, labels], answer: "Today, a series has a metric name and a few fixed labels, such as its server and service." }
        - { id: size, about: [size, storage], question: How large is a value?, answer: "A value with its timestamp takes 16 bytes before compression." }
        - { id: collection, question: "Do servers push, or do we pull?", words: [agent, scrape, poll], answer: "You can run an agent on each server. Push or pull is your choice." }
        - { id: logs, question: Are logs and traces included?, words: [tracing, events, logs, traces], answer: "Logs and traces go to other systems." }
        - { id: availability, about: [availability, failure], question: How available does it have to be?, answer: "Alarms wake people up, so they have to work during outages. Dashboards may be down for an hour." }
        - { id: paging, question: How are people notified?, words: [pagerduty, page, slack, escalation, email], answer: "An existing paging service notifies people. We only send it the alarm." }
        - { id: ordering, about: [ordering], question: Can values arrive late?, words: [late, clock skew], answer: "Values can arrive a few minutes late after a network problem." }
        - { id: peak, about: [peak], question: How high is the peak?, answer: "The load is steady, because servers report on a timer." }
        - { id: regions, about: [regions], question: Which regions does it run in?, answer: "The servers are in one region." }
        - { id: technology, about: [technology], question: Which technology can I use?, answer: "You may use an existing stream and time-series store, but explain how they scale." }
      requirements: |
        - **Functional:** collect metrics, chart them, and raise alarms. Out of scope: logs and traces.
        - **Non-functional:** alarms within a minute, 15 days in full detail and a year in five-minute steps. Small gaps are fine.
        - **What shapes the design:** it writes constantly and reads rarely, and alarms must work when everything else is broken.
      estimation: |
        - Values: 10,000 × 500 ÷ 10 s = 500,000 a second in 5 million series, or 8 MB/s.
        - Requests: one batch for each server makes 1,000 a second.
        - Storage: 15 days at 2 bytes a value are 1.3 TB, and the year's rollups are 4.2 TB.
      api: |
        ```text
        POST /reports { server, time, values[] }               → 202
        GET  /query?metric&labels&from&to&step                 → 200 { series[] }
        PUT  /alarms/{id} { query, threshold, for, ifNoData }  → 204
        ```

        A repeated report overwrites the same series and timestamps, so retries are safe.
      dataModel: |
        ```text
        samples(series_id, time, value, PK (series_id, time))
        series(series_id PK, metric, labels)
        rollups(series_id, window_start, min, max, sum, count, PK (series_id, window_start))
        ```

        Samples are partitioned by series and compressed in blocks of time. An inverted index finds series by label. Each bucket of a latency histogram is a series.
      cost: The year of rollups takes three times the space of the detailed data.
      partitioning:
        responsibility: keep-series
        table: [samples, points, values, metrics]
        operations: [report, chart]
        keys:
          - { name: the series, words: [series, id], hottest: 0.0001 }
          - { name: the server, words: [server, host, instance], hottest: 0.0001 }
          - { name: the metric's name, words: [metric, name], hottest: 0.002 }
      rubric:
        - { area: api-and-data, point: "Identifies a series by its metric name and labels, and partitions by series rather than by time." }
        - { area: api-and-data, point: "Defines a query by metric, labels, time range and step." }

  - id: object-store
    kind: design
    difficulty: expert
    prompt: |
      Design a store for files. People upload them, download them, and list them by the beginning of their names. There's no way to change a part of a file.

      - 10 billion files of 1 MB on average, so 10 PB
      - 2,000 uploads and 20,000 downloads a second
      - Three data centers in one city. No file may be lost when a data center burns down and another disk fails on the same day
      - A disk holds 20 TB, and two in a hundred die each year
    essential: [1, 3, 5]
    areas: { estimation: [2], api-and-data: [1, 5, 7], scaling: [10], failures: [3, 6, 8, 9], trade-offs: [4] }
    rubric:
      - Separates the files' contents from the table of their names.
      - Computes 30 PB, or 1,500 disks, for three copies.
      - Shows that the design survives the given disaster, by counting what is left after the fire and after the disk.
      - Asks what storage may cost, or compares whole copies with something cheaper.
      - Writes the contents first and the name last, so that a half-finished upload is never seen.
      - Says what happens to the pieces of uploads that were never finished.
      - Defines what happens when two people upload to the same name at the same time.
      - Repairs a lost disk from many others at once, and estimates how long it takes.
      - Finds damaged pieces before they are needed, with checksums that are read regularly.
      - Does something about very small files.
    levels:
      mid: Keeps three copies of the contents, and a table of names beside them.
      senior: Writes the contents first and the name last. Stores pieces instead of copies where that survives the same disaster, and computes the disks.
      principal: Weighs the price of a disk against that of a lost file and of a slow repair. Fears its own software more than fires, so deletions can be undone for days.
    estimates:
      - { id: factor, ask: How many bytes you store for each byte of a file, times: [1.7], within: [0.9, 1.8], note: "Three whole copies are 3. Seven pieces and five more are 12/7, or 1.7." }
      - { id: raw, ask: Storage in total, unit: PB, times: [10, factor] }
      - { id: disks, ask: "Disks of 20 TB, without spare room", times: [raw, 1000], over: [20] }
      - { id: dead, ask: "Disks that die in a year, at two in a hundred", times: [disks, 0.02] }
      - { id: down, ask: Bandwidth of all downloads, unit: GB/s, times: [20000, 1], over: [1000] }
    turns:
      - prompt: "One of the three data centers is closed for good, and there is no money for another. No file may be lost when one of the remaining two burns down."
        estimates:
          - { id: least, ask: "How many bytes you have to store for each byte of a file now, at least", times: [2], within: [1, 1.5] }
        areas: { estimation: [2], failures: [1, 3] }
        rubric:
          - Sees that each data center alone now has to hold everything that is needed to restore a file.
          - Concludes that this takes at least twice the data.
          - Says what a disk that fails after the fire does, and what protecting against it costs.
        solution: Either of the two may burn down, so each has to be able to restore every file by itself. That's at least one whole copy in each, and twice the data. With nothing more than that, a disk that dies after the fire takes files with it. A few additional pieces in each data center prevent that, at perhaps 2.4 times the data.
      - prompt: "Names begin with the date, so all uploads go to the same range of names. What do you see, and what do you do?"
        areas: { scaling: [1, 2], trade-offs: [3] }
        rubric:
          - Describes one range at its limit while the others have nothing to do.
          - Knows that splitting the range doesn't help for long, because tomorrow's names are again at the end.
          - Offers a prefix that spreads the names, and says what it does to lists.
        solution: One range gets all 2,000 uploads a second, its neighbors get none, and uploads become slow. Splitting it helps until midnight. A hash in front of the date spreads the names for good, but a list of one day then has to ask every range. Few teams list by day, so tell those with many uploads to choose such names.
      - prompt: "Back to three data centers. Finance asks why you store each byte that often. How far down can you go without breaking a promise?"
        estimates:
          - { id: cheaper, ask: How many bytes you store for each byte of a file now, times: [1.7], within: [0.89, 1.18], note: Seven pieces and five more are 12/7. }
          - { id: fewer, ask: Disks of 20 TB that this takes, times: [cheaper, 10000], over: [20] }
        areas: { api-and-data: [1], failures: [2], trade-offs: [3] }
        rubric:
          - Knows that a file can be stored in pieces, not all of which are needed to restore it.
          - Chooses numbers that survive the fire and one more disk, and shows it.
          - Says what it costs when reading or repairing.
        solution: "Cut the data into 7 pieces and compute 5 more, so that any 7 of the 12 restore it. Put 4 into each data center. After the fire 8 are left, and after the disk 7, which is just enough. That's 1.7 bytes for each byte, and some 650 disks fewer than with three copies. The price comes with a failure: to restore one lost piece you read seven others. That's worth it for files that are rarely read, and not for those of the last hour."
    solution: |
      **Questions that matter.** Must a list show a file right after its upload? Yes, anything else makes people write strange code. Is the last upload to a name the one that counts? Yes, and anyone who needs more can say "only if it hasn't changed". How long do files stay? 2,000 uploads a second are another 10 PB every two months.

      **Three copies** are 30 PB on 1,500 disks, before any free space. With one copy in each data center, a fire and a dead disk leave one copy. So they do what was asked, and reading is simple. Can we have the same for less?

      **Pieces instead.** Collect files into blocks of 100 MB. Cut a block into 7 pieces and compute 5 more, so that any 7 of the 12 are enough to restore it. Put 4 into each data center. After a fire, 8 are left, and one more may fail. That survives the same disaster as three copies, with 12/7 of the data: 17 PB on 860 disks. Why not cut up each file? 20,000 downloads would be 140,000 reads a second, or 160 for each disk, and a hard disk does about 100. In a block, nearly every file lies in one piece, so a download is one read. The price: if that disk is down, it takes seven.

      **Names are a database of their own.** 10 billion rows of 500 bytes are 5 TB. Sort them by name, so that lists are cheap, and cut them into ranges that grow and split. Each range has three copies, one in each data center, which agree on every change.

      **An upload** writes the contents first, to an open block with three copies in at least two data centers. When they are on disk, one row changes: the name now leads to that place in the block. That's the moment at which the file exists. Readers see the old version or the new one, never half of each. With two uploads at once, the later change of the row wins. Contents that no row leads to belong to uploads that were given up. A job deletes them after a day, and not sooner, because somebody may still be uploading or reading. A full block is cut up, and its copies go.

      **Small files** share blocks like all others, so a 10 KB file doesn't become twelve tiny pieces.

      **Repair.** Two in a hundred disks a year are 17 dead disks. To restore 20 TB, we have to read seven times as much, 140 TB. If each of the others gives 10 MB/s, that's 8.6 GB/s together, and takes 4.5 hours. The new pieces go to free space on many disks, because filling a single new one takes a day. Durability depends on that time: a file is only lost if too many of its disks die before the first one is repaired.

      **How it fails.** Disks also lose data without dying. So read every piece once a month and compare its checksum: 17 PB in 30 days are less than 8 MB/s for each disk. The other danger is us. A bug that deletes pieces too early is worse than any fire, so deleted pieces stay on disk for a few days.

      The scene *Durability: repair races disk failures* (S3: scaling and durability) shows a file that survives the death of every disk it was on.
    conditions:
      load: 22000
      requests:
        - { name: download, share: 10, does: reads, size: 1000000, words: [GET, read, list] }
        - { name: upload, share: 1, does: writes, size: 1000000, words: [PUT, POST, write] }
      given: { users: "1,000,000 keys, hot key 0.1%" }
      goals: [p99 below 1 s, errors below 1%, no accepted file lost, people see their own writes]
      failures:
        - { when: a server crashes }
        - { when: a store crashes }
        - { when: a zone is gone }
      fleet: 1000
      responsibilities:
        - id: keep-names
          does: keeps the names of the files, and where their contents are
          otherwise: Nothing can find a file, or list files by the beginning of their names.
          remedy: Keep the metadata in a replicated database of its own, sorted and partitioned by name.
          operations: [download, upload]
          by: [database]
          words: [metadata, name, index, catalog, namespace]
          doubts: [memory only, single instance, single node]
          shardKey: name
        - id: keep-contents
          does: keeps the 10 PB of contents
          otherwise: The contents have no place that can hold 10 PB.
          remedy: Keep the contents on a fleet of storage nodes, apart from the names.
          area: scaling
          operations: [download, upload]
          by: [object store, database, server]
          evident: [object store]
          words: [storage node, data node, chunk, block, blob, disk, storage server, fragment, volume, osd]
          unless: [blob column]
        - id: survive-fire
          does: keeps a file readable after a data center and another disk are lost
          otherwise: The disaster that the requirements name loses files.
          remedy: Keep a copy in each of the three data centers, or erasure-code with enough spare pieces in the other two.
          area: failures
          words: [erasure, reed solomon, "3 copies", three copies, "3 replicas", "3 x repl", "3 dc", three data center, "3 data center", each dc, per dc, dc 3, dc c]
          unless: ["2 copies", two copies, "2 x repl", single data center, "6 3"]
          doubts: [same data center, same dc, one data center, asynchronous replication]
          regions: 3
        - id: repair
          does: rebuilds what was on a dead disk
          otherwise: Disks die every week, and the copies dwindle until files are lost.
          remedy: Scrub the disks, and rebuild missing pieces in the background.
          area: failures
          by: [server]
          words: [repair, scrub, rebuild, re repl, heal, reconstruct]
    design: |
      flowchart LR
        clients[Clients] --> api[Front-end service x60]
        api --> blocks[("Block store<br/>erasure-coded")]
        api --> names[(Name table)]
        repair[Repair job] -.-> blocks
        %% blocks: object store, 12 partitions
        %% names: 16 partitions, 2 replicas, synchronous replication, no replica reads, failover 5 s
        %% request "download": api -> names, api -> blocks
        %% request "upload": api -> blocks, api -> names
    mistakes:
      - answer: Write the row first, then the contents.
        why: The list shows a file that can't be read yet. If the upload breaks off, it never can.
        design:
          changes: |
            + api -.-> later[Upload in progress x20] --> blocks
            + %% later: service
            - %% request "upload": api -> blocks, api -> names
            + %% request "upload": api -> names, api -> later -> blocks
          misses: no accepted file lost
          when: a server crashes
      - answer: 6 pieces and 3 more, three in each data center.
        why: It's cheaper, and it survives the fire. But then exactly six are left, and the next disk that dies takes files with it.
    followUps:
      - Names begin with the date, and all uploads go to the same range. What do you see, and what do you do?
      - Somebody lists a folder with a billion files. What do you return?
      - A fourth data center opens. What do you move?
    references: ["Arithmetic: 7 × 20 TB ÷ (860 × 10 MB/s) ≈ 16,300 s"]
    checkedOn: "2026-12-20"
    interview:
      opening: Design a service that stores files for other people, like Amazon S3.
      aliases: [S3, blob storage, object storage, file storage]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, words: [operations], answer: "People upload files, download them, and list them by the beginning of their names." }
        - { id: storage, about: [storage], essential: true, question: How much data is there?, words: [how many files, how many objects], answer: "There are 10 billion files, 10 PB in total." }
        - { id: size, about: [size], question: How large is a file?, words: [small files, large files, multipart, object size, file size], answer: "A file has 1 MB on average. Many have only 10 KB, and a few have several GB." }
        - { id: traffic, about: [traffic, peak], essential: true, question: How much traffic is there?, words: [how many uploads, how many downloads], answer: "There are 2,000 uploads and 20,000 downloads a second." }
        - { id: ratio, about: [ratio], question: What is the ratio of reads to writes?, answer: "There are ten downloads for each upload." }
        - { id: durability, about: [durability, failure], essential: true, question: May we lose data?, words: [fire, burn], answer: "No file may be lost when a data center burns down and another disk fails on the same day." }
        - { id: regions, about: [regions], essential: true, question: Which regions does it run in?, words: [zones, sites], answer: "We have three data centers in one city." }
        - { id: disks, question: What disks do we have?, words: [drive, hardware, hdd, ssd, disk size, disk capacity, failure rate, disks fail, disk], answer: "A hard disk holds 20 TB and does about 100 reads a second. Two in a hundred die each year." }
        - { id: edits, essential: true, question: Can part of a file be changed?, words: [append, modify, immutable, mutable, partial update, in place, edit], answer: "There's no way to change a part of a file. An upload replaces all of it." }
        - { id: consistency, about: [consistency], essential: true, question: How consistent does it have to be?, words: [read after write, right after, immediately], answer: "A file can be downloaded and listed as soon as its upload is confirmed." }
        - { id: listing, question: How does listing work?, words: [list, prefix, folder, directory, hierarchy, rename, search, listing], answer: "Names are flat, and people list them by prefix in alphabetical order. There are no real folders." }
        - { id: conflicts, question: What if two people upload to the same name?, words: [concurrent, same key, overwrite, conflict], answer: "The last upload to a name is the one that counts." }
        - { id: versions, question: Do we keep old versions?, words: [versioning, versions], answer: "Versioning is out of scope." }
        - { id: retention, about: [retention], question: Can files be deleted?, words: [deletion, lifecycle, deleted], answer: "A file stays until its owner deletes or replaces it. The space may be freed days later." }
        - { id: latency, about: [latency], question: How fast does it have to be?, words: [first byte], answer: "A typical upload or download should take less than a second at p99." }
        - { id: availability, about: [availability], question: How available does it have to be?, answer: "Aim for 99.99% availability, also with one data center gone." }
        - { id: cost, about: [cost], question: Is there a budget?, answer: "Disks are our largest expense, so the storage overhead matters." }
        - { id: skew, about: [skew], question: Is the load skewed?, words: [cold, access pattern], answer: "The most popular file gets about 0.1% of the requests. Most files are rarely read." }
        - { id: integrity, question: Do we have to detect corruption?, words: [checksum, bit rot, corrupt, integrity, damaged, corruption], answer: "Disks sometimes corrupt data silently, and a download must never return wrong bytes." }
        - { id: auth, about: [auth], question: Is authentication part of it?, words: [share, presigned, acl], answer: "Files are private to their owner, who can share one through a link that expires." }
        - { id: security, about: [security], question: What are the security requirements?, answer: "Encrypt files in transit and at rest." }
        - { id: growth, about: [growth], question: How much growth should I plan for?, answer: "Deletions roughly balance uploads today, but we must be able to add disks at any time." }
        - { id: technology, about: [technology], question: Which technology can I use?, answer: "Build on our own servers and disks. You may use an existing database, but no cloud storage." }
      requirements: |
        - **Functional:** upload, download, delete, and list by prefix. Files are replaced as a whole.
        - **Non-functional:** 10 PB, 22,000 req/s, read-after-write consistency, and no loss after a fire and a dead disk.
        - **What shapes the design:** names and contents need different stores, and redundancy sets the cost.
      estimation: |
        - Disks: three copies are 30 PB on 1,500 disks. A 7-of-12 erasure code needs 17 PB on 860.
        - Bandwidth: 2 GB/s in and 20 GB/s out.
        - Names: 10 billion × 500 bytes = 5 TB.
      api: |
        ```text
        PUT    /files/{name}, headers Checksum and optional If-Match  → 200 { etag }, or 412
        GET    /files/{name}, optional header Range                   → 200 or 206 contents, or 404
        GET    /files?prefix&after=name&limit=1000                    → 200 { names, next }
        DELETE /files/{name}                                          → 204
        ```

        Repeating a PUT stores the same contents under the same name. Large files go up in parts, with a final call that commits them.
      dataModel: |
        ```text
        files(name PK, owner_id, size, etag, block_id, offset)
        blocks(block_id PK, state, disks and checksums of its 12 pieces)
        ```

        Files are range-partitioned by name, so a list is one scan. A repair changes only the block's row, however many files it holds.
      security: Authorize every request, share through signed URLs that expire, and encrypt at rest.
      cost: Erasure coding stores 1.7 bytes for each byte instead of 3, which saves about 640 disks.
      partitioning:
        responsibility: keep-names
        table: [files, objects, metadata, names]
        operations: [download, upload]
        keys:
          - { name: the file's name, words: [name, key, path, file, object, id], hottest: 0.001 }
      rubric:
        - { area: api-and-data, point: "Lists names in pages with a cursor, from an index that is sorted by name." }
        - { area: trade-offs, point: "Says how access to a file is authorized, for example with signed URLs." }

  - id: sign-in-across-regions
    kind: design
    difficulty: advanced
    prompt: |
      Design the sign-in for an application that runs in Virginia, Ireland and Tokyo.

      - 15 million people are signed in at the peak, and their requests add up to 300,000 a second
      - 500 people sign in each second, 5,000 at the peak
      - "Sign me out everywhere" works within a minute
      - If a region is lost, nobody is signed out
    essential: [2, 4, 8]
    areas: { estimation: [3, 5], api-and-data: [7], architecture: [2, 4, 9], scaling: [1], failures: [8], trade-offs: [6] }
    rubric:
      - Sees that 300,000 checks a second can't go to another region, or to one database.
      - Lets each server check a signed token by itself, and says how long the token is valid.
      - Computes what shorter tokens cost in renewals.
      - Solves "sign me out everywhere" without waiting for the tokens to run out.
      - Estimates the processors that password hashing takes, and protects them from a flood.
      - Decides where passwords may be changed, and what an old copy in another region means.
      - Keeps an e-mail address unique across regions.
      - Says what works during a partition and what doesn't, and treats dangerous actions more strictly.
      - Plans how signing keys are replaced without signing everybody out.
    levels:
      mid: Signs people in with tokens that each server can check by itself.
      senior: Computes what short tokens cost, and ends a stolen session without waiting for them to run out.
      principal: Says which promises don't hold while a region is cut off, and treats what moves money more strictly than reading. Practices replacing the signing keys, since that can sign everybody out.
    estimates:
      - { id: hash, ask: How much processor time a password hash takes in your design, unit: ms, times: [250], within: [0.2, 4], note: "It should be slow on purpose." }
      - { id: processors, ask: Processors that are busy with sign-ins at the peak, times: [5000, hash], over: [1000], note: "By Little's law: the rate, times how long each one takes." }
      - { id: life, ask: How long a server believes who somebody is before that is checked again, unit: s, times: [600], within: [0.3, 6] }
      - { id: renewals, ask: "Such checks a second, for 15 million people", unit: /s, times: [15000000], over: [life] }
    turns:
      - prompt: "Security wants a stolen session to end within ten seconds, not a minute."
        estimates:
          - { id: short, ask: "Checks a second, if each person were checked every ten seconds", unit: /s, times: [15000000], over: [10], note: "There are 300,000 requests a second in all." }
        areas: { estimation: [1], architecture: [2], failures: [3] }
        rubric:
          - Rules out tokens of ten seconds by computing the renewals.
          - Sends the list of revoked sessions to the servers faster, instead of letting them fetch it every ten seconds.
          - Says what a server does when it hasn't heard anything for ten seconds.
        solution: Tokens of ten seconds would need 1.5 million renewals a second, five times the requests themselves. So push the list of revoked sessions to the servers as soon as it changes, with a heartbeat every two seconds. A server that has heard nothing for ten seconds can't know who was signed out. For anything that moves money, it then asks the home region or refuses.
      - prompt: "Somebody tries a million stolen passwords. Which part of your design suffers first?"
        estimates:
          - { id: attack, ask: "Processor time for a million attempts", unit: hours, times: [1000000, hash], over: [3600000] }
        areas: { scaling: [1, 2], failures: [3] }
        rubric:
          - Names the processors that compute the hashes.
          - Limits attempts before the hash is computed, by account and by address.
          - Keeps customers who are signed in already out of it.
        solution: The password hash, since each attempt costs as much as an honest one. So count attempts by account and by address first, and refuse or slow them down before any hash is computed. Give sign-ins servers of their own. Then the worst case is that nobody can sign in for a while, and those who are signed in notice nothing.
        conditions:
          load: 320000
          requests:
            - { name: request, share: 15, does: reads }
            - { name: sign in, share: 1, does: writes }
          goals: ['p99 of "request" below 50 ms', 'errors of "request" below 1%']
      - prompt: "The link between Ireland and the other regions is down. Somebody in Dublin changes a stolen password. What happens?"
        areas: { requirements: [4], failures: [1], trade-offs: [2, 3] }
        rubric:
          - Says that the old password still works in the other regions, instead of hoping that it doesn't.
          - Sees the choice between signing in everywhere and never accepting an old password.
          - Treats what a thief could do with the account more strictly than reading.
          - Admits that the promise of one minute doesn't hold during a partition.
        solution: Ireland is the home of this account, so the change succeeds there, and the thief is out in Ireland. Virginia and Tokyo haven't heard of it. They could refuse everybody whose home they can't reach, and a broken cable would sign out a continent. So they go on accepting the old password, but a payout, a new e-mail address or a new password need the home region, and fail until the link is back. The "one minute" doesn't hold for that long, and the contract should say so.
    solution: |
      **Questions that matter.** What can a thief do within a minute? Reading messages is bad, moving money is worse. So not every request needs the same care.

      **Numbers.** 300,000 requests a second, each with a question "who is this?". Between Virginia and Ireland a round trip takes around 80 ms, so the answer has to be where the request is. Then the sign-ins. A good password hash is slow on purpose, say 250 ms of a processor. At 5,000 a second that keeps 1,250 processors busy, and it's the most expensive part of the whole design.

      **Tokens.** A user who signs in gets two things. One is a signed token that says who they are and runs out after ten minutes. Any server can check it with a public key, without asking anybody. The other is a long random secret, stored in our database, that gets them the next token. 15 million people ÷ 600 s are 25,000 renewals a second. With tokens of one minute it would be 250,000, nearly as many as there are requests, and we would have gained nothing.

      **Sign me out everywhere.** Delete the secrets, and no new tokens are made. But the old ones are good for up to ten minutes, and we promised one. So publish a list of the people whose tokens no longer count. Each server fetches it every ten seconds. An entry may go after ten minutes, so even with 50 a second the list has only 30,000 entries, less than a megabyte.

      **Where accounts live.** Each account has a home region, and passwords are changed only there. The other regions have copies, usually a second old, so sign-ins are checked locally. New accounts are different: two people must not register the same address at the same moment in two regions. The address decides by its hash which region says yes. That may take a quarter of a second, once in a lifetime.

      **A stolen password during a partition.** Somebody in Dublin changes it while Ireland, the account's home, is cut off. The change succeeds there, and the thief is out in Ireland. Virginia has the old copy: the old password still works, and the list doesn't arrive. We can't have both here, a sign-in that works everywhere and one that is always right. I'd let ordinary sign-ins go on, since otherwise a broken cable signs out a continent. But a new e-mail address, a payout or a new password need the home region, and fail until the link is back. And I'd tell the interviewer that our "one minute" doesn't hold during a partition.

      **How it fails.** Somebody replaces the signing key, and no server knows the new public key yet: everybody is signed out. 15 million sign-ins at 5,000 a second take 50 minutes, if people don't try twice. So publish a new key a day before the first token is signed with it, and keep the old one until its last token has run out. A region is lost: its people are sent to another one, which knows their secrets from its copies. Only those who signed in during the last second have to do it again, unless each sign-in waits for a second region.

      The scene *Failover in a partition loses a write* (CAP and PACELC) shows what happens if both sides may change the same account.
    conditions:
      load: 305000
      requests:
        - { name: request, share: 60, does: reads, words: [app, api, verify, validate, token] }
        - { name: sign in, share: 1, does: writes, words: [login, auth, identity, password, credential] }
      given: { users: "15,000,000 keys, hot key 0%" }
      goals: ['p99 of "request" below 50 ms', errors below 1%]
      failures:
        - { when: a cache is emptied, meanwhile: ['errors of "request" below 1%'] }
        - { when: a store crashes, meanwhile: ['errors of "request" below 1%'] }
      fleet: 500
      responsibilities:
        - id: check-locally
          does: checks a request's session without leaving the region
          otherwise: 300,000 requests a second cross an ocean, and all of them fail with that one region.
          remedy: Issue signed tokens that each server verifies itself, or replicate the sessions to every region.
          area: scaling
          operations: [request]
          words: [jwt, signed token, access token, verify + local, validate + local, public key, jwks, session + replica, session + global, session + cache]
          unless: [single region, every request + virginia]
          doubts: [central]
        - id: keep-sessions
          does: keeps accounts and sessions when a region is lost
          otherwise: Everybody from the lost region is signed out, or can't sign in.
          remedy: Replicate accounts and refresh tokens to the other regions.
          area: failures
          operations: [sign in]
          by: [database]
          words: [replica, global, multi region, active active, cross region, spanner, cockroach]
          doubts: [region only, local only, not replicated, no replication, memory only]
        - id: revoke
          does: makes "sign me out everywhere" take effect within a minute
          otherwise: A stolen token keeps working until it expires.
          remedy: Keep tokens short-lived, or push a list of revocations to every region.
          area: failures
          words: [revo, deny list, block list, blacklist, sign out, log out, invalidat, epoch, "60 s", "1 min", short lived]
          unless: [access token + 24 h]
          doubts: ["30 day", "7 day", long lived]
    design: |
      flowchart LR
        subgraph us-east-1
          us[US users] --> usApp["US app server x30<br/>verifies JWTs and revocations"]
          us --> usLogin[US sign-in service x20] --> usAccounts[("US account table<br/>copied cross-region")]
        end
        subgraph eu-west-1
          eu[EU users] --> euApp["EU app server x30<br/>verifies JWTs and revocations"]
          eu --> euLogin[EU sign-in service x20] --> euAccounts[("EU account table<br/>copied cross-region")]
        end
        subgraph ap-northeast-1
          jp[Tokyo users] --> jpApp["Tokyo app server x30<br/>verifies JWTs and revocations"]
          jp --> jpLogin[Tokyo sign-in service x20] --> jpAccounts[("Tokyo account table<br/>copied cross-region")]
        end
        %% usLogin: 250 ms
        %% euLogin: 250 ms
        %% jpLogin: 250 ms
        %% usAccounts: 1 replica
        %% euAccounts: 1 replica
        %% jpAccounts: 1 replica
        %% request "request": us -> usApp, eu -> euApp, jp -> jpApp
        %% request "sign in": us -> usLogin -> usAccounts, eu -> euLogin -> euAccounts, jp -> jpLogin -> jpAccounts
    mistakes:
      - answer: Keep the sessions in one database, with a cache in each region.
        why: The cache has the same problem as the token. For as long as an entry is valid, "sign out" has no effect on it. And when a cache is empty, 100,000 requests a second go across the ocean.
        design:
          changes: |
            - us[US users] --> usApp["US app server x30<br/>verifies JWTs and revocations"]
            + us[US users] --> usApp[US app server x30] --> usCache[US cache x4]
            + usApp --> sessions[(Session table)]
            - eu[EU users] --> euApp["EU app server x30<br/>verifies JWTs and revocations"]
            + eu[EU users] --> euApp[EU app server x30] --> euCache[EU cache x4]
            - jp[Tokyo users] --> jpApp["Tokyo app server x30<br/>verifies JWTs and revocations"]
            + jp[Tokyo users] --> jpApp[Tokyo app server x30] --> jpCache[Tokyo cache x4]
            - %% request "request": us -> usApp, eu -> euApp, jp -> jpApp
            + euApp & jpApp --> sessions
            + %% usCache: hit rate 99.5%
            + %% euCache: hit rate 99.5%
            + %% jpCache: hit rate 99.5%
            + %% sessions: 64 at a time
            + %% request "request": us -> usApp -> usCache, eu -> euApp -> euCache, jp -> jpApp -> jpCache
            + %% request "request": usApp -> sessions, euApp -> sessions, jpApp -> sessions
          misses: errors of "request" below 1%
          when: a cache is emptied
      - answer: Tokens that are valid for 30 days.
        why: It's quick and simple until the first phone is stolen. Then you have to keep the list of revoked tokens for 30 days, and every server needs it.
    followUps:
      - Somebody tries a million stolen passwords. Which part of your design suffers first?
      - An administrator reads a customer's data. What do you want in the token?
      - European accounts may only be stored in Europe. What does Tokyo do?
    references: ["Arithmetic: 5,000/s × 0.25 s = 1,250 processors; 1.5 × 10⁷ ÷ 600 s = 25,000/s"]
    checkedOn: "2026-12-20"
    interview:
      opening: Our application runs on several continents. Design how people sign in and stay signed in.
      aliases: [authentication, login, sessions, SSO, JWT]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, answer: "People register, sign in, stay signed in, change their password, and sign out everywhere." }
        - { id: regions, about: [regions], essential: true, question: Which regions does it run in?, answer: "The application runs in Virginia, Ireland and Tokyo." }
        - { id: users, about: [users], essential: true, question: How many users are there?, words: [concurrent, how many sessions, active sessions], answer: "15 million people are signed in at the peak, out of 100 million accounts." }
        - { id: traffic, about: [traffic], essential: true, question: How much traffic is there?, words: [validations, checks], answer: "Signed-in people make 300,000 requests a second, and each has to be authenticated." }
        - { id: sign-ins, about: [peak], essential: true, question: How many people sign in each second?, words: [how many logins, logins per second, sign ins per second, login rate, how many sign ins, people sign in each second, users sign in per second, people sign in per second], answer: "500 people sign in each second, and 5,000 at the peak." }
        - { id: revocation, essential: true, question: How soon does signing out take effect?, words: [revoke, revocation, sign out, log out, logout, invalidate, everywhere], answer: "\"Sign me out everywhere\" has to work within a minute." }
        - { id: failure, about: [failure], essential: true, question: Which failures must it survive?, words: [region lost, region goes down, lose region, region fails], answer: "If a region is lost, nobody is signed out." }
        - { id: latency, about: [latency], question: How fast does it have to be?, answer: "A request should take less than 50 ms at p99, including its session check. Signing in may take a second." }
        - { id: round-trip, question: How far apart are the regions?, words: [round trip, rtt, between regions, cross region latency, latency between], answer: "A round trip takes about 80 ms from Virginia to Ireland, and up to 250 ms to Tokyo." }
        - { id: method, question: Which credentials do people use?, words: [password, oauth, social, sso, google, passkey, username], answer: "People sign in with an e-mail address and a password." }
        - { id: mfa, question: Is there a second factor?, words: [mfa, "2fa", two factor, otp, multi factor], answer: "A second factor is out of scope." }
        - { id: retention, about: [retention], question: How long does a session last?, words: [session length, lifetime, remember me, idle, stay signed], answer: "A session lasts for 30 days unless it's ended." }
        - { id: clients, about: [clients], question: Which clients are there?, words: [multiple devices], answer: "People use browsers and phones, with a session on each." }
        - { id: unique, question: Do e-mail addresses have to be unique?, words: [registration, sign up, signup, same email], answer: "An e-mail address belongs to one account worldwide." }
        - { id: consistency, about: [consistency], question: How soon does a new password apply?, words: [password change, change password, old password], answer: "A new password should normally apply everywhere within seconds." }
        - { id: travel, question: Can people move between regions?, words: [travel, roam, another region, different region, nearest, move between regions], answer: "People reach the nearest region, and their session has to work in all three." }
        - { id: privacy, about: [privacy], question: Are there compliance requirements?, answer: "Account data may be copied to all three regions." }
        - { id: security, about: [security], question: What can a stolen session do?, words: [thief, hijack, compromised, risk], answer: "A stolen session can read messages and request payouts. Payouts are the greater risk." }
        - { id: hashing, question: How expensive is a password check?, words: [hash, bcrypt, argon2, cpu], answer: "A password hash takes about 250 ms of CPU time, on purpose." }
        - { id: availability, about: [availability], question: How available does it have to be?, answer: "Session checks need 99.99% availability, since every request depends on them." }
        - { id: roles, question: Do we handle permissions too?, words: [authorization, role, rbac, permissions], answer: "Each service decides permissions itself. We only say who the caller is." }
        - { id: reset, question: Is account recovery included?, words: [forgot, password reset, recovery], answer: "Password recovery is out of scope." }
      requirements: |
        - **Functional:** register, sign in, authenticate each request, and sign out everywhere.
        - **Non-functional:** 300,000 checks a second in three regions, revocation within a minute, and sessions that survive a lost region.
        - **What shapes the design:** checks have to be local, but revocation has to be global.
      estimation: |
        - Hashing: 5,000 sign-ins a second × 250 ms = 1,250 cores.
        - Renewals: 15 million ÷ 600 s = 25,000 a second with ten-minute tokens.
        - Revocations: 50 a second × 600 s = 30,000 entries, under 1 MB.
      api: |
        ```text
        POST   /sessions { email, password }  → 201 { accessToken, refreshToken }, or 401
        POST   /tokens { refreshToken }       → 200 { accessToken }, or 401
        DELETE /sessions                      → 204, signs out everywhere
        GET    /revocations?after=cursor      → 200 { entries, next }, for servers only
        ```

        Ordinary requests call none of these. Each server verifies the access token with a public key and its copy of the revocations.
      dataModel: |
        ```text
        accounts(user_id PK, email UNIQUE, password_hash, home_region)
        sessions(user_id, session_id, refresh_token_hash, expires_at, PK (user_id, session_id))
        revocations(user_id PK, not_before)
        ```

        Sessions are keyed by user, so signing out everywhere touches one partition. Every region has a copy of all three tables.
      security: Store only hashes of passwords and refresh tokens, and answer a wrong password like an unknown address.
      cost: Password hashing takes most of the CPU, and only at the peak.
      rubric:
        - { area: api-and-data, point: "Separates signing in, renewing a token and signing out in the API." }
        - { area: api-and-data, point: "Stores sessions so that all of one user's can be found and ended together." }
        - { area: trade-offs, point: "Stores refresh tokens as hashes, or says how they're protected from theft." }
