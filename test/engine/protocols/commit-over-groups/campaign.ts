/**
 * Runs of two-phase commit over groups with faults, each drawn from its seed, and the small systems in which it is
 * searched.
 */
import { TERMINATION } from '../../../../src/engine/protocols/atomic-commitment/properties.ts';
import { groupsOf } from '../../../../src/engine/protocols/commit-over-groups/layout.ts';
import type { GroupMessage } from '../../../../src/engine/protocols/commit-over-groups/messages.ts';
import { GroupSafety } from '../../../../src/engine/protocols/commit-over-groups/properties.ts';
import {
  groupSystem,
  type GroupParameters,
  type MemberFactory,
} from '../../../../src/engine/protocols/commit-over-groups/system.ts';
import { chaosOf, FAULT_LEVELS, randomSchedule } from '../../../../src/engine/sim/chaos.ts';
import { Random } from '../../../../src/engine/sim/random.ts';
import { MILLISECOND, SECOND } from '../../../../src/engine/sim/time.ts';
import { transactionsAtRandom } from '../transactions.ts';
import { examine, type ExaminationResult } from '../../check/examine.ts';
import { relay } from '../relay.ts';

const FAULTS_END = 2 * SECOND;

export function faultedTransactions(seed: number, create?: MemberFactory) {
  const random = Random.fromSeed(seed).split('campaign');
  const slowest = random.pick([5, 10] as const) * MILLISECOND;
  const parameters: GroupParameters = {
    groups: random.between(1, 3),
    members: random.pick([1, 3, 3, 3] as const),
    electionTimeout: random.pick([8, 16] as const) * slowest,
    voteTimeout: random.pick([10, 40] as const) * slowest,
    repeatTimeout: random.pick([10, 30] as const) * slowest,
    latency: { kind: 'uniform', minimum: MILLISECOND, maximum: slowest },
    loss: random.pick([0, 0, 0.1] as const),
    duplication: random.pick([0, 0.1] as const),
  };
  const system = groupSystem(parameters, create);
  const nodes = system.nodes.map((_, id) => id);
  const faults = randomSchedule(
    random.split('faults'),
    chaosOf(random.pick(FAULT_LEVELS) ?? 'hostile', { nodes, from: 0, until: FAULTS_END }),
  );
  const commands = transactionsAtRandom(random.split('commands'), {
    begin: nodes,
    participants: groupsOf(parameters),
    aborts: false,
    interval: 100 * MILLISECOND,
    until: FAULTS_END,
  });
  return { system, schedule: [...faults, ...commands].sort((one, other) => one.at - other.at) };
}

/** A run with faults, watched until everything is decided after them. */
export function hunt(seed: number, create?: MemberFactory): ExaminationResult<GroupMessage> {
  return examine<GroupMessage>({
    ...faultedTransactions(seed, create),
    seed,
    faultsStop: FAULTS_END,
    within: 5 * SECOND,
    goal: TERMINATION,
    monitor: relay(() => new GroupSafety()),
  });
}
