/** The supermarket model in simulation. */
import { mean } from '../../../catalog/kit/model/numbers.ts';
import { timeInSystem, type SupermarketSetting } from '../../model/supermarket/supermarket.ts';
import type { Reproduction } from '../reproduction.ts';

/** The number of queues in the published simulation, and one that is large enough to be near the fluid limit. */
const FEW = 100;
const MANY = 500;

const JOBS_OF_A_RUN = 500_000;
/**
 * The number of jobs to complete before measuring, because all queues start empty. With a single choice queues get
 * long, and take long to fill.
 */
const WARM_UP = 400_000;

export const PUBLISHED_MARKETS: readonly SupermarketSetting[] = [
  { queues: FEW, choices: 2, load: 0.5 },
  { queues: FEW, choices: 2, load: 0.9 },
  { queues: FEW, choices: 2, load: 0.95 },
];

/**
 * The settings that are compared with the fluid limit. With one choice, queues are independent of each other, so their
 * number doesn't matter.
 */
export const FLUID_MARKETS: readonly SupermarketSetting[] = [
  { queues: FEW, choices: 1, load: 0.5 },
  { queues: FEW, choices: 1, load: 0.9 },
  { queues: MANY, choices: 2, load: 0.5 },
  { queues: MANY, choices: 2, load: 0.9 },
  { queues: MANY, choices: 2, load: 0.95 },
  { queues: MANY, choices: 3, load: 0.5 },
  { queues: MANY, choices: 3, load: 0.9 },
  { queues: MANY, choices: 3, load: 0.95 },
];

export const supermarketId = ({ queues, choices, load }: SupermarketSetting): string =>
  `supermarket, ${choices} of ${queues} queues, load ${load}`;

export const supermarketReproductions: readonly Reproduction[] = [...PUBLISHED_MARKETS, ...FLUID_MARKETS].map(
  (setting) => ({
    id: supermarketId(setting),
    parameters: { ...setting, jobsOfARun: JOBS_OF_A_RUN, warmUp: WARM_UP },
    unit: 'jobs',
    samples: { full: 4_000_000, quick: 500_000, check: 2_000 },
    measure: (samples) => {
      const jobs = Math.min(samples, JOBS_OF_A_RUN);
      // A sample that only detects changes of the model needs no steady state.
      const warmUp = Math.min(samples, WARM_UP);
      const times = Array.from({ length: Math.round(samples / jobs) }, (_, seed) =>
        timeInSystem(setting, { warmUp, jobs }, seed),
      );
      return { quantities: { time: mean(times) } };
    },
  }),
);
