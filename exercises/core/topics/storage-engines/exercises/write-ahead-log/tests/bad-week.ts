/** Tests writes, reads and power failures, each while any operation of the disk is going on. */
import type { Draw, Grading, History } from 'dsim/grading';
import { expectShort } from './compaction.ts';
import { Database } from './database.ts';
import { DAMAGES } from './disk.ts';

const KEYS = ['apple', 'pear', 'plum'] as const;
/** A crash may keep any of the open writes, so each one doubles the possible outcomes. */
const MOST_OPEN = 5;

export function writeAtRandom(t: Grading): void {
  t.histories({ runs: 120, steps: 24, run });
}

function run(t: Grading, history: History): void {
  const database = new Database(t);
  const { disk } = database;
  disk.isSlow = () => history.pick('slow disk') !== undefined;
  // Long values fill the file soon, so it is replaced while other writes are waiting.
  const length = history.random.pick([1, 130]);
  let values = 0;
  const value = (random: Draw) =>
    random.pick([`${++values}`.padEnd(length, '.'), null, `${values}`.padEnd(length, '!'), '']);
  const write = (random: Draw, others: Readonly<Record<string, string | null>>) =>
    database.pending < MOST_OPEN && database.begin({ ...others, [random.pick(KEYS)]: value(random) });
  history.play({
    actions: {
      'one row': (random) => write(random, {}),
      'several rows': (random) => write(random, random.optional({ apple: value(random), pear: value(random) })),
      get: () => database.check(),
      'power failure'(random) {
        const again = random.chance(0.3) ? [{ after: random.integer(4), damage: random.pick(DAMAGES) }] : [];
        database.restart(random.pick(DAMAGES), again);
      },
    },
    check: () => disk.answer(),
    grain: 1,
    tick: 1,
  });
  database.waitForAll();
  database.check();
  expectShort(t, disk);
  database.restart();
}
