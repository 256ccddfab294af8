/** The protocols that are searched for their own bugs and for planted ones, a line each. */
import type { Violation } from '../../src/engine/check/monitor.ts';
import type { SearchProblem } from '../../src/engine/check/search/goals.ts';
import { BreadthFirst, type SearchBudget, type SearchResult } from '../../src/engine/check/search/breadth-first.ts';
import { COMMITMENT_INVARIANTS } from '../../src/engine/protocols/atomic-commitment/properties.ts';
import { participantsAlike } from '../../src/engine/protocols/atomic-commitment/symmetry.ts';
import { groupProblem } from '../../src/engine/protocols/commit-over-groups/search.ts';
import { bankProblem } from '../../src/engine/protocols/event-sourcing/search.ts';
import { LEASE_INVARIANTS } from '../../src/engine/protocols/lease/properties.ts';
import { MULTI_PAXOS_INVARIANTS } from '../../src/engine/protocols/multi-paxos/invariants.ts';
import { smallCluster } from '../../src/engine/protocols/multi-paxos/search.ts';
import { paxosInvariants } from '../../src/engine/protocols/paxos/properties.ts';
import { acceptorsAlike } from '../../src/engine/protocols/paxos/symmetry.ts';
import { raftProblem } from '../../src/engine/protocols/raft/search.ts';
import { STORES } from '../../src/engine/protocols/replicated-store/stores.ts';
import { SAGA_INVARIANTS } from '../../src/engine/protocols/saga/properties.ts';
import type { TwoPhaseMessage } from '../../src/engine/protocols/two-phase-commit/messages.ts';
import { resourceManagersAlike } from '../../src/engine/protocols/paxos-commit/symmetry.ts';
import { resourceManagersOf } from '../../src/engine/protocols/paxos-commit/system.ts';
import { groupParameters } from '../../src/simulation/catalog/commit-over-groups/parameters.ts';
import { bankParameters } from '../../src/simulation/catalog/event-sourcing/parameters.ts';
import { multiPaxosParameters } from '../../src/simulation/catalog/multi-paxos/parameters.ts';
import { paxosCommitParameters } from '../../src/simulation/catalog/paxos-commit/parameters.ts';
import {
  huntBreadthFirst,
  huntBySeeds,
  huntByWalk,
  reductionsOf,
  type Catch,
  type Mutant,
  type Way,
} from '../engine/protocols/hunts.ts';
import * as overGroups from '../engine/protocols/commit-over-groups/campaign.ts';
import { groupMutants } from '../engine/protocols/commit-over-groups/mutants.ts';
import * as bank from '../engine/protocols/event-sourcing/campaign.ts';
import { bankMutants, TWO_WITHDRAWALS } from '../engine/protocols/event-sourcing/mutants.ts';
import * as lease from '../engine/protocols/lease/campaign.ts';
import { leaseMutants } from '../engine/protocols/lease/mutants.ts';
import * as multiPaxos from '../engine/protocols/multi-paxos/campaign.ts';
import { multiPaxosMutants } from '../engine/protocols/multi-paxos/mutants.ts';
import * as paxos from '../engine/protocols/paxos/campaign.ts';
import { paxosMutants } from '../engine/protocols/paxos/mutants.ts';
import * as raft from '../engine/protocols/raft/campaign.ts';
import { raftPlantedBugs } from '../engine/protocols/raft/planted-bugs.ts';
import * as saga from '../engine/protocols/saga/campaign.ts';
import { sagaMutants } from '../engine/protocols/saga/mutants.ts';
import * as paxosCommit from '../engine/protocols/paxos-commit/campaign.ts';
import { paxosCommitMutants } from '../engine/protocols/paxos-commit/mutants.ts';
import * as threePhase from '../engine/protocols/three-phase-commit/campaign.ts';
import { threePhaseMutants } from '../engine/protocols/three-phase-commit/mutants.ts';
import * as twoPhase from '../engine/protocols/two-phase-commit/campaign.ts';
import { twoPhaseMutants } from '../engine/protocols/two-phase-commit/mutants.ts';
import * as stores from '../engine/protocols/replicated-store/campaign.ts';
import { storeMutants } from '../engine/protocols/replicated-store/mutants.ts';
import * as messaging from '../engine/protocols/messaging/campaign.ts';
import { messagingMutants } from '../engine/protocols/messaging/mutants.ts';
import * as detectors from '../engine/protocols/failure-detectors/campaign.ts';
import { detectorMutants } from '../engine/protocols/failure-detectors/mutants.ts';
import * as ring from '../engine/protocols/hash-ring/campaign.ts';
import { ringMutants } from '../engine/protocols/hash-ring/mutants.ts';
import * as table from '../engine/protocols/dynamodb/campaign.ts';
import { tableMutants } from '../engine/protocols/dynamodb/mutants.ts';
import * as transactions from '../engine/protocols/dynamodb-transactions/campaign.ts';
import { transactionMutants } from '../engine/protocols/dynamodb-transactions/mutants.ts';
import * as bucket from '../engine/protocols/s3/campaign.ts';
import { bucketMutants } from '../engine/protocols/s3/mutants.ts';
import * as stream from '../engine/protocols/kinesis/campaign.ts';
import { streamMutants } from '../engine/protocols/kinesis/mutants.ts';
import * as lambda from '../engine/protocols/lambda/campaign.ts';
import { lambdaMutants } from '../engine/protocols/lambda/mutants.ts';

type Hunt = (seed: number) => {
  readonly violation: Violation | undefined;
  readonly simulator: { readonly step: number };
};

