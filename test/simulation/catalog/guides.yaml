# What a learner sees on coming to a step of a guide.
# sees: events of the moment by their titles, nodes by what stands below them, the latest values of charts, and violated properties.
# besides: numbers of the text that the panel doesn't show then, such as counts over the run and what to type next.
lose-a-write:
  "A write on the cut-off side": { sees: "c1 is told that x = 1 is written" }
  "Heal the network": { sees: "c2 is told that x = 2 is written" }
  "Only one history": { sees: "s1 drops x = 1; violated: no-lost-write" }
  "Ask for the write": { sees: "c1 reads x = 2" }

first-version:
  "A quarter each": { sees: "app1: 800/s served, 100/s throttled", besides: "6,000" }
  "Buy more": { sees: "app1: 900/s served", besides: "1,000 3,200" }
  "As it is today": { sees: "app1: 900/s served" }

overload-a-table:
  "A quiet table": { sees: "app1: 1,000/s served; app2: 1,000/s served; Served: 2,000/s" }
  "Too much for the table": { sees: "Served: 2,800/s; Throttled: 0/s; Burst credits: 12,800" }
  "The credits are gone": { sees: "Served: 2,500/s; Throttled: 300/s; Burst credits: 0" }
  "Too much for a partition": { sees: "app1: 1,000/s served" }
  "Both are throttled": { sees: "app1: 750/s served, 250/s throttled; app2: 917/s served, 83/s throttled", besides: 500 }

taken-and-given-back:
  "Granted": { sees: "lock grants c1 a lease with token 1" }
  "Two ends of one lease": { sees: "c1 has the lock, with token 1" }
  "Somebody else asks": { sees: "lock: c1 until 0.610 s" }
  "Written and released": { sees: "lock: the lease with token 1 is released" }
  "The next one": { sees: "store: value 2 · fence 2" }

side-by-side:
  "Watch the lanes": { sees: "log: 6 in the log; queue: 1 in the queue" }
  "Crash one consumer of each": { sees: "c1: working on C1; c3: working on C1" }
  "Who takes over": { sees: "queue redelivers C1 (2)" }

one-ballot:
  "Nobody does anything": { sees: "p1: idle; a1: nothing promised; a2: nothing promised; a3: nothing promised" }
  "Promises": { sees: "a1 promises ballot 1" }
  "Phase 2: two promises suffice": { sees: "p1 proposes x in ballot 1" }
  "Chosen, and nobody knows": { sees: "a1 accepts x in ballot 1" }
  "Learned": { sees: "l1 learns x", besides: 40 ms }

cold-start:
  "A candidate appears": { sees: "n1 starts an election in term 1" }
  "Three votes suffice": { sees: "n1 becomes leader of term 1" }
  "Keeping the lead": { sees: "n1: term 1 · commit 0" }
  "Committed": { sees: "n1 commits index 1" }

old-leader-returns:
  "Commit something": { sees: "n1: term 1 · commit 0" }
  "Cut the network": { sees: "n1: term 1 · commit 1" }
  "Two leaders, one majority": { sees: "n4 becomes leader of term 2" }
  "Heal": { sees: "n1: term 1 · commit 1" }
  "The old leader steps down": { sees: "n1 steps down" }
  "Nothing was lost, nothing was done twice": { sees: "n1: term 2 · commit 2; n5: term 2 · commit 2; c1: idle" }

split-votes:
  "Term after term": { sees: "n4 becomes leader of term 6" }

place-an-order:
  "Completed": { sees: "orchestrator ends order c1-1: completed" }
  "Crash the orchestrator": { sees: "orchestrator: 1 under way" }
  "Recognized": { sees: "shipping has seen ship c1-1 before" }
  "Crash a service": { sees: "orchestrator: 1 under way; stock: 3 free · 0 reserved" }
  "Make a step fail": { sees: "orchestrator starts to compensate c1-1: ship failed" }
