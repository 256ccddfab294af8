title: Assigning couriers
topic: search-and-location
defaults:
  prepMinutes: 15
  rate: 500
vary:
  prepMinutes: [18, 24]
  rate: [300, 800]
opening: An order will be ready in {prepMinutes} minutes, and couriers move all the time. How do you find one, and make sure that the order gets exactly one?
hint: Slightly old locations are fine for finding nearby couriers. Is old data also fine for assigning one?

approaches:
  - id: offer
    name: One offer at a time
    says: I find nearby couriers in an in-memory grid, and reserve the best one and the order with a conditional write that expires.
    when: The default. It's simple and quick, but a greedy choice can take the courier that another order needed.
    probes: [late-tap, lead-time, stale-grid, idle, nearest]

  - id: batch
    name: Matching in batches
    says: Every few seconds, I match a city's orders to nearby couriers together, and reserve each pair with a conditional write.
    when: Right in dense areas, where it cuts total travel. It adds a short wait, and depends on predictions.
    probes: [idle, late-tap, stale-grid, lead-time, nearest]

  - id: index-flag
    name: Trusting the location index
    says: I take the nearest courier that the location index shows as free, assign the order, and then mark them as busy there.
    unfit: Two dispatchers both see that courier as free, and both assign an order.

probes:
  - id: late-tap
    ask: Ana's offer expires, and you offer the order to Ben. Then Ana's acceptance arrives. What does its write have to check?
    right: That the order still carries her offer's ID.
    wrong:
      - text: That the order is still in the offered state.
        note: The order is in the offered state, but now the offer is Ben's.
      - text: That she tapped in time, by her phone's clock.
        note: Even if she tapped in time, Ben may be accepting the order right now.
      - text: That she has no other delivery yet.
        note: Ana is free, but that doesn't stop Ben from getting the same order.
    hint: How does the write tell Ana's expired offer from Ben's current one?
    because: Ben's offer has a new ID, so Ana's late acceptance fails its condition. The offer's ID works like a fencing token.

  - id: lead-time
    ask: The food takes {prepMinutes} minutes, and the drive to the restaurant 7. It takes four offers of 30 seconds to find a courier. How many minutes after the cooking starts do you begin?
    number: prepMinutes - 9
    unit: minutes
    hint: Work backward from the pickup.
    because: You start after {answer} minutes. If you start earlier, the courier waits for the food, and if later, the food gets cold.

  - id: stale-grid
    ask: The server with a city's courier locations crashes. Phones report every five seconds. How do you recover?
    right: Start empty and wait for new reports.
    wrong:
      - text: Replay the day's reports from a durable log.
        note: All but the last five seconds of that log are out of date.
      - text: Cancel the city's open offers, and assign again.
        note: The offers are stored in the database, so the crash didn't affect them.
      - text: Restore last minute's snapshot before serving.
        note: Every phone will have reported again before that snapshot has loaded.
    hint: How long does it take until every phone has reported again?
    because: Within five seconds, the phones have replaced everything that was lost. So locations can live in memory, and only assignments need to be durable.

  - id: idle
    ask: Suppose you assign at once, at {rate} orders a second. The food takes {prepMinutes} minutes, and the drive to the restaurant 7. How many couriers are standing around at any time?
    number: rate * (prepMinutes - 7) * 60
    hint: Multiply the rate by the wait.
    because: About {answer} couriers are waiting at restaurants. So when you dispatch a courier matters as much as which one you pick.

  - id: nearest
    ask: The nearest courier is often across a river. Routing calls are expensive. What do you do?
    right: Shortlist by distance, and rank those by travel time.
    wrong:
      - text: Use smaller cells, so that distances are more precise.
        note: A more precise straight line still crosses the river.
      - text: Search only within the restaurant's own cell.
        note: Cells don't follow rivers, and you'd miss close neighbors.
      - text: Compute travel times whenever a courier reports.
        note: That's 300,000 reports a second, times each restaurant.
    hint: Use the cheap measure to limit the costly one.
    because: Straight-line distance is cheap, so use it to find a few candidates. Then pay for routing calls only for those.

references:
  - title: "Redis documentation: GEOADD, on searching a cell and its eight neighbors"
    url: https://redis.io/docs/latest/commands/geoadd/
  - title: "PostgreSQL documentation: Transaction Isolation, on conditional updates at read committed"
    url: https://www.postgresql.org/docs/15/transaction-iso.html
