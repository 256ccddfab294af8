questions:
  - id: who-goes-first
    kind: choice
    difficulty: beginner
    prompt: |
      An Avro event has a field `fax`, without a default. No consumer uses its value, but all of them have it in their schema. You want to remove it. Who gets the new schema first?
    options:
      - text: The producers, because they own the event.
        note: An old consumer then finds no fax and has no default for it, so the read fails.
      - text: Either side, because nobody uses the value.
        note: The read fails before any code gets to use a value.
      - text: Both sides in the same minute.
        note: Deployments overlap, and either side may be rolled back.
      - text: The consumers.
        right: true
        note: They ignore the fax that old producers still send.
    solution: |
      The new schema can read old data, but the old one can't read new data. The change is backward compatible only, so readers go first.
    references: ["Apache Avro specification: Schema Resolution"]
    checkedOn: "2026-12-25"

  - id: number-used-again
    kind: choice
    difficulty: intermediate
    prompt: |
      Last year, an engineer deleted `int64 discount_cents = 4` from a Protobuf message. Today, a colleague adds `int64 tip_cents = 4`. The new code reads binary messages from two years ago. What does it make of an order with a discount of 500?
    options:
      - text: It fails to parse the order, because the names differ.
        note: A binary message has no names in it.
      - text: It reads a tip of 0, and keeps the discount as an unknown field.
        note: That's what it would do if the tip had a new number.
      - text: It reads a tip of 500.
        right: true
        note: The number and the type match, and the parser has nothing else to go by.
    solution: |
      In Protobuf, the number is the field's identity. Mark the number of a deleted field as `reserved`, and the compiler refuses to use it again.
    references: ["Protocol Buffers: Proto Best Practices"]
    checkedOn: "2026-12-25"

  - id: erased-by-one-server
    kind: number
    difficulty: intermediate
    prompt: |
      Profiles have a new field. Of 10 servers, 2 still run the old release, which drops unknown fields and writes the whole profile back. 1,000 users have saved the new field. Then each of them changes something else three times, each time on a random server. How many users lose the field, on average?
    answer: 488
    unit: users
    tolerance: 0.05
    mistakes:
      - answer: "200"
        why: That counts only one change. A later write by a new server doesn't bring the field back.
      - answer: "600"
        why: That adds 20% three times, and so counts some users more than once.
    solution: |
      The field survives only if all three changes reach new servers: 0.8³ = 51.2%. So 488 users lose it. Start to write a new field only when every server preserves it, and so does the release that you would roll back to.
    references: ["flannel, issue 667: flannel stripping node taints"]

  - id: keeps-the-field
    kind: choice
    difficulty: intermediate
    prompt: |
      An old service loads a JSON document into a class, changes the address, and saves the whole document. That erases `phone`, which a newer service had added. Which changes to the old service keep the phone number? Choose all that do.
    options:
      - text: Send a patch that contains only the address.
        right: true
        note: The store leaves all other fields alone.
      - text: Save only if the document's version hasn't changed.
        note: It hasn't changed. The service read the latest version, and dropped the field itself.
      - text: Keep unknown fields in a map, and save them too.
        right: true
        note: The service doesn't have to understand a field to carry it along.
      - text: Tell the parser to ignore unknown fields, instead of failing.
        note: It already does. That's how the field gets lost.
    solution: |
      This looks like a lost update, but no two writes overlap. The field is lost between parsing and saving. Either don't write it at all, or write it back as it was.
    references: ["flannel, issue 667: flannel stripping node taints"]

  - id: every-step-passed
    kind: choice
    difficulty: advanced
    prompt: |
      A registry checks an Avro schema with `BACKWARD`. Version 2 added `country` with a default. Version 3 removed that default. A new consumer with version 3 reads the topic from its beginning, where the records have version 1. What happens?
    options:
      - text: It reads them, because the registry has accepted every version.
        note: The registry compared version 3 with version 2 only.
      - text: It reads them, and takes the default from version 2.
        note: Avro uses two schemas, the writer's and the reader's. Version 2 is neither.
      - text: It reads them, and leaves the country empty.
        note: Avro doesn't make up a value.
      - text: It fails on the first record.
        right: true
        note: The record has no country, and the reader has no default.
    solution: |
      Version 3 reads version 2, and version 2 reads version 1. It doesn't follow that 3 reads 1. `BACKWARD_TRANSITIVE` would have rejected version 3.
    references: ["Confluent documentation: Schema Evolution and Compatibility"]
    checkedOn: "2026-12-25"

  - id: dollars-to-cents
    kind: order
    difficulty: intermediate
    prompt: |
      An event has `amount`, in dollars, and you want `amount_cents` instead. Consumers must never have to handle both. The queue keeps events for four days, and consumers may reread any of them. Put the steps in order.
    items:
      - Add the new field to the schema, with a default.
      - Deploy producers that write both fields.
      - Wait until the events without the new field have expired.
      - Deploy consumers that read only the new field.
      - Deploy producers that no longer write the old field.
    solution: |
      At each step, every event in the queue has the field that the running consumers read. Before the last step, make sure that no consumer will be rolled back.
    references: ["Confluent documentation: Schema Evolution and Compatibility"]

  - id: new-status
    kind: short-answer
    difficulty: advanced
    prompt: |
      Your JSON API returns an order's `status`: `open`, `paid` or `shipped`. Apps that are two years old still call it, and they edit an order by sending all of it back. A colleague wants to add `refunded`, and says that adding is always safe. What do you answer?
    rubric:
      - Says that old apps may fail on a value that they don't know, or treat it as another one.
      - Sees that an old app may write a wrong status back.
      - Proposes a new field, or a response that depends on the app's version.
      - Gives future apps a rule for unknown values, or tests against the oldest app.
    solution: |
      This needs forward compatibility: the old code reads new data, and we can't upgrade it first. An old app may fail to parse the order, or fall back to `open`. If it then sends the order back, it reopens an order that we have refunded.

      I'd leave the three values alone, and add a field for the refund, after testing that the oldest app ignores unknown fields. The server must keep that field when an app leaves it out, and shouldn't take a status from an app at all. New apps get a rule for unknown values and send only what they change.
    references: ["Protocol Buffers: Proto Best Practices"]
