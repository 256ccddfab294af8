import assert from 'node:assert/strict';
import {
  highest,
  mergeDotted,
  nextDot,
  NO_ENTRIES,
  withEntries,
  type Dot,
  type Dotted,
} from '../../../../src/engine/protocols/replicated-store/dots.ts';
import type { StoreMessage, StoreNote } from '../../../../src/engine/protocols/replicated-store/messages.ts';
import { StoreGuarantees } from '../../../../src/engine/protocols/replicated-store/properties.ts';
import type { Replica } from '../../../../src/engine/protocols/replicated-store/replica.ts';
import {
  CRDT_COUNTER,
  LAST_WRITER_WINS,
  type StoreKind,
} from '../../../../src/engine/protocols/replicated-store/stores.ts';
import { storeSystem } from '../../../../src/engine/protocols/replicated-store/system.ts';
import { Random } from '../../../../src/engine/sim/random.ts';
import { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { storeParameters } from '../../../../src/simulations/replicated-store/parameters.ts';
import { seeds } from '../../../harness/seeds.ts';
import { ms, notesIn, partition, tell } from '../runs.ts';

const [S1, S2, S3, C1, C2, C3] = [0, 1, 2, 3, 4, 5] as const;

function run(kind: StoreKind, schedule: Schedule): Run<StoreMessage> {
  const of = new Run({
    system: storeSystem({ ...storeParameters({}), kind }),
    seed: 1,
    schedule,
    monitor: () => new StoreGuarantees(),
  });
  of.advanceUntil(10 * SECOND);
  return of;
}

const notes = <Kind extends StoreNote['note']>(of: Run<StoreMessage>, kind: Kind) =>
  notesIn<StoreNote, Kind>(of as Run<never>, kind);
const contents = (of: Run<StoreMessage>) =>
  of
    .at(of.steps)
    .nodes.slice(0, 3)
    .map(({ life }) => (life as Replica).contents().get('x'));

describe('a store with several leaders', () => {
  it('also says so if a third replica hears of both writes first', () => {
    for (const second of [3, 4, 5, 6]) {
      const cut = partition(500, [S2, C2], [S1, S3, C1, C3]);
      const of = run(LAST_WRITER_WINS, [
        cut,
        tell(1_000, C2, 'write x 1'),
        tell(1_500, C1, 'write x 2'),
        ms(second * 1_000, { kind: 'heal' }),
      ]);
      assert.deepEqual(
        notes(of, 'discarded').map(({ by, value, winner }) => [by, value, winner]),
        [['s2', 1, 2]],
      );
    }
  });

  it('loses nothing if the later write knew of the earlier one', () => {
    const of = run(LAST_WRITER_WINS, [
      tell(100, C1, 'write x 1'),
      tell(1000, C2, 'write x 2'),
      tell(2000, C3, 'write x 3'),
    ]);
    assert.deepEqual(contents(of), [3, 3, 3]);
    assert.deepEqual(of.violations, []);
  });
});

describe('conflict-free data types', () => {
  it('don’t apply a request twice that the network has duplicated', () => {
    const doubled = ms(50, {
      kind: 'link',
      from: C1,
      to: S1,
      quality: { latency: { kind: 'constant', value: 1000 }, loss: 0, duplication: 1 },
    });
    assert.deepEqual(contents(run(CRDT_COUNTER, [doubled, tell(100, C1, 'increment x 1')])), [1, 1, 1]);
  });

  it('refuse unknown commands', () => {
    assert.throws(() => run(CRDT_COUNTER, [tell(100, C1, 'write x 1')]), /"increment KEY NUMBER"/);
  });
});

describe('merging copies', () => {
  type Entry = Dot & { readonly value: number };

  /** Three replicas that add, remove and merge at random. */
  function copiesOf(random: Random): readonly Dotted<Entry>[] {
    const copies: Dotted<Entry>[] = [NO_ENTRIES, NO_ENTRIES, NO_ENTRIES];
    for (let step = 0; step < 12; step++) {
      const replica = random.integer(3);
      const copy = copies[replica]!;
      const kept = copy.entries.filter(() => random.chance(0.7));
      if (random.chance(0.3)) copies[replica] = mergeDotted(copy, copies[random.integer(3)]!);
      else copies[replica] = withEntries(copy, [...kept, { ...nextDot(copy, replica), value: step }]);
    }
    return copies;
  }

  it('gives the same in any order, and however often', () => {
    for (let seed = 1; seed <= seeds(2000); seed++) {
      const [a, b, c] = copiesOf(Random.fromSeed(seed)) as [Dotted<Entry>, Dotted<Entry>, Dotted<Entry>];
      assert.deepEqual(mergeDotted(a, b), mergeDotted(b, a), `seed ${seed}`);
      assert.deepEqual(mergeDotted(mergeDotted(a, b), c), mergeDotted(a, mergeDotted(b, c)), `seed ${seed}`);
      assert.deepEqual(mergeDotted(mergeDotted(a, b), b), mergeDotted(a, b), `seed ${seed}`);
    }
  });

  it('takes the higher count of each replica', () => {
    assert.deepEqual(highest({ 0: 3, 1: 1 }, { 1: 2, 2: 1 }), { 0: 3, 1: 2, 2: 1 });
  });
});
