/** Finds the steps that can't be taken: the box lacks the feature, no arrow leads there, or the order makes no sense. */
import type { Action, Flow, Handler, IntendedEffect, FlowStep } from '../../../shared/contract/flow.ts';
import { listed } from '../../../shared/util/text.ts';
import { KINDS } from '../../run/kinds.ts';
import type { Boxes } from '../boxes.ts';
import { can, CAPABILITIES, hasInteractiveTransactions, traitsOf, type Capability } from '../capabilities.ts';
import type { Spot } from '../../../shared/contract/flow-report.ts';
import { accumulates } from '../rules/values.ts';
import { isOutside, openTransaction } from './transactions.ts';
import { isUnordered } from '../stores.ts';
import { subjectsFor, VOCABULARY } from './vocabulary.ts';

export const MAX_STEPS = 24;
export const MAX_HANDLERS = 5;

const PUBLISHING: ReadonlySet<Action> = new Set(['publish', 'outbox', 'stream changes'] as const);

/** These actions use the value that the attempt last read or wrote. */
const RECALLING: ReadonlySet<Action> = new Set([
  'check',
  'write if unchanged',
  'copy',
  'copy if newer',
  'announce',
] as const);

interface Context {
  readonly flow: Flow;
  readonly effect: IntendedEffect;
  readonly boxes: Boxes;
  readonly handler: Handler;
}

interface StepContext extends Context {
  readonly step: FlowStep;
  readonly before: readonly FlowStep[];
  /** The step that began the transaction that is open before this step. */
  readonly begin: FlowStep | undefined;
}

type Rule<Of> = (context: Of) => string | false | undefined;

/** The problems of a flow: at most one for each step, the most basic one. */
export function findFlowProblems(
  flow: Flow,
  effect: IntendedEffect,
  boxes: Boxes,
): readonly { message: string; spot: Spot }[] {
  return flow.flatMap((handler, handlerIndex) => {
    const context = { flow, effect, boxes, handler };
    const own = findFirstProblem(HANDLER_RULES, context);
    if (own) return { message: own, spot: { handler: handlerIndex } };
    return handler.steps.flatMap((step, index) => {
      const before = handler.steps.slice(0, index);
      const message = findFirstProblem(STEP_RULES, { ...context, step, before, begin: openTransaction(before) });
      return message ? { message, spot: { handler: handlerIndex, step: index } } : [];
    });
  });
}

function findFirstProblem<Of>(rules: readonly Rule<Of>[], context: Of): string | undefined {
  for (const rule of rules) {
    const message = rule(context);
    if (message) return message;
  }
  return undefined;
}

const choices = (names: readonly string[]): string =>
  listed(
    names.slice(0, 6).map((name) => `"${name}"`),
    'or',
  );

/** Why a box can't do something, if it can't. */
function inability(boxes: Boxes, id: string | undefined, capability: Capability): string | undefined {
  const box = boxes.get(id);
  if (box && can(box.kind, capability)) return undefined;
  const able = boxes.all.filter(({ kind }) => can(kind, capability)).map((each) => boxes.label(each.id));
  const remedy = able.length > 0 ? `Use ${choices(able)}.` : 'Draw one that can.';
  if (!id) return `No box can ${CAPABILITIES[capability]}. ${remedy}`;
  if (!box && boxes.isLeftOut(id))
    return `"${id}" is drawn, but isn't read as a store or a service. Say what it is, as in "%% ${id}: key-value store".`;
  const [first = '', ...rest] = id.split(' ');
  if (!box && boxes.named(first))
    return `Can't read "${rest.join(' ')}" after "${first}". Remove it, or write statements, which can have conditions.`;
  if (!box) return `No box called "${id}" takes requests or stores data in this design. ${remedy}`;
  const isOwnMemory = can(box.kind, 'run') && capability !== 'publish';
  const why = isOwnMemory ? ': each of its servers has its own memory, and loses it in a crash' : '';
  const [label, { title }] = [boxes.label(id), KINDS[box.kind]];
  const name = label.toLowerCase() === title.toLowerCase() ? label : `${label} (${title})`;
  return `${name} can't ${CAPABILITIES[capability]}${why}. ${remedy}`;
}

