/** The simulators that the gallery shows first, after that of CAP. */
import type { Simulator } from './simulator.ts';

const RAFT: Simulator = {
  id: 'raft',
  title: 'Raft',
  about: 'Watch an election, crash the leader, and see the next one repair the logs.',
  presets: {
    Raft: `
      system raft { latency-min 20ms, latency-max 30ms, election-timeout-min 300ms, election-timeout-max 600ms, heartbeat-interval 100ms }
      until 3s
      view cluster
      label c1 "Ana"
      switch "Servers" nodes 3, 5
      switch "Pre-vote" pre-vote off "Off", on "On"
      slider "Message loss" loss 0%, 10%, 30%
      at 0s {
        say "Let Ana write. Then cut off the leader and Ana with the scissors, and let her write again. Once the others have a new leader, heal the network and watch the logs."
        wait until some server is leader as L
        wait 200ms
        c1 does "set x 1"
        wait 500ms
        crash L
      }
      finally "Another server takes over.": some server is leader with term >= 2`,
  },
};

const PAXOS: Simulator = {
  id: 'paxos',
  title: 'Paxos',
  about: 'Start two proposers, and follow each acceptor’s promise and value.',
  presets: {
    'You propose': `
      system paxos { learners 0, latency-min 60ms, latency-max 70ms, retry-timeout 400ms, back-off 300ms }
      until 1s
      view sequence of p1, a1, a2, a3, p2
      label p1 "Ana", p2 "Ben", a1 "Acceptor 1", a2 "Acceptor 2", a3 "Acceptor 3"
      switch "Back-off" back-off 0s "None", 300ms "Random"
      slider "Message loss" loss 0%, 10%, 30%
      at 1ms {
        say "Click Ana to propose a dish, and then Ben before hers is chosen. Whose ballot do the acceptors keep their promise to?"
        wait 10ms
        p1 does "pizza"
        wait 80ms
        p2 does "sushi"
      }
      finally "An acceptor has made a promise to each of them.": sent prepare at p2 >= 3`,
    'Dueling proposers': `
      system paxos { learners 0, latency-min 60ms, latency-max 60ms, message-time 60ms, retry-timeout 1s, back-off 0s }
      until 5s
      view sequence of p1, a1, a2, a3, p2
      label p1 "Ana", p2 "Ben", a1 "Acceptor 1", a2 "Acceptor 2", a3 "Acceptor 3"
      switch "Back-off" back-off 0s "None", 1s "Random"
      switch "Leader" distinguished none "None", the-first "Ana"
      at 1ms {
        p1 does "pizza"
        wait 200ms
        p2 does "sushi"
        wait 1ms
        say "Ana and Ben keep interrupting each other with higher ballots. End the duel: delay a message, crash a proposer, or change a setting."
      }
      never "Left alone, neither gets a value accepted.": accepted happens`,
  },
};

const TWO_PHASE_COMMIT: Simulator = {
  id: 'two-phase-commit',
  title: 'Two-phase commit',
  about: 'Crash the coordinator at the wrong moment, and leave the participants blocked.',
  presets: {
    'Two-phase commit': `
      system two-phase-commit { latency-min 70ms, latency-max 80ms, vote-timeout 400ms, acknowledgement-timeout 400ms, inquiry-timeout 400ms }
      until 1s
      view sequence
      label c "Coordinator", p1 "Flights", p2 "Hotels", p3 "Cars"
      switch "Participants" participants 2, 3
      switch "In doubt, ask" cooperative off "The coordinator", on "Each other, too"
      at 1ms {
        say "Click the coordinator to begin a transaction, and crash it before the votes reach it. Then restart it."
        wait 10ms
        c does "T1"
        wait 100ms
        crash c
      }
      finally "A participant is blocked.": p1 has in-doubt = true`,
  },
};

const CIRCUIT_BREAKER: Simulator = {
  id: 'calls-under-load',
  title: 'Circuit breaker',
  about: 'Slow a dependency down, and watch the breaker open, probe and close.',
  presets: {
    'Circuit breaker': `
      system calls-under-load { dependency for-pages, load 70, queue-limit 20, timeout 500ms, workers-lost 0, breaker at-the-dependency }
      until 12s
      view traffic
      label callers "Shoppers", service "Shop", dependency "Recommender"
      switch "Breaker" breaker none "Off", at-the-dependency "On"
      at 2s {
        say "Drag the recommender's latency up until the breaker opens. Then switch the breaker off, and see what the same slowdown does to the shop."
        wait 1s
        dependency does "latency 800"
      }
      eventually "The breaker opens.": opened happens
      never "The shop stays up.": collapsed happens`,
  },
};

