challenges:
  - { id: own-outage, kind: dive, defining: true, title: The outage hits your own servers, subject: Observability, dive: reliable-paging }

  - { id: storm, kind: dive, defining: true, title: A third of all rules fire, subject: Overload, dive: alert-storm }

  - id: silent-provider
    kind: incident
    title: The phone provider is down too
    subject: Slow dependencies
    dive: side-effects
    situation: You're paging {pages} engineers a second when your phone provider goes down for {outage} s. Detecting the problem and ringing use most of the two minutes, so you have 25 s to get each page on its way.
    numbers: { pages: [5, 3], outage: [120, 180] }
    seconds: 240
    boxes:
      - id: provider
        ask: Which box is the provider that normally places your calls?
        by: [outside service]
        words: [twilio, pagerduty, telephone, phone, voice, provider]
        takes: { seconds: 1 }
        allows: { fallback: { what: a second provider, by: [outside service], words: [provider, backup, secondary, pagerduty, opsgenie, vonage, sinch, sns] } }
    traffic:
      - { name: page, does: writes, rate: pages, reaches: [provider], goals: { errors: 0.01, p99: 25, done: 25 } }
    incident: { box: provider, fault: down, seconds: outage }
    because:
      servers: All of your servers would wait for the same provider.
    harms:
      page:
        errors: { name: Pages that go out, harm: "While the phone provider is down, too many engineers are never paged." }
        p99: { name: Time to hand off a page (p99), harm: "While the phone provider is down, pages hang for too long." }
        done: { name: Time until a page is on its way, harm: "While the phone provider is down, engineers are paged too late." }
    hint: A queue keeps the page, but doesn't wake anyone. When do you stop waiting, and what do you try then?
    fix: Give the call a timeout of a few seconds, and then page through a second, independent provider.
    practice: { topic: retries, question: timeout-from-latency }
    cost: The fallback has to be an independent provider, which you pay for and test regularly. The first call may still go through, so a phone can ring twice.
    proofs:
      tempting:
        drawing: |
          flowchart LR
            rules[Clients] --> checker[Rule service] --> queue[[SQS]] --> sender[Worker] -- timeout 5 s, circuit breaker --> phone[Twilio]
      alternative:
        drawing: |
          flowchart LR
            checker[Rule evaluator service] --> queue[[Kafka]] --> sender[Worker] -- timeout 5 s --> phone[Twilio]
            sender --> backup[PagerDuty]
        mechanisms: [{ mechanism: fallback, box: phone }]
