/** Compiles a flow of shorthand steps, and adds the steps that go without saying. */
import type { Action, Flow, Handler, IntendedEffect, FlowStep } from '../../../shared/contract/flow.ts';
import type { Program, StatementStart as Marker, Trigger } from '../engine/program.ts';
import type { Boxes } from '../boxes.ts';
import { hasInteractiveTransactions, traitsOf } from '../capabilities.ts';
import type { WrittenFlow } from './flow-text.ts';
import { Assembly, constant } from '../language/assembly.ts';
import { Body, MAX_RETRIES } from '../language/body.ts';
import { Emitter } from '../language/emitter.ts';
import { addTimer, compileExists } from './timers.ts';
import { formatStep } from './step-text.ts';
import { deduplicates, isInMemory, levelOf } from '../stores.ts';
import { CLIENTS } from '../wording.ts';
import { watchingCursors } from './cursors.ts';
import { expandStep, type Context } from './expansions.ts';
import { Layout } from './layout.ts';
import { inOrderOfEffect, openTransaction } from './transactions.ts';

/** The shorthand behind a step of the program, and what it stands for. */
export interface Origin {
  readonly step: FlowStep;
  readonly statements: readonly string[];
}

export interface Shorthand {
  readonly program: Program;
  readonly layout: Layout;
  readonly origins: ReadonlyMap<Marker, Origin>;
}

type Placed = FlowStep & { readonly line?: number | undefined };

/** Nobody else can see a check or a row in the outbox, and a stream of changes is the store's own log. */
const IMMEDIATE: ReadonlySet<Action> = new Set(['check', 'outbox', 'stream changes'] as const);

const VARIABLES = ['requests', 'held', 'closed', 'version', 'fence', 'token', 'number', 'conflicts', 'confirmed'];

/**
 * Compiles a flow that is written in shorthand.
 * @param units what is left of a limited stock
 */
export function compileShorthand({ flow: written, effect, lines }: WrittenFlow, boxes: Boxes, units = 1): Shorthand {
  const flow = written.map((handler, handlerIndex) => ({
    ...handler,
    steps: handler.steps.map((step, index): Placed => ({
      ...resolveStep(step, boxes),
      line: lines[handlerIndex]!.steps[index],
    })),
  }));
  const assembly = new Assembly(boxes);
  const layout = new Layout(assembly, flow, effect, units);
  const origins = new Map<Marker, Origin>();
  for (const handler of flow) new HandlerCompiler(layout, flow, handler, origins).compile();
  addRequests(assembly, effect);
  for (const table of new Set(
    layout.steps.filter(({ action }) => action === 'hold').map((step) => layout.rowsOf(step)),
  )) {
    const held = 'where id = 1 and contains(held, :user)';
    const changes = `requests = array_remove(requests, :user), held = array_remove(held, :user), version = version + ${Number(layout.usesVersions)}`;
    const statement = `update ${table} set ${changes} ${held}`;
    addTimer(assembly, {
      text: 'hold expires',
      box: assembly.table(table).box,
      rows: `from ${table} ${held}`,
      statement,
      repair: 'hold expiry',
    });
  }
  const replies = flow[0]!.steps.map(({ action }) => action);
  return {
    program: assembly.finish(effect.faults, !replies.includes('reply') || replies.includes('reply pending')),
    layout,
    origins,
  };
}

/** A step with what its box implies: a replica's read may be stale, and a document store reads from a snapshot. */
function resolveStep(step: FlowStep, boxes: Boxes): FlowStep {
  const box = boxes.get(step.box);
  const primary = box && boxes.primaryOf(box.id);
  if (primary) return { ...step, box: primary.id, options: [...new Set([...step.options, 'via replica' as const])] };
  const hasDefaultIsolation = step.action === 'begin' && step.options.length === 0;
  return hasDefaultIsolation && box?.kind === 'document-store' ? { ...step, options: ['snapshot'] } : step;
}

