challenges:
  - { id: offline, kind: dive, defining: true, title: A pickup at a site without a connection, subject: Replication, dive: offline-pickup }

  - id: last-slot
    kind: race
    title: Two customers want the last slot
    subject: Races
    settles:
      reservations:
        opening: Suppose a customer has a compartment for ten minutes while they check out, and never finishes. How does it become free again?
      duplicates:
        approaches:
          - id: same-transaction
            statements: [transaction, insert]
            recap: You record a reservation's ID in the transaction that takes the slot. Say you treat the pickup reports that a site sends again after hours offline in the same way.
        opening: A site was offline for hours, and uploads thousands of drop-offs and pickups, some of them for the second time. What do you store about each, so that the counts come out right?
    tables: { ask: Which box keeps the slots that are reserved? }
    words: { reserve: [reservation, booking, checkout, customer], tables: [reservation, slot] }
    sameAs: { reserve: reserve a slot }
    points: [3]
    hint: Which single statement decides who gets the slot? And what happens when the winner's app sends its request again?
    fix: In one transaction, insert the reservation under its request ID, and take the slot with an update that checks the allotment. A retry finds its own row.
    drills:
      reserve: [isolation/saleor-oversells, idempotency/retry-finds-its-own-seat]
    cost: Reservations for one site, size and day take turns on one row. You also store an ID for each, and wait for a standby before you confirm.

  - id: texts-down
    kind: incident
    title: Text messages stop during the morning deliveries
    subject: Durable messaging
    dive: duplicates
    situation: Sites report {parcels} drop-offs a second when the provider that delivers your pickup codes goes down for {outage} s. You have to keep accepting the reports, and every customer still needs their code within a minute.
    numbers: { parcels: [150, 250], outage: [20, 30] }
    seconds: 90
    boxes:
      - { id: provider, ask: Which box is the provider that delivers the code?, by: [outside service], needs: { what: a service that sends text messages, by: [outside service], words: [sns] }, words: [sms, twilio, text, push, email], takes: { seconds: 0.2 }, allows: { fallback: { what: a second provider, by: [outside service], words: [provider, backup, secondary, pagerduty, opsgenie, vonage, sinch, sns] } } }
    traffic:
      - { name: report a drop-off, does: writes, rate: parcels, reaches: [provider], words: [locker, kiosk, event, courier], goals: { errors: 0.01, done: 60, kept: true } }
    incident: { box: provider, fault: down, seconds: outage }
    harms:
      report a drop-off:
        errors: { name: Drop-offs that are accepted, harm: "While text messages are down, too many drop-offs are rejected." }
        done: { name: Time until the code is sent, harm: "When text messages go down, customers wait over a minute for their pickup code." }
        kept: { name: Pickup codes lost, harm: "When text messages go down, some customers never get their pickup code." }
    hint: After you've answered the site, what remembers that this customer hasn't been told yet?
    fix: Record the notification in the drop-off's transaction, and let a worker send it from a durable queue until the provider accepts it. For a long outage, switch to a second provider.
    practice: { topic: messaging, question: publish-inside-the-transaction }
    cost: A retry can send the same code twice. An outage no longer shows up as errors, so you have to alert on the age of the oldest unsent message.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            sites[Locker clients] --> api[Event service] -- timeout 2 s, circuit breaker --> sms[Twilio]
      alternative:
        drawing: |
          flowchart LR
            sites[Locker clients] --> api[Event service] --> db[(MySQL with outbox)]
            sender[Notification worker] --> db & sms[Twilio]

  - { id: reconnect, kind: dive, title: A site comes back after hours, subject: Idempotency, dive: duplicates }
