deepDives:
  - dive: compatibility
    defining: true
    about: [find-readers, old-clients, switch]
    with:
      field: order number
      clients: 5000000
      oldShare: 20
    vary:
      oldShare: [12, 30, 40]

  - dive: live-migration
    about: [widen-online]
    opening: You have to get {rows} order numbers into a 64-bit column, while the shop keeps taking orders. How do you get the old and the new to agree, and then switch?
    with:
      old: the old column
      new: the new column
      rows: 1900000000
      copyRate: 5000
      writes: 50
    estimates:
      copyRate: pace
    unfit:
      in-slices: A primary key can't be one column for some rows and another for the rest. All 40 services would have to route each query.
