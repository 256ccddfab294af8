title: Assigning couriers
topic: search-and-location
defaults:
  prepMinutes: 15
  rate: 500
vary:
  prepMinutes: [18, 24]
  rate: [300, 800]
opening: An order will be ready in {prepMinutes} minutes, and couriers move all the time. How do you find one, and make sure that the order gets exactly one?
hint: Slightly old data is fine for finding couriers. Is it fine for assigning one?

approaches:
  - id: offer
    name: One offer at a time
    says: I find nearby couriers in an in-memory grid, and reserve both the best courier and the order with a conditional write. That reservation expires.
    when: This is the default. It's simple and quick, but a greedy choice can take the courier that another order needed.
    probes: [late-tap, lead-time, stale-grid, idle, nearest]

  - id: batch
    name: Matching in batches
    says: Every few seconds, I match a city's orders to nearby couriers together, and reserve each pair with a conditional write.
    when: Right in dense areas, where it cuts total travel. It adds a short wait, and depends on predicted cooking and travel times.
    probes: [idle, late-tap, stale-grid, lead-time, nearest]

  - id: index-flag
    name: Trusting the location index
    says: I take the nearest courier that the location index shows as free, assign the order, and then mark the courier as busy in that index.
    exposedBy: Two orders look at the index at the same moment. Which courier does each get?
    unfit: Two orders can both find that courier free before either marks them as busy, so the courier gets both.

probes:
  - id: late-tap
    ask: You offer an order to courier Ana. Her offer expires, and you offer the order to Ben. Then Ana's acceptance arrives. What does the write for her acceptance have to check?
    right: It's conditional on the order's current offer ID still being the one that Ana was sent.
    wrong:
      - text: That the order is still in the offered state.
        note: That check passes, because the order is now offered to Ben. Ana would take it from him.
      - text: That she tapped in time, by her phone's clock.
        note: Even if she tapped in time, Ben may be accepting the order right now.
      - text: That she has no other delivery yet.
        note: Ana is free, but that doesn't stop Ben from getting the same order.
    hint: How does the write tell Ana's offer from Ben's?
    because: Ben's offer has a new ID, so Ana's late acceptance fails that check, and only Ben can get the order.

  - id: lead-time
    ask: The food takes {prepMinutes} minutes, and the drive to the restaurant 7. It takes four offers of 30 seconds to find a courier. How many minutes into the cooking do you start looking?
    number: prepMinutes - 9
    unit: minutes
    hint: Work backward from the pickup.
    because: The offers take 2 minutes and the drive 7, so you start 9 minutes before the food is ready, at minute {answer}.

  - id: stale-grid
    ask: The server with a city's courier locations crashes. Phones report every five seconds. How do you recover?
    right: Start a new server with an empty index, and let the phones' next reports refill it.
    wrong:
      - text: Replay the day's reports from a durable log.
        note: Only each phone's latest report matters, so you'd replay a whole day for its last five seconds.
      - text: Cancel the city's open offers, and assign again.
        note: That server held only locations. The offers to couriers are in the database, and are still valid.
      - text: Restore last minute's snapshot before serving.
        note: Every phone will have reported again before that snapshot has loaded.
    hint: How soon will every phone report again?
    because: Within five seconds, the phones have reported again, and replaced everything that was lost.

  - id: idle
    ask: You send a courier as soon as an order is placed, at {rate} orders a second. The food takes {prepMinutes} minutes, and the drive to the restaurant 7. How many couriers are waiting at any time?
    number: rate * (prepMinutes - 7) * 60
    hint: Multiply the rate by the wait.
    because: Each courier waits {prepMinutes - 7} minutes for the food, and {rate * 60} arrive each minute, so about {answer} are waiting.

  - id: nearest
    ask: The nearest courier on your grid is often across a river. Asking a routing service for travel times is expensive. What do you do?
    right: Shortlist a few couriers by straight-line distance, and rank only those by travel time.
    wrong:
      - text: Use smaller cells, so that distances are more precise.
        note: A more precise straight line still crosses the river.
      - text: Search only within the restaurant's own cell.
        note: A river can run through a cell too, and you'd miss close couriers just outside it.
      - text: Compute travel times whenever a courier reports.
        note: Couriers report every few seconds, and each report would cost a routing call for every nearby restaurant.
    hint: Use the cheap measure to limit the costly one.
    because: Straight-line distance is cheap, so use it to find a few candidates. Then pay for routing calls only for those.

references:
  - title: "Redis documentation: GEOADD, on searching a cell and its eight neighbors"
    url: https://redis.io/docs/latest/commands/geoadd/
  - title: "PostgreSQL documentation: Transaction Isolation, on conditional updates at read committed"
    url: https://www.postgresql.org/docs/15/transaction-iso.html
