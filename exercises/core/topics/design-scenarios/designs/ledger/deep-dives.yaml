deepDives:
  - dive: contention
    defining: true
    opening: Two transfers from the same account arrive at the same instant, on different servers. The balance covers only one of them. How do you make sure that {rule}?
    with:
      record: account
      writes: transfers
      rule: the balance never goes below zero
      hotRate: 500
      lockMs: 5
    skip: [unknown-outcome, deadlock, plain-transaction]

  - dive: duplicates
    with:
      request: transfer
      sender: app
      effect: the money moves only once
      rate: 230
    estimates:
      rate: average
    unfit:
      stream-state: The transfer takes effect only at the consumer's next checkpoint, and customers have to see their new balance at once.
    skip: [late-repeat, concurrent-retry]

  - dive: hot-writes
    opening: Every transfer pays a fee into the company's own account, {hotRate} times a second at the peak. Say one row takes {keyLimit} updates a second. What do you do?
    with:
      key: fee account
      writes: fees
      hotRate: 1200
      keyLimit: 200
    estimates:
      hotRate: peak
    unfit:
      combine: A transfer then commits while its fee is only in a server's memory. If that server crashes, the customer has paid a fee that no account received.
