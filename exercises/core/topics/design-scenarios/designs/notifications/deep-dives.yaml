deepDives:
  - dive: urgent-notifications
    defining: true
    skip: [duration]

  - dive: side-effects
    opening: You hand a notification to the provider, and the call times out. Or your worker crashes in the middle of it. What do you do about sending it twice, and about not sending it at all?
    with:
      provider: provider
      action: notification
      rate: 350
    skip: [which-key]

  - dive: backpressure
    retired: true
    opening: Marketing hands you 5 million emails within {burstSeconds} seconds, and the provider takes {capacity} a second. What happens to the rest, and how does a sign-in code still arrive within ten seconds?
    with:
      work: campaign emails
      bottleneck: the provider
      arrivals: 50000
      capacity: 2000
      burstSeconds: 100
      urgent: sign-in codes