const SAGA: Simulator = {
  id: 'saga',
  title: 'Saga',
  about: 'Let a step of an order fail, and watch the compensations undo the earlier ones.',
  presets: {
    Saga: `
      system saga { customers 1, orders 0, latency-min 50ms, latency-max 50ms, retry-timeout 300ms }
      until 1s
      view sequence
      label c1 "Ana", orchestrator "Orchestrator", payment "Payment", stock "Stock", shipping "Shipping"
      switch "Idempotency keys" flaw none "On", a-charge-has-no-idempotency-key "Off"
      slider "Message loss" loss 0%, 10%, 30%
      at 1ms {
        say "Click Ana to order to an unknown address, and watch the saga undo its steps. Then order again, and drop the payment's answer."
        wait 10ms
        c1 does "buy unknown-address"
      }
      finally "Nothing is shipped.": shipping has parcels = 0`,
  },
};

const EVENT_SOURCING: Simulator = {
  id: 'event-sourcing',
  title: 'Event sourcing and CQRS',
  about: 'Append events, read from a projection that lags, and rebuild it from the log.',
  presets: {
    'The read model lags': `
      system event-sourcing { clients 1, requests 0, latency-min 10ms, latency-max 10ms, delay 400ms }
      until 1100ms
      view projection
      label c1 "Ana", store "Event log", view "Read model"
      slider "Projection lag" delay 30ms, 400ms, 1s
      switch "Read your writes" tokens off "Off", on "On"
      at 600ms {
        say "Let Ana deposit, and read her balance right away. Then switch on “read your writes”, or click the read model to rebuild it."
        wait 10ms
        c1 does "deposit A 30"
        wait 100ms
        c1 does "read A"
      }`,
    'Two withdrawals race': `
      system event-sourcing { requests 0, snapshot-every 0, latency-min 60ms, latency-max 60ms }
      until 2s
      view handlers
      label c1 "Ana", c2 "Ben", h1 "Handler 1", h2 "Handler 2", store "Event store"
      switch "Expected version" flaw none "Checked", the-store-ignores-the-expected-version "Ignored"
      at 600ms {
        say "Let Ana withdraw, and then Ben before she has her answer. Then let the store ignore the expected version."
        wait 10ms
        c1 does "withdraw A 60"
        c2 does "withdraw A 60"
      }`,
  },
};

const DYNAMODB: Simulator = {
  id: 'dynamodb',
  title: 'DynamoDB',
  about: 'Send all writes to one item, and throttle a table that has capacity to spare.',
  presets: {
    DynamoDB: `
      system dynamodb { rate 2000, write-capacity 4000 }
      until 60s
      view traffic
      label app1 "Orders"
      slider "Write capacity" write-capacity 2000, 4000, 8000
      switch "Operation" operation writes "Writes", transactional-writes "Transactions"
      at 20s {
        say "Click Orders to send all requests to one item. Does more capacity help its partition?"
        wait 1s
        app1 does "keys one-item"
      }
      finally "Half of the writes are throttled.": app1 has served-rate < 1100`,
  },
};

const S3: Simulator = {
  id: 's3',
  title: 'S3',
  about: 'Lose an update between a GET and a PUT, and stop that with a conditional write.',
  presets: {
    S3: `
      system s3 { additions 0, work-time 100ms }
      until 1s
      view sequence
      label app1 "Ana", app2 "Ben"
      switch "Writes" writes plain-put "Plain PUT", with-if-match "With If-Match"
      slider "Time between GET and PUT" work-time 20ms, 100ms, 500ms
      at 100ms {
        app1 does "put visits 41"
        wait 200ms
        say "Let Ana count a visit, and Ben another before she has written hers. Then switch to If-Match."
        wait 10ms
        app1 does "add visits"
        wait 30ms
        app2 does "add visits"
      }`,
  },
};

const LAMBDA: Simulator = {
  id: 'lambda',
  title: 'Lambda',
  about: 'Raise the load, and meet cold starts, the scaling rate and the concurrency quota.',
  presets: {
    Lambda: `
      system lambda { rate 500, duration 500ms }
      until 14s
      view traffic
      label app1 "Checkout", lambda "Lambda"
      slider "Duration" duration 100ms, 500ms, 2s
      slider "Provisioned" provisioned 0, 250, 800
      at 4s {
        say "Drag the load up until Lambda throttles. Concurrency is the load times the duration, so try a shorter duration."
        wait 1s
        app1 does "load 4000"
      }
      finally "Lambda throttles.": app1 has throttled-calls > 0`,
  },
};

const KINESIS: Simulator = {
  id: 'kinesis',
  title: 'Kinesis',
  about: 'Overload a shard, split it, and see why one partition key still doesn’t fit.',
  presets: {
    Kinesis: `
      system kinesis { rate 800 }
      until 16s
      view writes
      label producer "Factory", a1 "Worker 1", a2 "Worker 2", results "Processed"
      switch "Shards" shards 1, 2, 4
      at 4s {
        say "Drag the load up until the shards throttle, and click the stream to split them. Then let the factory use one partition key."
        wait 1s
        producer does "load 1500"
        producer does "keys one-key"
      }`,
  },
};

export const FEATURED = [
  RAFT,
  PAXOS,
  TWO_PHASE_COMMIT,
  CIRCUIT_BREAKER,
  SAGA,
  EVENT_SOURCING,
  DYNAMODB,
  S3,
  LAMBDA,
  KINESIS,
];
