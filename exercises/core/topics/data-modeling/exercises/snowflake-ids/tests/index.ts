import { cases, type ResultShapes } from 'dsim/grading';
import { cite, findLast, type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import { callAtRandom } from './histories.ts';
import { sequenceOf, timestampOf } from './ids.ts';
import { HOUR, Machine, START } from './machine.ts';
import { disturbInPairs } from './pairs.ts';
import { restartAtRest } from './restarts.ts';

export default cases({
  'follows-the-clock': (t) => {
    const machine = new Machine(t, 37);
    for (const jump of [1, 40, 5_000, HOUR]) {
      machine.moveClock(jump);
      const { time } = machine;
      t.expect.equal(
        timestampOf(machine.next()),
        time,
        'The timestamp is later than the clock’s time at the start of the call.',
        { hint: 'Read the clock once, before you wait for the disk.', evidence: () => machine.citeLatest() },
      );
    }
  },

  'same-millisecond': (t) => {
    const machine = new Machine(t, 5);
    machine.stopClock();
    // The machine checks that a timestamp advances only after sequence number 63.
    for (let call = 0; call < 3 * 64; call++) {
      const sequence = sequenceOf(machine.next());
      const isNew = call % 64 === 0;
      t.expect.equal(
        sequence,
        call % 64,
        `${isNew ? 'A new timestamp began with' : 'The generator skipped to'} sequence number ${sequence}, so this millisecond can’t hold 64 IDs.`,
        {
          evidence: () => machine.citeLatest(),
          hint: isNew
            ? `Does the sequence start at 0 ${call === 0 ? 'for the first ID' : 'after an overflow'}?`
            : 'Each call uses up exactly one sequence number.',
        },
      );
    }
    // The clock catches up with the borrowed milliseconds, and passes them. The sequence needn't restart at 0 then.
    for (let tick = 0; tick < 5; tick++) {
      machine.next();
      machine.next();
      machine.moveClock(1);
    }
  },

  'clock-goes-back': (t) => {
    for (const jump of [3, 3_000, HOUR]) {
      t.seeds(1, (t) => {
        const machine = new Machine(t, 63);
        machine.stopClock();
        machine.next();
        machine.moveClock(-jump);
        for (let call = 0; call < 70; call++) machine.next();
        for (const step of [1, jump, 10]) {
          machine.moveClock(step);
          machine.next();
        }
      });
    }
  },

  'overlapping-calls': (t) => {
    const machine = new Machine(t, 0);
    for (let round = 0; round < 3; round++) {
      machine.start(10);
      machine.finish();
      machine.moveClock(10_000);
    }
  },

  restart: restartAtRest,

  'crash-during-a-sync': (t) => {
    for (const calls of [1, 3]) {
      t.seeds(10, (t) => {
        const machine = new Machine(t, calls);
        machine.stopClock();
        machine.start(calls);
        t.advance(0);
        machine.crash();
        machine.next();
      });
    }
    disturbInPairs(t);
  },

  'rarely-syncs': (t) => {
    let offset = START;
    const clock = (): number => offset + Math.floor(t.now);
    for (const when of ['', ' after a restart with a clock that is behind']) {
      const generator = t.learner.create('IdGenerator', 1, t.callback(clock), t.learner.store);
      /** The sync that each waiting call has waited for. */
      const syncs: Found[] = [];
      t.untold(() => {
        for (let call = 0; call < 2_000; call++) {
          t.advance(1);
          const before = t.now;
          generator.call('next');
          if (t.now > before) syncs.push(findLast(t, 'sync'));
        }
      });
      const waits = syncs.length;
      t.expect.ok(waits <= 20, `${waits} of 2000 calls, 1 ms apart, waited for the disk${when}. At most 20 may.`, {
        evidence: () => syncs.slice(0, 3).map((sync, index) => cite.context(sync, `wait ${index + 1} of ${waits}`)),
        hint: when
          ? 'The timestamps are far ahead of the clock here. Is the new limit computed from the timestamp that you use?'
          : hintForSyncs(waits),
      });
      t.crash();
      offset -= HOUR;
    }
  },

  'everything-at-once': callAtRandom,
});

function hintForSyncs(waits: number): string {
  return waits > 1_500
    ? 'Reserve a range of timestamps with one sync, and remember its limit in memory. Does a call below that limit still sync?'
    : `That’s a wait every ${Math.round(2_000 / waits)} calls, so the range that one sync reserves is too short. It has to last well over 100 ms.`;
}

export const resultShapes: ResultShapes = { 'IdGenerator.next': 'number' };
