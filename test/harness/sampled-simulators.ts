/** The simulators that a long walk visits. In CI, those are the main ones, and a sample of the others. */
import { sampleOf } from './sample.ts';
import { SIMULATORS } from './simulators.ts';

const NEVER_SAMPLED = [
  'cap',
  'raft',
  'paxos',
  'multi-paxos',
  'two-phase-commit',
  'three-phase-commit',
  'paxos-commit',
  'commit-over-groups',
  // DynamoDB stands for the cloud services, whose pictures change with the experiment.
  'dynamodb',
];

export const SAMPLED_SIMULATORS = [
  ...NEVER_SAMPLED.map((wanted) => SIMULATORS.find(({ id }) => id === wanted)),
  ...sampleOf(SIMULATORS.filter(({ id }) => !NEVER_SAMPLED.includes(id))),
];
