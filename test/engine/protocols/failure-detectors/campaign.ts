/** Clusters during and after faults that are drawn from the seed. */
import type { DetectorMessage } from '../../../../src/engine/protocols/failure-detectors/messages.ts';
import { EVERYBODY_IS_TRUSTED } from '../../../../src/engine/protocols/failure-detectors/properties.ts';
import {
  clusterSystem,
  DETECTORS,
  type DetectorKind,
} from '../../../../src/engine/protocols/failure-detectors/system.ts';
import { chaosOf, FAULT_LEVELS, randomSchedule } from '../../../../src/engine/sim/chaos.ts';
import { Random } from '../../../../src/engine/sim/random.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { clusterParameters } from '../../../../src/simulations/failure-detectors/parameters.ts';
import { examine, type ExaminationResult } from '../../check/examine.ts';

const FAULTS_END = 20 * SECOND;

export function faultedMembers(seed: number, detector?: DetectorKind) {
  const random = Random.fromSeed(seed).split('campaign');
  const members = random.between(3, 6);
  const system = clusterSystem({
    ...clusterParameters({}),
    detector: detector ?? random.pick(DETECTORS)!,
    members,
    loss: random.pick([0, 0.05] as const),
  });
  const faults = randomSchedule(
    random.split('faults'),
    chaosOf(random.pick(FAULT_LEVELS) ?? 'rough', {
      nodes: system.nodes.map((_, node) => node),
      from: 0,
      until: FAULTS_END,
    }),
  );
  return { system, schedule: faults };
}

/** A run with faults, until everybody trusts everybody again. */
export function hunt(seed: number, detector?: DetectorKind): ExaminationResult<DetectorMessage> {
  return examine({
    ...faultedMembers(seed, detector),
    seed,
    faultsStop: FAULTS_END,
    within: 60 * SECOND,
    goal: EVERYBODY_IS_TRUSTED,
  });
}