const noArrow = (boxes: Boxes, from: string, to: string): string =>
  `No arrow leads from ${boxes.label(from)} to ${boxes.label(to)}. Draw one, or choose another box.`;

const stepsOf = (flow: Flow): readonly FlowStep[] => flow.flatMap(({ steps }) => steps);

const HANDLER_RULES: readonly Rule<Context>[] = [
  ({ flow, handler }) =>
    flow.indexOf(handler) >= MAX_HANDLERS && `A flow has at most ${MAX_HANDLERS} handlers. Remove this one.`,
  ({ handler }) =>
    handler.steps.length > MAX_STEPS &&
    `A handler has at most ${MAX_STEPS} steps. Leave out those that don't touch shared state.`,
  ({ flow, handler }) =>
    (flow[0] === handler) !== (handler.trigger === 'request') && 'A flow has one request handler, which comes first.',
  ({ flow, handler }) =>
    flow.find(({ trigger, source }) => trigger === handler.trigger && source === handler.source) !== handler &&
    `The flow already has this ${handler.trigger}. Put all of its steps into one.`,
  ({ boxes, handler }) => inability(boxes, handler.service, 'run'),
  ({ boxes, handler: { trigger, service } }) =>
    trigger === 'request' &&
    !boxes.entries().some(({ id }) => id === service) &&
    `No user's request reaches ${boxes.label(service)}. Draw an arrow to it, or start the flow at another box.`,
  (context) => context.handler.trigger === 'consumer' && consumerProblem(context),
  (context) => context.handler.trigger === 'reconciler' && reconcilerProblem(context),
  ({ flow, handler }) =>
    handler.trigger === 'workflow' &&
    !stepsOf(flow).some(({ action }) => action === 'start workflow') &&
    'Nothing starts this workflow. Add the step "start workflow" to the request.',
  ({ handler }) =>
    handler.isSingleWriter &&
    !['request', 'consumer', 'closer'].includes(handler.trigger) &&
    'Only a request handler, a consumer or a closer can be the single writer of a key.',
  ({ flow, handler }) =>
    handler.trigger === 'closer' &&
    handler.isSingleWriter &&
    !flow.some((each) => each !== handler && each.isSingleWriter) &&
    'A closer can take turns only with a single writer, and the flow has none. Remove "single writer".',
  ({ flow, effect, handler }) =>
    handler === flow.at(-1) &&
    effect.records.some(({ closes }) => closes) &&
    !stepsOf(flow).some(({ action }) => action === 'announce') &&
    'Nothing announces the result at the deadline. Add a closer with the steps "close", "read" and "announce".',
];

function consumerProblem({
  flow,
  boxes,
  handler: { source = '', service, isSingleWriter },
}: Context): string | undefined {
  const unable = inability(boxes, source, 'publish');
  if (unable) return unable;
  if (!boxes.reaches(source, service)) return noArrow(boxes, source, service);
  if (isSingleWriter && (!traitsOf(boxes.get(source)!).isDurable || isUnordered(boxes.get(source)!)))
    return `${boxes.label(source)} doesn't assign keys to consumers. Use a partitioned log or a FIFO queue.`;
  const isFed = stepsOf(flow).some(({ action, box }) => PUBLISHING.has(action) && box === source);
  return isFed ? undefined : `Nothing publishes to ${boxes.label(source)}. Add a step that does.`;
}

function reconcilerProblem({ flow, boxes, handler: { source = '', service } }: Context): string | undefined {
  const unable = inability(boxes, source, 'write');
  if (unable) return unable;
  if (!boxes.reaches(service, source)) return noArrow(boxes, service, source);
  const isFed = stepsOf(flow).some(({ action, box }) => ['save ID', 'claim ID'].includes(action) && box === source);
  return isFed
    ? undefined
    : `A reconciler finds requests by their pending IDs, and ${boxes.label(source)} has none. Add "save ID" or "claim ID".`;
}

const CLOSING: ReadonlySet<Action> = new Set([
  'lock',
  'unlock',
  'begin',
  'commit',
  'read',
  'read for update',
  'close',
  'announce',
]);

