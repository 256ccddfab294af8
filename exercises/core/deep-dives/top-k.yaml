title: Top K
topic: counting-at-scale
blanks:
  item: What is ranked, such as "product".
  event: What is counted, such as "sale".
  window: Over what time, such as "the last 24 hours".
  items: How many different ones occur in that time.
  events: How many events there are in that time.
  k: How long a list is.
defaults:
  buckets: 24
  shards: 16
vary:
  buckets: [48, 96, 288]
  shards: [8, 32]
opening: You need the top {k} {item}s of {window}, out of {items} different ones. How do you count the {event}s, and keep that list current?
hint: What do you keep up to date, and how does an old {event} leave the count?

approaches:
  - id: exact-stream
    name: Exact counts in a stream
    says: A stream job keeps an exact count for each {item} in time buckets, and regularly writes out the finished list.
    when: This is the default when the counts fit in memory across a few machines. It's exact and fresh, but it keeps a counter for each item in each time bucket.
    topic: stream-processing
    probes: [bucket-memory, merge-lists, heap-decay, event-time, older-list]

  - id: sketch
    name: A count-min sketch with a heap
    says: I count in a fixed-size probabilistic sketch, and keep a small heap of the {item}s with the highest estimates.
    when: Right when there are too many different items to count, and near ties don't have to be ranked correctly. Memory is fixed, and the error can be larger than a small count.
    probes: [sketch-error, sketch-direction, sketch-window, event-time, older-list]

  - id: batch
    name: Periodic batch jobs
    says: I store the raw {event}s. A scheduled job or an analytics query adds them up, and publishes the finished list.
    when: Right when the list doesn't have to be fresh. It's simple, exact and easy to rerun, but the list can be as old as the time between runs plus the time that a run takes.
    topic: stream-processing
    probes: [batch-age, batch-incremental, batch-publish, event-time, older-list]

  - id: sorted-set
    name: A sorted set
    says: Each {event} increments its {item}'s score in a sorted set in an in-memory store. A read takes the top of the set.
    when: Right for moderate rates and all-time or fixed-period rankings. One set lives on one node, and a sliding window takes extra work.
    needs: [cache, database]
    probes: [set-window, bucket-memory, merge-lists, event-time, older-list]

  - id: on-demand
    name: Counting on each request
    says: I index the {event}s by time, and run a GROUP BY with ORDER BY and LIMIT on a read replica for each request.
    exposedBy: How many rows does one such request add up?
    unfit: The index finds the {event}s of {window}, but that's about {events} rows to add up for each request.

