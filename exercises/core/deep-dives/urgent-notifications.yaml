title: Codes behind a campaign
topic: messaging
defaults:
  reserved: 500
  campaign: 5000000
vary:
  reserved: [800, 1000]
  campaign: [3000000, 8000000]
opening: Marketing sends {campaign} emails at once, and the provider takes 2,000 a second. How does a sign-in code still arrive within ten seconds?
hint: Follow a code to the provider. What does it share with the campaign on the way?

approaches:
  - id: lanes
    name: Separate queues and quota
    says: Codes and campaigns have their own queues and workers, and I limit campaigns to less than the provider's quota.
    when: The default. Codes never wait for a campaign, which takes somewhat longer.
    probes: [duration, scale-out, unsubscribe, prefetch, limiter-down, old-codes]

  - id: dispatcher
    name: Priority at the quota
    says: One dispatcher hands out the provider's quota. It serves waiting codes first, and gives campaigns whatever is left.
    when: Right when you need the whole quota. The dispatcher is on every message's path, and what follows it must not queue.
    probes: [prefetch, unsubscribe, old-codes, duration]

  - id: one-queue
    name: One durable queue
    says: All notifications go into a durable queue with many partitions, and the workers scale out with its depth.
    unfit: The provider is the limit. A code waits up to {campaign / 120000} minutes behind the campaign.

  - id: two-queues
    name: Separate queues alone
    says: Codes and campaigns have their own queues and workers. Each sends as fast as it can, and backs off when it's throttled.
    unfit: The campaign uses up the quota that both share, so the provider throttles the codes too.

probes:
  - id: duration
    ask: Say urgent mail gets {reserved} of the 2,000 emails a second. How many minutes longer does the campaign of {campaign} take than with the whole quota?
    number: (campaign / (2000 - reserved) - campaign / 2000) / 60
    unit: minutes
    hint: Work out both durations.
    because: The campaign takes {answer} minutes longer. That's the price of keeping quota free for the codes.

  - id: scale-out
    ask: Each campaign worker limits its own rate. During a large campaign, codes get throttled anyway. What's the likeliest cause?
    right: Autoscaling has added more campaign workers.
    wrong:
      - text: The codes' queue has too few partitions for its load.
        note: Too few partitions would delay codes on your side, but wouldn't get them throttled.
      - text: The campaign's backlog slows down the shared broker.
        note: It's the provider that refuses the codes, not your broker.
      - text: The codes are sent without the email's priority header.
        note: The provider's quota counts all emails, whatever their headers.
    hint: Does the provider count each worker's emails, or all of them together?
    because: Each new worker brings its own allowance, so together they use up the provider's quota. All campaign workers have to share one token bucket.

  - id: unsubscribe
    ask: A customer unsubscribes while their email is waiting in the queue. What keeps it from going out?
    right: The worker checks right before it sends.
    wrong:
      - text: The audience is filtered when it's queued.
        note: The customer was still subscribed when the email was queued.
      - text: An unsubscribe event joins the same queue.
        note: The unsubscribe event would wait behind the email that it should stop.
      - text: The email's idempotency key is rotated.
        note: A new key only makes the email look like a new one.
    hint: The email can wait for most of an hour.
    because: Only a check at the last moment sees a change that was made while the email waited. If you can't check, hold marketing emails back.

  - id: prefetch
    ask: Suppose a code reaches a worker that has already fetched {reserved} campaign emails. It sends ten at a time, in order, at 400 ms each. How many seconds does the code wait?
    number: reserved * 0.04
    unit: s
    hint: A worker's buffer is a queue too.
    because: The code waits {answer} seconds in the worker's own buffer. It needs priority in every place where messages wait, not just in the queue.

  - id: limiter-down
    ask: The store with the campaigns' token bucket is down. What do the workers do?
    right: Campaigns pause, and codes go on.
    wrong:
      - text: Both go on, without any limit.
        note: The campaign would then take the whole quota, and block the codes.
      - text: Both pause until the store is back.
        note: Then customers can't sign in.
      - text: Campaigns use the codes' workers.
        note: Then codes wait behind them.
    hint: Which of the two can wait?
    because: A campaign can wait, so it's safe to stop it while you can't limit it. Codes don't use that bucket, so they keep going.

  - id: old-codes
    ask: The provider is back after 20 minutes. Codes are valid for five. What do you do with the waiting ones?
    right: Drop the expired ones, since they only delay the rest.
    wrong:
      - text: Send them all in order, since each one was accepted.
        note: Fresh codes wait behind useless ones.
      - text: Extend their validity, and send them all right away.
        note: Those users have left, and you've weakened the codes.
      - text: Move them to the campaign queue, to go out later.
        note: The codes have expired, so sending them later helps no one.
    hint: What is a late code worth?
    because: An expired code is useless, and sending it delays a valid one. Give each message a deadline, and offer another channel during an outage.

references:
  - title: "Azure Architecture Center: Priority Queue pattern, on separate queues and workers"
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/priority-queue
