/** A server that joins and one that leaves, under faults that are drawn from the seed. */
import type { Goal } from '../../../../src/engine/check/liveness.ts';
import type { RingMessage } from '../../../../src/engine/protocols/hash-ring/messages.ts';
import { RingOperator } from '../../../../src/engine/protocols/hash-ring/operator.ts';
import { RING_PROPERTIES, RingSafety } from '../../../../src/engine/protocols/hash-ring/properties.ts';
import { ringSystem, type ServerFactory } from '../../../../src/engine/protocols/hash-ring/system.ts';
import { chaosOf, FAULT_LEVELS, randomSchedule } from '../../../../src/engine/sim/chaos.ts';
import { Random } from '../../../../src/engine/sim/random.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { ringParameters } from '../../../../src/simulations/hash-ring/parameters.ts';
import { tell } from '../runs.ts';
import { examine, type ExaminationResult } from '../../check/examine.ts';
import { relay } from '../relay.ts';

export const OPERATOR = 6;
const FAULTS_END = 6 * SECOND;

export function faultedRing(seed: number, factory?: ServerFactory) {
  const random = Random.fromSeed(seed).split('campaign');
  const faults = randomSchedule(
    random,
    chaosOf(random.pick(FAULT_LEVELS) ?? 'rough', {
      nodes: Array.from({ length: OPERATOR + 1 }, (_, node) => node),
      from: 0,
      until: FAULTS_END,
    }),
  );
  const schedule = [...faults, tell(500, OPERATOR, 'add n6'), tell(3_000, OPERATOR, 'remove n2')].sort(
    (one, other) => one.at - other.at,
  );
  return { system: ringSystem({ ...ringParameters({}), seed }, factory), schedule };
}

const CHANGED: Goal<RingMessage> = {
  property: RING_PROPERTIES.copies,
  begin: () => null,
  isReached: ({ nodes }) => nodes.some(({ life }) => life instanceof RingOperator && life.stored.next === null),
};

/** A run with faults, watched until both changes of the ring are over. */
export function hunt(seed: number, factory?: ServerFactory): ExaminationResult<RingMessage> {
  return examine({
    ...faultedRing(seed, factory),
    seed,
    faultsStop: FAULTS_END,
    within: 20 * SECOND,
    monitor: relay(() => new RingSafety()),
    goal: CHANGED,
  });
}
