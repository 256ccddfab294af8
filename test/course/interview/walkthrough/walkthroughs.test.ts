import assert from 'node:assert/strict';
import { advance, recordOf, withRound } from '../../../../src/course/interview/walkthrough/walkthroughs.ts';

const conditions = {
  load: 40,
  requests: [
    { name: 'order', share: 1, does: 'writes' },
    { name: 'browse', share: 9, does: 'reads' },
  ],
  given: {},
  goals: ['errors below 1%', 'no accepted order lost', 'no order stored twice'],
  failures: [],
};
const chart = (...lines: string[]) => `flowchart LR\n  ${lines.join('\n  ')}\n`;
const SHOP = chart('users --> api --> db[(PostgreSQL)]');
const WITHOUT_STORE = chart('users --> api');

/** The scenario's drawing, and then one for each change to ten thousand times the load. */
function interview(...designs: string[]) {
  const entries = designs.map((design, place) => ({
    id: `${place}`,
    change: place === 0 ? '' : 'More.',
    design,
    conditions: place === 0 ? conditions : { ...conditions, load: 400_000 },
  }));
  let now = advance({}, entries);
  const round = () => now.open?.round;
  const step = () => round()?.step;
  const goOn = (next) => void (now = advance(withRound(now.rounds, now.open.entry, next), entries));
  const make = (move: object) => goOn(round().after(move));
  const see = (seen: object) => goOn(round().seeing(seen));
  const confirm = (answers = {}, path = step().stop.operation?.path ?? []) => make({ kind: 'confirm', path, answers });
  /** Confirms every stop, and gives each open question its last option unless it is about retries. */
  const walk = (retries = 'api') => {
    while (step()?.kind === 'walk') {
      const open = step().stop.questions.filter(({ answer }) => !answer);
      confirm(
        Object.fromEntries(open.map(({ id, options }) => [id, id === 'write-once' ? retries : options.at(-1).id])),
      );
    }
  };
  /** Ends the load test. */
  const run = (missed?: object) => {
    see({ impact: 'none', text: 'It ran.', missed });
    make({ kind: 'continue', defense: '' });
  };
  const leave = () => {
    if (step().followUp.tested) return run();
    if (step().followUp.shownBy) make({ kind: 'predict', impact: 'errors' });
    make({ kind: 'continue', defense: '' });
  };
  return { round, see, step, make, confirm, walk, run, leave, record: () => recordOf(now.rounds, entries) };
}

describe('the walkthrough', () => {
  it('goes through one operation at a time, and can go back', () => {
    const { step, confirm, make } = interview(SHOP);
    assert.equal(step().stop.name, 'order');
    confirm({ 'write-once': 'api' });
    assert.equal(step().stop.name, 'browse');
    make({ kind: 'back' });
    assert.equal(step().stop.name, 'order');
  });

  it("doesn't go on while a question is open", () => {
    assert.throws(() => interview(SHOP).confirm(), /^UserError: Answer this first: Which box recognizes/);
  });

  it('waits for the confirmation after the last question is answered', () => {
    const { step, make } = interview(SHOP);
    make({ kind: 'choose', question: 'write-once', option: 'api' });
    assert.equal(step().stop.name, 'order');
  });

  it('asks about a corrected path that misses the store', () => {
    const { step, confirm } = interview(SHOP);
    confirm({ 'write-once': 'api' }, ['users', 'api']);
    assert.match(step().stop.questions.at(-1).text, /reaches PostgreSQL/);
  });

  it('takes the arrow from the box that the path returns to', () => {
    const hopsAlong = (...path: string[]) => {
      const { round, confirm } = interview(`${SHOP}  api --> auth[Auth service] --> db\n`);
      confirm({ 'write-once': 'api' }, path);
      return round().judged.judgment.operations[0].hops.map(({ from, to }) => `${from} ${to}`);
    };
    assert.deepEqual(hopsAlong('users', 'api', 'auth', 'api', 'db'), ['users api', 'api auth', 'api db']);
    assert.ok(hopsAlong('users', 'api', 'auth', 'db').includes('auth db'));
  });

  it('leaves a flawed design unchecked if it is skipped', () => {
    const { make, record } = interview(WITHOUT_STORE);
    make({ kind: 'skip' });
    const { gap, problems } = record();
    assert.deepEqual({ gap, problems }, { gap: 'no walkthrough', problems: [] });
  });

  it("says why a drawing can't be judged, and begins once it is repaired", () => {
    const { step, make } = interview('Boxes and arrows.');
    assert.equal(step().kind, 'unreadable');
    make({ kind: 'revise', design: SHOP });
    assert.equal(step().kind, 'walk');
  });
});

