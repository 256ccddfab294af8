/** The power of two choices. */
import { fluidTimeInSystem } from '../../model/supermarket/fluid.ts';
import type { SupermarketSetting } from '../../model/supermarket/supermarket.ts';
import { balancerId } from '../measurements/balancing.ts';
import { FLUID_MARKETS, PUBLISHED_MARKETS, supermarketId } from '../measurements/supermarket.ts';
import type { PublishedRow, PublishedTable } from '../table.ts';

const SOURCE = 'Mitzenmacher, The Power of Two Choices in Randomized Load Balancing';
const MODEL =
  'Poisson arrivals, exponential service times with mean 1, each job joins the shortest of so many different queues picked at random. Mean time in the system, in mean service times.';

/** The published results of the simulation, in the order of the settings. */
const SIMULATED = [1.27, 2.65, 3.46];

function row(setting: SupermarketSetting, value: number, stated: boolean, id = supermarketId(setting)): PublishedRow {
  const { choices, load } = setting;
  return {
    id,
    what: `${choices === 1 ? '1 choice' : `${choices} choices`}, load ${load}`,
    unit: 'service times',
    claim: { kind: 'relative', value, tolerance: 0.03, stated },
    reproduction: id,
    quantity: 'time',
  };
}

export const supermarketTables: readonly PublishedTable[] = [
  {
    section: '5',
    model: 'balancing',
    title: 'Two choices, beside the published simulation',
    source: SOURCE,
    place: 'simulations of the supermarket model',
    year: 2001,
    setting: `100 queues, ${MODEL}`,
    remark: 'Were a job to pick the same queue twice now and then, it would stay 0.4 to 1.6% longer.',
    rows: PUBLISHED_MARKETS.map((setting, index) => row(setting, SIMULATED[index] ?? 0, true)),
  },
  {
    section: '5',
    model: 'balancing',
    title: 'Two choices, in the simulation of load balancing',
    source: SOURCE,
    place: 'simulations of the supermarket model',
    year: 2001,
    setting: `100 servers that work on one request at a time, ${MODEL}`,
    remark: 'These are the balancer and the servers of the panel, with more servers than it offers.',
    rows: PUBLISHED_MARKETS.map((setting, index) =>
      row(setting, SIMULATED[index] ?? 0, true, balancerId(setting.load)),
    ),
  },
  {
    section: '5',
    model: 'balancing',
    title: 'One, two and three choices, beside the fluid limit',
    source: SOURCE,
    place: 'fluid limit of the supermarket model',
    year: 2001,
    setting: `500 queues, or 100 with one choice, where queues don’t know of each other; ${MODEL}`,
    remark:
      'The formula is of infinitely many queues: with a hundred, at high loads, jobs stay a few per cent longer, in the published simulation as in ours.',
    rows: FLUID_MARKETS.map((setting) => row(setting, fluidTimeInSystem(setting.choices, setting.load), false)),
  },
];
