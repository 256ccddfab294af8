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
    because: It takes {answer} minutes longer, which is the price of prompt codes.

  - id: scale-out
    ask: Each campaign worker limits its own rate. During a large campaign, codes get throttled anyway. What's the likeliest cause?
    right: Autoscaling has added more campaign workers.
    wrong:
      - text: The codes' queue has too few partitions for its load.
        note: That would delay them on your side.
      - text: The campaign's backlog slows down the shared broker.
        note: It's the provider that refuses them.
      - text: The codes are sent without the email's priority header.
        note: A quota ignores that header.
    hint: What does the provider count?
    because: The quota is global, so campaign workers have to share one token bucket.

  - id: unsubscribe
    ask: A customer unsubscribes while their email is waiting in the queue. What keeps it from going out?
    right: The worker checks right before it sends.
    wrong:
      - text: The audience is filtered when it's queued.
        note: They were still subscribed then.
      - text: An unsubscribe event joins the same queue.
        note: It's behind the email.
      - text: The email's idempotency key is rotated.
        note: That makes it look new.
    hint: The email can wait for most of an hour.
    because: Check preferences at the last moment, and hold marketing back if you can't.

  - id: prefetch
    ask: Suppose a code reaches a worker that has already fetched {reserved} campaign emails. It sends ten at a time, in order, at 400 ms each. How many seconds does the code wait?
    number: reserved * 0.04
    unit: s
    hint: A worker's buffer is a queue too.
    because: It waits {answer} seconds. Priority has to hold at every place where messages wait.

  - id: limiter-down
    ask: The store with the campaigns' token bucket is down. What do the workers do?
    right: Campaigns pause, and codes go on.
    wrong:
      - text: Both go on, without any limit.
        note: The campaign takes the whole quota.
      - text: Both pause until the store is back.
        note: Then customers can't sign in.
      - text: Campaigns use the codes' workers.
        note: Then codes wait behind them.
    hint: Which of the two can wait?
    because: Fail closed for work that can wait, and keep the limiter off the urgent path.

  - id: old-codes
    ask: The provider is back after 20 minutes. Codes are valid for five. What do you do with the waiting ones?
    right: Drop the expired ones, since they only delay the rest.
    wrong:
      - text: Send them all in order, since each one was accepted.
        note: Fresh codes wait behind useless ones.
      - text: Extend their validity, and send them all right away.
        note: Those users have left, and you've weakened the codes.
      - text: Move them to the campaign queue, to go out later.
        note: They're no more useful then.
    hint: What is a late code worth?
    because: Give each message a deadline. During the outage, offer another channel.
