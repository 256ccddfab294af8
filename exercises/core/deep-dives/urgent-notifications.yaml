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
    when: This is the default. Codes never wait for a campaign. Campaigns take somewhat longer, since they get only part of the quota.
    probes: [duration, scale-out, unsubscribe, prefetch, limiter-down, old-codes]

  - id: dispatcher
    name: Priority at the quota
    says: One dispatcher hands out the provider's quota. It serves waiting codes first, and gives campaigns whatever is left.
    when: Right when you need the whole quota. Every message passes through the dispatcher, and a shared queue after it would put codes behind campaigns again.
    probes: [prefetch, unsubscribe, old-codes, duration]

  - id: one-queue
    name: One durable queue
    says: All notifications go into a durable queue with many partitions, and the workers scale out with its depth.
    exposedBy: A sign-in code is queued right behind the campaign. When does it go out?
    unfit: More workers can't help, since the provider takes only 2,000 a second. A code waits up to {campaign / 120000} minutes behind the campaign.

  - id: two-queues
    name: Separate queues alone
    says: Codes and campaigns have their own queues and workers. Each sends as fast as it can, and backs off when it's throttled.
    exposedBy: The campaign's workers use the provider's whole quota. What happens to a code?
    unfit: The campaign's workers use up the provider's 2,000 a second, so it throttles the codes too.

probes:
  - id: duration
    ask: Say sign-in codes get {reserved} of the provider's 2,000 emails a second. How many minutes longer does a campaign of {campaign} take than with the whole quota?
    number: (campaign / (2000 - reserved) - campaign / 2000) / 60
    unit: minutes
    hint: Work out both durations.
    because: The campaign now sends {2000 - reserved} a second instead of 2,000, so it takes {answer} minutes longer.

  - id: scale-out
    ask: Suppose that each campaign worker limits its own rate. During a large campaign, the email provider throttles your sign-in codes anyway. What's the likeliest cause?
    right: Autoscaling has added more campaign workers.
    wrong:
      - text: The codes' queue has too few partitions for its load.
        note: Too few partitions would delay codes on your side, but wouldn't get them throttled.
      - text: The campaign's backlog slows down the shared broker.
        note: It's the provider that refuses the codes, not your broker.
      - text: The codes are sent without the email's priority header.
        note: The provider's quota counts all emails, whatever their headers.
    hint: What does the provider's quota count?
    because: Each new worker brings its own allowance, so together they use up the provider's quota. All campaign workers have to share one token bucket.

  - id: unsubscribe
    ask: A customer unsubscribes while their email is waiting in the queue. What keeps it from going out?
    right: The worker checks the customer's subscription again right before it sends the email.
    wrong:
      - text: The audience is filtered when it's queued.
        note: The customer was still subscribed when the email was queued.
      - text: An unsubscribe event joins the same queue.
        note: The unsubscribe event would wait behind the email that it should stop.
      - text: The email's idempotency key is rotated.
        note: That key only prevents duplicates, and changing it doesn't stop the email.
    hint: The email can wait for most of an hour.
    because: Only a check at the last moment sees that the customer unsubscribed while the email waited.

  - id: prefetch
    ask: Suppose a code reaches a worker that has already fetched {reserved} campaign emails. It sends ten at a time, in order, at 400 ms each. How many seconds does the code wait?
    number: reserved * 0.04
    unit: s
    hint: A worker's buffer is a queue too.
    because: The code waits {answer} seconds in the worker's own buffer. A code needs priority in every place where messages wait, not just in the queue.

  - id: limiter-down
    ask: A token bucket keeps campaigns from using the email quota that sign-in codes need. Its store is down. What do the workers do?
    right: Campaign workers fail closed and pause, while sign-in codes keep going out.
    wrong:
      - text: Both go on, without any limit.
        note: The campaign would then take the whole quota, and block the codes.
      - text: Both pause until the store is back.
        note: Then no codes go out, and customers can't sign in.
      - text: Campaigns use the codes' workers.
        note: Then sign-in codes wait behind the campaign's emails.
    hint: Which of the two can wait?
    because: A campaign can wait, so it's safe to stop it while you can't limit it. Codes don't use that bucket, so they keep going.

  - id: old-codes
    ask: The provider is back after 20 minutes. Sign-in codes are valid for five. What do you do with the waiting ones?
    right: Drop the expired ones, since they only delay the rest.
    wrong:
      - text: Send them all in order, since each one was accepted.
        note: Most of them have expired, and fresh codes would wait behind those.
      - text: Extend their validity, and send them all right away.
        note: Those users have given up by now, and a longer validity gives attackers more time.
    hint: What is a late code worth?
    because: An expired code is useless, and sending it delays a valid one. So give each message a deadline.

references:
  - title: "Azure Architecture Center: Priority Queue pattern, on separate queues and workers"
    url: https://learn.microsoft.com/en-us/azure/architecture/patterns/priority-queue
