/** Draws an order as the orchestrator knows it, steps forward and compensations back, above what the services did. */
import type { Arrow, BoardView, Card } from '../../../shared/contract/views/board.ts';
import type { Remark } from '../../../shared/contract/views/cluster.ts';
import { capitalized } from '../../../shared/util/text.ts';
import { countItems, countOf, readable } from '../../../engine/protocols/saga/ledger.ts';
import type {
  Action,
  LedgerEntry,
  OrderId,
  SagaMessage,
  SagaNote,
  SagaRecord,
} from '../../../engine/protocols/saga/messages.ts';
import { theOrder } from '../../../engine/protocols/saga/order-names.ts';
import { Orchestrator } from '../../../engine/protocols/saga/orchestrator.ts';
import { STEPS, type Step } from '../../../engine/protocols/saga/steps.ts';
import { ORCHESTRATOR, PAYMENT, SHIPPING, STOCK } from '../../../engine/protocols/saga/system.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import { EVENT_CODES, type Envelope } from '../../../engine/sim/trace.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { counted } from '../kit/format.ts';
import { notesUntil, type Noted } from '../kit/notes.ts';
import { scanner } from '../kit/scan.ts';
import { arrow, boardView, idOf, nodeCard, shelfOf, spanning } from '../kit/views/board.ts';
import { inOrder, logLabel, type Box } from '../kit/views/log.ts';
import { remark } from '../kit/views/network.ts';
import { OUTCOMES } from './outcomes.ts';
import { sagaParameters } from './parameters.ts';
import { mismatchesIn, REFUSALS } from './sequence.ts';
import { SAGA_WORDS } from './words.ts';

type Moment = PicturedMoment<SagaMessage>;
type Notes = readonly Noted<SagaNote>[];

const SERVICES = [PAYMENT, STOCK, SHIPPING];

/** How often the orchestrator has sent each command of each order. A learner's code has no state that could tell. */
const attemptsUntil = scanner(
  () => new Map<string, number>(),
  (attempts, { code }, event, trace) => {
    if (code !== EVENT_CODES.send) return;
    const { from, message } = trace.at(event).payload as Envelope<SagaMessage>;
    const key = `${message.order} ${message.type}`;
    if (from === ORCHESTRATOR) attempts.set(key, (attempts.get(key) ?? 0) + 1);
  },
);

/** The picture follows the latest order. */
export function boardOfSaga(moment: Moment): BoardView {
  const { simulator, nameOf, shown } = moment;
  const all = notesUntil<SagaNote>(moment);
  const latest = all.findLast(({ note }) => note.note === 'ordered')?.note;
  const order = latest?.note === 'ordered' ? latest.order : '';
  const notes = all.filter(({ note }) => 'order' in note && note.order === order);
  const { life } = simulator.nodes[ORCHESTRATOR]!;
  const steps = life instanceof Orchestrator ? life.steps : STEPS;
  const { cards, arrows } = progressOf(moment, order, notes, steps);
  const damage = [...mismatchesIn(notes)].map(([, text]) => remark(`✗ ${text}`, 'bad'));
  const orchestrator = nodeCard(moment, ORCHESTRATOR, {
    lines: [remark(order === '' ? 'no order yet' : capitalized(theOrder(order, nameOf))), ...damage.slice(-1)],
    grid: { rows: [steps.map(({ action }) => action), steps.map(({ undo }) => undo ?? '.')] },
  });
  const customers = simulator.nodes.flatMap(({ id, kind }) =>
    kind === 'client' && (shown?.includes(id) ?? true) ? nodeCard(moment, id, { lines: [standingOf(id, all)] }) : [],
  );
  const columns = Math.max(SERVICES.length, customers.length);
  const inRow = (ids: readonly string[]): string[] =>
    ids.length === 1 ? spanning(ids[0]!, columns) : ids.toSpliced(1, 0, ...spanning('.', columns - ids.length));
  return boardView(moment, {
    cards: [...customers, orchestrator, ...cards, ...SERVICES.map((id) => serviceCard(moment, id, order, notes))],
    grid: {
      rows: [customers.map(({ id }) => id), [orchestrator.id], SERVICES.map(idOf)]
        .filter((ids) => ids.length > 0)
        .map(inRow),
    },
    arrows,
    messages: { words: SAGA_WORDS, labelOf },
  });
}

