challenges:
  - id: campaign
    kind: load
    defining: true
    title: Sign-in codes during a campaign
    subject: Overload
    settles:
      urgent-notifications:
        approaches:
          - id: lanes
            mechanisms: { rate-limit: [] }
            recap: You limit the campaign to {rate-limit} emails a second, which leaves the rest of the quota for codes.
          - id: dispatcher
            mechanisms: { priority: [] }
            recap: You serve waiting codes first, and the campaign gets what's left.
          - id: lanes
            queued: { campaign: [] }
            recap: The campaign waits in a queue, and its workers are too few to use up the quota.
        opening: Now three campaigns run at once, on workers that scale by themselves. What keeps them all from using up the provider's quota?
    replaces: [urgent-first]
    dive: urgent-notifications
    situation: Marketing starts a campaign of 5 million emails, and hands you {campaign} a second. Meanwhile, {codes} customers a second are waiting for a sign-in code by email. Both use one account at the provider.
    estimate: share
    numbers: { campaign: [4000, 5000, 6000], codes: [200, 300, 400], quota: [2000, 2200, 2500] }
    seconds: 40
    boxes:
      - id: provider
        ask: Which box is the email provider?
        by: [outside service]
        words: [email, ses, sendgrid, mailgun, provider]
        takes: { unit: emails, quota: quota, seconds: 0.2 }
    traffic:
      - { name: sign-in code, does: writes, rate: codes, reaches: [provider], words: [otp, urgent, high, transactional, code, critical], goals: { errors: 0.01, done: 10 } }
      - { name: campaign, does: writes, rate: campaign, mayWait: true, reaches: [provider], words: [marketing, bulk, low], goals: { total: { of: 5000000, within: 4800 } } }
    because:
      servers: The quota is for your account, however many workers send.
      batch: The quota counts emails, not calls.
      fallback: A code that isn't sent locks the customer out.
    hint: Codes compete with the campaign in two places, in your own backlog and for the provider's quota.
    fix: Keep codes and campaigns in separate queues, and drain the campaign's at a rate that leaves part of the provider's quota for the codes.
    practice: { topic: overload, question: flood-in-a-shared-queue }
    sizing:
      fix: Divide the campaign's emails by the deadline for the lowest rate. For the highest, subtract the sign-in codes from the provider's quota.
      practice: { topic: overload, question: pace-for-a-job }
    cost: The campaign takes longer, and quota that you reserve for codes is wasted while nobody signs in. Every team will also claim that its messages are urgent.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            teams[Clients] --> api[API] --> urgent[[Urgent queue]] & bulk[[Bulk queue]] --> sender[Worker] --> mail[SendGrid]
        answers: { rate-limit bulk: none }
      alternative:
        drawing: |
          flowchart LR
            teams[Clients] --> api[API] --> queue[[RabbitMQ, strict priority]] --> sender[Worker] --> mail[SendGrid]
        answers: { rate-limit queue: "1,900" }

  - id: crash
    kind: race
    title: A worker crashes while sending
    subject: Idempotency
    settles:
      side-effects:
        approaches:
          - id: at-least-once
            recap: You send the code before you count it as sent, so a crash can repeat it, but can't lose it.
    replaces: [send-once]
    tables: { ask: Which box records whether a notification was sent? }
    words: { tables: [notification, status, deliver*, sent, dedup*, history, log] }
    sameAs: { notify: sign-in code }
    jobs: [notify]
    hint: What happens to the message if the worker dies just before the call, and what if it dies just after?
    fix: Store the notification under its ID, and skip it once it's marked as sent. Mark it and acknowledge the message only after the provider's call.
    skippedCall:
      fix: A stored notification doesn't prove that it was sent, because a worker can crash in between. Mark it as sent only after the provider's call, and accept a rare duplicate.
      practice: { topic: messaging, question: ack-before-the-work }
    drills:
      notify: [messaging/ack-before-the-work]
    cost: The provider takes no idempotency key, so sending at least once means that a customer occasionally gets the same email twice.

  - { id: unknown-outcome, kind: dive, title: The provider doesn't answer, subject: Idempotency, dive: side-effects }
