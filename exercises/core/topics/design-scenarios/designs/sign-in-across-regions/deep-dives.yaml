deepDives:
  - dive: token-revocation
    defining: true
    skip: [refreshes]

  - dive: multi-region
    opening: Let's look at the store behind the sessions. Your regions are up to {rttMs} ms apart. Which of them accept a write to a session, and what does it wait for?
    with:
      record: session
      rttMs: 240
      writes: 2000
    unfit:
      home-region: If a session lives only in its home region, losing that region signs all of its users out, and they have to stay signed in.

  - dive: cache-invalidation
    retired: true
    opening: Servers check a token or a cached session without asking anyone. Then a user clicks "Sign me out everywhere", which has to work within {staleSeconds} seconds. How do you make sure of that?
    with:
      value: session
      change: sign-out
      staleSeconds: 60
      copies: 15000000