function progressOf(
  moment: Moment,
  order: OrderId,
  notes: Notes,
  steps: readonly Step[],
): { cards: Card[]; arrows: Arrow[] } {
  const log = readable<SagaRecord>(moment.simulator.nodes[ORCHESTRATOR]!.disk.log).filter(
    (each) => each.order === order,
  );
  const attemptsAt = (action: Action): number => attemptsUntil(moment).get(`${order} ${action}`) ?? 0;
  const isLogged = (record: 'done' | 'refused', action: Action): boolean =>
    log.some((each) => each.record === record && each.action === action);
  const hasEnded = log.some(({ record }) => record === 'ended');
  const failed = steps.findIndex(({ action }) => isLogged('refused', action));
  const cardOf = (action: Action, isCompensation: boolean): Card => {
    const card = (text: string, tone: Remark['tone']): Card => ({
      id: action,
      title: capitalized(action),
      tone,
      lines: [remark(text, tone)],
    });
    const attempts = attemptsAt(action);
    if (isLogged('done', action)) return isCompensation ? card('↩ done', 'warning') : card('✓ done', 'good');
    if (isLogged('refused', action)) return card(`✗ ${whyRefused(action, notes)}`, 'bad');
    if (attempts > 0 && hasEnded) return card('no answer', 'bad');
    if (attempts > 0) return card(attempts > 1 ? `attempt ${attempts}…` : 'waiting…', 'active');
    if (isCompensation) return { ...card(hasEnded ? 'not run' : 'on failure', 'plain'), isIdle: true };
    return hasEnded || failed >= 0 ? { ...card('never runs', 'plain'), isIdle: true } : card('not started', 'plain');
  };
  const forward = steps.map(({ action }) => action);
  const compensations = steps.flatMap(({ undo }) => undo ?? []);
  const back =
    failed < 0 ? compensations : [...steps.slice(0, failed).flatMap(({ undo }) => undo ?? []), forward[failed]!];
  const chain = (actions: readonly Action[], tone: Remark['tone']): Arrow[] =>
    actions.slice(1).map((to, place) => arrow(actions[place]!, to, attemptsAt(to) > 0 ? tone : 'plain'));
  return {
    cards: [...forward.map((action) => cardOf(action, false)), ...compensations.map((action) => cardOf(action, true))],
    arrows: [...chain(forward, 'good'), ...chain(back.toReversed(), 'warning')],
  };
}

function whyRefused(action: Action, notes: Notes): string {
  const reasons = notes.flatMap(({ note }) =>
    (note.note === 'compensating' && note.failed === action) || (note.note === 'refused' && note.action === action)
      ? REFUSALS[note.why]
      : [],
  );
  return reasons.at(-1) ?? 'refused';
}

function standingOf(customer: NodeId, notes: Notes): Remark {
  const last = notes.findLast(({ node }) => node === customer)?.note;
  if (last?.note !== 'heard') return last ? remark('waiting…') : remark('customer');
  return last.outcome === 'completed' ? remark('✓ order completed', 'good') : remark('order canceled', 'warning');
}

/** What it did for the order, and what that comes to. Only the stock is counted over all orders. */
function serviceCard(moment: Moment, id: NodeId, order: OrderId, notes: Notes): Card {
  const done = new Set<Action>();
  const boxes = notes.flatMap(({ node, note }): Box | [] => {
    if (node !== id) return [];
    if (note.note === 'repeated') return logLabel('', 'plain', 'retry skipped');
    if (note.note === 'refused') return logLabel('', 'bad', '✗ refused');
    if (note.note !== 'did') return [];
    if (done.has(note.action)) return logLabel('', 'bad', `✗ ${note.action} again`);
    done.add(note.action);
    return logLabel('', STEPS.some(({ undo }) => undo === note.action) ? 'warning' : 'good', note.action);
  });
  return nodeCard(moment, id, {
    ...totalsOf(moment, id, order),
    shelves: [shelfOf(Math.min(3, Math.max(2, boxes.length)), { records: inOrder(boxes) })],
  });
}

function totalsOf({ simulator, values }: Moment, id: NodeId, order: OrderId): Partial<Card> {
  const ledger = readable<LedgerEntry>(simulator.nodes[id]!.disk.log);
  const times = (action: Action): number =>
    countOf(
      ledger.filter((entry) => entry.order === order),
      action,
    );
  if (id === SHIPPING) return { value: remark(times('ship') === 0 ? 'no parcel' : counted(times('ship'), 'parcel')) };
  if (id === PAYMENT) return { value: balanceOf(times('charge') - times('refund')) };
  const { free, onHold } = countItems(ledger, sagaParameters(values).items);
  return { value: remark(`${free} free`), lines: onHold > 0 ? [remark(`${onHold} reserved`, 'warning')] : [] };
}

/** The model has no prices, so money is counted in charges that weren't refunded. */
function balanceOf(charges: number): Remark {
  if (charges < 0) return remark(counted(-charges, 'extra refund'), 'bad');
  if (charges > 1) return remark(`paid ${charges} times`, 'bad');
  return remark(charges === 0 ? 'nothing paid' : 'paid once');
}

function labelOf(message: SagaMessage): string | undefined {
  if (message.type === 'accepted') return undefined;
  if (message.type === 'outcome') return OUTCOMES[message.outcome];
  return message.type === 'refused' ? REFUSALS[message.why] : message.type;
}