const STEP_RULES: readonly Rule<StepContext>[] = [
  subjectProblem,
  ({ boxes, step }) => {
    const { needs } = VOCABULARY[step.action];
    return needs && inability(boxes, step.box, needs);
  },
  optionProblem,
  ({ boxes, step }) => {
    const primary = step.box !== undefined && step.action !== 'read' && boxes.primaryOf(step.box);
    return primary && `${boxes.label(step.box)} is a replica, which takes only reads. Use ${boxes.label(primary.id)}.`;
  },
  transactionProblem,
  arrowProblem,
  memoryProblem,
  ({ handler, step }) =>
    step.action === 'ack' && handler.trigger !== 'consumer' && 'Only a consumer has a message to acknowledge.',
  ({ handler, step }) =>
    handler.trigger === 'reader' &&
    !['read', 'copy', 'copy if newer'].includes(step.action) &&
    'A reader can only read and fill a cache.',
  ({ handler, step }) =>
    handler.trigger === 'closer' &&
    !CLOSING.has(step.action) &&
    'A closer can only lock, read, close and announce a record.',
  ({ handler, step }) =>
    handler.trigger !== 'closer' &&
    ['close', 'announce'].includes(step.action) &&
    `Only a closer can ${step.action} a record. Move this step to one.`,
  ({ handler, step }) =>
    step.action === 'claim offset' &&
    !(handler.trigger === 'consumer' && handler.isSingleWriter) &&
    'An offset is a position in a partition, so only a consumer that is a single writer can claim one.',
  numberProblem,
  unfilledCacheProblem,
  ({ flow, step }) =>
    step.action === 'start workflow' &&
    !flow.some(({ trigger }) => trigger === 'workflow') &&
    'The flow has no workflow. Add one, with its steps.',
  ({ step, before }) =>
    step.action === 'otherwise' &&
    (before.length === 0 || before.some(({ action }) => action === 'otherwise')) &&
    'A handler has one "otherwise", after the steps that can refuse.',
];

/** A cache that nothing fills is never stale, so it would pass whatever the order of the steps. */
function unfilledCacheProblem({ flow, boxes, step: { action, subject, box } }: StepContext): string | undefined {
  const fills = (each: FlowStep): boolean =>
    each.subject === subject && each.box === box && each.action !== 'invalidate' && each.action !== 'read';
  return action === 'invalidate' && !stepsOf(flow).some(fills)
    ? `Nothing puts the ${subject} into ${boxes.label(box)}. Add a reader that copies it there.`
    : undefined;
}

function subjectProblem({ effect, step: { action, subject } }: StepContext): string | undefined {
  const kind = VOCABULARY[action].subject;
  const possible = subjectsFor(action, effect);
  if (!kind || kind === 'lock' || possible.includes(subject ?? '')) return undefined;
  const remedy = possible.length > 0 ? `Name ${choices(possible)}.` : 'Remove the step.';
  const record = kind === 'record' && effect.records.find(({ name }) => name === subject);
  const { flag } = VOCABULARY[action];
  if (record && flag) return `"${action}" needs a record that is marked "${flag}". ${remedy}`;
  if (record) return `"${action}" doesn't apply to the ${record.name} (${record.rule}). Use "write".`;
  const noun = kind === 'call' ? 'side effect' : 'record';
  return `${subject ? `There is no ${noun} called "${subject}"` : `There is no ${noun} to ${action}`}. ${remedy}`;
}

function optionProblem({ effect, step, before }: StepContext): string | undefined {
  const possible = VOCABULARY[step.action].options ?? [];
  const foreign = step.options.find((option) => !possible.includes(option));
  if (foreign) return `"${foreign}" doesn't go with "${step.action}". Remove it.`;
  const call = step.action === 'call' && effect.calls.find(({ name }) => name === step.subject);
  if (call && call.withoutKeys && step.options.includes('with key'))
    return `The provider of the ${call.name} has no idempotency keys. Remove "with key".`;
  if (step.options.includes('with fencing token') && !before.some(({ action }) => action === 'lock'))
    return 'A fencing token comes from a lock. Add "lock" before this step.';
  const rule = effect.records.find(({ name }) => name === step.subject)?.rule;
  if (step.options.includes('with new ID') && (rule === 'highest wins' || rule === 'last write wins'))
    return `The ${step.subject} is a single value, so it can't have a new ID. Remove "with new ID".`;
  return undefined;
}