function addRequests({ operations, requests }: Assembly, effect: IntendedEffect): void {
  const areAlike = effect.records.every(({ rule }) => rule !== 'highest wins');
  for (const [index, client] of CLIENTS.slice(0, effect.requests).entries())
    requests.push({
      operation: 0,
      client,
      arguments: new Map([['user', client]]),
      isLikePrevious: areAlike && index > 0,
      group: 0,
    });
  for (const [operation, { trigger, name }] of operations.entries())
    if (trigger.kind === 'job')
      requests.push({ ...requests[0]!, operation, client: name === 'reader' ? 'A reader' : 'The closer' });
}

/** The normal path, and the steps that run after a refusal. */
function buildPaths({ steps, trigger, source }: Handler, boxes: Boxes): readonly [Placed[], Placed[]] {
  const ordered = inOrderOfEffect(steps, (box) => traitsOf(boxes.get(box)!).checksConditionsTogether).map(
    ([, step]) => step,
  );
  const split = ordered.findIndex(({ action }) => action === 'otherwise');
  const [normal, onRefusal] = split < 0 ? [ordered, []] : [ordered.slice(0, split), ordered.slice(split + 1)];
  const add = (part: FlowStep[], action: Action, box: string | undefined): void => {
    const isWritten = part.some((each) => each.action === action || (each.action === 'delete ID' && each.box === box));
    if (!isWritten) part.push({ action, box, options: [] });
  };
  // A workflow acknowledges its last step too, and a crash can come before that.
  if (trigger === 'consumer' || trigger === 'workflow') add(normal, 'ack', undefined);
  if (trigger === 'reconciler') add(normal, 'mark done', source);
  // A refusal is a result too, so it's stored where a success would be.
  const marking = normal.find(({ action }) => action === 'mark done');
  if (marking) add(onRefusal, 'mark done', marking.box);
  return [normal, onRefusal];
}

const silentStep = (): Marker => ({
  kind: 'step',
  text: '',
  line: undefined,
  box: undefined,
  pauses: true,
  faults: [],
});

class HandlerCompiler {
  private readonly layout: Layout;
  private readonly flow: Flow;
  private readonly handler: Handler;
  private readonly origins: Map<Marker, Origin>;
  private readonly out: Emitter;
  private readonly steps: readonly Placed[];
  /** The index of the step at which the normal path ends. */
  private readonly end: number;

  constructor(layout: Layout, flow: Flow, handler: Handler, origins: Map<Marker, Origin>) {
    const [normal, onRefusal] = buildPaths(handler, layout.assembly.boxes);
    this.layout = layout;
    this.flow = flow;
    this.handler = handler;
    this.origins = origins;
    this.out = new Emitter(layout.assembly, handler.service);
    this.steps = [...normal, ...onRefusal];
    this.end = normal.length;
  }

  compile(): void {
    const { out, layout, steps, end, handler } = this;
    for (const name of VARIABLES) out.define(name);
    for (const { name } of layout.effect.records)
      for (const field of ['requests', 'closed', 'version']) out.define(layout.memoryOf({ subject: name }, field));
    if (handler.trigger === 'workflow') this.compileRecovery();
    if (end === 0) out.step(undefined, true);
    for (let index = 0; index < end; index++) this.compileStep(index);
    this.expand('stop');
    for (let index = end; index < steps.length; index++) this.compileStep(index);
    // The refusal is a step of its own, because a crash can come between the compensation and the answer.
    if (steps.length > end) {
      this.checkpoint(steps.length);
      out.emit(silentStep());
    }
    this.compileExits();
    const { trigger: name, service, source, isSingleWriter } = handler;
    layout.assembly.operations.push({
      name,
      service,
      source,
      trigger: this.trigger(),
      isSingleWriter,
      instructions: out.instructions,
    });
  }

