/** Shows circuit breakers with their windows, and the service’s workers and queue. */
import type { Cell, InsetView } from '../../../shared/contract/insets.ts';
import type { Mark } from '../../../shared/contract/views/traffic.ts';
import { capitalized } from '../../../shared/util/text.ts';
import { CallingClients } from '../../../engine/models/calls-under-load/clients.ts';
import type { CallsMessage } from '../../../engine/models/calls-under-load/messages.ts';
import { QueueingService } from '../../../engine/models/calls-under-load/service.ts';
import { CLIENTS, SERVICE } from '../../../engine/models/calls-under-load/system.ts';
import { BREAKER } from '../../../engine/queueing/breaker.ts';
import { RETRY_BUDGET } from '../../../engine/queueing/retry-budget.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { counted } from '../kit/format.ts';
import { bar, bars, card, cell, gauge, repeated, states, strips } from '../kit/insets.ts';
import { breakerAt } from './breaker.ts';

type Moment = PicturedMoment<CallsMessage>;

const BREAKER_STATES = { closed: 'good', open: 'bad', 'half-open': 'warning' } as const;
const RESULTS: Readonly<Partial<Record<Mark, Cell>>> = {
  failure: cell('✗', 'bad', 'failed'),
  success: cell('✓', 'good', 'ok'),
  waiting: cell('?', 'warning', 'awaited'),
};
const SHOWN_WORKERS = 30;

export function insetsOfCalls(moment: Moment): InsetView[] {
  const { nodes } = moment.simulator;
  const breakers = nodes.flatMap(({ id }) => breakerOf(id, moment));
  const [clients, service] = [nodes[CLIENTS]!.life, nodes[SERVICE]!.life];
  const isServing = service instanceof QueueingService;
  return [
    ...breakers,
    ...(isServing && clients instanceof CallingClients ? [queueOf(service, clients)] : []),
    isServing ? workersOf(service) : strips('Workers', [], 'The service isn’t running.'),
    card('chart:Calls'),
    ...(breakers.length === 0 ? [card('chart:Retries')] : []),
  ];
}

function breakerOf(node: number, moment: Moment): InsetView[] {
  const breaker = breakerAt(moment, node);
  if (!breaker) return [];
  const cells = breaker.results.map((mark) => RESULTS[mark] ?? cell('', 'open'));
  const half = BREAKER.window / 2;
  const rows = [states(BREAKER_STATES, breaker.state), cells.slice(0, half), cells.slice(half)];
  const title = `Circuit breaker at ${moment.nameOf(node)}`;
  return [
    strips(
      title,
      rows.map((row) => ({ name: '', cells: row })),
      `${capitalized(breaker.note)}.`,
    ),
  ];
}

function queueOf(
  { state: { waiting, options } }: QueueingService,
  { state, budget, tally }: CallingClients,
): InsetView {
  const servedInTime = (options.workers * state.options.timeout) / options.serviceTime;
  const { saved } = budget.state;
  return bars(
    'Queue (past the line, calls time out)',
    [
      gauge('waiting', waiting.length, Math.max(1, servedInTime), counted(waiting.length, 'call')),
      ...(state.options.hasRetryBudget
        ? [bar('retry budget', saved, RETRY_BUDGET.most, `${Math.floor(saved)} left`, 'good')]
        : []),
    ],
    `Callers have given up on ${counted(tally.state.failed, 'call')}.`,
  );
}

function workersOf({ state: { working, options }, asking }: QueueingService): InsetView {
  const cells = [
    ...repeated(asking, cell('…', 'warning', 'waits for the dependency')),
    ...repeated(working.length - asking, cell('●', 'active', 'busy')),
    ...repeated(options.workers - working.length, cell('', 'open', 'idle')),
  ];
  return strips(asking > 0 ? 'Workers (… waits for the dependency)' : 'Workers', [
    { name: '', cells: cells.slice(0, SHOWN_WORKERS) },
  ]);
}
