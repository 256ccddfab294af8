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
            recap: You limit the campaign to {rate-limit} emails a second.
          - id: dispatcher
            mechanisms: { priority: [] }
            recap: You serve waiting codes first, and the campaign gets what's left.
          - id: lanes
            queued: { campaign: [] }
            recap: The campaign waits in a queue, and its workers are too few to use up the quota.
        opening: Now three campaigns run at once, on workers that scale by themselves. What keeps them all from using up the provider's quota?
    dive: urgent-notifications
    situation: Marketing starts a campaign of {emails} emails, and hands you {campaign} a second. It may take about three hours, or roughly 10,000 s. Meanwhile, {codes} customers a second are waiting for a sign-in code by email. Both use one account at the provider.
    estimate: share
    numbers: { emails: [5000000, 500000], campaign: [4000, 400], codes: [100, 10], quota: [2000, 200] }
    seconds: 40
    boxes:
      - id: provider
        ask: Which box is the email provider?
        by: [outside service]
        words: [email, ses, sendgrid, mailgun, provider]
        takes: { unit: emails, quota: quota, seconds: 0.2 }
        sized: true
    traffic:
      - { name: sign-in code, does: writes, rate: codes, reaches: [provider], words: [otp, urgent, high, transactional, code, critical], goals: { errors: 0.01, done: 10 } }
      - { name: campaign, does: writes, rate: campaign, mayWait: true, lostIfRefused: true, reaches: [provider], words: [marketing, bulk, low], goals: { total: { of: emails, within: 10800 }, slack: 0.25 } }
    because:
      servers: The quota is for your account, however many workers send.
      batch: The quota counts emails, not calls.
      fallback: A code that isn't sent locks the customer out.
    harms:
      sign-in code:
        errors: { name: Sign-in codes that are sent, harm: "During a campaign, too many customers never get their sign-in code." }
        done: { name: Wait for a sign-in code, harm: "During a campaign, customers wait too long for their sign-in code." }
      campaign:
        total: { name: Time for the whole campaign, harm: The campaign doesn't reach all of its recipients in time. }
    points: [3]
    hint: Codes compete with the campaign in two places, in your own backlog and for the provider's quota.
    fix: Keep codes and campaigns in separate queues, and drain the campaign's at a rate that leaves part of the provider's quota for the codes.
    practice: { topic: overload, question: flood-in-a-shared-queue }
    sizing:
      fix: A background job's rate has a floor, which is its size divided by its deadline, and a ceiling, which is the capacity minus the live traffic. Pick a round number well between them.
      practice: { topic: overload, question: pace-for-a-job }
    cost: The campaign takes longer, and quota that you reserve for codes is wasted while nobody signs in. Every team will also claim that its messages are urgent.
    proofs:
      scale: { rate-limit: [1, 0.1] }
      tempting:
        drawing: |
          flowchart LR
            teams[Clients] --> api[API] --> urgent[[Urgent queue]] & bulk[[Bulk queue]] --> sender[Worker] --> mail[SendGrid]
        answers: { rate-limit bulk: none }
      alternative:
        drawing: |
          flowchart LR
            teams[Clients] --> api[API] --> queue[[RabbitMQ, strict priority]] --> sender[Worker] --> mail[SendGrid]
        answers: { rate-limit queue: "1,500" }

  - id: crash
    kind: race
    title: A worker crashes while sending
    subject: Idempotency
    settles:
      side-effects:
        approaches:
          - id: at-least-once
            recap: You send the code before you count it as sent, so a crash can repeat it, but can't lose it.
    tables: { ask: Which box records whether a notification was sent? }
    words: { tables: [notification, status, deliver*, sent, dedup*, history, log] }
    sameAs: { notify: sign-in code }
    jobs: [notify]
    points: [5]
    hint: What happens to the message if the worker dies just before the call, and what if it dies just after?
    fix: Store the notification under its ID, and skip it once it's marked as sent. Mark it and acknowledge the message only after the provider's call.
    skippedCall:
      fix: A stored notification doesn't prove that it was sent, because a worker can crash in between. Mark it as sent only after the provider's call, and accept a rare duplicate.
      practice: { topic: messaging, question: ack-before-the-work }
    drills:
      notify: [messaging/ack-before-the-work]
    cost: The provider takes no idempotency key, so sending at least once means that a customer occasionally gets the same email twice.

  - { id: unknown-outcome, kind: dive, title: The provider doesn't answer, subject: Idempotency, dive: side-effects }