/** The full search of a problem, and its reduced searches by name, independent of the problem's message type. */
export interface Searches {
  readonly whole: (budget: SearchBudget) => SearchResult;
  readonly reduced: ReadonlyMap<string, (budget: SearchBudget) => SearchResult>;
}

/** The ways to hunt a planted bug, independent of its protocol's message type. */
export interface Hunts {
  readonly name: string;
  readonly breaks: readonly string[];
  readonly seldomBy: readonly Way[];
  readonly bySeeds: (first: number, patience: number) => Catch | undefined;
  /** `byWalk`, `breadthFirst` and `searches` are undefined if a search can't detect the bug. */
  readonly byWalk: ((seed: number, choices: number) => Catch | undefined) | undefined;
  /** Searches breadth-first, using the symmetry of the nodes if there is one. */
  readonly breadthFirst: ((states: number) => Catch | undefined) | undefined;
  readonly searches: Searches | undefined;
}

export interface Protocol {
  readonly name: string;
  /** A faulted run of the reference. */
  readonly hunt: Hunt;
  /** A small version of the reference; undefined if it isn't searched. */
  readonly reference: Searches | undefined;
  readonly mutants: readonly Hunts[];
}

function protocol<Message>(
  name: string,
  hunt: Hunt,
  reference: SearchProblem<NoInfer<Message>> | undefined,
  mutants: readonly Mutant<Message>[],
): Protocol {
  return { name, hunt, reference: reference && searchesOf(reference), mutants: mutants.map(huntsOf) };
}

function huntsOf<Message>(mutant: Mutant<Message>): Hunts {
  const { name, breaks, seldomBy = [], searched } = mutant;
  return {
    name,
    breaks,
    seldomBy,
    bySeeds: (first, patience) => huntBySeeds(mutant, first, patience),
    byWalk: searched && ((seed, choices) => huntByWalk(mutant, seed, choices)),
    breadthFirst:
      searched &&
      ((states) => huntBreadthFirst(mutant, states, searched.symmetry ? { symmetry: searched.symmetry } : {})),
    searches: searched && searchesOf(searched),
  };
}

function searchesOf<Message>(problem: SearchProblem<Message>): Searches {
  const { model, goals } = problem;
  return {
    whole: (budget) => new BreadthFirst(model, goals, budget).run(),
    reduced: new Map(
      reductionsOf(problem).map((reduction) => [
        Object.keys(reduction).join(),
        (budget: SearchBudget) => new BreadthFirst({ ...model, ...reduction }, goals, budget).run(),
      ]),
    ),
  };
}

const smallRaft = raftProblem({ servers: 3, commands: 1, maximalTerm: 2, maximalLength: 1, crashes: 1, timers: 4 });
const atomic = { invariants: COMMITMENT_INVARIANTS };
const smallTwoPhase = {
  model: twoPhase.smallTransaction(),
  goals: atomic,
  symmetry: participantsAlike<TwoPhaseMessage>([1, 2]),
};
const managers = resourceManagersOf({ ...paxosCommitParameters({}), resourceManagers: 2 });
const smallPaxosCommit = {
  model: paxosCommit.smallTransaction(),
  goals: atomic,
  symmetry: resourceManagersAlike(managers),
};
const smallGroups = groupProblem(groupParameters({}), { groups: 2, members: 2, crashes: 0, timeouts: 1 });

export const protocols: readonly Protocol[] = [
  protocol('Raft', raft.hunt, smallRaft, raftPlantedBugs),
  protocol('Two-phase commit', twoPhase.hunt, smallTwoPhase, twoPhaseMutants),
  protocol(
    'Three-phase commit',
    threePhase.hunt,
    { model: threePhase.smallTransaction(), goals: atomic },
    threePhaseMutants,
  ),
  protocol('Paxos Commit', paxosCommit.hunt, smallPaxosCommit, paxosCommitMutants),
  protocol('Two-phase commit over groups', overGroups.hunt, smallGroups, groupMutants),
  protocol('Leases', lease.hunt, { model: lease.twoClients(), goals: { invariants: LEASE_INVARIANTS } }, leaseMutants),
  protocol('Event sourcing', bank.hunt, bankProblem(bankParameters({}), TWO_WITHDRAWALS), bankMutants),
  protocol('Saga', saga.hunt, { model: saga.oneOrder(), goals: { invariants: SAGA_INVARIANTS } }, sagaMutants),
  protocol(
    'Paxos',
    paxos.hunt,
    {
      model: paxos.smallPaxos(),
      goals: { invariants: paxosInvariants({ layout: paxos.TWO_PROPOSERS, values: paxos.VALUES }) },
      symmetry: acceptorsAlike(paxos.TWO_PROPOSERS),
    },
    paxosMutants,
  ),
  protocol(
    'Multi-Paxos',
    multiPaxos.hunt,
    {
      model: smallCluster(multiPaxosParameters({}), { bounds: { timers: 1 } }),
      goals: { invariants: MULTI_PAXOS_INVARIANTS },
    },
    multiPaxosMutants,
  ),
  protocol('Replicated stores', (seed) => stores.hunt(seed, STORES[seed % STORES.length]!), undefined, storeMutants),
  protocol('Messaging', messaging.hunt, undefined, messagingMutants),
  protocol('Failure detectors', detectors.hunt, undefined, detectorMutants),
  protocol('Hash ring', ring.hunt, undefined, ringMutants),
  protocol('DynamoDB', table.hunt, undefined, tableMutants),
  protocol('Transactions in DynamoDB', transactions.hunt, undefined, transactionMutants),
  protocol('S3', bucket.hunt, undefined, bucketMutants),
  protocol('Kinesis', stream.hunt, undefined, streamMutants),
  protocol('Lambda', lambda.hunt, undefined, lambdaMutants),
];
