decisions:
  - title: Report the highest-ballot accepted proposal with each promise
    explanation: >-
      Any majority of promises overlaps any majority that has chosen a value, and this report is how a new proposer
      learns of that value. The acceptor therefore replaces its proposal whenever it accepts one, even if only the
      ballot differs. With an outdated ballot in the report, the proposer could prefer another value over the chosen
      one.
  - title: Treat an acceptance as a promise too
    explanation: >-
      An accept request for ballot 30 can arrive although its prepare request was lost. If the promise stayed at 20, a
      delayed proposal from ballot 25 could overwrite the one from ballot 30, whose value may already be chosen.
  - title: Sync the promise and the proposal together before answering
    explanation: >-
      A proposer counts an answer toward its majority, so the answer has to hold after a crash. An acceptor that forgot
      a promise or an acceptance could help a second majority choose a different value. One sync covers the whole state,
      so a restart never finds an accepted proposal without the promise that goes with it.
followUps:
  - explain-paxos
  - multi-paxos/raft-or-paxos
  - consensus-and-flp
