/**
 * A transaction coordinator, which also routes single requests. It gives each write transaction a timestamp and records
 * it in a ledger. Then the leaders of its items prepare the transaction, and commit or cancel it. After a crash it
 * finishes what it had begun; in DynamoDB another coordinator does that (ATC 2023, sections 3.3 to 3.5).
 */
import { Actor } from '../../sim/actor.ts';
import type { Context, NodeId } from '../../sim/process.ts';
import type { Parts } from '../../sim/stateful.ts';
import { MILLISECOND, type Micros } from '../../sim/time.ts';
import type { Throughput } from '../dynamodb/admission-control.ts';
import { budgetOf, unitsOf, type Budget, type Operation } from '../dynamodb/capacity.ts';
import { BURST_SECONDS } from '../dynamodb/limits.ts';
import { TokenBucket } from '../dynamodb/token-bucket.ts';
import type { Call } from './commands.ts';
import { leaderOf, type ItemResult, type Reason, type TransactionMessage, type TransactionNote } from './messages.ts';

export interface CoordinatorOptions {
  readonly leaders: readonly NodeId[];
  /** The table's provisioned throughput. */
  readonly throughput: Throughput;
  readonly itemBytes: number;
}

export interface Task {
  readonly id: number;
  readonly client: NodeId;
  readonly serial: number;
  /** The part of the request that its capacity units cover. */
  readonly call: Call;
  /** The number of actions that weren't executed. Only batches can be executed in part. */
  readonly unprocessed: number;
  /** When it began, which is the timestamp of a write transaction. */
  readonly at: Micros;
  /** When it last made progress. */
  readonly askedAt: Micros;
  readonly phase: 'carrying-out' | 'preparing' | 'committing' | 'cancelling';
  /** The results of a read transaction's first round; null during that round. */
  readonly found: readonly ItemResult[] | null;
  /** The leaders that haven't answered yet. */
  readonly waitsFor: readonly NodeId[];
  readonly outcomes: readonly ItemResult[];
}

type Tasks = Readonly<Record<number, Task>>;

/** Leaders answer within milliseconds unless they are down. */
const PATIENCE = 500 * MILLISECOND;

type MessageOf<Type> = Extract<TransactionMessage, { readonly type: Type }>;

export class TransactionCoordinator extends Actor<TransactionMessage, TransactionNote, CoordinatorOptions> {
  state: { tasks: Tasks } = { tasks: {} };
  private readonly buckets: Readonly<Record<Budget, TokenBucket>>;

  constructor(context: Context<TransactionMessage, TransactionNote>, options: CoordinatorOptions) {
    super(context, options);
    const bucket = (perSecond: number): TokenBucket =>
      new TokenBucket({ perSecond, seconds: BURST_SECONDS }, context.now());
    this.buckets = { read: bucket(options.throughput.read), write: bucket(options.throughput.write) };
  }

  protected override get parts(): Parts {
    return this.buckets;
  }

  onStart(): void {}

  /** Cancels everything that wasn't decided. */
  onRestart(): void {
    for (const task of Object.values(this.ledger)) {
      if (isDecided(task)) this.finish({ ...task, waitsFor: [] });
      else this.conclude({ ...task, outcomes: [] });
    }
  }

  onMessage(from: NodeId, message: TransactionMessage): void {
    if (message.type === 'request') this.onRequest(from, message);
    if (message.type === 'carried-out' || message.type === 'prepared') this.onOutcomes(from, message);
    if (message.type === 'finished') this.onFinished(from, message.task);
    if (message.type === 'inquiry') this.onInquiry(from, message.task);
  }

  /** Checks on requests whose leaders don't answer. */
  onTimer(): void {
    const tasks = Object.values(this.state.tasks);
    for (const task of tasks.filter(({ askedAt }) => this.context.now() - askedAt >= PATIENCE)) {
      if (isDecided(task)) this.finish(task);
      else this.conclude({ ...task, waitsFor: [] });
    }
    if (tasks.length > 0) this.context.setTimer('patience', PATIENCE);
  }

  unitsLeft(budget: Budget): number {
    return this.buckets[budget].heldAt(this.context.now());
  }

  private onRequest(client: NodeId, { serial, call }: MessageOf<'request'>): void {
    const { context } = this;
    const paid = this.pay(call);
    if (paid === 0) {
      return context.send(client, {
        type: 'response',
        serial,
        outcomes: call.actions.map((_, place) => refused(place, 'ProvisionedThroughputExceeded')),
      });
    }
    const id = ((context.store.get('latest') as number | undefined) ?? 0) + 1;
    context.store.set('latest', id);
    const isWrite = call.mode === 'transaction' && call.actions[0]?.op === 'put';
    const task: Task = {
      id,
      client,
      serial,
      call: { ...call, actions: call.actions.slice(0, paid) },
      unprocessed: call.actions.length - paid,
      at: context.now(),
      askedAt: context.now(),
      phase: isWrite ? 'preparing' : 'carrying-out',
      found: null,
      waitsFor: [],
      outcomes: [],
    };
    if (isWrite) context.store.set('ledger', { ...this.ledger, [id]: task });
    context.store.sync();
    this.askLeaders(task);
  }

  /**
   * Takes the units for a request. They are spent even if the request fails.
   * @returns how many of its actions are paid for: as many of a batch as possible, and all or none of any other request
   */
  private pay({ mode, actions }: Call): number {
    const isTransaction = mode === 'transaction';
    const operation: Operation =
      actions[0]?.op === 'put'
        ? isTransaction
          ? 'transactional write'
          : 'write'
        : isTransaction
          ? 'transactional read'
          : 'strong read';
    const units = unitsOf(operation, this.options.itemBytes);
    const bucket = this.buckets[budgetOf(operation)];
    const affordable = Math.min(actions.length, Math.floor(bucket.heldAt(this.context.now()) / units));
    const paid = affordable === actions.length || mode === 'batch' ? affordable : 0;
    if (paid > 0) bucket.take(this.context.now(), this.context.node, paid * units);
    return paid;
  }

