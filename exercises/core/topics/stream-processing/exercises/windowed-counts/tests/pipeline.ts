/** The log in front of the learner's counter and the bill behind it. They know what the bill should say. */
import type { Call, Grading, LearnerObject } from 'dsim/grading';

export const SECOND = 1_000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
/** When the first clicks come. A round number, so learners can read the times in a failure. */
const TEN_O_CLOCK = 10 * HOUR;

export interface Click {
  readonly offset: number;
  readonly ad: string;
  readonly time: number;
}

interface Entry {
  readonly ad: string;
  readonly minute: number;
  readonly clicks: number;
  /** When it is on the bill. */
  readonly at: number;
}

export class Pipeline {
  /** How long it takes to bill something. */
  billTakes = 5;
  /** How much longer the next number takes. Later ones wait for it. */
  delayOfBill = (): number => 0;
  private readonly t: Grading;
  private readonly log: Click[] = [];
  private entries: readonly Entry[] = [];
  /** Where the log begins: Kafka has deleted what came before the last checkpoint. */
  private start = 0;
  /** The offset of the next click that the counter gets. */
  private next = 0;
  private hasCrashed = false;
  private counter: LearnerObject;

  constructor(t: Grading) {
    this.t = t;
    this.counter = this.open();
  }

  private open(): LearnerObject {
    const bill = (ad: string, minute: number, clicks: number) => this.enter(ad, minute, clicks);
    return this.t.learner.create('ClickCounter', this.t.callback(bill), this.t.learner.store);
  }

  /** Somebody clicks, and the counter reads it. @param time in milliseconds after ten o'clock */
  click(ad: string, time: number): void {
    this.append(ad, time);
    this.catchUp();
  }

  /** Somebody clicks, and the counter hasn't read it yet. */
  append(ad: string, time: number): void {
    this.log.push({ offset: this.log.length, ad, time: TEN_O_CLOCK + time });
  }

  get isBehind(): boolean {
    return this.next < this.log.length;
  }

  startToCount(): Call {
    const call = this.counter.start('count', this.log[this.next++]);
    call.whenReturned(() => {});
    return call;
  }

  startCheckpoint(): Call {
    const call = this.counter.start('checkpoint');
    call.whenReturned(() => (this.start = this.next));
    return call;
  }

  checkpoint(): void {
    this.startCheckpoint().wait();
  }

  /** Crashes so many milliseconds after a checkpoint has begun. */
  crashInCheckpoint(after: number): void {
    this.startCheckpoint();
    this.t.advance(after);
    this.crash();
  }

  /** The counter restarts, and reads the log again from its position on. */
  crash(): void {
    this.restart();
    this.catchUp();
  }

  /** The machine crashes, and the new counter says where it goes on. */
  restart(): void {
    const { t } = this;
    this.entries = this.entries.filter(({ at }) => at <= t.now);
    this.hasCrashed = true;
    t.crash();
    this.counter = this.open();
    const position = this.counter.call<number>('position');
    t.expect.ok(
      Number.isInteger(position) && position >= this.start && position <= this.log.length,
      'After a crash, position() is at the last checkpoint or after it, and skips no click that wasn’t counted.',
      {
        expected:
          this.start === this.log.length
            ? String(this.start)
            : `a whole number from ${this.start} to ${this.log.length}`,
        actual: position,
        at: 'ClickCounter.position',
      },
    );
    this.next = position;
  }

  private catchUp(): void {
    while (this.isBehind) this.startToCount().wait();
  }

  private enter(ad: string, minute: number, clicks: number): unknown {
    const { t } = this;
    if (typeof ad !== 'string' || !Number.isInteger(minute) || minute % MINUTE !== 0 || !Number.isInteger(clicks))
      t.expect.fail('The bill gets an ad, the time at which a minute begins, and a number of clicks.', {
        expected: 'such as bill("pizza", 36000000, 2) for 10:00',
        actual: [ad, minute, clicks],
        at: 'ClickCounter.count',
      });
    const before = this.entries.findLast((entry) => entry.ad === ad && entry.minute === minute);
    if (!this.hasCrashed && before?.clicks === clicks) this.refuseRepetition(before);
    const takes = Math.max(this.billTakes + this.delayOfBill(), (this.entries.at(-1)?.at ?? 0) - t.now);
    this.entries = [...this.entries, { ad, minute, clicks, at: t.now + takes }];
    return t.after(takes);
  }

  /** The bill gets a number that it has. Either nothing has changed, or the counter has missed a click. */
  private refuseRepetition({ ad, minute, clicks }: Entry): never {
    const billed = (number: number): string => `bill("${ad}", ${inWords(minute)}, ${number})`;
    const right = this.rightBill().get(`${ad}, ${inWords(minute)}`) ?? clicks;
    const cause =
      clicks === 1 && right > 1
        ? " This count seems to have started over. Keep a minute's counts until its end is more than an hour before the latest click."
        : '';
    const [rule, expected] =
      right === clicks
        ? ['Without a crash, the bill gets each number only once.', 'nothing, because the bill has this number']
        : [`After a late click, the bill gets the new number of all clicks in that minute.${cause}`, billed(right)];
    return this.t.expect.fail(rule, { expected, actual: billed(clicks), at: 'ClickCounter.count' });
  }

  /** The bill has the clicks of all complete minutes, and nothing else. @param rule what a failure tells the learner */
  expectRight(rule: string): void {
    const { t } = this;
    // A counter may bill without making count() wait.
    t.advance(2 * this.billTakes);
    const expected = this.rightBill();
    const actual = new Map<string, number>(
      this.entries
        .toSorted((one, other) => one.at - other.at)
        .map(({ ad, minute, clicks }) => [`${ad}, ${inWords(minute)}`, clicks] as const),
    );
    for (const row of new Set([...expected.keys(), ...actual.keys()]))
      t.expect.ok(expected.get(row) === actual.get(row), rule, {
        expected: `${row}: ${expected.get(row) ?? 'not on the bill'}`,
        actual: `${row}: ${actual.get(row) ?? 'not on the bill'}`,
        at: 'ClickCounter.count',
      });
  }

  private rightBill(): ReadonlyMap<string, number> {
    const counts = new Map<string, { readonly minute: number; clicks: number }>();
    let latest = 0;
    for (const { ad, time } of this.log) {
      latest = Math.max(latest, time);
      if (time < latest - HOUR) continue;
      const minute = Math.floor(time / MINUTE) * MINUTE;
      const row = `${ad}, ${inWords(minute)}`;
      counts.set(row, { minute, clicks: (counts.get(row)?.clicks ?? 0) + 1 });
    }
    return new Map(
      [...counts].flatMap(([row, { minute, clicks }]) =>
        minute + MINUTE + 30 * SECOND <= latest ? [[row, clicks] as const] : [],
      ),
    );
  }
}

/** `10:05` */
function inWords(minute: number): string {
  return `${Math.floor(minute / HOUR)}:${String((minute % HOUR) / MINUTE).padStart(2, '0')}`;
}
