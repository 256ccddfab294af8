/** Lambda's invoke path as one would draw it. */
import {
  ASSIGNERS,
  CACHES,
  CALLER,
  COUNTING,
  FRONT_ENDS,
  JOURNAL,
  ORIGIN,
  PAYMENTS,
  PLACEMENT,
  WORKERS,
} from './model/fleet.ts';
import type { InvokeMessage, InvokeNote } from './model/messages.ts';
import { architectureView, boxesOf, THREE_ZONES } from '../../kit/views/architecture.ts';
import { ABOUT } from './about.ts';
import { invokeSettings } from './parameters.ts';
import { drawLambdaSketch } from './sketch.ts';
import { INVOKE_STEPS } from './steps.ts';
import { stateOf } from './view.ts';

export const invokeArchitecture = architectureView<InvokeMessage, InvokeNote>({
  ...INVOKE_STEPS,
  zones: THREE_ZONES,
  aboutZone: ABOUT.zone,
  sketch: drawLambdaSketch,
  tiers({ simulator, values }) {
    const { hasJournal, loadsOnDemand } = invokeSettings(values);
    const { box, inEachZone } = boxesOf((node) => stateOf(simulator.nodes[node]!));
    const caches = CACHES.flatMap((nodes, zone) => nodes.map((node) => ({ ...box(node, 'cache', ABOUT.cache), zone })));
    return [
      {
        title: 'Your services',
        boxes: [box(CALLER, 'client', ABOUT.caller), box(PAYMENTS, 'database', ABOUT.payments)],
      },
      {
        title: 'Admission',
        boxes: [...inEachZone(FRONT_ENDS, 'balancer', ABOUT.frontEnd), box(COUNTING, 'service', ABOUT.counting)],
      },
      {
        title: 'Routing',
        boxes: hasJournal
          ? [...inEachZone(ASSIGNERS, 'service', ABOUT.assignment), box(JOURNAL, 'log', ABOUT.journal)]
          : inEachZone(ASSIGNERS, 'service', ABOUT.manager),
      },
      {
        title: 'Compute',
        boxes: [...inEachZone(WORKERS, 'function', ABOUT.worker), box(PLACEMENT, 'worker', ABOUT.placement)],
      },
      {
        title: loadsOnDemand ? 'Chunk cache' : 'Code',
        boxes: [...(loadsOnDemand ? caches : []), box(ORIGIN, 'object-store', ABOUT.origin)],
      },
    ];
  },
});
