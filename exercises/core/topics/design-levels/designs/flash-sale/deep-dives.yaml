deepDives:
  - dive: flash-stock
    defining: true
    skip: [rows, retry, sell-out]

  - dive: reservations
    opening: Two buyers want the last console at the same instant. One gets five minutes to pay, and may never do so. How do you hold the console, and how does it go back on sale?
    with:
      item: console
      holder: buyer
      step: payment
      holdSeconds: 300
      holdRate: 100
    unfit:
      cache-hold: The cache can forget a hold while its buyer pays. The final check then tells a customer who has paid that the console is sold out.
    skip: [late-confirm, sweeper-race, own-hold]

  - dive: backpressure
    opening: In the first minute, {arrivals} orders a second arrive. Say your database can take {capacity} a second. What happens to the rest, and how do you keep the rest of the shop selling?
    with:
      work: console orders
      bottleneck: the database
      arrivals: 8300
      capacity: 2000
      urgent: orders for other products

  - dive: hot-writes
    retired: true
    opening: Each second, {hotRate} buyers try to reserve a console, and the stock is one number. A row can change {keyLimit} times a second. What do you do?
    with:
      key: product
      writes: reservations
      hotRate: 8300
    estimates:
      hotRate: attempts
    unfit:
      combine: Until it writes its update, each server sells consoles without seeing what the others have sold, so you oversell.
      append: The total lags behind the new rows, so you keep confirming reservations after the last console is gone.
