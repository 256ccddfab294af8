deepDives:
  - dive: data-residency
    defining: true
    skip: [latency, home-down, guesses, once]

  - dive: contention
    opening: An attacker sends many guesses for one account's code at the same instant, to different servers. How do you make sure that {rule}?
    with:
      record: account
      writes: code checks
      rule: no more than ten wrong codes are ever checked
      hotRate: 500
    skip: [unknown-outcome, plain-transaction]

  - dive: multi-region
    retired: true
    opening: A customer from India logs in while in the US, {rttMs} ms away from their data. Where are the password and the code checked, and what happens when a region is cut off?
    with:
      record: customer record
      rttMs: 250
      writes: 700
    unfit:
      one-primary: That copies every customer's data abroad, and the law says that it has to stay in their home region.
      multi-leader: That stores customers' data abroad, which the law forbids. And a one-time code would work once in each region.
      consensus: A majority of regions would store each customer's data, and the law says that it has to stay in their home region.
