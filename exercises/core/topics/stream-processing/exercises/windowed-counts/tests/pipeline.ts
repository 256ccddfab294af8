/** The log in front of the learner's counter and the bill behind it. They know what the bill should say. */
import type { Call, Grading, LearnerObject } from 'dsim/grading';
import { cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import { explainRepetition, explainRow } from './diagnosis.ts';
import { citeRestart, citeRow } from './evidence.ts';
import { HOUR, MINUTE, buildRows, formatTime, type Click, type Entry, type Finding, type Row } from './model.ts';
import { explainPosition, explainRecovery, type Checkpoint, type Restart } from './recovery.ts';

/** When the first clicks come. A round number, so learners can read the times in a failure. */
const TEN_O_CLOCK = 10 * HOUR;

export class Pipeline {
  /** How long it takes to bill something. */
  billTakes = 5;
  /** How much longer the next call of bill() takes. Later calls wait for it. */
  delayOfBill = (): number => 0;
  private readonly t: Grading;
  private readonly log: Click[] = [];
  private entries: readonly Entry[] = [];
  /** The calls of bill() that a crash interrupted. */
  private readonly cutOff: Entry[] = [];
  /** Where the log begins: Kafka has deleted what came before the last checkpoint. */
  private start: Checkpoint = { position: 0, hasWaited: false };
  private isInCheckpoint = false;
  /** The offset of the next click that the counter gets. */
  private next = 0;
  private hasCrashed = false;
  private readonly restarts: Restart[] = [];
  private counter: LearnerObject;

  constructor(t: Grading) {
    this.t = t;
    this.counter = this.open();
  }

  private open(): LearnerObject {
    const label = (ad: string, minute: number, clicks: number): string =>
      `bill ${ad}, ${formatTime(minute)}: ${clicks}`;
    const bill = (ad: string, minute: number, clicks: number) => this.enter(ad, minute, clicks);
    return this.t.learner.create(
      'ClickCounter',
      this.t.callback(bill, { service: 'Billing', label }),
      this.t.learner.store,
    );
  }

  /**
   * Appends a click to the log, and lets the counter read it.
   * @param time the milliseconds since ten o'clock
   */
  click(ad: string, time: number): void {
    this.append(ad, time);
    this.catchUp();
  }

  /** Appends a click to the log, without letting the counter read it yet. */
  append(ad: string, time: number): void {
    const latest = Math.max(this.log.at(-1)?.latest ?? 0, TEN_O_CLOCK + time);
    this.log.push({ offset: this.log.length, ad, time: TEN_O_CLOCK + time, latest });
  }

  get isBehind(): boolean {
    return this.next < this.log.length;
  }

  startToCount(): Call {
    const click = this.log[this.next++]!;
    const { offset, ad, time } = click;
    // bill() fills this in if it is called before count() has returned its promise.
    click.event = undefined;
    const call = this.counter.start('count', { offset, ad, time });
    click.event = call.event;
    call.whenReturned(() => {});
    return call;
  }

  startCheckpoint(): Call {
    const call = this.counter.start('checkpoint');
    const begun = this.t.now;
    this.isInCheckpoint = true;
    call.whenReturned(() => {
      this.start = { position: this.next, hasWaited: this.t.now > begun, returned: call.event?.end };
      this.isInCheckpoint = false;
    });
    return call;
  }

  checkpoint(): void {
    this.startCheckpoint().wait();
  }

  /** Crashes `after` milliseconds after a checkpoint has begun. */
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
    this.cutOff.push(...this.entries.filter(({ at }) => at > t.now));
    this.entries = this.entries.filter(({ at }) => at <= t.now);
    this.hasCrashed = true;
    t.crash();
    this.counter = this.open();
    const call = this.counter.attempt<number>('position');
    const position = call.value;
    const restart = { position, crash: findLast(t, 'crash'), resumed: call.event?.end };
    const confirmed = this.start.position;
    if (!Number.isInteger(position) || position < confirmed || position > this.log.length)
      this.fail({
        ...explainPosition(position, this.start, this.log),
        evidence: [
          cite.context(this.start.returned, `a checkpoint at offset ${confirmed}`),
          ...citeRestart(t, restart),
        ],
      });
    this.restarts.push({ ...restart, confirmed, read: this.next, isInCheckpoint: this.isInCheckpoint });
    this.isInCheckpoint = false;
    this.next = position;
  }

  private catchUp(): void {
    while (this.isBehind) this.startToCount().wait();
  }

  private enter(ad: string, minute: number, clicks: number): unknown {
    const { t } = this;
    const event = t.events.at(-1);
    const click = this.log[this.next - 1];
    if (click) click.event ??= findLast(t, 'call', 'count');
    this.checkArguments(ad, minute, clicks);
    const before = this.entries.findLast((entry) => entry.ad === ad && entry.minute === minute);
    const takes = Math.max(this.billTakes + this.delayOfBill(), (this.entries.at(-1)?.at ?? 0) - t.now);
    this.entries = [
      ...this.entries,
      { ad, minute, clicks, at: t.now + takes, offset: Math.max(0, this.next - 1), event },
    ];
    if (!this.hasCrashed && before?.clicks === clicks) this.refuseRepetition(before);
    return t.after(takes);
  }

  private checkArguments(ad: string, minute: number, clicks: number): void {
    const refuse = (problem: string, hint: string): never =>
      this.fail({
        message: `bill() got ${problem}.`,
        hint,
        expected: 'such as bill("pizza", 36000000, 2) for 10:00',
        actual: [ad, minute, clicks],
        evidence: [cite.failure(this.t.events.at(-1), 'passed these arguments')],
      });
    if (typeof ad !== 'string') refuse('an ad that isn’t a string', 'Check the order of the arguments.');
    if (!Number.isInteger(minute))
      refuse(
        'a minute that isn’t a whole number',
        'Does it come from a string key? Convert it back, and mind that the name of an ad can contain any separator.',
      );
    if (minute % MINUTE !== 0)
      refuse(
        `the minute ${minute}, which isn’t a time at which a window begins`,
        'Pass the click’s time in milliseconds, rounded down to a multiple of 60,000. It can need more than 32 bits.',
      );
    if (!Number.isInteger(clicks))
      refuse(
        `a count for "${ad}" that isn’t a whole number`,
        'Does the count of a new ad start at 0, even if its name is that of an inherited property?',
      );
  }

  /** Fails because the same count was billed again. Either nothing has changed, or the counter has missed a click. */
  private refuseRepetition({ ad, minute, clicks, offset, event }: Entry): never {
    const rows = buildRows(this.log, this.entries);
    const row = rows.find((each) => each.ad === ad && each.minute === minute)!;
    const isForDroppedClick = row.tooLate.some((click) => click.offset === this.next - 1);
    if (row.expected !== clicks || isForDroppedClick) this.refuse(row, rows);
    this.fail({
      ...explainRepetition(row, offset, this.log),
      evidence: [
        cite.context(event, `billed ${clicks}`),
        cite.plain(this.log[this.next - 1]?.event),
        cite.failure(row.billed?.event, `billed ${clicks} again`),
      ],
    });
  }

  /** Checks that the bill has the clicks of all complete minutes, and nothing else. */
  expectRight(): void {
    // A counter may bill without making count() wait.
    this.t.advance(2 * this.billTakes);
    const rows = buildRows(this.log, this.entries);
    const wrong = rows.filter(({ expected, billed }) => expected !== billed?.clicks);
    // A number in the wrong row explains why it is missing from the right one.
    const row = wrong.find(({ counted }) => counted.length === 0) ?? wrong[0];
    if (row) this.refuse(row, rows);
  }

  private refuse(row: Row, rows: readonly Row[]): never {
    const recovery = explainRecovery(row, this.restarts);
    const evidence = citeRow(row, this.log);
    if (!recovery) this.fail({ ...explainRow(row, rows, this.log), evidence });
    const cutOff = this.cutOff.findLast(({ ad, minute }) => ad === row.ad && minute === row.minute);
    this.fail({
      ...recovery,
      evidence: [
        ...evidence,
        cite.context(cutOff?.event, 'unfinished at the crash'),
        ...citeRestart(this.t, this.restarts.at(-1)!),
      ],
    });
  }

  private fail({ message, ...details }: Finding): never {
    return this.t.expect.fail(message, details);
  }
}
