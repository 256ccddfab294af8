/** Queues and logs, and the workers behind them. */
import { among, isCalledOnlyBy, isSource, SERVICES } from '../surroundings.ts';
import { arrowSays, entering, isQueue, isWorker, type Hint } from './hint.ts';

const SCHEDULER = /\b(?:beat|cron|schedul|timer)/;

export const MESSAGES: readonly Hint[] = [
  {
    of: SERVICES,
    senses: { worker: 4 },
    because: 'it takes messages from a queue.',
    applies: (box) => isCalledOnlyBy(box, isQueue),
  },
  {
    of: ['worker'],
    senses: { service: 3 },
    because: 'a service calls it and waits for it.',
    applies: (box) =>
      !/worker|cron/.test(box.words) &&
      isCalledOnlyBy(box, among(SERVICES)) &&
      entering(box).every(({ link }) => link.stroke === 'solid'),
  },
  {
    of: ['cache'],
    senses: { queue: 8 },
    because: 'a worker takes its jobs from it.',
    applies: ({ words, callers, callees }) =>
      (!words.includes('cach') || words.includes('queue')) &&
      (callees.some(isWorker) ||
        callers.some(
          (box) => isWorker(box) && isSource(box) && !SCHEDULER.test(box.words) && !box.callees.some(isQueue),
        )),
  },
  {
    of: ['cache'],
    senses: { queue: 8 },
    because: 'the arrow to it carries jobs.',
    applies: (box) => arrowSays(box, /\b(?:enqueue|jobs?\b|tasks?\b|broker)/) && !arrowSays(box, /cach|stat|result/),
  },
  {
    of: ['cache'],
    senses: { log: 10 },
    because: 'the arrow to it publishes messages.',
    applies: (box) => arrowSays(box, /\bpub(?:lish| ?sub)/) && !arrowSays(box, /cach/) && !box.words.includes('cach'),
  },
];
