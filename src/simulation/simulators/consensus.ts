/** The simulators of consensus and atomic commit, beyond the featured ones. */
import type { Simulator } from './simulator.ts';

export const CONSENSUS: readonly Simulator[] = [
  {
    id: 'multi-paxos',
    title: 'Multi-Paxos',
    about: 'Crash the leader of a replicated log, and see the next one fill the gaps.',
    presets: {
      'Multi-Paxos': `
      system multi-paxos { nodes 3, latency-min 20ms, latency-max 30ms, election-timeout-min 300ms, election-timeout-max 600ms, heartbeat-interval 100ms }
      until 3s
      view log
      label c1 "Ana", s1 "Server 1", s2 "Server 2", s3 "Server 3"
      slider "Slots in flight" window 1, 4
      slider "Message loss" loss 0%, 10%, 30%
      at 0s {
        say "Let Ana write a few times. Crash the leader while a write is on its way, and see what the next leader does with that slot."
        wait until some server is leader as L
        wait 200ms
        repeat 3 times { c1 does "set x 1" }
        wait 700ms
        crash L
      }
      finally "Another server takes over.": some server that is up is leader`,
    },
  },
  {
    id: 'three-phase-commit',
    title: 'Three-phase commit',
    about: 'Crash the coordinator without blocking anyone, and then break the protocol with a partition.',
    presets: {
      'Three-phase commit': `
      system three-phase-commit { latency-min 50ms, latency-max 50ms, maximum-delay 100ms }
      until 2s
      view sequence
      label c "Coordinator", p1 "Flights", p2 "Hotels", p3 "Cars"
      switch "Participants" participants 2, 3
      at 1ms {
        say "Click the coordinator to begin a transaction, and crash it halfway. The participants finish without it. Can a partition make them disagree?"
        wait 10ms
        c does "T1"
        wait 175ms
        crash c
      }
      finally "All commit without the coordinator.": every participant has commits = 1`,
    },
  },
  {
    id: 'paxos-commit',
    title: 'Paxos Commit',
    about: 'Store the decision on a majority, so that one crash blocks nobody.',
    presets: {
      'Paxos Commit': `
      system paxos-commit { resource-managers 2, latency-min 40ms, latency-max 40ms }
      until 2s
      view sequence
      label r1 "Flights", r2 "Hotels"
      slider "Servers" servers 1, 3, 5
      slider "Message loss" loss 0%, 10%, 30%
      at 1ms {
        say "Click a server to begin a transaction, and crash it before it decides. Then try the same with one server, which is two-phase commit."
        wait 10ms
        s1 does "T1"
        wait 60ms
        crash s1
      }
      finally "Both commit without the first server.": r1 has commits = 1 and r2 has commits = 1`,
    },
  },
  {
    id: 'commit-over-groups',
    title: 'Two-phase commit over Raft',
    about: 'Commit across partitions whose coordinator and participants are Raft groups, as in Spanner.',
    presets: {
      'Two-phase commit over Raft': `
      system commit-over-groups { groups 2, latency-min 20ms, latency-max 20ms }
      until 1500ms
      view sequence
      switch "Groups" groups 2, 3
      slider "Message loss" loss 0%, 10%, 30%
      at 0s {
        wait until some server is leader as L
        wait 500ms
        say "Click the leader of a group to begin a transaction, and crash it after the votes. Its group elects another leader, which goes on."
        wait 10ms
        L does "T1"
      }
      eventually "The transaction commits.": decided happens with decision = "commit"`,
    },
  },
  {
    id: 'lease',
    title: 'Distributed locks',
    about: 'Pause the holder of a lease, and stop its late write with a fencing token.',
    presets: {
      'Distributed locks': `
      system lease { last-look before-it-works, latency-min 30ms, latency-max 30ms, flaw the-store-does-not-look-at-tokens }
      until 2500ms
      view sequence of lock, c1, c2, store
      label c1 "Ana", c2 "Ben", lock "Lock service", store "Store"
      switch "Fencing tokens" flaw the-store-does-not-look-at-tokens "Off", none "On"
      slider "Lease" lease-duration 500ms, 2s
      at 1ms {
        say "Let Ana work, and pause her before she writes. Let Ben work, and resume Ana. Then switch on fencing tokens."
        wait 10ms
        c1 does "work"
        wait 200ms
        pause c1
        repeat 2 times { c2 does "work" }
        wait 1800ms
        resume c1
      }
      expect violation of no-lost-update
      expect violation of order-of-holders`,
    },
  },
];
