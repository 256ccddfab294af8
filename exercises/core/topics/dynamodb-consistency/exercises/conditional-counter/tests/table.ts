/** The DynamoDB table that the learner's box office sells from. */
import type { Grading, LearnerObject, Ref } from 'dsim/grading';
import { parseCondition } from './conditions.ts';
import { ExpressionError, type Item, type Placeholders } from './expressions.ts';
import { applyUpdate, InvalidUpdate, parseUpdate } from './updates.ts';

type Command = 'Get' | 'Update';

/** What becomes of a request: `unanswered` is carried out, `lost` is not. */
export type Fate = 'answered' | 'unanswered' | 'lost' | 'throttled';

/** For the story of a failure. */
const FATES = {
  unanswered: 'The table has received the request, but its response is lost.',
  lost: 'The request is lost on its way to the table.',
  throttled: 'The table throttles the request.',
};

const TIMEOUT = 200;
const EVENT = 'open-air';

/** A server that gets the same answer to the same request this often is stuck in a loop. */
const MAX_REPEATS = 300;

interface Input extends Placeholders {
  readonly Key: { readonly event: string };
  readonly ConsistentRead?: boolean;
  readonly UpdateExpression: string;
  readonly ConditionExpression?: string;
  readonly ReturnValues?: string;
}

export class Table {
  /** Decided anew for each request. */
  fateOf: (command: Command) => Fate = () => 'answered';
  /** How far the replicas are behind that answer eventually consistent reads. */
  lag = 50;
  /** How long the response to a read is under way. */
  readTakes = 5;
  /** Whether the latest read has returned an old state. */
  private wasStale = false;
  /** How often each request was answered since the item last changed or a request failed. */
  private readonly repeats = new Map<string, number>();
  private readonly t: Grading;
  private readonly capacity: number;
  private readonly states: { readonly at: number; readonly item: Item }[];

  constructor(t: Grading, seats: number) {
    this.t = t;
    this.capacity = seats;
    this.states = [{ at: -Infinity, item: { event: EVENT, seats } }];
  }

  /** A server's box office. */
  open(): LearnerObject {
    const send = (command: Command, input: Input) => {
      const { t } = this;
      const fate = this.fateOf(command);
      if (fate === 'answered') this.expectProgress(input);
      else {
        t.note(FATES[fate]);
        this.repeats.clear();
      }
      if (fate === 'lost') return t.failAfter(TIMEOUT, 'TimeoutError: no response.');
      if (fate === 'throttled')
        return t.failAfter(5, 'ProvisionedThroughputExceededException: the partition is at its ceiling.');
      const response = command === 'Get' ? this.get(input) : this.update(input);
      return fate === 'unanswered' ? t.failAfter(TIMEOUT, 'TimeoutError: no response.') : response;
    };
    return this.t.learner.create('BoxOffice', this.t.callback(send), EVENT);
  }

  /** What the item says now. */
  get seats(): number {
    return this.states.at(-1)!.item['seats'] as number;
  }

  /** A rule, with its likely cause if the box office has just read an old state. */
  explain(rule: string): string {
    return this.wasStale ? `${rule} The last read had no ConsistentRead, and returned an old state.` : rule;
  }

  /** Every number of seats that was left at some time since. */
  seatsSince(moment: number): readonly number[] {
    const first = this.states.findLastIndex(({ at }) => at < moment);
    return this.states.slice(Math.max(first, 0)).map(({ item }) => item['seats'] as number);
  }

  private get({ Key, ConsistentRead }: Input): Ref {
    this.expectKey(Key);
    const { t, lag } = this;
    const state = ConsistentRead ? this.states.at(-1)! : this.states.findLast(({ at }) => at <= t.now - lag)!;
    this.wasStale = state !== this.states.at(-1);
    if (this.wasStale) t.note('The read has no ConsistentRead, and a replica answers with an old state.');
    return t.after(this.readTakes, { Item: state.item });
  }

  private update(input: Input): Ref {
    const { Key, UpdateExpression = '', ConditionExpression, ReturnValues } = input;
    this.expectKey(Key);
    const { t } = this;
    const { item } = this.states.at(-1)!;
    const actions = this.parse(parseUpdate, UpdateExpression, input);
    const holds = ConditionExpression ? this.parse(parseCondition, ConditionExpression, input) : () => true;
    if (!holds(item)) return t.failAfter(5, 'ConditionalCheckFailedException: the conditional request failed.');
    try {
      this.store(applyUpdate(actions, item));
    } catch (error) {
      if (!(error instanceof InvalidUpdate)) throw error;
      return t.failAfter(5, `ValidationException: ${error.message}`);
    }
    if (!ReturnValues || ReturnValues === 'NONE') return t.after(5);
    const returned = ReturnValues.endsWith('_OLD') ? item : this.states.at(-1)!.item;
    const isWanted = (name: string): boolean =>
      ReturnValues.startsWith('ALL_') || actions.some(({ path }) => path[0] === name);
    return t.after(5, { Attributes: Object.fromEntries(Object.entries(returned).filter(([name]) => isWanted(name))) });
  }

  private store(next: Item): void {
    const { t, capacity } = this;
    if ((next['seats'] as number) < 0)
      t.expect.fail('No seat is sold twice. This update has no condition that stops it when too few seats are left.', {
        expected: '0 seats left, or more',
        actual: `${String(next['seats'])} seats left`,
        at: 'BoxOffice.sell',
      });
    if ((next['seats'] as number) > capacity)
      t.expect.fail(
        'No seat is given back twice. This update has no condition that stops it when the order has no seats.',
        {
          expected: `${capacity} seats left, or fewer`,
          actual: `${String(next['seats'])} seats left`,
          at: 'BoxOffice.cancel',
        },
      );
    this.states.push({ at: t.now, item: next });
    this.repeats.clear();
  }

  private parse<Parsed>(parser: (text: string, input: Input) => Parsed, text: string, input: Input): Parsed {
    try {
      return parser(text, input);
    } catch (error) {
      if (!(error instanceof ExpressionError)) throw error;
      return this.t.expect.fail(`The simulated table can’t parse “${text}”: ${error.message}`);
    }
  }

  private expectProgress(input: Input): void {
    const request = JSON.stringify(input);
    const repeats = (this.repeats.get(request) ?? 0) + 1;
    this.repeats.set(request, repeats);
    if (repeats < MAX_REPEATS) return;
    const cause = this.wasStale
      ? 'Its reads have no ConsistentRead, so a replica keeps returning an old state.'
      : 'Only throttling and timeouts go away with a retry. A failed condition or an invalid update fails again.';
    this.t.expect.fail(
      `The box office is stuck: it has sent the same request ${repeats} times, and got the same answer. ${cause}`,
    );
  }

  private expectKey(key: Input['Key'] | undefined): void {
    this.t.expect.equal(key, { event: EVENT }, 'The key is the event that the box office was made for.');
  }
}
