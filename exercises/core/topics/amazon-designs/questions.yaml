questions:
  - id: shopping-cart
    kind: design
    difficulty: intermediate
    prompt: |
      Design the shopping cart of a large online store.

      - 100 million carts, each about 2 kB. A cart is kept for 90 days after its last change
      - At the peak, shoppers view their carts 24,000 times a second and change them 6,000 times a second, each within 100 ms
      - An item that was added must never be lost, and a retry must not add it twice
      - A shopper may change the same cart from a phone and a laptop at once. A guest's cart joins the account's cart at sign-in
      - Adding to the cart keeps working when a server or an availability zone fails

      Checkout, prices and inventory belong to other teams.
    essential: [3, 4, 5]
    areas: { requirements: [1], estimation: [2], api-and-data: [4, 5, 6], architecture: [7], failures: [3], trade-offs: [8] }
    rubric:
      - Asks whether the cart reserves stock or fixes a price, and keeps both out of it.
      - Estimates 200 GB of carts, and concludes that the request rate and availability matter more than size.
      - Stores each change in more than one availability zone before confirming it.
      - Keeps concurrent changes from overwriting each other, with a row per item, a version check or a merge.
      - Makes a retry harmless, by setting the quantity or by sending an idempotency key.
      - Merges a guest's cart in a way that can be repeated after a crash.
      - Partitions by cart, so that every request touches one partition.
      - Weighs a single leader with a short failover against replicas that accept conflicting writes.
    levels:
      mid: Keeps carts in a replicated key-value store by cart ID, behind stateless servers, with a TTL.
      senior: Models a row per item so that devices rarely conflict, and makes every change safe to retry. Says what shoppers see during a failover.
      principal: Compares the sales lost in a few seconds of failover with the cost of owning merge logic, and adds multi-region writes only when that comparison calls for them.
    estimates:
      - { id: storage, ask: Storage for all carts without replicas, unit: GB, times: [100000000, 2000], over: [1000000000] }
      - { id: latency, ask: How long a request takes in your design, unit: ms, times: [100], within: [0.02, 1], note: "That's the limit." }
      - { id: in-flight, ask: Requests in flight at the peak, times: [30000, latency], over: [1000], note: "By Little's law: the rate, times how long each request takes." }
    turns:
      - prompt: "A sale brings five times the traffic, and every page now shows the number of items in the cart. What changes?"
        estimates:
          - { id: new-writes, ask: Changes a second during the sale, unit: /s, times: [6000, 5] }
        areas: { scaling: [1, 2], trade-offs: [3] }
        rubric:
          - Says that carts are independent, so more partitions and servers take the load.
          - Adds the capacity before the sale, because autoscaling lags behind a sudden peak.
          - Serves the item count from a cookie or a cache, and lets it be stale.
        solution: No cart is hot, so 30,000 changes a second only need more partitions. Provision and load-test them before the sale. The count on every page would multiply the reads, so return it with each change and keep it in a cookie. It may be stale on a second device until the shopper opens the cart.
        conditions: { load: 150000 }
      - prompt: "Adding to the cart now has to work while two regions can't reach each other. What happens to a cart that changes in both?"
        areas: { failures: [1], api-and-data: [2], trade-offs: [3] }
        rubric:
          - Accepts writes in both regions, and says that they can conflict.
          - Merges by item and records removals, so that a removed item doesn't return.
          - Says which change wins when an add and a removal are concurrent, and why.
        solution: Both regions accept writes and replicate asynchronously. Last writer wins on the whole cart would drop an item, and a plain union would restore removed ones. Give each add a unique tag, and let a removal name the tags that it has seen. In this add-wins set, a concurrent add survives. That's the cheaper error, because the shopper reviews the cart at checkout.
    solution: |
      **Questions that matter.** Does the cart reserve stock or fix a price? It does neither. The cart is a list of product IDs and quantities, and checkout validates it.

      **Numbers.** 100 million × 2 kB is 200 GB. There are 30,000 requests a second, and each names one cart. That fits a key-value store partitioned by cart ID, without a cache.

      **A row per item.** If the cart is one document, the phone and the laptop both read it, add an item and write it back. The second write erases the first item, which is a lost update. With the product ID as the sort key, the two writes touch different rows. Two changes to the same item are settled by a version check, and the losing device reloads.

      **Retries.** The client sends "set the quantity to 2" with the version that it saw and a request ID. The row keeps the last request ID, so a retry gets the same answer and changes nothing.

      **Sign-in.** For each item of the guest cart, write the larger of the two quantities into the account's cart. Then delete the guest cart. Taking the maximum is idempotent, so a merge that crashes halfway can run again. Adding the quantities isn't.

      **Expiry.** A header row holds the time of the last change. A background job deletes carts whose header is 90 days old. A TTL on each item would remove old items from a cart that is still in use.

      **How it fails.** Each partition has replicas in three zones, and confirms a write once two have it. When a leader fails, its carts can't change for a few seconds, and the client retries with backoff. If the price service is down, show the cart without prices.
    conditions:
      load: 30000
      requests:
        - { name: view, share: 4, does: reads, size: 2000, words: [GET, read] }
        - { name: change, share: 1, does: writes, size: 200, words: [POST, PUT, add, remove, update, write] }
      given: { users: "1,000,000 keys, hot key 0.01%" }
      goals: [p99 below 100 ms, errors below 1%, no accepted item lost, no item stored twice]
      failures:
        - { when: a store crashes }
        - { when: a zone is gone }
      responsibilities:
        - id: keep-carts
          does: keeps the carts durably
          otherwise: A crash loses items that shoppers have added.
          remedy: Store each change in a database that is replicated across zones before confirming it.
          area: failures
          operations: [view, change]
          by: [database]
          evident: [database]
          words: [cart, basket]
          doubts: [memory only, write behind]
        - id: concurrent-changes
          does: keeps two devices from overwriting each other's changes
          otherwise: The later write erases the item that the other device has just added.
          remedy: Store a row per item, check a version on each write, or merge concurrent versions.
          operations: [change]
          words: [conditional write, version, etag, per item, per line, item level, per sku, per product, sort key, crdt, or set, add wins, vector clock, sibling, append]
          doubts: [last write + whole, lww + whole, overwrit, blob, "read, then write"]
        - id: add-once
          does: recognizes a change that is sent twice
          otherwise: A retry after a timeout adds the item again.
          remedy: Send an idempotency key with each change, or set the quantity instead of incrementing it.
          area: failures
          operations: [change]
          words: [idempotency key, set quantity, set qty, absolute, op id, operation id, mutation id]
    design: |
      flowchart LR
        shoppers[Shoppers] --> lb[Load balancer] --> api[Cart service x18]
        api --> carts[("Key-value store with carts<br/>row per item, version check")]
        %% shoppers: timeout 2 s, 3 retries, backoff 1 s, retry budget
        %% shoppers: idempotency key
        %% carts: 16 partitions, 2 replicas
        %% carts: synchronous replication
    mistakes:
      - answer: Store the cart as one document, and write it back after each change.
        why: Two devices read the same version, and the second write erases the first device's item.
      - answer: Confirm a change once one server has it, and replicate in the background.
        why: The server dies before it has sent the change, and its successor has a cart without the item.
      - answer: Send "add one" as an increment, and retry it after a timeout.
        why: If only the answer was lost, the retry increments again, and the shopper orders two.
        design:
          changes: "- %% shoppers: idempotency key"
          misses: no item stored twice
          when: a zone is gone
      - answer: Reserve stock when an item enters the cart.
        why: Most carts are abandoned, so stock would be held for 90 days. Adding an item would also fail whenever inventory is down.
    followUps:
      - The price changes while the item is in the cart. What does the shopper see?
      - The shopper adds an item on the phone during checkout on the laptop. What is ordered, and what stays in the cart?
      - A bot creates a million guest carts an hour. What does that cost, and where do you stop it?
    references: ["DeCandia et al. 2007, Dynamo: Amazon's Highly Available Key-value Store, section 4.4"]
    checkedOn: "2026-12-26"
    interview:
      opening: Design the shopping cart for a store like Amazon.
      aliases: [Amazon cart, basket, add to cart]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, answer: "Shoppers view the cart, add and remove items, and change quantities. Checkout, prices and inventory belong to other teams." }
        - { id: users, about: [users], question: How many shoppers are there?, words: [how many shoppers, how many customers, how many carts], answer: "There are 100 million carts, including those of guests." }
        - { id: traffic, about: [traffic, peak], essential: true, question: How many requests are there at the peak?, answer: "At the peak, there are 24,000 views and 6,000 changes a second." }
        - { id: ratio, about: [ratio], question: What is the ratio of reads to writes?, answer: "A cart is viewed four times for each change." }
        - { id: size, about: [size, storage], question: How large is a cart?, words: [how many items, maximum items], answer: "A cart takes about 2 kB, and holds at most 100 different products." }
        - { id: retention, about: [retention], question: How long is a cart kept?, words: [abandoned], answer: "A cart is kept for 90 days after its last change." }
        - { id: latency, about: [latency], question: How fast does it have to be?, answer: "Views and changes should take less than 100 ms at p99." }
        - { id: availability, about: [availability, failure], essential: true, question: How available does it have to be?, answer: "Adding to the cart must survive the loss of a server or a zone. A few seconds of retries are acceptable." }
        - { id: durability, about: [durability], essential: true, question: May we lose an item?, answer: "An item that we have confirmed must never be lost." }
        - { id: devices, about: [clients], essential: true, question: Can two devices change a cart at once?, words: [concurrent, conflict, simultaneous, tabs, laptop], answer: "A shopper may change one cart from a phone and a laptop at once, and both changes must count." }
        - { id: consistency, about: [consistency], question: How soon does a change have to show?, answer: "Shoppers must see their own change at once. Another device sees it when it reloads the cart." }
        - { id: retries, about: [duplicates], question: What if a request is sent twice?, answer: "Apps retry after a timeout, and a retry must not add the item twice." }
        - { id: guests, about: [auth], essential: true, question: Can guests have a cart?, words: [guest, anonymous, merge, logged out], answer: "Guests have a cart, which joins the account's cart at sign-in." }
        - { id: stock, question: Does the cart reserve stock?, words: [inventory, reserve, hold, sold out], answer: "The cart reserves nothing. Checkout checks the stock." }
        - { id: prices, question: Is the price fixed when an item is added?, words: [price, discount, coupon], answer: "The cart shows the current price, which comes from the price service." }
        - { id: regions, about: [regions], question: Where are the shoppers?, answer: "Each marketplace runs in one region with three availability zones." }
        - { id: skew, about: [skew], question: Are some carts much busier than others?, answer: "No cart is busy, but during a promotion one product is in 30% of all requests." }
        - { id: saved, question: Are there wish lists or shared carts?, words: [wish list, save for later, share], answer: "Wish lists and shared carts are out of scope." }
        - { id: abuse, about: [abuse, security], question: Do we have to handle bots?, answer: "Bots create guest carts in bulk, and nobody may read another shopper's cart." }
      requirements: |
        - **Functional:** view a cart, set an item's quantity, remove an item, and merge a guest's cart. Out of scope: prices, stock and checkout.
        - **Non-functional:** 100 ms at p99, no lost or doubled item, and writes that survive the loss of a zone.
        - **What shapes the design:** every request names one cart, and two devices may write to it at once.
      estimation: |
        - Storage: 100 million × 2 kB = 200 GB, or 600 GB with three replicas.
        - Reads: 24,000 a second × 2 kB = 48 MB a second.
        - Writes: 6,000 a second. At 1,000 for each partition, that's at least six partitions.

        The load spreads evenly over carts, so the hard part is correctness under retries and failures.
      api: |
        ```text
        GET    /carts/{id}                                                       → 200 { items }
        PUT    /carts/{id}/items/{productId}  { quantity, version, requestId }   → 200 { version }, or 409
        DELETE /carts/{id}/items/{productId}                                     → 204
        POST   /carts/{id}/merge              { guestCartId }                    → 200 { items }
        ```

        `PUT` sets the quantity instead of incrementing it, so it's safe to retry.
      dataModel: |
        ```text
        cart_items(cart_id PK, product_id SK, quantity, version, last_request_id)
        carts(cart_id PK, customer_id, changed_at)
        ```

        One query on the partition key returns the cart. A change writes one item and touches the header.
      security: A guest's cart ID is a random token in a cookie. An account's cart is found through the session, never through an ID that the client may choose.
      cost: Requests cost more than storage. Create a guest's cart at the first add, so that visitors and crawlers cost nothing.
      partitioning:
        responsibility: keep-carts
        table: [cart, item, basket]
        operations: [view, change]
        keys:
          - { name: the cart, words: [cart, user, customer, session, shopper, owner, account], hottest: 0.0001 }
          - { name: the product, words: [product, sku, asin], hottest: 0.3 }
      rubric:
        - { area: api-and-data, point: "Defines endpoints that read the cart and change one item, instead of replacing the whole cart." }
        - { area: scaling, point: "Removes abandoned carts automatically." }

  - id: warehouse-orders
    kind: design
    difficulty: advanced
    prompt: |
      Design the system that takes orders for an online store and keeps track of its stock in 150 warehouses.

      - 40 million products, each stocked in five warehouses on average
      - At the peak, product pages check availability 18,000 times a second, and customers place 1,000 orders a second
      - Warehouses report 1,000 stock changes a second, such as deliveries and damaged items
      - Never confirm an order for a unit that another order has. The availability on a product page may be a minute old
      - Every confirmed order reaches a warehouse exactly once, even if that warehouse's systems are down for an hour

      Payment and delivery routes belong to other teams.
    essential: [3, 5, 6]
    areas: { requirements: [1], estimation: [2], api-and-data: [3, 8], architecture: [4], scaling: [7], failures: [5, 6], trade-offs: [9] }
    rubric:
      - Asks whether an order may be split across warehouses, or what happens if one item is missing.
      - Estimates 200 million stock rows and a few thousand writes a second.
      - Reserves stock with a conditional write on the row of one product in one warehouse.
      - Handles an order whose items are on several shards, with a saga or a distributed transaction.
      - Hands orders to warehouses through an outbox or a durable queue, so that an outage only delays them.
      - Deduplicates by order ID, both at checkout and at the warehouse.
      - Serves availability from a cache or a read model, and never confirms an order from it.
      - Applies warehouse reports as numbered changes that don't overwrite reservations.
      - Says what happens when the shelf has fewer units than the database.
    levels:
      mid: Keeps stock by product and warehouse, decrements it in a transaction, and queues orders for the warehouses.
      senior: Separates the stale availability from the exact reservation. Uses a saga with expiring reservations, an outbox, and deduplication at the warehouse.
      principal: Treats the database as an estimate of the shelves. Sets safety stock by the cost of a canceled order, and measures the drift with cycle counts.
    estimates:
      - { id: rows, ask: Stock rows, unit: million, times: [40, 5] }
      - { id: items, ask: Different products in an order, times: [3], within: [0.3, 2] }
      - { id: reservations, ask: Reservations a second at the peak, unit: /s, times: [1000, items] }
      - { id: backlog, ask: Orders that wait for an average warehouse after an hour's outage, times: [1000, 3600], over: [150], within: [0.7, 3] }
    turns:
      - prompt: "A game console goes on sale, and 5,000 customers a second order it. It's stocked in five warehouses. What happens?"
        estimates:
          - { id: per-row, ask: Reservations a second on each of its rows, unit: /s, times: [5000], over: [5] }
        areas: { scaling: [1, 2], failures: [3] }
        rubric:
          - Finds the hot rows, and compares their load with what one row can take.
          - Splits each row's units over several rows, or reserves in batches.
          - Protects other orders, and rejects requests early once the product is sold out.
        solution: A row that is locked for 2 ms takes 500 updates a second, and each of the five gets 1,000. Split each row's units into ten buckets, pick one at random, and try another if it's empty. Limit the concurrency for this product, so that its waiting transactions don't take all connections. Once it's sold out, a cached flag rejects the rest.
      - prompt: "A picker finds an empty shelf for an order that you confirmed yesterday. What does the system do?"
        areas: { failures: [1], architecture: [2], trade-offs: [3] }
        rubric:
          - Corrects the stock, so that no further order is promised from that shelf.
          - Reserves in another warehouse, and withdraws the first shipment so that only one ships.
          - Tells the customer if no unit is left, and uses safety stock to make that rare.
        solution: The warehouse rejects the shipment and reports the missing units. The order's saga releases that reservation, reserves elsewhere, and creates a shipment with a new ID. If no warehouse has the product, the customer gets a later date or a refund. For products whose counts are often wrong, stop selling a few units above zero.
    solution: |
      **Questions that matter.** May an order be split? Yes, but fewer parcels are cheaper. Is an order all or nothing? Yes.

      **Numbers.** 40 million × 5 is 200 million stock rows, or 20 GB at 100 bytes each. With three products in an order, there are 3,000 reservations and 1,000 warehouse reports a second. Availability checks are 90% of the requests.

      **Two views of the stock.** Product pages read a cache with a TTL of 30 seconds. Orders use only the stock table, which is sharded by product:

      ```sql
      UPDATE stock SET reserved = reserved + :n
      WHERE product_id = :p AND warehouse_id = :w AND on_hand - reserved >= :n;
      ```

      If no row changes, try the next warehouse. The same transaction inserts a reservation keyed by order and product, so a retry can't reserve twice.

      **Several products.** Their rows are on different shards, so the order is a saga. Store it as pending under the client's idempotency key, reserve each item, and mark it confirmed. If an item fails, release the others. A sweeper cancels orders that have been pending for minutes and then releases their reservations. Confirming and canceling are both conditional on the pending state, so only one succeeds.

      **The handoff.** The transaction that confirms the order also writes its shipments to an outbox. A relay moves them to a queue for each warehouse. Delivery is at least once, and the warehouse ignores a shipment ID that it knows. An hour's outage leaves about 24,000 orders in that one queue.

      **Reports.** A warehouse sends numbered changes, such as "3 damaged". They change `on_hand` and never `reserved`, and a repeated number is ignored. Shipping lowers both.

      **How it fails.** While a stock shard fails over, its products can't be ordered, but pages still load. Replication is synchronous, because a lost reservation would sell a unit twice.
    conditions:
      load: 20000
      requests:
        - { name: availability, share: 18, does: reads, words: [GET, availab, product page, browse, read] }
        - { name: order, share: 1, does: writes, words: [POST, checkout, place, reserv] }
        - { name: stock change, share: 1, does: writes, words: [adjust, deliveries, damage, receipt, restock, stock event, stock update, ingest, delta] }
      given: { users: "1,000,000 keys, hot key 0.5%" }
      goals: [p99 below 500 ms, errors below 1%, no accepted order lost, every stored write is published]
      failures:
        - { when: a store crashes }
        - { when: a queue is down }
      responsibilities:
        - id: keep-orders
          does: keeps the orders durably
          otherwise: A restart loses orders that were confirmed.
          remedy: Store each order in a replicated database before confirming it.
          area: failures
          operations: [order]
          by: [database]
          evident: [database]
          words: [order]
          doubts: [memory only]
        - id: reserve
          does: makes sure that two orders never get the same unit
          otherwise: Two customers both see the last unit, and both get a confirmation.
          remedy: Reserve with a conditional write on the stock row of one product in one warehouse.
          operations: [order]
          words: [conditional write]
          doubts: ["read, then write", last write, decrement + later, decrement + async]
        - id: hand-over
          does: keeps an order until its warehouse can take it
          otherwise: An order that is placed while the warehouse is down fails or is never shipped.
          remedy: Write shipments to an outbox with the order, and deliver them through a durable queue.
          area: failures
          by: [queue, database, server]
          evident: [queue]
          words: [change data capture, workflow, temporal, step functions]
          doubts: [fire and forget, best effort, dual write]
        - id: order-once
          does: recognizes an order that is sent twice
          otherwise: A retry reserves the units again, or the warehouse ships two parcels.
          remedy: Give each order an idempotency key, and let the warehouse deduplicate by shipment ID.
          area: failures
          words: [idempotency key]
    design: |
      flowchart LR
        customers[Customers] --> pages[Availability service x8] --> cache[(Availability cache x3)]
        pages --> stock[("Stock table<br/>conditional update")]
        customers --> api[Order service x4] --> stock
        api --> orders[("Order table<br/>with outbox")]
        orders --> shipments[[Shipment queue]] --> sender[Dispatch worker x12] --> warehouses[Warehouse systems]
        scanners[Warehouse scanners] --> intake[Stock service x3] --> stock
        %% scanners: users
        %% warehouses: outside service
        %% customers: idempotency key
        %% sender: 100 at a time, idempotency key
        %% stock: 4 partitions, 1 replica, synchronous replication, failover 10 s
        %% orders: 1 replica, synchronous replication, failover 10 s
        %% request "availability": customers -> pages -> cache, pages -> stock
        %% request "order": customers -> api -> stock, api -> orders -> shipments -> sender -> warehouses
        %% request "stock change": scanners -> intake -> stock
    mistakes:
      - answer: Check the cached availability, confirm the order, and decrement the stock afterward.
        why: Every customer who orders within the same minute sees the last unit, and each gets a confirmation.
      - answer: Commit the order, and then send it to the queue from the order service.
        why: That's a dual write. If the queue is down after the commit, the order exists and holds its stock, but no warehouse hears of it.
        design:
          changes: |
            - api --> orders[("Order table<br/>with outbox")]
            + api --> orders[(Order table)]
            - orders --> shipments[[Shipment queue]] --> sender[Dispatch worker x12] --> warehouses[Warehouse systems]
            + api --> shipments[[Shipment queue]] --> sender[Dispatch worker x12] --> warehouses[Warehouse systems]
            - %% request "order": customers -> api -> stock, api -> orders -> shipments -> sender -> warehouses
            + %% request "order": customers -> api -> stock, api -> orders, api -> shipments -> sender -> warehouses
          misses: every stored write is published
          when: a queue is down
      - answer: Let each warehouse overwrite the available count with what is on its shelves.
        why: The shelves still hold units that are reserved but not yet picked, so the report puts them on sale again.
    followUps:
      - A customer cancels while the picker is walking to the shelf. Who decides whether the parcel ships?
      - How do you choose among five warehouses that all have the product?
      - Can you sell units that are still on a truck to the warehouse?
    references: ["PostgreSQL documentation, Transaction Isolation: Read Committed"]
    checkedOn: "2026-12-26"
    interview:
      opening: We sell from many warehouses. Design the system that takes orders and tracks the inventory.
      aliases: [inventory management, order management, fulfillment, Amazon orders]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, answer: "It shows availability, takes orders, hands them to warehouses and tracks the stock. Payment and delivery routes are out of scope." }
        - { id: catalog, about: [size, storage], question: How many products and warehouses are there?, words: [how many products, how many warehouses, sku, catalog, fulfillment centers], answer: "There are 40 million products and 150 warehouses. A product is stocked in five on average." }
        - { id: users, about: [users], question: How many customers are there?, words: [how many customers], answer: "About 100 million customers order each year." }
        - { id: traffic, about: [traffic, peak], essential: true, question: How many orders are there at the peak?, answer: "At the peak, there are 1,000 orders, 1,000 stock changes and 18,000 availability checks a second." }
        - { id: ratio, about: [ratio], question: What is the ratio of reads to writes?, answer: "There are 18 availability checks for each order." }
        - { id: oversell, about: [consistency], essential: true, question: May we oversell?, words: [overselling, last unit, backorder], answer: "We never confirm an order for a unit that another order has. The availability on a product page may be a minute old." }
        - { id: items, question: How many items does an order have?, words: [how many items, line items, basket, partial, all or nothing], answer: "An order has three different products on average, and is confirmed as a whole or not at all." }
        - { id: split, essential: true, question: May an order be split across warehouses?, words: [split, several parcels, multiple shipments], answer: "An order may ship from several warehouses, but fewer parcels are cheaper." }
        - { id: sourcing, question: How is the warehouse chosen?, words: [nearest, closest, sourcing, allocation], answer: "A routing library ranks the warehouses for an address. Take the first that has the stock." }
        - { id: outage, about: [failure], essential: true, question: What if a warehouse is down?, words: [offline, unreachable], answer: "A warehouse's systems can be down for an hour, and its orders have to wait for it." }
        - { id: availability, about: [availability], question: How available does it have to be?, answer: "Ordering needs 99.99% availability, but we would rather reject an order than oversell." }
        - { id: latency, about: [latency], question: How fast does it have to be?, answer: "An order should be confirmed within 500 ms at p99, and reach its warehouse within minutes." }
        - { id: durability, about: [durability], question: May we lose an order?, answer: "A confirmed order must never be lost." }
        - { id: duplicates, about: [duplicates], essential: true, question: Can an order arrive twice?, answer: "Clients and warehouses both retry, and an order must ship only once." }
        - { id: reports, about: [ordering], question: How do warehouses report their stock?, words: [restock, damaged, scanner, adjustment, delta], answer: "Each warehouse sends numbered stock changes, which may be late or repeated." }
        - { id: drift, question: Do the counts match the shelves?, words: [shrinkage, theft, miscount, physical, reconcile], answer: "About one count in a thousand is wrong, and pickers report it when they notice." }
        - { id: cancel, question: Can an order be canceled?, words: [cancel, cancellation, returns], answer: "An order can be canceled until it's picked. Returns arrive as stock changes." }
        - { id: skew, about: [skew], question: Are some products much more popular than others?, answer: "The most popular product gets 0.5% of the requests, and the largest warehouse 5%." }
        - { id: regions, about: [regions], question: Where are the warehouses?, answer: "All warehouses are in one country, and the system runs in one region." }
        - { id: retention, about: [retention], question: How long are orders kept?, answer: "Orders and stock changes are kept for seven years." }
      requirements: |
        - **Functional:** check availability, place an order, hand it to warehouses, and apply their stock changes.
        - **Non-functional:** no overselling, no lost or doubled order, and ordering that continues while a warehouse is down.
        - **What shapes the design:** 90% of the requests may read stale data, and the reservation may not.
      estimation: |
        - Stock: 40 million × 5 = 200 million rows, or 20 GB at 100 bytes each.
        - Stock writes: 1,000 orders × 3 products + 1,000 reports = 4,000 a second.
        - An hour's outage of one warehouse: 1,000 × 3,600 ÷ 150 = 24,000 waiting orders.

        The data is small. A few shards give the writes headroom, and a cache takes the reads.
      api: |
        ```text
        GET  /products/{id}/availability?zip=                         → 200 { inStock }
        POST /orders  { items, address }, header Idempotency-Key      → 201 { orderId }, or 409 { missing }
        POST /warehouses/{id}/changes  { sequence, productId, delta } → 204
        ```
      dataModel: |
        ```text
        stock(product_id PK, warehouse_id SK, on_hand, reserved)
        reservations(product_id PK, order_id SK, warehouse_id, quantity)
        orders(order_id PK, customer_id, items, state, idempotency_key)
        outbox(order_id PK, shipment_id SK, warehouse_id, sent_at)
        ```

        A reservation shares a shard with its stock row, and the outbox with its order. Each step is one local transaction.
      security: Each warehouse authenticates with its own certificate, and may change only its own stock. Every change is logged for audits.
      cost: An extra parcel costs far more than an order's share of the servers, so the choice of warehouse matters most.
      rubric:
        - { area: api-and-data, point: "Keys the stock by product and warehouse, and separates units on hand from reserved units." }
        - { area: failures, point: "Releases the reservations of an order that crashed halfway." }

  - id: parcel-lockers
    kind: design
    difficulty: intermediate
    prompt: |
      Design a network of parcel lockers. A customer chooses a locker site at checkout, a courier puts the parcel into a compartment, and the customer opens it with a code.

      - 30,000 sites with 60 compartments each, in three sizes. A parcel stays for up to three days
      - At the peak, there are 2,000 searches a second for nearby sites with space, 200 reservations a second, and 300 drop-offs and pickups a second
      - A site must never be promised more parcels than it has room for
      - Sites have a cellular connection that can be down for hours. Customers must still get their parcels
      - The customer receives the code within a minute of the drop-off, if the site is online
    essential: [3, 5]
    areas: { estimation: [1], api-and-data: [2, 3], scaling: [4], failures: [5, 6], architecture: [7], trade-offs: [8] }
    rubric:
      - Estimates 1.8 million compartments and 500 writes a second, and concludes that one database is enough.
      - Reserves capacity by site, size and day, and picks the compartment only at the drop-off.
      - Reserves with a conditional write, so that two customers can't get the last slot.
      - Finds nearby sites with a geospatial index or an in-memory list, and lets their availability be stale.
      - Lets the site verify a code without a connection.
      - Stores events at the site, and uploads them with sequence numbers once it's online.
      - Frees capacity when an order is canceled or a parcel isn't picked up.
      - Protects codes against guessing, and makes each usable once.
    levels:
      mid: Models sites, compartments and reservations, reserves in a transaction, and sends a code after the drop-off.
      senior: Lets the cloud own the promises and the site own the doors. Makes pickup work offline, and synchronizes with numbered events.
      principal: Sees that compartments are the cost, not servers. Weighs utilization against broken promises, and plans staged firmware rollouts for devices that need a technician when they fail.
    estimates:
      - { id: compartments, ask: Compartments in all, times: [30000, 60] }
      - { id: stay, ask: How long a parcel occupies a compartment, unit: days, times: [3], within: [0.2, 1.4] }
      - { id: parcels, ask: Parcels a day that the network can take, times: [compartments], over: [stay] }
    turns:
      - prompt: "Sites are fully booked, but half of the compartments are empty, because most customers come on the first day. What do you do?"
        areas: { trade-offs: [1, 2], failures: [3] }
        rubric:
          - Releases the remaining days as soon as a parcel is picked up.
          - Says that overbooking by a forecast relaxes the guarantee, and asks the business to decide.
          - Has a plan for a courier who finds the site full.
        solution: Releasing unused days at the pickup is free, but only helps orders that arrive soon. To gain more, book against each site's expected pickups. That turns "never" into a rate, such as one parcel in a thousand, so the business has to agree. Those parcels go to a nearby site or come again the next day, and the customer is told.
      - prompt: "A carrier's outage ends, and 10,000 sites reconnect at once with six hours of events. What happens?"
        areas: { scaling: [1], failures: [2, 3] }
        rubric:
          - Spreads reconnects with jitter, and buffers the uploads in a queue.
          - Applies each site's events in order, and ignores those that it has seen.
          - Sends the delayed codes, and starts the three days only then.
        solution: Each site waits a random time of up to a minute, and uploads everything after its last acknowledged sequence number. A queue keeps that burst away from checkout. Events are applied in order for each site, and repeated numbers are ignored. Customers whose parcels arrived during the outage get their codes now, so their three days start now.
    solution: |
      **Questions that matter.** Is a particular compartment promised? No, only room for a parcel of that size. Must a site work offline? Yes, and that is the hard part.

      **Numbers.** 30,000 × 60 is 1.8 million compartments. At three days each, that's 600,000 parcels a day. One replicated SQL database takes 500 writes a second. The sites' coordinates fit into a few megabytes, so each search server keeps them in a geospatial index in memory.

      **The cloud owns the promises.** A row counts the bookings for one site, size and day. A reservation increments the rows from the delivery day through the last pickup day in one transaction, on the condition that each stays within capacity. Search results may be stale, because the reservation checks again.

      **The site owns the doors.** At the reservation, the cloud generates the code and sends the site the parcel's ID with a keyed hash of the code. That's usually a day before the courier comes, and the courier's scanner carries a signed copy for sites that missed it. The site picks a free compartment at the drop-off. At the pickup, it verifies the code locally and marks it as used.

      **Synchronization.** The site appends each event to a log on its disk, and uploads it with a sequence number until the cloud acknowledges it. A drop-off event triggers the message with the code. A pickup event releases the remaining days. After three days, the parcel goes on the courier's return list, and its room stays booked until it's removed.

      **How it fails.** An offline site still hands out parcels. The cloud misses its pickups, so it sees less room than there is, which is the safe error. If the database fails over, checkout offers home delivery for those seconds. Keep a spare compartment or two for broken doors and late returns.
    conditions:
      load: 2500
      requests:
        - { name: search, share: 20, does: reads, words: [GET, nearby, find, geo] }
        - { name: reserve, share: 2, does: writes, words: [reserv, checkout, book] }
        - { name: door event, share: 3, does: writes, words: [drop off, pickup, event, sync, mqtt, iot, kiosk, controller] }
      given: { users: hot key 0.1% }
      goals: ['p99 of "search" below 300 ms', errors below 1%, '"door event" done within 60 s', no accepted reservation lost]
      failures:
        - { when: a store crashes }
        - { when: an outside service is down, meanwhile: ['errors of "door event" below 1%'] }
      responsibilities:
        - id: keep-reservations
          does: keeps the reservations durably
          otherwise: A restart forgets which parcels a site has been promised.
          remedy: Store each reservation in a replicated database before confirming it.
          area: failures
          operations: [reserve]
          by: [database]
          evident: [database]
          words: [reserv, booking, capacity, slot]
          doubts: [memory only]
        - id: never-overbook
          does: makes sure that a site isn't promised more parcels than fit
          otherwise: Two customers both get the last slot, and a courier finds the site full.
          remedy: Count bookings by site, size and day, and increment the count only while it's below the capacity.
          operations: [reserve]
          # Not "conditional write", whose "lock" would find every locker.
          words: [conditional, condition expression, compare and set, compare and swap, cas, optimistic, for update, row lock, locking, skip locked, transact, txn, tx, acid, serializable, atomic, constraint, version check, single writer]
          doubts: ["read, then write"]
        - id: open-offline
          does: verifies a pickup code while the site is offline
          otherwise: Customers can't get their parcels until the connection is back.
          remedy: Store hashes of the valid codes at the site, or use signed codes that the site can verify.
          area: failures
          words: [offline, local, on device, on site, sqlite, signed code, signed token, hmac, totp, cached code, store and forward]
          doubts: [online only, always online, thin client]
    design: |
      flowchart LR
        customers[Customers] --> finder["Site search service x3<br/>geospatial index in memory"]
        customers --> booking[Reservation service x3] --> db[("Reservation table<br/>conditional update")]
        sites["Locker sites<br/>verify codes offline"] --> intake[Event service x3] --> db
        db --> outbox[[Notification queue]] --> notifier[Notification worker x6] --> sms[SMS provider]
        %% sites: users
        %% outbox: queue
        %% sites: idempotency key
        %% db: 1 replica, failover 10 s
        %% db: synchronous replication
        %% request "search": customers -> finder
        %% request "reserve": customers -> booking -> db
        %% request "door event": sites -> intake -> db -> outbox -> notifier -> sms
    mistakes:
      - answer: The site sends each code to the cloud, which tells it to open the door.
        why: Whenever the cellular connection is down, customers stand in front of their parcels and can't get them.
      - answer: Assign a compartment at checkout.
        why: The compartment stays empty for the days that the parcel is in transit, and one broken door breaks the promise.
      - answer: Replicate the reservations asynchronously, since there are so few.
        why: A failover forgets the latest reservations, and their slots are promised a second time.
        design:
          changes: "- %% db: synchronous replication"
          misses: no accepted reservation lost
          when: a store crashes
    followUps:
      - An order is canceled while its parcel is in an offline site. Can the customer still open the door?
      - The power fails between opening a door and recording it. What does the site do when it restarts?
      - How do you roll out firmware to 30,000 sites?
    references: ["Arithmetic: 30,000 × 60 ÷ 3 days = 600,000 parcels a day"]
    checkedOn: "2026-12-26"
    interview:
      opening: Customers want to pick up their parcels from lockers, like Amazon Locker. Design that system.
      aliases: [Amazon Locker, package lockers, pickup points]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, answer: "Customers find a site and reserve room, couriers drop parcels off, and customers pick them up with a code. Courier routes are out of scope." }
        - { id: sites, about: [storage], essential: true, question: How many sites and compartments are there?, words: [how many sites, how many compartments, how many lockers, locations], answer: "There are 30,000 sites with 60 compartments each." }
        - { id: sizes, about: [size], question: Do compartments have different sizes?, words: [dimensions, fit, small, medium], answer: "Compartments come in three sizes, and we know a parcel's size at checkout." }
        - { id: users, about: [users], question: How many customers are there?, words: [how many customers], answer: "About 10 million customers use a locker each month." }
        - { id: traffic, about: [traffic, peak, ratio], essential: true, question: How many requests are there at the peak?, answer: "At the peak, there are 2,000 searches, 200 reservations, and 300 drop-offs and pickups a second." }
        - { id: stay, about: [retention], essential: true, question: How long may a parcel stay?, words: [never picked up, unclaimed, uncollected], answer: "A parcel stays for up to three days, and then a courier takes it back." }
        - { id: overbooking, about: [consistency], essential: true, question: May we overbook a site?, words: [overbook, double booking, full], answer: "A site must never be promised more parcels than it has room for. Search results may be a minute old." }
        - { id: offline, about: [failure], essential: true, question: Are the sites always online?, words: [offline, connectivity, cellular, internet, network], answer: "A site's cellular connection can be down for hours, and customers must still get their parcels." }
        - { id: hardware, about: [clients], question: What hardware does a site have?, words: [keypad, scanner, controller, sensor, kiosk], answer: "A site has a small computer with a disk, a keypad, a barcode scanner and door sensors." }
        - { id: transit, question: How long after checkout does the parcel arrive?, words: [transit, delivery date, lead time, in advance], answer: "A parcel arrives one to five days after checkout, on a day that we know at checkout." }
        - { id: assignment, question: Is a particular compartment promised?, words: [specific, assign, which door], answer: "The customer chooses only the site. Any compartment that fits will do." }
        - { id: code, about: [security, abuse], question: What does the pickup code look like?, words: [pin, digits, guess, brute force, qr], answer: "A code has six digits and works once. Guessing codes must not pay off." }
        - { id: notification, question: How does the customer get the code?, words: [customer get the code, text message, notify, notification, sms, email], answer: "The code goes out by text message within a minute of the drop-off, if the site is online." }
        - { id: latency, about: [latency], question: How fast does it have to be?, answer: "A search should take less than 300 ms, and a door should open within two seconds." }
        - { id: availability, about: [availability], question: How available does it have to be?, answer: "Pickup must always work. If reservations are down briefly, checkout offers home delivery." }
        - { id: durability, about: [durability], question: May we lose a reservation?, answer: "Neither a confirmed reservation nor a door event may be lost." }
        - { id: duplicates, about: [duplicates, ordering], question: Can events arrive twice or late?, answer: "Sites resend events until they are acknowledged, and their clocks drift." }
        - { id: couriers, about: [auth], question: How do couriers identify themselves?, words: [courier, driver], answer: "Couriers carry a handheld scanner with a signed credential for the day." }
        - { id: regions, about: [regions], question: Where are the sites?, answer: "All sites are in one country." }
        - { id: returns, question: Can customers return parcels at a site?, words: [returns, send back], answer: "Customer returns are out of scope." }
      requirements: |
        - **Functional:** find sites with space, reserve, drop off, send the code, pick up, and take back unclaimed parcels.
        - **Non-functional:** no overbooking, pickup without a connection, and the code within a minute.
        - **What shapes the design:** the load is small, but the state is split between the cloud and 30,000 devices that go offline.
      estimation: |
        - Compartments: 30,000 × 60 = 1.8 million, or 600,000 parcels a day at three days each.
        - Writes: 200 + 300 = 500 a second at the peak.
        - Capacity rows: 30,000 sites × 3 sizes × 10 days ahead = 900,000.

        One database with a standby is enough.
      api: |
        ```text
        GET    /sites?lat=&lon=&size=&day=                    → 200 [{ siteId, distance }]
        PUT    /reservations/{parcelId}  { siteId, size, day } → 201, or 409 if the site is full
        DELETE /reservations/{parcelId}                        → 204
        POST   /sites/{id}/sync  { events, manifestVersion }   → 200 { acknowledged, manifestChanges }
        ```

        The parcel's ID makes a reservation idempotent. The site starts every sync, so it needs no public address.
      dataModel: |
        ```text
        sites(site_id PK, location)
        capacity(site_id PK, size, day, booked, total)
        reservations(parcel_id PK, site_id, size, day, state, encrypted_code)
        events(site_id PK, sequence SK, parcel_id, compartment, type)
        ```

        A reservation goes from reserved to delivered, and then to picked up or returned.
      security: With 60 valid codes in a million, one guess in 17,000 opens a door, so the keypad slows down after a few failures. Each site has its own certificate and hash key.
      cost: Compartments and rent cost far more than servers, so utilization is the metric to watch.
      rubric:
        - { area: api-and-data, point: "Models a reservation as a state machine, from reserved to picked up or returned." }
        - { area: requirements, point: "Asks whether the sites are always online." }

  - id: best-sellers
    kind: design
    difficulty: advanced
    prompt: |
      Design the best-seller lists of an online store: the top 100 products of each category, for the last hour and the last 24 hours.

      - 50 million products in 20,000 categories. A product counts in four categories on average
      - At the peak, the order system reports 10,000 sales a second, and shoppers view 30,000 lists a second
      - During a promotion, one product can have 20% of all sales
      - A sale shows in the lists within a minute, and a list loads within 100 ms
      - The order system may report a sale twice, but it must count only once
    essential: [3, 4, 6]
    areas: { requirements: [1], estimation: [2], architecture: [3], api-and-data: [4], scaling: [5], failures: [6, 7], trade-offs: [8] }
    rubric:
      - Asks whether the ranks must be exact, and whether the windows slide.
      - Estimates 40,000 category updates a second, and that all finished lists fit into memory.
      - Computes the lists ahead of time, so that a view is one lookup.
      - Counts in time buckets, and subtracts the buckets that leave the window.
      - Pre-aggregates or splits the key, so that one popular product doesn't overload a partition.
      - Deduplicates sales by their ID before counting them.
      - Keeps the sales in a log, and recovers the counts from a checkpoint and a replay.
      - Chooses between exact counts and a sketch, based on the memory that exact counts need.
    levels:
      mid: Sends sales through a queue, counts them by product, and serves cached lists.
      senior: Uses time buckets and two stages of aggregation, deduplicates, and shows with numbers that exact counts fit.
      principal: Asks what a minute of freshness is worth compared with an hourly query. Treats manipulation by sellers as the main risk, and keeps the raw sales so that the rules can change.
    estimates:
      - { id: updates, ask: Category updates a second without pre-aggregation, unit: /s, times: [10000, 4] }
      - { id: hot, ask: Sales a second of the most popular product, unit: /s, times: [10000, 0.2] }
      - { id: lists, ask: "Size of all lists, at 20 bytes an entry", unit: MB, times: [20000, 2, 100, 20], over: [1000000] }
    turns:
      - prompt: "Marketing also wants the most viewed products. That's 50 times as many events, and the counts may be approximate. What changes?"
        estimates:
          - { id: views, ask: Events a second, unit: /s, times: [10000, 50] }
        areas: { scaling: [1], trade-offs: [2, 3] }
        rubric:
          - Samples or aggregates views before they enter the log.
          - Drops the deduplication, which costs more than the error that it prevents.
          - Considers a count-min sketch with a heap, and names its error.
        solution: At 500,000 events a second, let the web servers count for a few seconds and send sums, and skip the deduplication. If the counters outgrow memory, keep a count-min sketch for each time bucket and a heap of candidates for each category. A sketch overestimates by a share of all events, so it ranks large categories well and small ones badly. Sales stay exact.
      - prompt: "A bug has counted canceled orders for the last six hours. How do you repair the lists?"
        areas: { failures: [1, 2], architecture: [3] }
        rubric:
          - Replays the retained sales with the corrected code, instead of patching counters.
          - Buckets by event time, so that the replay gives the same windows.
          - Builds the new lists beside the old ones, and switches once they have caught up.
        solution: Start a second job with the fix, 24 hours back in the log, writing to new keys. It buckets by the time of the sale, so replaying quickly doesn't distort the windows. At ten times the live rate, it catches up in under three hours. Compare a few lists, and switch the readers.
    solution: |
      **Questions that matter.** Must the ranks be exact? Yes, because sellers compare them with their own numbers. The windows slide.

      **Numbers.** 10,000 sales × 4 categories is 40,000 updates a second. The results are tiny: 20,000 categories × 2 windows × 100 entries × 20 bytes is 80 MB. About 5 million products sell on a given day, so exact counts take a few gigabytes, and we need no sketch.

      **Reads.** A view is one lookup of a finished list. A CDN keeps each list for 15 seconds.

      **Stage one: deduplicate and sum.** Sales enter a log that is partitioned by sale ID. Both copies of a sale reach the same worker, which drops the second. The popular product's 2,000 sales a second spread over all partitions. Every ten seconds, each worker emits one sum for each product and category.

      **Stage two: rank.** The sums are partitioned by category. For each product, the worker keeps a total for each window, and buckets by event time: minutes for the hour, and quarter hours for the day. When a bucket leaves the window, the worker subtracts it. It keeps all products, because number 101 moves up when another one falls. Every ten seconds, it picks the top 100 with a heap and overwrites the stored list.

      **Freshness.** Ten seconds in each stage and 15 in the CDN add up to 35, which leaves room for lag.

      **How it fails.** Workers checkpoint their state together with their offsets. After a crash, they restore both and replay, so no sale counts twice. Meanwhile, shoppers see an older list. Alert on the age of the lists, because a stalled pipeline returns no errors.
    conditions:
      load: 40000
      requests:
        - { name: view, share: 3, does: reads, size: 2000, words: [GET, shopper, read, list api, list service] }
        - { name: sale, share: 1, does: writes, size: 200, words: [order, purchase, event, ingest] }
      given: { users: hot key 20% }
      goals: ['p99 of "view" below 100 ms', errors below 1%, '"sale" done within 60 s', no accepted sale lost]
      failures:
        - { when: a server crashes }
      responsibilities:
        - id: keep-sales
          does: keeps the sales until they are counted
          otherwise: A crash loses counts, and nothing can rebuild them.
          remedy: Append the sales to a durable log, and checkpoint the counts with the offsets.
          area: failures
          operations: [sale]
          by: [queue, database, object store]
          evident: [queue]
          words: [sale, event, order]
          doubts: [memory only]
        - id: count-windows
          does: keeps the counts of both windows up to date within a minute
          otherwise: The lists are stale, or each view has to add up millions of sales.
          remedy: Count in time buckets with a stream processor, and subtract the buckets that leave the window.
          operations: [sale]
          words: [window, bucket, flink, stream process, kafka streams, spark streaming, aggregat, counting, counter, zincrby, rollup, druid, pinot, clickhouse]
          within: 60
        - id: serve-lists
          does: has the finished lists ready for shoppers
          otherwise: Each of 30,000 views a second sorts a whole category.
          remedy: Compute each list ahead of time, and serve it from a cache or a CDN.
          area: scaling
          operations: [view]
          by: [cache, cdn, database, object store]
          evident: [cache, cdn]
          words: [precomput, materializ, top k, top 100, sorted set, zset, snapshot, leaderboard]
          doubts: [group by + request, group by + view, order by + request]
        - id: count-once
          does: recognizes a sale that is reported twice
          otherwise: Every retry of the order system raises a product's rank.
          remedy: Deduplicate by the sale's ID before counting.
          area: failures
          words: [idempotency key, seen + id]
    design: |
      flowchart LR
        checkout[Order system] --> sales[[Kafka]] --> counter["Counting worker x6<br/>deduplicates by sale ID, time buckets"]
        counter --> ranker["Ranking worker x3<br/>sliding windows"] --> lists[(Table of top 100 lists)]
        shoppers[Shoppers] --> cdn[CDN] --> api[List service x4] --> lists
        %% checkout: users
        %% The log is partitioned by sale ID, so a popular product is no hot partition.
        %% sales: 12 partitions, no rate limit
        %% counter: 1 ms, CPU time 0.2 ms, 200 at a time
        %% Ten seconds of sales become one sum, and many sums become one list.
        %% counter -> ranker: for 10% of requests
        %% ranker: 1 ms, CPU time 0.2 ms
        %% lists: no row lock, 1 replica, synchronous replication
        %% request "view": shoppers -> cdn -> api -> lists
        %% request "sale": checkout -> sales -> counter -> ranker -> lists
    mistakes:
      - answer: Increment the product's row in a SQL database for each sale.
        why: The popular product's row gets 2,000 updates a second and takes about 500. The waiting updates hold all connections, so other requests fail too.
        design:
          changes: |
            flowchart LR
              checkout[Order system] --> intake[Sales service x12] --> counts[(PostgreSQL)]
              shoppers[Shoppers] --> cdn[CDN] --> api[List service x4] --> counts
              %% checkout: users
              %% counts: 8 partitions
              %% request "view": shoppers -> cdn -> api -> counts
              %% request "sale": checkout -> intake -> counts
          misses: errors below 1%
      - answer: Keep only the top 100 of each minute, and merge those lists.
        why: A product that is number 101 in every minute can lead the day, but it appears in none of the lists.
      - answer: Keep one counter for each product, and reset it every hour.
        why: That's a tumbling window. Just after the reset, a handful of sales decide the list.
    followUps:
      - A seller buys their own product a thousand times and cancels the next day. What do you count?
      - A product moves to another category. What happens to its sales?
      - Each product page should show its rank, even if that is 48,213. What does that cost?
    references: ["Apache Flink documentation, Windows"]
    checkedOn: "2026-12-26"
    interview:
      opening: We want to show the best-selling products of each category. How would you build that?
      aliases: [top K, heavy hitters, Amazon Best Sellers, sales rank, trending, leaderboard]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, answer: "It shows the best-selling products of each category. The lists are the same for every shopper." }
        - { id: k, question: How long is a list?, words: [how long list, top k, value of k, top 10, top 100, how many results], answer: "A list has the top 100 products." }
        - { id: windows, essential: true, question: Which time windows do we need?, words: [window, sliding, tumbling, period, range, all time], answer: "There are two sliding windows, the last hour and the last 24 hours. Their old end may be a few minutes off." }
        - { id: catalog, about: [storage], question: How many products and categories are there?, words: [how many products, how many categories, catalog, cardinality, distinct], answer: "There are 50 million products in 20,000 categories, and about 5 million sell on a given day." }
        - { id: categories, question: Can a product be in several categories?, words: [hierarchy, subcategory, parent, tree], answer: "A product counts in four categories on average, including the parent categories." }
        - { id: traffic, about: [traffic, peak, ratio], essential: true, question: How many sales and views are there?, answer: "At the peak, there are 10,000 sales and 30,000 list views a second." }
        - { id: users, about: [users], question: How many shoppers are there?, words: [how many shoppers], answer: "About 50 million shoppers see a list each day." }
        - { id: freshness, about: [consistency], essential: true, question: How fresh do the lists have to be?, words: [real time, refresh], answer: "A sale has to show in the lists within a minute." }
        - { id: exact, essential: true, question: May the counts be approximate?, words: [exact, accurate, accuracy, precise, sketch, estimate], answer: "Counts should be exact, because sellers compare the ranks with their own numbers." }
        - { id: latency, about: [latency], question: How fast does a list have to load?, answer: "A list should load within 100 ms at p99." }
        - { id: skew, about: [skew], essential: true, question: Are some products much more popular than others?, answer: "During a promotion, one product can have 20% of all sales." }
        - { id: duplicates, about: [duplicates], question: Can a sale be reported twice?, answer: "The order system may repeat a sale within an hour, under the same ID. It must count once." }
        - { id: late, about: [ordering], question: Can sales arrive late?, words: [delayed, event time, timestamp], answer: "Sales carry their time, and may arrive a few minutes late and out of order." }
        - { id: metric, question: Do we rank by units or by revenue?, words: [revenue, quantity, score, ties], answer: "We rank by units sold, and break ties by product ID." }
        - { id: cancellations, question: Do cancellations count?, words: [cancel, refund, returns], answer: "A cancellation arrives as a negative sale. Returns are ignored." }
        - { id: size, about: [size], question: How large is a sale?, answer: "A sale takes about 200 bytes." }
        - { id: availability, about: [availability, failure], question: What if the counting is down?, answer: "An old list is better than none, so views must work while the counting is down." }
        - { id: retention, about: [retention, durability], question: How long do we keep the sales?, answer: "Keep the sales for seven days, so that the lists can be recomputed." }
        - { id: regions, about: [regions], question: Are the lists global?, answer: "Each marketplace has its own lists. Design one." }
        - { id: abuse, about: [abuse], question: Do sellers manipulate the ranks?, answer: "Some sellers buy their own products. The fraud team flags those sales." }
      requirements: |
        - **Functional:** the top 100 for each category, over two sliding windows. Out of scope: arbitrary ranges and personalization.
        - **Non-functional:** views within 100 ms, sales visible within a minute, and each sale counted once.
        - **What shapes the design:** there are only 40,000 different answers, so compute them ahead of time.
      estimation: |
        - Updates: 10,000 × 4 = 40,000 a second. One product gets 2,000 sales a second.
        - Log: 10,000 × 200 bytes = 2 MB a second.
        - Totals: 5 million products × 4 categories × 50 bytes = 1 GB, plus their nonempty buckets.
        - Lists: 20,000 × 2 × 100 × 20 bytes = 80 MB.

        Exact counts fit into the memory of a few workers.
      api: |
        ```text
        GET /categories/{id}/best-sellers?window=1h|24h   → 200 { asOf, products: [{ rank, productId }] }
        event Sale { saleId, productId, units, soldAt }
        ```

        `asOf` shows how old a list is. A list is short enough to need no pagination.
      dataModel: |
        ```text
        lists(category_id PK, window SK, as_of, products)
        worker state: seen(sale_id), buckets(category_id, product_id, start, units)
        ```

        Writing a list replaces it whole, so a repeated write is harmless.
      security: Publish ranks without counts, because the counts reveal a seller's business.
      cost: The minute of freshness is what costs. An hourly query in the data warehouse would replace the whole stream job.
      rubric:
        - { area: api-and-data, point: "Keys the finished lists by category and window." }
        - { area: failures, point: "Keeps serving the last lists while the counting is down, and monitors their age." }

  - id: recommendations
    kind: design
    difficulty: advanced
    prompt: |
      Design the service behind "Recommended for you" on the pages of an online store. Data scientists supply the models, and you build the system around them.

      - 200 million customers and 50 million products
      - At the peak, pages ask for 20 recommendations 10,000 times a second, and shoppers produce 20,000 events a second, such as views and purchases
      - Recommendations arrive within 150 ms at p99. Scoring one product for one customer takes 0.02 ms of CPU time
      - What a shopper has just viewed affects the recommendations within a minute. Models are retrained daily
      - The page must show something useful even if personalization is down
    essential: [2, 3, 5]
    areas: { estimation: [1], architecture: [2, 3], api-and-data: [4], failures: [5], scaling: [6], requirements: [7], trade-offs: [8] }
    rubric:
      - Computes that scoring the whole catalog takes 1,000 seconds of CPU time for one request.
      - Narrows the catalog to some hundred candidates first, and ranks only those.
      - Separates daily training from a streaming path that records recent activity.
      - Filters out products that are out of stock or already bought at serving time.
      - Falls back to popular products after a timeout.
      - Splits the 150 ms into a budget for each step, and fetches features in batches.
      - Says what new customers and new products get.
      - Logs what was shown, and compares models with an A/B test.
    levels:
      mid: Precomputes recommendations in a batch job, stores them by customer or product, and serves them with a cache.
      senior: Derives candidate generation and ranking from the CPU budget, adds a streaming path for recent views, and degrades within a deadline.
      principal: Starts with similar products and no ranker, and lets experiments justify each further stage against its cost. Defines the contract with the data scientists, including rollback.
    estimates:
      - { id: all, ask: CPU time to score the whole catalog once, unit: s, times: [50000000, 0.02], over: [1000] }
      - { id: candidates, ask: Candidates that you score for a request, times: [500], within: [0.1, 10] }
      - { id: cores, ask: Cores that scoring keeps busy at the peak, times: [10000, candidates, 0.02], over: [1000], within: [0.7, 2.5] }
    turns:
      - prompt: "The new model is 3% better, and takes ten times the CPU time. Can you ship it?"
        estimates:
          - { id: new-cores, ask: Cores that it would keep busy, times: [cores, 10] }
        areas: { scaling: [1, 2], trade-offs: [3] }
        rubric:
          - Computes the new latency and the new fleet.
          - Lets the cheap model shortlist candidates for the expensive one, or scores in parallel.
          - Compares the cost with the revenue that an A/B test shows.
        solution: Scoring 500 candidates would take 100 ms and 1,000 cores, which breaks the latency budget. Let the old model pick the best 50, and the new one rank those. That takes 20 ms and 200 cores in all. Test this combination on a share of the customers, because an offline gain of 3% may not show in sales.
      - prompt: "Last night's training ran on broken data. Every request succeeds, but the recommendations are nonsense. How do you notice, and what do you do?"
        areas: { failures: [1, 2, 3] }
        rubric:
          - Monitors quality, such as the click-through rate by model version.
          - Validates a model before release, and gives it a small share of the traffic first.
          - Keeps the previous model and its index, and rolls both back together.
        solution: Errors and latency show nothing, so watch clicks and the fallback rate by version. Check the training data's volume and distribution, and send 1% of the traffic to a new model first. The model and its candidate lists are one immutable version, so a rollback changes one pointer. Yesterday's model is almost as good as today's.
    solution: |
      **Questions that matter.** What do we optimize? Purchases, measured by experiments. May we show something generic? Yes, and that makes failures cheap.

      **Numbers.** Scoring 50 million products takes 1,000 seconds of CPU time. Scoring 500 takes 10 ms, which is 100 cores at 10,000 requests a second. So a cheap step has to choose those 500.

      **Candidate generation.** A daily job computes the 100 most similar products for each product, from what customers bought together. That's 40 GB in a key-value store. A request reads the shopper's latest products and fetches their neighbors in one batch. An approximate nearest neighbor index over embeddings can be a second source.

      **Ranking.** The ranker scores the candidates in one call, with product features in its memory. Then the service removes what is out of stock or already bought, and returns 20. The budget is 15 ms for the activity, 20 for the candidates, 50 for the ranking and 15 for the filters.

      **Freshness without retraining.** Events go to a log. A stream job appends each view to the shopper's recent activity, so the next request starts from other products. The model is a day old, but its input is seconds old. The log also feeds the data lake for training, along with what we showed.

      **Cold start.** A new customer gets the category's best sellers until the first view. A new product borrows neighbors by its attributes.

      **How it fails.** Each call has a timeout and a circuit breaker. Without the ranker, return the candidates by similarity. Without the stores, return popular products from the service's memory. The page loads this section separately, and has a cached generic list of its own.
    conditions:
      load: 30000
      requests:
        - { name: recommend, share: 1, does: reads, size: 1000, words: [GET, recommend, recs, rank, candidate] }
        - { name: event, share: 2, does: writes, size: 300, words: [POST, click, view, purchase, track, ingest, collect] }
      given: { users: "1,000,000 keys, hot key 0.01%" }
      goals: ['p99 of "recommend" below 150 ms', errors below 1%, '"event" done within 60 s']
      failures:
        - { when: a server crashes }
      fleet: 200
      responsibilities:
        - id: candidates
          does: narrows 50 million products down to a few candidates
          otherwise: Scoring the whole catalog takes 1,000 seconds of CPU time for each request.
          remedy: Precompute similar products or build a nearest neighbor index, and score only some hundred candidates.
          area: scaling
          operations: [recommend]
          words: [candidate, retriev, ann, nearest neighbor, knn, vector, faiss, hnsw, similar, item to item, precomput, shortlist, recall]
          doubts: [score all, scores all, score every, scores every, full catalog, whole catalog, entire catalog]
        - id: recent-activity
          does: makes a shopper's latest views available within a minute
          otherwise: The recommendations ignore what the shopper is looking for right now.
          remedy: Stream events into a store of recent activity that each request reads.
          operations: [event]
          words: [recent, session, real time, realtime, online feature, online store, feature store, flink, stream process, streaming, last viewed]
          within: 60
        - id: fall-back
          does: supplies products when personalization is down
          otherwise: A failure of the ranker leaves a hole in the page, or holds the page up.
          remedy: After a timeout, return a cached list of popular products.
          area: failures
          words: [fallback, fall back, falls back, popular, best seller, bestseller, trending, default list, degrad, generic]
    design: |
      flowchart LR
        shoppers[Shoppers] --> api["Recommendation service x16<br/>falls back to popular products"]
        api --> activity[(DynamoDB with recent activity)]
        api --> similar[(DynamoDB with candidate lists)]
        api --> ranker[Ranking service x45]
        shoppers --> intake[Event service x8] --> events[[Kafka]] --> updater[Activity worker x16] --> activity
        events -.-> lake[(Data lake in S3)]
        trainer["Training job<br/>daily"] -.-> lake
        trainer -.-> similar
        %% Scoring 500 candidates takes 10 ms.
        %% ranker: 12 ms, CPU time 10 ms
        %% updater: 1 ms, CPU time 0.5 ms
        %% request "recommend": shoppers -> api -> activity, api -> similar, api -> ranker
        %% request "event": shoppers -> intake -> events -> updater -> activity
    mistakes:
      - answer: Score every product of the shopper's favorite categories on each request.
        why: Even 10,000 products take 200 ms of CPU time. That misses the latency goal however many servers share the requests.
        design:
          changes: |
            - api --> ranker[Ranking service x45]
            + api --> ranker[Ranking service x800]
            - %% Scoring 500 candidates takes 10 ms.
            - %% ranker: 12 ms, CPU time 10 ms
            + %% ranker: 200 ms, CPU time 200 ms
          misses: p99 of "recommend" below 150 ms
      - answer: Compute each customer's list every night, and only look it up.
        why: A shopper who looks at tents today sees yesterday's interests. Most of the 200 million lists are never read.
      - answer: Render the page only once the recommendations have arrived.
        why: An optional section then decides the latency and the availability of the whole store.
    followUps:
      - A feature is computed one way in training and another way in serving. How would you notice?
      - The model only learns from products that it has shown. How does a new product get a chance?
      - A customer deletes their browsing history. Where are its copies?
    references: ["Google for Developers, Recommendation systems overview"]
    checkedOn: "2026-12-26"
    interview:
      opening: Design the product recommendations for our online store.
      aliases: [recommender system, Amazon recommendations, personalization, customers also bought]
      facts:
        - { id: scope, about: [scope], question: What does it have to do?, answer: "It returns 20 recommended products for a shopper and a page, and collects the events that the models need. Ads are out of scope." }
        - { id: users, about: [users], question: How many customers are there?, words: [how many customers], answer: "There are 200 million customers, and 20 million visit on a given day." }
        - { id: catalog, about: [storage], essential: true, question: How many products are there?, words: [how many products, catalog, items], answer: "The catalog has 50 million products." }
        - { id: traffic, about: [traffic, peak, ratio], essential: true, question: How many requests are there at the peak?, answer: "At the peak, there are 10,000 requests for recommendations and 20,000 events a second." }
        - { id: latency, about: [latency], essential: true, question: How fast does it have to be?, answer: "Recommendations have to arrive within 150 ms at p99." }
        - { id: model, question: Do I have to design the model?, words: [design the model, which model, build the model, algorithm, machine learning, collaborative filtering, embeddings], answer: "Data scientists supply the models, both for similar products and for scoring." }
        - { id: scoring, about: [cost], essential: true, question: How expensive is scoring?, words: [inference, score, cpu, gpu], answer: "Scoring one product for one customer takes 0.02 ms of CPU time." }
        - { id: freshness, about: [consistency], essential: true, question: How soon does a view affect the recommendations?, words: [real time, session, recent], answer: "What a shopper has just viewed has to affect the recommendations within a minute." }
        - { id: training, question: How often are models retrained?, words: [retrain, training, batch], answer: "Models are retrained daily." }
        - { id: signals, question: Which events do we have?, words: [which events, event types, kinds of events, signals, clickstream, ratings, behavior], answer: "The events are views, clicks, cart changes and purchases." }
        - { id: size, about: [size], question: How large is an event?, answer: "An event takes about 300 bytes." }
        - { id: availability, about: [availability, failure], essential: true, question: What if personalization is down?, words: [fallback], answer: "The page must show something useful, and popular products will do." }
        - { id: durability, about: [durability, duplicates], question: May we lose an event?, answer: "Losing or repeating a few events is acceptable." }
        - { id: cold-start, about: [auth], question: What do new or anonymous shoppers see?, words: [cold start, new user, new product, no history], answer: "A third of the shoppers are anonymous or new, and have only their current session." }
        - { id: filters, question: Are there products that we must not recommend?, words: [out of stock, already bought, filter, exclude, business rules], answer: "Don't recommend products that are out of stock or that the customer has just bought." }
        - { id: success, about: [analytics], question: How do we measure success?, words: [conversion, experiment, a/b, click through, optimize], answer: "We measure purchases in A/B tests." }
        - { id: privacy, about: [privacy], question: Can customers delete their history?, answer: "Customers can delete their history or opt out, and serving must respect that at once." }
        - { id: retention, about: [retention], question: How long do we keep events?, answer: "Training uses the events of the last year." }
        - { id: regions, about: [regions], question: Where are the shoppers?, answer: "Each marketplace has its own catalog and region. Design one." }
      requirements: |
        - **Functional:** return 20 products for a shopper, and record events. Out of scope: the models themselves, and ads.
        - **Non-functional:** 150 ms at p99, recent views within a minute, and a useful answer during failures.
        - **What shapes the design:** there is time to score only some hundred products, and no answer has to be exact.
      estimation: |
        - The whole catalog: 50 million × 0.02 ms = 1,000 s for one request.
        - 500 candidates: 10 ms × 10,000 requests a second = 100 busy cores.
        - Events: 20,000 × 300 bytes = 6 MB a second.
        - Similar products: 50 million × 100 × 8 bytes = 40 GB.
      api: |
        ```text
        GET  /recommendations?page=&productId=&limit=20        → 200 { requestId, modelVersion, products }
        POST /events  [{ type, productId, requestId, time }]   → 202
        ```

        The session identifies the shopper. `requestId` ties a click to what was shown.
      dataModel: |
        ```text
        activity(shopper_id PK, time SK, product_id, type), with a TTL
        similar(product_id PK, model_version SK, neighbors)
        events in the data lake, partitioned by day
        ```

        Serving reads only by key. The service caches the neighbors of popular products.
      security: Browsing history is personal data, so a deletion has to reach the activity store and the lake. Filter bots out before training.
      cost: Ranking dominates, and grows with the number of candidates. That number is also the first thing to lower under load.
      rubric:
        - { area: api-and-data, point: "Stores recent activity by shopper and candidates by product or customer, so that serving reads by key." }
        - { area: failures, point: "Versions the models, so that a bad one can be rolled back." }
