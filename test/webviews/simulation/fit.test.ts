/** A sample for the gate. `fit-all.test.ts` has every scene and experiment. */
import { expectToFit } from './fit.ts';
import { EXPERIMENTS, SCENES } from './stills.ts';

/** A figure that has to grow, and a ring with a partition. */
const SAMPLED_SCENES = ['atomic-commitment/in-doubt', 'raft/old-leader'];
/** A cluster, a network and a board. */
const SAMPLED_EXPERIMENTS = ['cap/lost-write', 'raft/failover', 'event-sourcing/rebuild'];

describe('a sample of the course’s still pictures', () =>
  expectToFit(
    SAMPLED_SCENES.map((name) => SCENES.find(({ topic, id }) => `${topic}/${id}` === name)),
    SAMPLED_EXPERIMENTS.map((name) => EXPERIMENTS.find(({ simulator, id }) => `${simulator}/${id}` === name)),
  ));
