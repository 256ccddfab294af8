/** A bucket with busy applications, under faults that are drawn from the seed. */
import type { S3Message } from '../../../../src/engine/protocols/s3/messages.ts';
import { S3Safety } from '../../../../src/engine/protocols/s3/properties.ts';
import { s3System, type S3Factory } from '../../../../src/engine/protocols/s3/system.ts';
import { chaosOf, randomSchedule } from '../../../../src/engine/sim/chaos.ts';
import { Random } from '../../../../src/engine/sim/random.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { s3Parameters } from '../../../../src/simulations/s3/parameters.ts';
import { tell } from '../runs.ts';
import { examine, type ExaminationResult } from '../../check/examine.ts';
import { relay } from '../relay.ts';

const COMMANDS = ['add n', 'get n', 'put m x', 'create m y', 'list'] as const;
const FAULTS_END = 8 * SECOND;

export function faultedBucket(seed: number, factory?: Partial<S3Factory>) {
  const random = Random.fromSeed(seed);
  const system = s3System({ ...s3Parameters({}), clients: 3, isConditional: true, workTime: 20_000 }, factory);
  const commands = Array.from({ length: 40 }, () =>
    tell(random.integer(8_000), random.integer(3), COMMANDS[random.integer(5)]!),
  );
  const faults = randomSchedule(
    random,
    chaosOf('rough', { nodes: system.nodes.map((_, node) => node), from: SECOND, until: 6 * SECOND }),
  );
  return { system, schedule: [...commands, ...faults].sort((one, other) => one.at - other.at) };
}

export function hunt(seed: number, factory?: Partial<S3Factory>): ExaminationResult<S3Message> {
  return examine({
    ...faultedBucket(seed, factory),
    seed,
    faultsStop: FAULTS_END,
    within: 4 * SECOND,
    monitor: relay(() => new S3Safety(s3Parameters({}).code.needed)),
  });
}