describe('a problem of a design', () => {
  it('counts if the candidate goes on without a fix', () => {
    const { walk, leave, record } = interview(SHOP);
    walk('no box');
    leave();
    assert.deepEqual(
      record().problems.map(({ id }) => id),
      ['gap write-once'],
    );
  });

  it('is gone once the drawing is fixed', () => {
    const { walk, make, run, record, step } = interview(WITHOUT_STORE);
    walk();
    make({ kind: 'revise', design: SHOP });
    walk();
    run();
    assert.equal(step(), undefined);
    assert.deepEqual(record().problems, []);
    assert.deepEqual(
      record().followUps.map(({ id }) => id),
      ['gap keep-writes', 'load test'],
    );
  });

  it("is asked again, without another walkthrough, after a change that doesn't touch it", () => {
    const { walk, make, step } = interview(SHOP);
    walk('no box');
    make({ kind: 'revise', design: SHOP.replace('PostgreSQL', 'MySQL') });
    assert.equal(step().followUp?.id, 'gap write-once');
  });

  it('loses the answer that no box does it once the candidate adds a box', () => {
    const { walk, make, step } = interview(SHOP);
    walk('no box');
    make({ kind: 'revise', design: `${SHOP}  api --> guard[Guard]\n` });
    assert.equal(step().stop.questions.find(({ id }) => id === 'write-once').answer, undefined);
  });

  it('is gone if the drawing for a later change fixes it', () => {
    const { walk, leave, record, step } = interview(WITHOUT_STORE, chart('users --> api --> db[(DynamoDB)]'));
    walk();
    leave();
    for (walk(); step(); walk()) leave();
    assert.deepEqual(
      record().problems.filter(({ isUnderChange }) => !isUnderChange),
      [],
    );
  });
});

describe('the load test', () => {
  const missed = { id: 'load test', area: 'scaling', statement: 'Too slow.', remedy: 'Hurry.' };

  it("can't be passed by going on before it ends, or by canceling it", () => {
    const { walk, make, record } = interview(SHOP);
    walk();
    assert.throws(() => make({ kind: 'continue', defense: '' }), /isn't possible/);
    make({ kind: 'skip' });
    assert.equal(record().gap, 'no walkthrough');
  });

  it('makes a missed goal a problem, which outlasts a change', () => {
    const { walk, run, leave, step, record } = interview(SHOP, SHOP);
    walk();
    run(missed);
    for (walk(); step(); walk()) leave();
    assert.deepEqual(record().problems[0], { ...missed, isUnderChange: false });
  });

  it('runs again after a fix, and remembers what was fixed', () => {
    const { see, walk, make, run, step, record } = interview(SHOP);
    walk();
    see({ impact: 'slow', text: 'It ran.', missed });
    make({ kind: 'revise', design: SHOP.replace('PostgreSQL', 'MySQL') });
    assert.equal(step().followUp.seen, undefined);
    run();
    assert.deepEqual([record().problems, record().followUps[0].problem], [[], missed]);
  });
});

describe('a changed constraint', () => {
  it('brings up only its own problems', () => {
    const single = chart('users --> api[API, 1 server] --> db[(DynamoDB)]');
    const { walk, leave, record, step } = interview(single, single);
    walk('no box');
    leave();
    for (walk(); step(); walk()) leave();
    const { problems, followUps } = record();
    assert.deepEqual(
      problems.filter(({ id }) => !id.endsWith('db')).map(({ id, isUnderChange }) => ({ id, isUnderChange })),
      [
        { id: 'gap write-once', isUnderChange: false },
        { id: 'overload api', isUnderChange: true },
      ],
    );
    assert.equal(followUps.filter(({ id }) => id === 'gap write-once').length, 1);
  });
});