function transactionProblem({ boxes, handler, step, before, begin }: StepContext): string | undefined {
  const { action, box } = step;
  if (action === 'begin') {
    if (begin)
      return `A transaction can't span two boxes, and the one on ${boxes.label(begin.box)} is still open. Commit it first.`;
    const ending = handler.steps.slice(before.length).find((each) => ['commit', 'otherwise'].includes(each.action));
    return ending?.action === 'commit' ? undefined : 'This transaction is never committed. Add "commit".';
  }
  if (!begin && (action === 'commit' || action === 'outbox'))
    return `"${action}" needs an open transaction. Add "begin" before it.`;
  if (action === 'read for update' && begin?.box !== box)
    return `A row lock lasts only as long as its transaction. Add "begin" in ${boxes.label(box)} before this step.`;
  const store = boxes.get(begin?.box);
  if (store?.kind === 'key-value-store' && action === 'read' && box === store.id)
    return `A write transaction in ${boxes.label(box)} can't return a value to compute with. Read before "begin", and use "write if unchanged".`;
  if (begin && store && isOutside(step, begin) && !hasInteractiveTransactions(store.kind))
    return `${boxes.label(store.id)} runs a transaction as a single request, which can't include a step on ${boxes.label(box)}. Move this step out of it.`;
  return undefined;
}

function arrowProblem({
  boxes,
  handler: { service },
  step: { action, box },
  before,
  begin,
}: StepContext): string | undefined {
  if (box === undefined) return undefined;
  if (action !== 'outbox' && action !== 'stream changes')
    return boxes.reaches(service, box) ? undefined : noArrow(boxes, service, box);
  const last = before.at(-1);
  const isWrite = last && ['write', 'update', 'compare-and-set'].includes(VOCABULARY[last.action].needs ?? '');
  const store = begin?.box ?? (isWrite ? last.box : undefined);
  if (store === undefined) return 'A change stream carries a write. Put this step right after one.';
  if (!boxes.get(store)) return undefined;
  const unable = action === 'stream changes' ? inability(boxes, store, 'change stream') : undefined;
  return unable ?? (boxes.relays(store, box) ? undefined : noArrow(boxes, store, box));
}

function numberProblem({ effect, handler, step, before }: StepContext): string | undefined {
  const isOrdered =
    step.action.startsWith('write') && effect.records.some(({ name, ordered }) => ordered && name === step.subject);
  if (!isOrdered || handler.isSingleWriter || before.some(({ action }) => action === 'number')) return undefined;
  return `The ${step.subject} needs a sequence number. Add "number" before this step, or use a single writer.`;
}

function memoryProblem({ flow, effect, handler, step, before }: StepContext): string | undefined {
  const rule = effect.records.find(({ name }) => name === step.subject)?.rule;
  const addsToIt = step.action === 'write' && rule && accumulates(rule) && !step.options.includes('with new ID');
  if (!rule || !(addsToIt || RECALLING.has(step.action))) return undefined;
  const isRead = (each: FlowStep): boolean => each.subject === step.subject && each.action.startsWith('read');
  const isSeen = (each: FlowStep): boolean =>
    isRead(each) || (each.subject === step.subject && VOCABULARY[each.action].group === 'Records' && !!each.box);
  // A message carries what its publisher had read or written.
  const carried = handler.trigger === 'consumer' && step.action.startsWith('copy') ? stepsOf(flow) : [];
  const needsRead = step.options.includes('or retry') || step.action === 'write' || step.action === 'announce';
  if ([...before, ...carried].some(needsRead ? isRead : isSeen)) return undefined;
  const instead = step.action === 'write' ? ', or use "update" for an atomic change' : '';
  return `"${step.action}" works with the value that was read. Read the ${step.subject} first${instead}.`;
}
