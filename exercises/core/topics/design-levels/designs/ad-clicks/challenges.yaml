challenges:
  - id: resent-click
    kind: race
    defining: true
    title: A click arrives twice
    subject: Idempotency
    settles:
      click-counting:
        opening: Say that duplicates are taken care of. Advertisers want their numbers within a minute, but clicks arrive up to a day late, and the invoice has to be exact. How do you produce both?
    tables: { ask: Which box keeps each ad's count of clicks? }
    words: { click: [aggregator, aggregation, count*, flink, stream*], tables: [state, count*, aggregate*, olap] }
    sameAs: { click: count a click }
    hint: Both the phone and the queue can repeat a click. What recognizes the repeat, and can a crash separate that record from the count?
    fix: Record the click's ID and raise the count in one transaction, and acknowledge the message only after the commit.
    drills:
      click: [kafka/offsets-and-producer-retries]
    cost: You store every ID for as long as its click can come again, which is 32 GB for one day. The IDs and the counts also have to commit together.

  - { id: popular-ad, kind: dive, title: One ad runs during the World Cup final, subject: Hot keys, dive: hot-writes }

  - { id: invoice, kind: dive, title: A live chart and an exact invoice, subject: Derived data, dive: click-counting }
