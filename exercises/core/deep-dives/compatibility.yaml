title: Changing a format
topic: schema-evolution
blanks:
  field: What changes, such as "order number".
  clients: How many installed clients read it.
  oldShare: The percentage that still runs the old version after six months.
opening: The {field} has to change its format, and you can't update everything that reads it at once. Some readers you don't even know about. How do you roll that out?
hint: For a while, old and new code run side by side. Which has to change first, the readers or the writers?

approaches:
  - id: expand-contract
    name: Expand and contract
    says: I add a new field beside the old one, fill both, move the readers over one by one, and remove the old field last.
    when: The default. Each step can be undone, but both fields live for as long as the slowest reader, and the old one may not be able to hold new values.
    topic: migrations
    probes: [stragglers, rollback-floor, safe-to-remove]

  - id: readers-first
    name: Readers first, then writers
    says: I first get readers to accept both formats, with a fallback for those I can't update. Then the writers switch, behind a flag.
    when: Right when you can reach nearly all readers. There's only one field, but the first new value is a point of no return.
    probes: [find-readers, rollback-floor, stragglers]

  - id: translate
    name: Versions, with translation at the edge
    says: I use the new format inside, and publish a new API version. An adapter keeps translating for callers of the old one.
    when: Right for clients that you don't control. The inside stays clean, but you maintain the adapter for years, and not every value can be translated.
    topic: api-design
    probes: [no-fit, stragglers, safe-to-remove]

  - id: flag-day
    name: A coordinated switch
    says: I announce a date well in advance, and all teams deploy the new format together in one coordinated release on that day.
    unfit: You don't deploy the installed clients. Six months on, {clients * oldShare / 100} of them still run the old version, and they all break on that day.

probes:
  - id: stragglers
    ask: Of {clients} installed clients, {oldShare}% still run the old version after six months. Say that their number then halves every six months. How many are left two years after the release?
    number: clients * oldShare / 100 / 8
    hint: How often does it halve after the first six months?
    because: The number halves three more times, to {answer}. Waiting never gets you to zero, so you need a minimum version or a lasting fallback.

  - id: rollback-floor
    ask: Values that only fit the new format have been written for an hour. Then one service is rolled back for an unrelated bug, to a build that predates the new format. What happens?
    right: It fails on the values that are already stored.
    wrong:
      - text: It fails only until I turn off the flag for the new values.
        note: The flag stops new values, but the last hour's are still stored.
      - text: It works, if the schema registry checked backward compatibility.
        note: Backward compatibility means that new code reads old data. Here, old code has to read new data.
      - text: It works, with the earlier state restored by the rollback.
        note: The rollback restores the old code, but the new values stay in the database.
    hint: A rollback takes back code. What doesn't it take back?
    because: Once new values are stored, you can't roll back to a build that can't read them. So run the new readers for a long time before the writers switch.

  - id: safe-to-remove
    ask: You want to turn off the old format. What tells you that it's safe?
    right: Its measured use, by caller, has been zero for a full business cycle.
    wrong:
      - text: A search of all repositories finds no more references to it.
        note: Partners, old builds and ad hoc reports aren't in your repositories.
      - text: The contract tests of all registered consumers pass without it.
        note: Those tests miss any consumer that never registered.
      - text: The deprecation date has passed, and every team has signed off on the removal.
        note: A team can only sign off on the uses that it knows about.
    hint: Think of a job that runs once a quarter.
    because: Only real traffic shows who still uses the old format. Turning it off briefly, with notice, reveals the remaining users while you can still undo it.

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
    hint: Some readers truncate silently. What would make that visible?
    because: A test value travels every path, including those that you don't know about. Start in a test system, and compare what comes out with what went in.

  - id: no-fit
    ask: A new value can't be expressed in the old format, and an old client asks for that record. What does the adapter do?
    right: It hands out a stored alias that fits, or a clear error that asks for an update.
    wrong:
      - text: It keeps the low-order part of the value, which is unique enough.
        note: The shortened value may open another record.
      - text: It hashes the value down to the old size, so no state is needed.
        note: Hashes collide, and you can't get the value back from one.
      - text: It sends the new value anyway, and relies on the client to be a tolerant reader of it.
        note: A tolerant reader skips unknown fields. This is a known field with a value that doesn't fit.
    hint: The client will send that value back to you.
    because: The client will send the value back, so you have to be able to map it to the real one, or else fail clearly.

references:
  - title: "Google API Improvement Proposal 180: Backwards compatibility"
    url: https://google.aip.dev/180