  private askLeaders(task: Task): void {
    const { context, options } = this;
    const { id, call, at, found, phase } = task;
    const waitsFor = this.leadersOf(call);
    this.keep({ ...task, waitsFor, outcomes: [] });
    for (const leader of waitsFor) {
      const actions = call.actions
        .map((action, place) => ({ ...action, place }))
        .filter(({ key }) => leaderOf(key, options.leaders) === leader);
      if (phase === 'preparing')
        context.send(leader, {
          type: 'prepare',
          task: id,
          at,
          actions: actions.filter((action) => action.op === 'put'),
        });
      else
        context.send(leader, {
          type: 'carry-out',
          task: id,
          round: found ? 2 : 1,
          isTransaction: call.mode === 'transaction',
          actions,
        });
    }
  }

  private onOutcomes(leader: NodeId, message: MessageOf<'carried-out' | 'prepared'>): void {
    const task = this.state.tasks[message.task];
    if (!task?.waitsFor.includes(leader)) return;
    const isExpected =
      message.type === 'prepared'
        ? task.phase === 'preparing'
        : task.phase === 'carrying-out' && message.round === (task.found ? 2 : 1);
    if (!isExpected) return;
    const next = {
      ...task,
      waitsFor: task.waitsFor.filter((other) => other !== leader),
      outcomes: [...task.outcomes, ...message.outcomes],
    };
    if (next.waitsFor.length === 0) this.conclude(next);
    else this.keep(next);
  }

  /** Every leader has answered or never will. */
  private conclude(task: Task): void {
    const { call, phase, found } = task;
    const outcomes = call.actions.map(
      (_, place) => task.outcomes.find((outcome) => outcome.place === place) ?? refused(place, 'InternalServerError'),
    );
    const why = outcomes.find(({ reason }) => reason !== 'None')?.reason;
    if (phase === 'preparing') return this.decide({ ...task, outcomes }, why);
    if (call.mode !== 'transaction' || why) return this.respond({ ...task, outcomes });
    if (!found) return this.askLeaders({ ...task, found: outcomes });
    const changed = outcomes.filter(({ version }, place) => version !== found[place]!.version);
    if (changed.length === 0)
      this.context.note({
        note: 'snapshot',
        versions: Object.fromEntries(outcomes.map(({ version }, place) => [call.actions[place]!.key, version])),
      });
    this.respond({
      ...task,
      outcomes: outcomes.map((outcome) =>
        changed.includes(outcome) ? refused(outcome.place, 'TransactionConflict') : outcome,
      ),
    });
  }

  private decide(task: Task, why: Reason | undefined): void {
    const decided: Task = { ...task, phase: why ? 'cancelling' : 'committing' };
    this.context.note(
      why
        ? { note: 'cancelled', task: task.id, why }
        : { note: 'committed', task: task.id, at: task.at, keys: task.call.actions.map(({ key }) => key) },
    );
    this.finish(decided);
  }

  /** The decision must be in the ledger before anyone learns of it. */
  private finish(task: Task): void {
    const { store } = this.context;
    const waitsFor = task.waitsFor.length > 0 ? task.waitsFor : this.leadersOf(task.call);
    store.set('ledger', { ...this.ledger, [task.id]: task });
    store.sync();
    this.keep({ ...task, waitsFor });
    for (const leader of waitsFor)
      this.context.send(leader, { type: 'finish', task: task.id, commits: task.phase === 'committing' });
  }

  private onFinished(leader: NodeId, id: number): void {
    const task = this.state.tasks[id];
    if (!task || !isDecided(task)) return;
    const waitsFor = task.waitsFor.filter((other) => other !== leader);
    if (waitsFor.length > 0) return this.keep({ ...task, waitsFor });
    const { [id]: _, ...others } = this.ledger;
    this.context.store.set('ledger', others);
    this.context.store.sync();
    this.respond(task);
  }

  /** A transaction that isn't in the ledger was cancelled or ended long ago. */
  private onInquiry(leader: NodeId, id: number): void {
    const task = this.ledger[id];
    if (!task || isDecided(task))
      this.context.send(leader, { type: 'finish', task: id, commits: task?.phase === 'committing' });
  }

  private respond({ id, client, serial, outcomes, unprocessed }: Task): void {
    const { [id]: _, ...others } = this.state.tasks;
    const rest = Array.from({ length: unprocessed }, (__, place) =>
      refused(outcomes.length + place, 'ProvisionedThroughputExceeded'),
    );
    this.state.tasks = others;
    this.context.send(client, { type: 'response', serial, outcomes: [...outcomes, ...rest] });
  }

  private keep(task: Task): void {
    if (Object.keys(this.state.tasks).length === 0) this.context.setTimer('patience', PATIENCE);
    this.state.tasks = { ...this.state.tasks, [task.id]: { ...task, askedAt: this.context.now() } };
  }

  private leadersOf({ actions }: Call): readonly NodeId[] {
    return [...new Set(actions.map(({ key }) => leaderOf(key, this.options.leaders)))];
  }

  private get ledger(): Tasks {
    return (this.context.store.get('ledger') as Tasks | undefined) ?? {};
  }
}

function isDecided({ phase }: Task): boolean {
  return phase === 'committing' || phase === 'cancelling';
}

function refused(place: number, reason: Reason): ItemResult {
  return { place, reason, value: null, version: 0 };
}