probes:
  - id: bucket-memory
    ask: You keep {buckets} time buckets. Say a quarter of the {items} {item}s occur in any one bucket, and a counter takes 50 bytes. How many MB is that?
    number: items / 4 * buckets * 50 / 1000000
    unit: MB
    hint: A counter exists for each {item} in each bucket where it occurs.
    because: The counters take {answer} MB. Shorter buckets make the window's edge more exact, but cost more memory.

  - id: merge-lists
    ask: You spread the counting over {shards} shards. Each reports its own top {k}, and you merge those. When is the result exact?
    right: When each {item} is counted on exactly one shard.
    wrong:
      - text: When the {event}s are spread evenly, in round-robin order.
        note: An item's count is then split over all shards, so it can miss every shard's list and still have a top total.
      - text: When each shard reports twice as many as you need.
        note: Longer lists make a miss less likely, but not impossible.
      - text: When all shards report at the same watermark.
        note: The lists then cover the same time, but an item whose count is split over shards can still miss them all.
    hint: Can an overall winner miss every shard's list?
    because: Any {item} in the overall top {k} then has its whole count on one shard, so it's sure to be on that shard's list.

  - id: heap-decay
    ask: You keep a heap of the top {k} in a sliding window, and update it on each {event}. Then the oldest time bucket leaves the window. What goes wrong?
    right: Something outside the heap may now belong in it, but is never added.
    wrong:
      - text: Nothing, if I subtract the bucket from each entry and reorder the heap.
        note: Those entries' counts have dropped, so a {item} outside the heap may now beat them.
      - text: The heap grows without bound, as expired entries pile up.
        note: The heap has a fixed size, so it can't grow.
    hint: When does the heap look at a {item}?
    because: When the leaders' counts fall, another {item} can overtake them without a new {event}, and the heap never looks at it. Rebuild the list from all counts when the window slides.

  - id: sketch-error
    ask: The window has {events} {event}s. Your count-min sketch has 5 rows of 10,000 counters. In any one row, about how much do other {item}s add to a given {item}'s counter, on average?
    number: events / 10000
    hint: Each {event} raises one counter in every row.
    because: Each row spreads all {events} {event}s over 10,000 counters, which adds about {answer} to each. That overcount is the sketch's error, so you can't trust the order of two {item}s whose counts differ by less than that.

  - id: sketch-direction
    ask: Someone disputes a rank. What can you say about a count-min sketch's number for one {item}?
    right: It may be too high, since collisions only add.
    wrong:
      - text: It may be too low, but it's never too high.
        note: Other {item}s share its counters and add to them, so the number can be too high.
      - text: It may be off either way, and is right on average.
        note: Other {item}s that share its counters can only add to them, so it's never too low.
      - text: It's within a fixed percentage of the true count.
        note: The error comes from other {item}s that share its counters, so it can dwarf a small count.
    hint: What does a collision do to a counter?
    because: Other {item}s share its counters, and can only add to them. If ranks have to be exact, recount the top candidates.

  - id: sketch-window
    ask: How do you get old {event}s out of a count-min sketch, as the window slides?
    right: Keep a separate sketch for each time bucket.
    wrong:
      - text: Put a TTL as long as the window on each counter.
        note: One counter mixes old and new {event}s, so expiring it erases the new ones too.
      - text: Clear the counters of each {item} that drops out of the heap.
        note: Other items share those counters, so you'd erase their counts too.
    hint: Two sketches of the same shape can be added, cell by cell.
    because: You get the window's counts by adding up its buckets' sketches, and you drop the oldest sketch as the window slides.

  - id: batch-age
    ask: Say the job starts every 30 minutes, reads what has arrived by then, and takes 20 minutes. At worst, how many minutes pass before a {event} shows in the list?
    number: 30 + 20
    unit: minutes
    hint: Take a {event} that arrives just after a run has started.
    because: The {event} waits 30 minutes for the next run, and 20 for it to finish, which makes {answer}.

  - id: batch-incremental
    ask: Each run of the ranking job reads all of {window} again, which is too slow. What do you save between runs, so that the list stays exact?
    right: Save every {item}'s count for each time slice, as a partial aggregate.
    wrong:
      - text: The top {k} of each time slice, to be merged.
        note: Something that just misses the list in every slice can still win overall.
      - text: A HyperLogLog of the {item}s in each slice.
        note: That estimates how many different ones there are, not how often each occurs.
      - text: The last list, to be updated with the new {event}s.
        note: You have no counts for {item}s outside that list, so you can't tell when one should enter it.
    hint: What can be added up across slices without losing anything?
    because: Each run then counts only the newest slice, and adds the saved counts of the others, which gives exact totals.

  - id: batch-publish
    ask: The job crashes while it's writing its results. How do you keep readers from seeing half of them?
    right: Write the results as a new version, and then switch a pointer to that version.
    wrong:
      - text: Make the writes idempotent upserts, and run the job again.
        note: Until the second run ends, readers still see half of the results.
      - text: Clear the old results first, and then write the new ones in order.
        note: Readers then see an empty or partial list.
      - text: Hold a distributed lock for as long as the job is writing.
        note: If the job crashes, the lock expires, and readers see half of the results.
    hint: Readers should go from one complete result to the next.
    because: Readers see the old list until the new one is complete, because changing the pointer is atomic.

  - id: set-window
    ask: Each {item}'s score in a sorted set counts its {event}s of {window}. How does an old {event} leave the score?
    right: I keep a set for each time bucket, and sum or subtract whole buckets.
    wrong:
      - text: I put a TTL on each member, and renew it with each increment.
        note: A popular {item} keeps renewing its TTL, so its old {event}s never leave.
      - text: I regularly remove the members whose score is below the window's start time.
        note: The score counts {event}s, so it doesn't tell you when they happened.
      - text: I put a TTL on the whole set, as long as the window itself.
        note: The whole list would then vanish at once, and start over.
    hint: A score doesn't remember when it was earned.
    because: A single score can't tell old {event}s from new ones. With a set for each time bucket, you subtract the bucket that leaves the window.

  # Only for interviews that have stopped at it.
  - id: merge-size
    ask: Each of {shards} shards reports its top {k} for 20,000 lists, every ten seconds. How many entries a second does the merge receive?
    number: shards * k * 2000
    unit: /s
    hint: Count one round of reports first.
    because: That's {shards * k * 20000} entries every ten seconds, or {answer} a second. So spread a list over shards only if it's too large for one.

  - id: event-time
    ask: Counting stops for an hour, and then catches up. What keeps that hour from showing as one spike?
    right: Counting each {event} by the time when it happened.
    wrong:
      - text: Counting each {event} by the worker's synchronized clock.
        note: The worker's clock says when the {event} was processed, which is an hour late.
      - text: Deduplicating each {event} by its ID first.
        note: The delayed {event}s aren't duplicates, so all of them still count at once.
      - text: Adding workers to get through the backlog faster.
        note: Catching up faster would make the spike even sharper.
    hint: "Each {event} has two times: when it happened, and when it was processed."
    because: Each {event} then counts in the hour in which it happened, however late it's processed. That's called event time.

  - id: older-list
    ask: A slow worker publishes its list after a newer one is already out. How do you keep the list from going back in time?
    right: Use a conditional write that succeeds only if the list covers a later time than the stored one.
    wrong:
      - text: Write the whole list in one atomic step, so it's never mixed.
        note: The old list would then atomically replace the newer one.
      - text: Let the write that reaches the store last be the winner.
        note: The slow worker's old list arrives last, so it would win.
      - text: Have each of the workers take a lock while it's publishing.
        note: The slow worker gets the lock second, and still overwrites the newer list.
    hint: What does the store have to compare?
    because: The store compares the time that each list covers, and refuses an older one.

references:
  - title: "Redis documentation: Count-min sketch, on counts that drown in the sketch's error"
    url: https://redis.io/docs/latest/develop/data-types/probabilistic/count-min-sketch/
  - title: "Redis documentation: Top-K, on a sketch with a heap"
    url: https://redis.io/docs/latest/develop/data-types/probabilistic/top-k/
