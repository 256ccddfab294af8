/** The services that the learner's orchestrator talks to, and what they did for each order. */
import type { Call, Grading, LearnerObject, Ref } from 'dsim/grading';

type Action = 'charge' | 'refund' | 'reserve' | 'release' | 'ship' | 'deduct';
type Outcome = 'completed' | 'cancelled';

/**
 * What becomes of a call: with `no-answer` it is carried out, and the caller doesn't learn of it; with `lost` it isn't,
 * and while a service is `down`, the caller also takes longer to give up.
 */
export type Fate = 'done' | 'refused' | 'no-answer' | 'lost' | 'down';

export const STEPS: readonly Action[] = ['charge', 'reserve', 'ship', 'deduct'];
/** Steps that a service may refuse. */
export const REFUSABLE = ['charge', 'reserve', 'ship'] as const;
const UNDOES: Partial<Record<Action, Action>> = { refund: 'charge', release: 'reserve' };
const ACTIONS: readonly string[] = [...STEPS, ...Object.keys(UNDOES)];

/** What may take effect for an order, in this order: all of one line, once it has ended. */
const WAYS: readonly (readonly Action[])[] = [
  STEPS,
  [],
  ['charge', 'refund'],
  ['charge', 'reserve', 'release', 'refund'],
];

const ANSWER_AFTER = 5;
const TIMEOUT = 30;
const LONG_TIMEOUT = 5_000;

/** A moment at which the process can crash. */
interface Moment {
  /** So many calls it has made since it started. */
  readonly calls: number;
  /** Whether the last of them gets lost with it. */
  readonly isLost: boolean;
  /** Milliseconds since then: on the way, or while the answer is being written down. */
  readonly after: number;
}

const CALLS = [0, 1, 2, 3, 4, 5];

/** During each call and each sync of an order. */
export const MOMENTS: readonly Moment[] = [
  ...[1, ANSWER_AFTER, ANSWER_AFTER + 1, ANSWER_AFTER + 2].flatMap((after) =>
    CALLS.map((calls) => ({ calls, isLost: false, after })),
  ),
  ...CALLS.map((calls) => ({ calls, isLost: true, after: 1 })),
  // Whoever fails only here has made a call before the write that has to come first was on the disk.
  ...CALLS.map((calls) => ({ calls, isLost: false, after: 0 })),
];

export class Shop {
  /** How often the process has started. */
  lives = 0;
  /** How many calls the services have got in this life. */
  private calls = 0;
  /** The number of the call that gets lost in the next crash. */
  private lostCall: number | undefined;
  private readonly t: Grading;
  private readonly fateOf: (action: Action, order: string, attempt: number) => Fate;
  /** What took effect, by order. */
  private readonly effects = new Map<string, readonly Action[]>();
  /** What happened to each order, in words. */
  private readonly stories = new Map<string, string[]>();
  /** The command that was carried out under each key. */
  private readonly keys = new Map<string, string>();
  /** The commands whose last call in this life got no answer. */
  private readonly unanswered = new Set<string>();
  private lastEvent = 0;
  private readonly attempts = new Map<string, number>();
  private readonly outcomes = new Map<string, Outcome>();

  constructor(t: Grading, fateOf: (action: Action, order: string, attempt: number) => Fate = () => 'done') {
    this.t = t;
    this.fateOf = fateOf;
  }

  /** The learner's orchestrator in a new life. */
  open(): LearnerObject {
    this.lives += 1;
    this.calls = 0;
    this.unanswered.clear();
    this.lostCall = undefined;
    return this.t.learner.create('Orchestrator', this.call(), this.t.learner.store);
  }

  /** The machine crashes. @returns the next life, in which nobody has called `recover()` yet */
  crash(): LearnerObject {
    this.t.crash();
    for (const story of this.stories.values())
      story.push(`the process crashes ${this.t.now - this.lastEvent} ms later`);
    return this.open();
  }

  /** The machine crashes, and the orchestrator recovers. */
  recover(): LearnerObject {
    const orchestrator = this.crash();
    orchestrator.call('recover');
    for (const story of this.stories.values()) story.push('recover() returns');
    return orchestrator;
  }

  /** When `recover` returns, every order from before the crash has ended. */
  startToRecover(orchestrator: LearnerObject): Call {
    const begun = [...this.effects.keys()];
    const call = orchestrator.start('recover');
    call.whenReturned(() => {
      const open = begun.find((order) => !this.isWhole(order));
      if (open === undefined) return;
      this.tell(open, 'recover() returns');
      this.fail(open, 'recover() returns when every order in the store is finished, whoever works on it.', 'recover');
    });
    return call;
  }

  /** Lets time pass until then, or until nothing comes anymore. */
  runTo({ calls, isLost, after }: Moment): void {
    if (isLost) this.lostCall = calls;
    for (let waited = 0; waited < 100 && this.calls < calls; waited++) this.t.advance(1);
    this.t.advance(after);
  }

  /** Places an order. Whenever `place` returns, the order has ended as it says, and as it has said before. */
  place(orchestrator: LearnerObject, order: string): Call<Outcome> {
    this.tell(order, 'place() is called');
    const call = orchestrator.start<Outcome>('place', order);
    call.whenReturned((outcome) => {
      this.tell(order, `place() returns ${JSON.stringify(outcome)}`);
      const before = this.outcomes.get(order);
      const { t } = this;
      if (outcome !== 'completed' && outcome !== 'cancelled')
        t.expect.fail('place() returns "completed" or "cancelled".', { actual: outcome, at: 'Orchestrator.place' });
      if (before !== undefined && before !== outcome)
        this.fail(order, `An order has one outcome: this one was "${before}", and now it is "${outcome}".`);
      this.outcomes.set(order, outcome);
      const hasEnded =
        outcome === 'completed' ? this.isCompleted(order) : this.isWhole(order) && !this.isCompleted(order);
      if (!hasEnded)
        this.fail(
          order,
          `place() returns "${outcome}" once the order is ${ENDS[outcome]}, and not before.${this.explainUnanswered(order)}`,
        );
    });
    return call;
  }

