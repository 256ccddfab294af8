import * as v from 'valibot';

/** What a node is drawn as. Most are kinds of boxes on the whiteboard, and have the same icon. */
export const NodeIcon = v.picklist([
  'client',
  'service',
  'database',
  'cache',
  'queue',
  'log',
  'balancer',
  'worker',
  'function',
  'object-store',
  'lock',
]);
export type NodeIcon = v.InferOutput<typeof NodeIcon>;
