import type { Call, Evidence, Grading, LearnerObject } from 'dsim/grading';
import { cite, findEvents, findLast, type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import { explainCounter, explainReuse, invocationOf, nameOf, receiptHint } from './diagnosis.ts';
import { HINTS } from './hints.ts';
import { expectTimestamp } from './history.ts';

export interface Event {
  readonly kind: 'tick' | 'receive';
  /** The counter of the message; 0 for a tick. */
  readonly sent: number;
  readonly call: Call;
  /** The latest call that was still waiting when this one began. */
  readonly during: Event | undefined;
  readonly from: number;
  until: number;
  counter?: number;
}

const PATIENCE = 100;

/** A clock from a start to the next crash, and the timestamps that it has to return. */
export class Life {
  private readonly clock: LearnerObject;
  private readonly events: Event[] = [];

  /** @param past what happened in earlier lives */
  constructor(
    private readonly t: Grading,
    private readonly process: number,
    private readonly past: readonly (Event | 'restart')[] = [],
  ) {
    this.clock = t.learner.create('LamportClock', process, t.learner.store);
  }

  /** Starts a tick, or the receipt of a message with this counter. */
  begin(what: 'tick' | number): Call {
    const { t, events } = this;
    const input = what === 'tick' ? { kind: what, sent: 0 } : { kind: 'receive' as const, sent: what };
    const during = events.findLast(({ call }) => call.state === 'pending');
    const call = this.clock.start(...invocationOf(input));
    const event: Event = { ...input, call, during, from: t.now, until: Infinity };
    events.push(event);
    call.whenReturned((value) => {
      event.until = t.now;
      event.counter = expectTimestamp(t, value, event.kind).counter;
    });
    return call;
  }

  /** Runs an event to its end, so that no later event overlaps with it. */
  complete(what: 'tick' | number): void {
    this.begin(what).wait();
    this.look();
  }

  /** @returns the next life */
  crash(): Life {
    this.look();
    this.t.crash();
    return new Life(this.t, this.process, [...this.past, ...this.events, 'restart']);
  }

  /** Lets all calls end. */
  settle(): void {
    this.t.advance(PATIENCE);
    this.look();
    const late = this.events.find(({ call }) => call.state === 'pending');
    if (late)
      this.t.expect.fail(`${late.kind}() has not returned after ${PATIENCE} ms.`, {
        evidence: [
          cite.context(late.during?.call.event, 'was still waiting'),
          cite.failure(late.call.event, 'never returned'),
        ],
        hint: late.during
          ? 'It began while another call was waiting. What lets it continue when that call ends?'
          : HINTS.waiting,
      });
  }

  /** Judges every timestamp that was given out so far. */
  private look(): void {
    const { t, events, process } = this;
    // After a crash a clock may skip numbers, so its first timestamp says where it goes on.
    let own = this.past.length === 0 ? 0 : undefined;
    for (const event of events) {
      const { kind, sent, call, counter } = event;
      if (counter !== undefined) {
        if (own === undefined) this.expectRecovered(event, counter);
        else this.expectCounted(event, own, counter);
        t.expect.equal(
          call.value,
          { counter, process },
          `${kind}() didn’t return a timestamp with the number of its own process.`,
          {
            evidence: () => [cite.failure(call.event?.end, `this clock belongs to process ${process}`)],
            hint: 'Where does the process field come from? Every event, including a receipt, carries the number that the constructor got.',
          },
        );
      }
      own = own === undefined ? counter : Math.max(own, sent) + 1;
    }
  }

  private expectCounted(event: Event, own: number, actual: number): void {
    const { t, events } = this;
    const expected = Math.max(own, event.sent) + 1;
    if (actual === expected) return;
    const overlaps = event.during ?? events.find(({ during }) => during === event);
    const { about, hint } = explainCounter(events, event, own, actual);
    const others = new Set([events[events.indexOf(event) - 1], overlaps, about]);
    others.delete(event);
    const evidence = [
      ...[...others].flatMap((other) => (other ? citeEvent(other) : [])),
      cite.plain(event.call.event),
      ...(overlaps ? [] : [cite.context(this.lastWriteOf(event), 'saved this value')]),
      cite.failure(event.call.event?.end, `counter ${actual} instead of ${expected}`),
    ];
    t.expect.fail(
      `The clock was at ${own}, and ${nameOf(event)} returned counter ${actual} instead of ${expected}.${overlaps ? ' This call overlapped with another one.' : ''}`,
      { expected, actual, hint, evidence },
    );
  }

  private lastWriteOf({ call: { event } }: Event): Found {
    return findEvents(this.t, 'write', event, event?.end).at(-1);
  }

  /** Cites what became of the last write before an event returned, and what the restarted clock read. */
  private citeStore(before: Event, after: Event): Evidence[] {
    const { t } = this;
    const write = findEvents(t, 'write', undefined, before.call.event?.end).at(-1);
    return [
      write?.isLost ? cite.cause(write, 'lost in the crash') : cite.context(write, 'the last write before the return'),
      cite.context(findEvents(t, 'read', findLast(t, 'crash'), after.call.event?.end)[0], 'read after the restart'),
    ];
  }

  private expectRecovered(event: Event, counter: number): void {
    const { t, past, process } = this;
    const last = past.filter((each) => each !== 'restart').findLast((each) => each.counter !== undefined);
    const highest = last?.counter ?? 0;
    const least = Math.max(highest, event.sent);
    if (counter > least) return;
    const values = { expected: `a counter above ${least}`, actual: `counter ${counter}` };
    const resumed = cite.failure(event.call.event?.end, `counter ${counter}`);
    const outcome = `After a restart, ${nameOf(event)} returned counter ${counter}`;
    if (last && counter <= highest)
      t.expect.fail(
        `${outcome}, but ${nameOf(last)} had already returned ${highest} before the crash. No timestamp may be reused.`,
        {
          ...values,
          // Finding the hint crashes the machine again, so the evidence comes first.
          evidence: [...this.citeStore(last, event), citeEvent(last), resumed],
          hint: explainReuse(t, process, [...past, event], last),
        },
      );
    t.expect.fail(`${outcome}, which is too low.`, {
      ...values,
      evidence: [resumed],
      hint: event.kind === 'tick' ? HINTS.tick : receiptHint(highest, event.sent, counter),
    });
  }
}

function citeEvent({ call, counter }: Event): Evidence {
  return cite.context(call.event?.end ?? call.event, counter === undefined ? 'still waiting' : `counter ${counter}`);
}
