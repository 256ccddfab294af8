- because: The rules allow a restart to skip 2,000 ms.
  changes: |
    RESERVATION = 1_000 → RESERVATION = 2 * 1_000

- because: The clock is far beyond both numbers.
  changes: |
    constructor: store.get<number>(KEY) ?? 0 → store.get<number>(KEY) ?? 1
