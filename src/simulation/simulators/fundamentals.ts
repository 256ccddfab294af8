/** The simulators of replication, time and failure, beyond that of CAP. */
import type { Simulator } from './simulator.ts';

const ladder = (example: string): string => `
  system consistency-ladder { example ${example} }
  until 1001ms
  at 1s { say "Guess the strongest model that allows this history. Then move an operation, or change what a read returns." }`;

export const FUNDAMENTALS: readonly Simulator[] = [
  {
    id: 'replicated-store',
    title: 'Quorums',
    about: 'Choose R and W, and see whether a read meets the latest write.',
    presets: {
      Quorums: `
      system replicated-store { store quorum, read-quorum 2, write-quorum 2 }
      until 4s
      view quorums
      label s1 "Virginia", s2 "Oregon", s3 "Ireland", c1 "Ana", c2 "Ben", c3 "Cleo", x "price"
      slider "Read quorum (R)" read-quorum 1, 2, 3
      slider "Write quorum (W)" write-quorum 1, 2, 3
      at 500ms {
        c1 does "write x 10"
        wait 500ms
        say "Cut off Ireland, let Ana write, heal the network, and let Cleo read. Then lower R to 1."
        wait 10ms
        partition s3, c3 from the rest
        c1 does "write x 11"
        wait 1100ms
        heal
        c3 does "read x"
      }
      eventually "Cleo reads the latest write.": completed happens at c3 with value = 11`,
    },
  },
  {
    id: 'consistency-ladder',
    title: 'Consistency models',
    about: 'Arrange reads and writes, and see which models allow the result.',
    presets: {
      'A stale read': ladder('a-stale-read'),
      'Two orders': ladder('two-orders'),
      'Back in time': ladder('back-in-time'),
      'Overlapping writes': ladder('overlapping-writes'),
    },
  },
  {
    id: 'lamport-clocks',
    title: 'Lamport clocks',
    about: 'Send messages, and see what logical timestamps can and can’t tell.',
    presets: {
      'Lamport clocks': `
      system lamport-clocks { latency-min 60ms, latency-max 90ms }
      until 500ms
      view sequence
      label p1 "Ana", p2 "Ben", p3 "Cleo"
      at 1ms {
        say "Let Ana work twice and then write to Ben. Watch his clock jump. Can you find two events whose timestamps say nothing about their order?"
        wait 10ms
        repeat 2 times { p1 does "work" }
        p1 does "send p2"
        wait 20ms
        p3 does "work"
        wait 100ms
        p2 does "send p3"
      }`,
    },
  },
  {
    id: 'failure-detectors',
    title: 'Failure detection',
    about: 'Pause a server, and see how soon the others take it for dead.',
    presets: {
      'Failure detection': `
      system failure-detectors { nodes 4 }
      until 8s
      view cluster
      label n1 "Ash", n2 "Birch", n3 "Cedar", n4 "Elm"
      switch "Detector" detector fixed-timeout "Fixed timeout", phi-accrual "Phi accrual", swim "SWIM"
      slider "Message loss" loss 0%, 10%, 30%
      at 2s {
        say "Pause one server and crash another. Can the rest tell the difference? Then lose some messages."
        wait 1s
        pause n3
      }
      finally "Cedar is only paused, but it's declared dead.": n1 has dead = 1`,
    },
  },
  {
    id: 'gossip',
    title: 'Gossip',
    about: 'Start a rumor, and watch it reach every node in a few rounds.',
    presets: {
      Gossip: `
      system gossip
      until 1s
      view rounds
      slider "Fanout" fanout 1, 2, 4
      slider "Message loss" loss 0%, 10%, 30%
      at 1ms {
        say "Click a node to start a rumor. Crash a few others, or lose messages, and see whether it still reaches the rest."
        wait 10ms
        n1 does "rumor"
      }`,
    },
  },
  {
    id: 'hash-ring',
    title: 'Consistent hashing',
    about: 'Add and remove servers, and see how many keys move.',
    presets: {
      'Consistent hashing': `
      system hash-ring { tokens 4, replicas 1 }
      until 4s
      view ring
      label n1 "Server 1", n2 "Server 2", n3 "Server 3", n4 "Server 4", n5 "Server 5", n6 "Server 6", admin "Admin"
      switch "Placement" strategy random-tokens "Ring", hash-modulo-number-of-nodes "Hash mod N"
      slider "Virtual nodes per server" tokens 1, 4, 16, 32
      at 1s {
        say "Add a server, and see which keys move. Then try more virtual nodes, or hash mod N."
        wait 10ms
        admin does "add n6"
      }`,
    },
  },
  {
    id: 'regional-outage',
    title: 'The October 2025 AWS outage',
    about: 'Watch two DNS enactors race, and find the check that would have stopped them.',
    presets: {
      'The October 2025 AWS outage': `
      system regional-outage
      until 1256s
      view enactors
      label enactor1 "Enactor 1", enactor2 "Enactor 2", enactor3 "Enactor 3", dns "DNS"
      switch "Protection" guard a-check-at-the-start "Check at the start", a-check-at-the-write "Check at the write", clean-up-spares-the-plan-in-use "Never delete the plan in use"
      at 1200s { say "Enactor 1 is about to finish an old plan. Watch DNS, and then choose another protection." }
      finally "DNS is left without a plan.": dns has plan = 0`,
    },
  },
];