  private compileExits(): void {
    const { out, steps } = this;
    const replies = (action: Action): boolean => steps.slice(0, this.end).some((each) => each.action === action);
    out.place(out.label('refused'));
    this.expand('reply 409', 'stop');
    out.place(out.label('duplicate'));
    if (replies('reply') || replies('reply pending')) this.expand(`reply ${replies('reply') ? 200 : 202}`);
    this.expand('stop');
    for (const [index, { action }] of steps.entries()) {
      if (action !== 'begin') continue;
      out.place(out.label(`aborted_${index}`));
      this.expand('rollback', `goto step_${index}`);
    }
    const contention = out.label('contention');
    if (!out.instructions.some((each) => each.kind === 'jump' && each.to === contention)) return;
    // After a retry, the other attempt may be the request's own, so no client takes such an error for a refusal.
    out.place(contention);
    this.expand(
      `if not retried() or conflicts >= ${MAX_RETRIES}: goto refused`,
      'if not awaited(): stop',
      'conflicts += 1',
      'restart',
    );
  }

  private trigger(): Trigger {
    const { trigger, source } = this.handler;
    if (trigger === 'consumer') return { kind: 'message', queue: source! };
    if (trigger === 'reconciler') {
      const pending = `from ${this.layout.idsIn(source!)} where id = :user and state = 'pending'`;
      return { kind: 'sweep', when: compileExists(this.out, pending), repair: 'reconciler' };
    }
    if (trigger === 'reader' || trigger === 'closer')
      return { kind: 'job', runs: trigger === 'reader' ? 'in a race' : 'at a deadline' };
    return { kind: trigger === 'workflow' ? 'spawn' : 'request' };
  }

  /** The index of the "begin" that is open before a step, or -1. */
  private beginOf(index: number): number {
    return this.steps.indexOf(openTransaction(this.steps.slice(0, index))!);
  }

  /** A workflow starts over after a crash, and goes straight to its checkpoint. */
  private compileRecovery(): void {
    this.out.define('checkpoint');
    this.out.emit(silentStep());
    this.expand(...this.steps.map((_, index) => `if checkpoint = ${index}: goto step_${index}`));
  }

  /** A workflow may not have recorded its last step or transaction, and so runs that again after a crash. */
  private checkpoint(index: number): void {
    if (this.handler.trigger !== 'workflow') return;
    const last = index === this.end ? index : Math.max(0, index - 1);
    this.out.assign('checkpoint', constant(this.beginOf(last) < 0 ? last : this.beginOf(last)));
  }

  private compileStep(index: number): void {
    const { out, layout, handler } = this;
    const step = this.steps[index]!;
    const { action, options } = step;
    const begin = this.beginOf(index);
    const store = layout.assembly.boxes.get(this.steps[begin]?.box);
    out.atomicIn = store && !hasInteractiveTransactions(store.kind) ? store.id : undefined;
    const actsOnTransaction = action === 'commit' || action === 'outbox';
    const target = actsOnTransaction ? store?.id : step.box;
    const canBeInterleaved = !IMMEDIATE.has(action) && out.atomicIn === undefined;
    const marker: Marker = {
      kind: 'step',
      text: action.startsWith('reply') ? '' : formatStep({ ...step, box: undefined }),
      line: step.line,
      box: action === 'ack' ? handler.source : target,
      pauses: index === 0 || canBeInterleaved,
      leads: action === 'begin',
      faults: [],
      onError: store && out.label(`aborted_${begin}`),
    };
    out.place(out.label(`step_${index}`));
    this.checkpoint(index);
    out.emit(marker);
    const context = this.contextOf(index);
    const statements = expandStep(context);
    this.origins.set(marker, { step, statements });
    watchingCursors(out, layout, step, () => {
      this.expand(...statements);
      this.compileInstruction(context, index);
      out.place(out.label(context.next));
    });
    if (action === 'call') out.allow('decline', ...(options.includes('or refuse') ? (['no response'] as const) : []));
    if (action === 'claim ID' && options.includes('with TTL')) out.allow('claim expired');
    // A client that was promised a result polls for it, so a stored failure reaches it even if a crash comes next.
    if (action === 'mark done' && context.isCompensation && !store && handler.trigger !== 'request')
      this.expand('reply 409');
  }

