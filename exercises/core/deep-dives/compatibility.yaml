title: Changing a format
topic: schema-evolution
blanks:
  field: What changes, such as "order number".
  clients: How many installed clients read it.
  oldShare: The percentage that still runs the old version after six months.
opening: The {field} has to change its format, and you can't update everything that reads it at once. Some readers you don't even know about. How do you roll that out?
hint: Which has to change first, the readers or the writers?

approaches:
  - id: expand-contract
    name: Expand and contract
    says: I add a new field beside the old one, fill both, move the readers over one by one, and remove the old field last.
    when: This is the default. Each step can be undone, but you keep both fields until the last reader has moved, and the old field may not be able to hold new values.
    topic: migrations
    probes: [stragglers, rollback-floor, safe-to-remove]

  - id: readers-first
    name: Readers first, then writers
    says: I first get readers to accept both formats, with a fallback for those I can't update. Then the writers switch, behind a flag.
    when: Right when you can reach nearly all readers. There's only one field, but once a value in the new format is stored, you can't roll the readers back.
    probes: [find-readers, rollback-floor, stragglers]

  - id: translate
    name: Versions, with translation at the edge
    says: I use the new format internally, and publish a new API version. An adapter keeps translating for callers of the old version.
    when: Right for clients that you don't control. Your own services handle only one format, but you maintain the adapter for years, and not every value can be translated.
    topic: api-design
    probes: [no-fit, stragglers, safe-to-remove]

  - id: flag-day
    name: A coordinated switch
    says: I announce a date well in advance, and all teams deploy the new format together in one coordinated release on that day.
    exposedBy: On that day, {oldShare}% of the clients still run the old version. What happens to them?
    unfit: You can't make users update their apps. If {oldShare}% of them still run the old version on that day, {clients * oldShare / 100} clients break.

probes:
  - id: stragglers
    ask: Six months after the release, {clients * oldShare / 100} clients still run the old version. Say that their number then halves every six months. How many are left two years after the release?
    number: clients * oldShare / 100 / 8
    hint: How often does it halve after the first six months?
    because: The number halves three more times in the next 18 months, to {answer}.

  - id: rollback-floor
    ask: Values that only fit the new format have been written for an hour. Then one service is rolled back for an unrelated bug, to a build that predates the new format. What happens?
    right: The old build fails when it reads the new-format values that are already stored.
    wrong:
      - text: It fails only until I turn off the flag for the new values.
        note: Turning off the flag stops new writes, but the last hour's values are still stored.
      - text: It works, if the schema registry checked backward compatibility.
        note: Backward compatibility means that new code reads old data. Here, old code has to read new data.
      - text: It works, with the earlier state restored by the rollback.
        note: The rollback restores the old code, but the new values stay in the database.
    hint: What doesn't a rollback take back?
    because: The rollback brings back old code, but the new values stay in the database, and that code can't read them.

  - id: safe-to-remove
    ask: You want to turn off the old format. What tells you that it's safe?
    right: Metrics for each caller show that the old format hasn't been used for a full business cycle.
    wrong:
      - text: A search of all repositories finds no more references to it.
        note: Partners, old builds and ad hoc reports aren't in your repositories.
      - text: The contract tests of all registered consumers pass without it.
        note: Those tests miss any consumer that never registered.
      - text: The deprecation date has passed, and every team has signed off on the removal.
        note: A team can only sign off on the uses that it knows about.
    hint: Think of a job that runs once a quarter.
    because: Only real traffic shows every caller that still uses the old format. A full cycle also catches jobs that run once a quarter.

  - id: find-readers
    ask: There's no list of what reads the {field}. Some readers are outside your code, and would mangle a new value without any error. What finds those?
    right: Send new-format test values through, and check them end to end.
    wrong:
      - text: Search all the code for the field's name, and review each use.
        note: The field gets renamed and copied along the way, often in systems that you can't search.
      - text: Change the type in the shared schema, and let the compilers find the rest.
        note: Compilers find code that uses the schema, but not a database column or an exported file.
      - text: Use distributed tracing to map the services that receive it.
        note: Tracing shows which services get the value, but not which ones mangle it.
    hint: What would make a silent truncation visible?
    because: A test value also passes through the readers that you don't know about. If it comes out changed, one of those readers mangled it.

  - id: no-fit
    ask: A new {field} doesn't fit the old format, and an old client asks for that record. What does your API's adapter return?
    right: It returns a stored alias that fits the old format, or a clear error that tells the user to update the app.
    wrong:
      - text: It keeps the low-order part of the value, which is unique enough.
        note: Two records can share those digits, so the client could end up opening the wrong one.
      - text: It hashes the value down to the old size, so no state is needed.
        note: Two values can get the same hash, and when the client sends one back, you can't tell which record it means.
      - text: It sends the new value anyway, and relies on the client to be a tolerant reader of it.
        note: A tolerant reader skips unknown fields. This is a known field with a value that doesn't fit.
    hint: The client will send that value back to you.
    because: The client will send that value back later, and a stored alias lets you find the real record. An error is safe too, while a shortened value could lead to another record.

references:
  - title: "Google API Improvement Proposal 180: Backwards compatibility"
    url: https://google.aip.dev/180
