/** The DynamoDB table that the learner's box office sells from. */
import type { Grading, LearnerObject, Ref } from 'dsim/grading';
import { changed, holds, type Item, type Values } from './expressions.ts';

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

interface Input {
  readonly Key: { readonly event: string };
  readonly ConsistentRead?: boolean;
  readonly UpdateExpression: string;
  readonly ConditionExpression?: string;
  readonly ExpressionAttributeValues: Values;
}

export class Table {
  /** Decided anew for each request. */
  fateOf: (command: Command) => Fate = () => 'answered';
  /** How far the replicas are behind that answer eventually consistent reads. */
  lag = 50;
  /** How long the response to a read is under way. */
  readTakes = 5;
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
      if (fate !== 'answered') t.note(FATES[fate]);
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

  /** Every number of seats that was left at some time since. */
  seatsSince(moment: number): readonly number[] {
    const first = this.states.findLastIndex(({ at }) => at < moment);
    return this.states.slice(Math.max(first, 0)).map(({ item }) => item['seats'] as number);
  }

  private get({ Key, ConsistentRead }: Input): Ref {
    this.expectKey(Key);
    const { t, lag } = this;
    const state = ConsistentRead ? this.states.at(-1)! : this.states.findLast(({ at }) => at <= t.now - lag)!;
    return t.after(this.readTakes, { Item: state.item });
  }

  private update({ Key, UpdateExpression, ConditionExpression, ExpressionAttributeValues: values = {} }: Input): Ref {
    this.expectKey(Key);
    const { t, capacity } = this;
    const { item } = this.states.at(-1)!;
    const misread = (message: string): never =>
      t.expect.fail(`DynamoDB refuses the expression: ${message}`, {
        expected: 'an expression as described at the end of the file',
        actual: { UpdateExpression, ConditionExpression },
        at: 'DynamoDBDocument.update',
      });
    if (ConditionExpression !== undefined && !holds(ConditionExpression, item, values, misread))
      return t.failAfter(5, 'ConditionalCheckFailedException: the conditional request failed.');
    const next = changed(UpdateExpression, item, values, misread);
    if ((next['seats'] as number) < 0)
      t.expect.fail('No seat is sold twice.', {
        expected: '0 seats left, or more',
        actual: `${String(next['seats'])} seats left`,
        at: 'BoxOffice.sell',
      });
    if ((next['seats'] as number) > capacity)
      t.expect.fail('No seat is given back twice.', {
        expected: `${capacity} seats left, or fewer`,
        actual: `${String(next['seats'])} seats left`,
        at: 'BoxOffice.cancel',
      });
    this.states.push({ at: t.now, item: next });
    return t.after(5);
  }

  private expectKey(key: Input['Key'] | undefined): void {
    this.t.expect.equal(key, { event: EVENT }, 'The key is the event that the box office was made for.');
  }
}
