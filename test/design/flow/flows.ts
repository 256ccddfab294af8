/** Checks steps on a drawing that has a box of most kinds. */
import { examineFlows } from '../../../src/design/flow/examine.ts';

export const DRAWING = `flowchart LR
  users[Users] --> cdn[CDN] --> api[API x2]
  api --> db[(Postgres)] & redis[(Redis)] & provider[Stripe] & queue[[Kafka]] & dynamo[(DynamoDB)]
  db -- outbox --> queue
  queue --> worker[Worker] --> db & provider & index[(Elasticsearch)] & redis
`;

export const SEAT = 'record seat: one holder, "seat 14C"';
export const STOCK = 'record stock: limited stock';
export const BID = 'record bid: highest wins';
export const COUNTER = 'record count: counter';
export const PRICE = 'record price: last write wins';
export const ORDER = 'record order: one per request';
export const CHARGE = 'effect charge: exactly once';
export const EVENT = 'event: order placed';
export const ONE = 'requests: 1';

export function drawingWith(effect, faults, steps, drawing = DRAWING) {
  const lines = ['flow', ...[effect].flat(), `faults: ${faults}`, ...steps.split('\n'), 'end flow'];
  return drawing + lines.map((line) => `  %% ${line}\n`).join('');
}

export function check(effect, faults, steps, drawing = DRAWING, limits = undefined) {
  return examineFlows(drawingWith(effect, faults, steps, drawing), limits)[0].report;
}
