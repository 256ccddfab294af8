import assert from 'node:assert/strict';
import type { BankMessage, BankNote } from '../../../../src/engine/protocols/event-sourcing/messages.ts';
import { ReadModel, type Checkpoint } from '../../../../src/engine/protocols/event-sourcing/read-model.ts';
import {
  bankSystem,
  FIRST_CLIENT,
  READ_MODEL,
  type BankParameters,
} from '../../../../src/engine/protocols/event-sourcing/system.ts';
import { BankSafety } from '../../../../src/engine/protocols/event-sourcing/properties.ts';
import type { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { Simulator } from '../../../../src/engine/sim/simulator.ts';
import { MILLISECOND, SECOND } from '../../../../src/engine/sim/time.ts';
import { bankParameters } from '../../../../src/simulations/event-sourcing/parameters.ts';
import { ms, notesIn, restart, runOf, tell } from '../runs.ts';

const [C1, C2] = [FIRST_CLIENT, FIRST_CLIENT + 1] as const;

/** Messages take 10 ms. Account A begins with $70, account B with $50. */
const run = (schedule: Schedule, parameters: Partial<BankParameters> = {}) =>
  runOf(
    bankSystem({ ...bankParameters({}), latency: { kind: 'constant', value: 10 * MILLISECOND }, ...parameters }),
    schedule,
  );

const notes = <Kind extends BankNote['note']>(of: Run<BankMessage>, kind: Kind) =>
  notesIn<BankNote, Kind>(of as Run<never>, kind);
const outcomes = (of: Run<BankMessage>) => notes(of, 'done').map(({ by, outcome }) => `${by} ${outcome}`);
const balances = (of: Run<BankMessage>) => notes(of, 'saw').map(({ balance }) => balance);

function viewAfter(of: Run<BankMessage>): ReadModel {
  const { life } = of.at(of.steps).nodes[READ_MODEL]!;
  assert.ok(life instanceof ReadModel);
  return life;
}

describe('a bank on events', () => {
  it('decides by the sum of all events, including old kinds', () => {
    const of = run([tell(100, C1, 'withdraw A 71'), tell(200, C1, 'withdraw A 70')]);
    assert.deepEqual(outcomes(of), ['c1 declined', 'c1 accepted']);
    assert.deepEqual(
      notes(of, 'rebuilt').map(({ balance, version }) => [balance, version]),
      [
        [70, 2],
        [70, 3],
      ],
    );
  });

  it('takes no snapshot of an account that has changed in the meantime', () => {
    // The second copy of a loaded stream comes when the account has another event.
    const copies: Schedule = [tell(100, C1, 'deposit A 5'), tell(101, C2, 'deposit A 7')];
    for (let seed = 1; seed <= 200; seed++) {
      const system = bankSystem({
        ...bankParameters({}),
        snapshotEvery: 1,
        duplication: 0.5,
        latency: { kind: 'uniform', minimum: MILLISECOND, maximum: 40 * MILLISECOND },
      });
      const simulator = new Simulator({ system, seed, schedule: copies });
      const safety = new BankSafety({ usesTokens: false });
      while (simulator.nextTime < SECOND && simulator.advance())
        assert.deepEqual(safety.afterStep(simulator), [], `seed ${seed}`);
    }
  });

  for (const [checkpoint, balance, when] of [
    ['with', 80, 'at once with the balances'],
    ['after', 90, 'after the balances, and counts an event twice'],
    ['before', 70, 'before the balances, and misses an event'],
    ['versions', 80, 'after the balances, but knows what each row has counted'],
  ] as const satisfies readonly (readonly [Checkpoint, number, string])[]) {
    it(`saves its position ${when}`, () => {
      const deposit = tell(100, C1, 'deposit A 10');
      const [counted] = notes(run([deposit], { checkpoint }), 'counted').filter(({ position }) => position === 4);
      const crash = counted!.time / MILLISECOND + 1;
      const of = run([deposit, ms(crash, { kind: 'crash', node: READ_MODEL }), restart(crash + 100, READ_MODEL)], {
        checkpoint,
      });
      assert.equal(viewAfter(of).state.live.rows.A.balance, balance);
    });
  }

  it('rebuilds its table beside the live one, and switches once the new table has caught up', () => {
    const of = run([
      tell(100, C1, 'deposit A 10'),
      tell(600, READ_MODEL, 'rebuild'),
      tell(601, READ_MODEL, 'rebuild'),
      tell(610, C1, 'read A'),
    ]);
    assert.deepEqual(balances(of), [80]);
    assert.deepEqual(
      notes(of, 'took-over').map(({ table, position }) => [table, position]),
      [[2, 4]],
    );
    assert.deepEqual(viewAfter(of).state.live, {
      number: 2,
      rows: { A: { balance: 80, version: 3 }, B: { balance: 50, version: 1 } },
      position: 4,
      page: [],
    });
  });

  it('reports invalid parameters and commands', () => {
    assert.throws(() => bankSystem({ ...bankParameters({}), clients: 0 }), /at least one client, not 0/);
    for (const wrong of ['deposit C 5', 'withdraw A -5', 'read A 5', 'steal A 5', 'deposit A'])
      assert.throws(() => run([tell(100, C1, wrong)]), /is none of these/, wrong);
    assert.throws(() => run([tell(100, READ_MODEL, 'reset')]), /"rebuild", not "reset"/);
  });
});
