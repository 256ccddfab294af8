deepDives:
  - dive: compatibility
    defining: true
    with:
      field: order number
      clients: 5000000
      oldShare: 20
    vary:
      oldShare: [12, 30, 40]

  - dive: live-migration
    opening: You have to get {rows} order numbers into a 64-bit column, while the shop keeps taking orders. How do you get the old and new columns to agree, and then cut over?
    with:
      old: the old column
      new: the new column
      rows: 1900000000
      copyRate: 6000
      writes: 50
    estimates:
      copyRate: pace
    unfit:
      in-slices: The order number is the primary key, and a table can't use the old column as its key for some rows and the new one for the rest.
    skip: [log-retention, backfill-time]