  /** `charge, refund` */
  effectsOf(order: string): string {
    return this.effectsFor(order).join(', ') || 'nothing';
  }

  /** Places an order and waits for its end. */
  finish(orchestrator: LearnerObject, order: string): unknown {
    const call = this.place(orchestrator, order);
    for (let waited = 0; call.state === 'pending' && waited < 10_000; waited++)
      this.t.advance(waited < 5_000 ? 1 : 1_000);
    if (call.state === 'pending') this.fail(order, 'place() returns once the order has ended.');
    return call.value;
  }

  /** Every step is done, or every step that was done is undone. */
  expectWhole(order: string): void {
    const cause =
      this.lives > 1
        ? ' An order has to be on the disk before its first call, so that recover() finds and finishes it.'
        : '';
    if (!this.isWhole(order))
      this.fail(order, `An order ends completed or fully undone. This one is left half done.${cause}`);
  }

  /** Fails, with what happened to the order. */
  fail(order: string, rule: string, method = 'place'): never {
    return this.t.expect.fail(rule, {
      expected: `${STEPS.join(', ')}; or what was done, undone in reverse order`,
      actual: this.stories.get(order)?.join('\n'),
      at: `Orchestrator.${method}`,
    });
  }

  /** Names a call that the orchestrator has left behind without knowing its outcome. */
  private explainUnanswered(order: string, except?: Action): string {
    const open = ACTIONS.find((action) => action !== except && this.unanswered.has(`${action} ${order}`));
    return open ? ` "${open}" got no answer, so it may or may not have happened. Ask again before you go on.` : '';
  }

  private isCompleted(order: string): boolean {
    return this.effectsFor(order).length === STEPS.length && this.effectsFor(order).at(-1) === STEPS.at(-1);
  }

  private isWhole(order: string): boolean {
    return WAYS.some((way) => way.join() === this.effectsFor(order).join());
  }

  private effectsFor(order: string): readonly Action[] {
    return this.effects.get(order) ?? [];
  }

  /** Adds a line to an order's story; a line that comes again and again is counted. */
  private tell(order: string, line: string): void {
    const story = this.stories.get(order) ?? [];
    this.stories.set(order, story);
    this.lastEvent = this.t.now;
    const [last = '', times] = story.at(-1)?.split(' × ') ?? [];
    if (last === line) story[story.length - 1] = `${line} × ${Number(times ?? 1) + 1}`;
    else story.push(line);
  }

  private call(): Ref {
    const { t } = this;
    const call = (action: Action, order: string, key: string): Ref => {
      t.expect.ok(
        ACTIONS.includes(action) && typeof order === 'string' && typeof key === 'string',
        'A call names an action, an order and a key.',
        { expected: "call('charge', order, key)", actual: [action, order, key] },
      );
      this.calls += 1;
      const command = `${action} ${order}`;
      const attempt = (this.attempts.get(command) ?? 0) + 1;
      this.attempts.set(command, attempt);
      const fate = this.calls === this.lostCall ? 'lost' : this.fateOf(action, order, attempt);
      if (fate === 'done' || fate === 'refused') this.unanswered.delete(command);
      else this.unanswered.add(command);
      const known = this.keys.get(key);
      // A refusal has no effect, so nobody remembers it.
      if (fate === 'refused' && known === undefined) {
        this.tell(order, `${action}: refused`);
        return t.after(ANSWER_AFTER, 'refused');
      }
      this.tell(order, `${action}: ${fate === 'done' || fate === 'refused' ? 'done' : 'no answer'}`);
      if (fate === 'lost' || fate === 'down') return t.failAfter(fate === 'down' ? LONG_TIMEOUT : TIMEOUT, 'no answer');
      if (known === undefined) this.carryOut(action, order);
      else if (known !== command)
        this.fail(
          order,
          `Each command needs a key of its own. "${key}" was the key of "${known}", so the service does nothing about "${command}".`,
        );
      this.keys.set(key, command);
      return fate === 'no-answer' ? t.failAfter(TIMEOUT, 'no answer') : t.after(ANSWER_AFTER, 'done');
    };
    return t.callback(call);
  }

  private carryOut(action: Action, order: string): void {
    const before = this.effectsFor(order);
    const after = [...before, action];
    this.effects.set(order, after);
    if (!WAYS.some((way) => after.every((each, place) => each === way[place])))
      this.fail(order, brokenRule(before, action) + this.explainUnanswered(order, action));
  }
}

const ENDS = { completed: 'completed', cancelled: 'fully undone' } as const;

/** Why an action must not take effect after the others. */
function brokenRule(before: readonly Action[], action: Action): string {
  const undone = UNDOES[action];
  if (before.includes(action))
    return `"${action}" was done twice: the second time it had another key. The key stays the same, after a crash as well as on the next day.`;
  if (undone && !before.includes(undone)) return `"${action}" undoes "${undone}", which was never done.`;
  if (undone && before.includes('ship')) return `The parcel has left, so it is too late for "${action}".`;
  if (undone) return `Steps are undone in reverse order: "release" comes before "refund".`;
  if (before.some((each) => UNDOES[each]))
    return `The order was being cancelled, and now "${action}" takes it forward. Sync the decision to cancel before the first compensation, and let one call at a time work on an order.`;
  return `"${action}" comes after "${STEPS[STEPS.indexOf(action) - 1]}".`;
}