  private contextOf(index: number): Context {
    const { layout, steps, end } = this;
    const step = steps[index]!;
    const compensates = index < end && steps.length > end;
    const refuse = compensates ? `rollback; goto step_${end}` : 'goto refused';
    const begin = this.beginOf(index);
    const read = steps
      .slice(0, index)
      .findLastIndex(({ action, subject }) => subject === step.subject && action.startsWith('read'));
    // The same snapshot would only show the same value again.
    const again = begin >= 0 && this.levelOf(steps[begin]!).reads === 'snapshot' ? Math.min(begin, read) : read;
    const writes = ({ action, subject }: FlowStep): boolean => subject === step.subject && action.startsWith('write');
    const isFollower = this.handler.trigger === 'consumer' && layout.recordOf(step)?.rule === 'one per request';
    return {
      layout,
      step,
      next: `after_${index}`,
      refuse,
      giveWay: compensates ? refuse : 'goto contention',
      readAgain: `${again <= begin ? 'rollback; ' : ''}goto step_${again}`,
      isCompensation: index >= end,
      needsRow: isFollower && !steps.some(writes) && layout.steps.some(writes),
    };
  }

  private levelOf({ box, options }: FlowStep): ReturnType<typeof levelOf> {
    const asked = options.includes('serializable')
      ? 'serializable'
      : options.includes('snapshot')
        ? 'repeatable read'
        : undefined;
    return levelOf(this.layout.assembly.boxes.get(box)!, asked);
  }

  private compileInstruction(context: Context, index: number): void {
    const { out, steps } = this;
    const { action, box = '' } = context.step;
    const begin = this.beginOf(index);
    // A script in Redis has no rollback.
    if (action === 'begin' && !isInMemory(out.assembly.boxes.get(box)!))
      out.emit({ kind: 'begin', box, level: this.levelOf(context.step) });
    if (action === 'commit') {
      out.emit({ kind: 'commit' });
      for (const step of steps.slice(begin, index))
        if (step.action === 'outbox' || step.action === 'stream changes') this.publish(step);
    }
    if (action === 'publish' || (action === 'stream changes' && begin < 0)) this.publish(context.step);
    if (action === 'start workflow')
      out.emit({ kind: 'spawn', operation: this.flow.findIndex(({ trigger }) => trigger === 'workflow') });
    if (action === 'lock' || action === 'unlock') this.compileLock(context, steps[begin]?.box === box);
  }

  private publish({ action, box = '', options }: FlowStep): void {
    const { queues, boxes } = this.out.assembly;
    queues.set(box, box);
    const isDeduplicated = options.includes('with key') && deduplicates(boxes.get(box)!);
    this.out.emit({ kind: 'publish', queue: box, isDeduplicated, isRelayed: action !== 'publish' });
  }

  private compileLock({ step, refuse, layout }: Context, isInTransaction: boolean): void {
    const { out } = this;
    const { action, subject, box = '', options } = step;
    const record = layout.recordOf(step);
    // A lock without a name guards only its own request, as the lease on a job does.
    const isOwn = !subject || (record?.rule === 'one per request' && !record.ordered);
    const name = isOwn ? out.expression(`concat('${layout.memoryOf(step, 'lock')}', :user)`) : constant(subject);
    if (action === 'unlock') {
      out.emit({ kind: 'unlock', box, name });
      return this.expand("if rows = 0: note 'no change'");
    }
    out.emit({ kind: 'lock', box, name, lasts: isInTransaction && out.atomicIn === undefined ? 'session' : 'lease' });
    // A retry that is told "busy" can't tell whether its own first attempt has the lock, so it keeps asking.
    if (options.includes('or refuse') && this.handler.trigger !== 'reconciler')
      this.expand(`if rows = 0 and not retried(): note 'refused'; ${refuse}`);
    this.expand('if rows = 0: wait');
    if (layout.steps.some((each) => each.options.includes('with fencing token')))
      this.expand(`token = update ${layout.counterOf('token', step)} set last = last + 1 where id = 1 returning last`);
  }

  private expand(...statements: readonly string[]): void {
    new Body(this.out).expand(statements);
  }
}
