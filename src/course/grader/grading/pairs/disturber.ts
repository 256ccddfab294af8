import type { Disturb, Events } from '../api.ts';
import type { EventJournal } from '../journal.ts';
import type { Disturbance, DisturbanceSchedule } from './schedules.ts';

/** The machine whose code is disturbed. Times are in microseconds. */
export interface Disturbed {
  readonly journal: EventJournal;
  readonly clock: { readonly now: number; readonly nextTime: number };
  /** Lets time pass until then, if nothing is due before. */
  idleUntil(time: number): void;
  /** Lets time pass until the next thing is due, and runs only that. */
  step(): void;
}

/** Carries out the schedule of one run of `t.pairs`, and notes what else could have happened after its end. */
export class Disturber implements Disturb {
  readonly possible: Disturbance[] = [];
  private readonly machine: Disturbed;
  private readonly ahead: Disturbance[];
  private places = 0;

  constructor(machine: Disturbed, schedule: DisturbanceSchedule) {
    this.machine = machine;
    this.ahead = [...schedule];
  }

  pick<Kind extends string>(...kinds: readonly Kind[]): Kind | undefined {
    const kind = this.reach(kinds);
    // The disturbance concerns the call that the code has just made, or else what the test does next.
    if (kind !== undefined) for (const which of ['last', 'next'] as const) this.machine.journal.stress(which);
    return kind;
  }

  advance(milliseconds: number, events: Events, isDone?: () => boolean): void {
    const { machine } = this;
    const { clock } = machine;
    const kinds = Object.keys(events);
    let end = clock.now + milliseconds * 1_000;
    for (;;) {
      const isOver = isDone?.() === true;
      const kind = this.reach(kinds);
      if (kind !== undefined) {
        // Time advances halfway through the wait, so what begins now overlaps with what is going on, and ends at
        // another time.
        if (!isOver) machine.idleUntil(Math.floor((clock.now + Math.min(clock.nextTime, end)) / 2));
        machine.journal.stress('next');
        events[kind]!();
        end = clock.now + milliseconds * 1_000;
      } else if (isOver) return;
      else if (clock.nextTime > end) return machine.idleUntil(end);
      else machine.step();
    }
  }

  /** The run has reached a place at which these kinds of disturbance are possible. @returns the one that happens */
  private reach<Kind extends string>(kinds: readonly Kind[]): Kind | undefined {
    const place = this.places++;
    const [next] = this.ahead;
    if (!next) this.possible.push(...kinds.map((kind) => ({ place, kind })));
    if (next?.place !== place) return undefined;
    this.ahead.shift();
    return kinds.find((kind) => kind === next.kind);
  }
}
