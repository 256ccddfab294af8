deepDives:
  - dive: side-effects
    defining: true
    with:
      provider: payment provider
      action: charge
      rate: 300
    unfit:
      at-least-once: If the first call got through, calling again charges the customer twice.
    skip: [which-key, catch-up]

  - dive: slow-dependency
    defining: true
    skip: [timed-out]
    estimates:
      slots: slow

  - dive: duplicates
    opening: After ten seconds without an answer, a customer presses Pay again. The first request may still be running. How do you make sure that there's only one order?
    with:
      request: order
      sender: browser
      effect: there's only one order
      rate: 100
    skip: [concurrent-retry, who-makes-key]

  - dive: backpressure
    retired: true
    opening: The provider slows to 20 seconds a call for ten minutes. Even with all 2,000 of your request slots, that's {capacity} payments a second, and {arrivals} arrive. What happens to the rest, and how do you keep the shop up?
    with:
      work: payments
      bottleneck: the provider
      arrivals: 300
      capacity: 100
      burstSeconds: 600
      urgent: product pages
