import assert from 'node:assert/strict';
import type { StoreMessage, StoreNote } from '../../../../src/engine/protocols/replicated-store/messages.ts';
import {
  GLOBAL_TABLE_STRONG,
  S3_BEFORE,
  type StoreKind,
} from '../../../../src/engine/protocols/replicated-store/stores.ts';
import { storeSystem } from '../../../../src/engine/protocols/replicated-store/system.ts';
import { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { storeParameters } from '../../../../src/simulations/replicated-store/parameters.ts';
import { ms, notesIn, partition, tell } from '../runs.ts';

const [S1, S2, S3, C1, C2, C3] = [0, 1, 2, 3, 4, 5] as const;

function run(kind: StoreKind, schedule: Schedule): Run<StoreMessage> {
  const of = new Run({ system: storeSystem({ ...storeParameters({}), kind }), seed: 1, schedule });
  of.advanceUntil(10 * SECOND);
  return of;
}

/** The clients' results, in the order in which their requests ended. Failures have their reason. */
function answers(of: Run<StoreMessage>): (string | number | null)[][] {
  const [completed, failed] = [
    notesIn<StoreNote, 'completed'>(of as Run<never>, 'completed'),
    notesIn<StoreNote, 'failed'>(of as Run<never>, 'failed'),
  ];
  return [
    ...completed.map(({ by, time, value }) => ({ time, said: [by, value] })),
    ...failed.map(({ by, time, why }) => ({ time, said: [by, why] })),
  ]
    .sort((one, other) => one.time - other.time)
    .map(({ said }) => said);
}

describe('a global table with strong consistency', () => {
  it('reports a conflict only if nothing can have been written', () => {
    const cut = partition(1_150, [S1, C1], [S2, S3, C2, C3]);
    const of = run(GLOBAL_TABLE_STRONG, [
      tell(1_000, C1, 'write x 1'),
      tell(1_000, C2, 'write x 2'),
      cut,
      ms(2_500, { kind: 'heal' }),
      tell(3_000, C3, 'read x'),
    ]);
    assert.deepEqual(answers(of), [
      ['c2', 'conflict'],
      ['c1', 'no-majority'],
      ['c3', 1],
    ]);
  });

  it('lets writes to different items go on', () => {
    const of = run(GLOBAL_TABLE_STRONG, [tell(100, C1, 'write x 1'), tell(101, C2, 'write y 2')]);
    assert.deepEqual(answers(of).sort(), [
      ['c1', 1],
      ['c2', 2],
    ]);
  });
});

describe('S3', () => {
  it('returned new objects at once, unless somebody had asked for them before', () => {
    assert.deepEqual(answers(run(S3_BEFORE, [tell(100, C1, 'write x 1'), tell(110, C2, 'read x')])), [
      ['c1', 1],
      ['c2', 1],
    ]);
    assert.deepEqual(
      answers(run(S3_BEFORE, [tell(50, C2, 'read x'), tell(100, C1, 'write x 1'), tell(110, C2, 'read x')])),
      [
        ['c2', null],
        ['c1', 1],
        ['c2', null],
      ],
    );
  });
});
