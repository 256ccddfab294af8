/** What the board views claim about a run. */
import assert from 'node:assert/strict';
import * as v from 'valibot';
import { BoardView } from '../../../src/shared/contract/views/board.ts';
import { sceneOf } from '../../../src/simulation/scenario/compile/compile.ts';
import { sessionOf } from '../../../src/simulation/scenario/session.ts';
import { carryOut } from '../../../src/simulation/scenario/trial.ts';
import { lineBetween, linesOf } from '../../../webviews/simulation/views/board/lines.ts';
import { describeBoard } from '../../../webviews/simulation/views/board/text.ts';
import { restoreSession } from '../../harness/sessions.ts';

const EVEN = 'latency-min 10ms, latency-max 10ms';

async function boardAfter(text: string) {
  const scene = sceneOf(`scenario "a test" ${text}`);
  const played = carryOut(scene, 1);
  const { main } = await restoreSession(sessionOf(scene, 1, played)).seek({ step: played.run.steps });
  return v.parse(BoardView, main);
}

const wordsAfter = async (text: string) => describeBoard(await boardAfter(text)).join('\n');

describe('the board of a saga', () => {
  const saga = (steps: string, flaw = 'none') =>
    `system saga { customers 1, orders 0, ${EVEN}, flaw ${flaw} } until 1s view steps at 1ms { ${steps} }`;

  it('leads from the refused step back through the compensations', async () => {
    const { arrows } = await boardAfter(saga('c1 does "buy unknown-address"'));
    assert.deepEqual(
      arrows.filter(({ tone }) => tone !== 'plain').map(({ from, to }) => `${from} ${to}`),
      ['charge reserve', 'reserve ship', 'ship release', 'release refund'],
    );
  });

  it('keeps what the orchestrator knows apart from what a service did', async () => {
    const words = await wordsAfter(saga('c1 does "buy" wait 25ms crash orchestrator'));
    assert.match(words, /^Charge: waiting…$/m);
    assert.match(words, /^payment: paid once/m);
  });

  it('marks a second charge only if the retry isn’t recognized', async () => {
    const steps = 'c1 does "buy" wait until did happens at payment drop first done from payment';
    assert.match(await wordsAfter(saga(steps, 'a-charge-has-no-idempotency-key')), /charge, ✗ charge again/);
    assert.match(await wordsAfter(saga(steps)), /charge, retry skipped/);
  });
});

describe('the board of CQRS', () => {
  it('shows the read model behind the log, and then level with it', async () => {
    const at = (until: string) =>
      wordsAfter(`system event-sourcing { clients 1, requests 0, ${EVEN} } until ${until} view projection
        at 500ms { c1 does "deposit A 30" }`);
    assert.match(await at('600ms'), /^store: \$100[^]*^view: \$70; stale.*1 event behind/m);
    assert.match(await at('1s'), /^view: \$100; ✓ up to date/m);
  });

  for (const [checkpoint, expected] of [
    ['with-the-balances', /^view: \$100; ✓ up to date.*\+\$30 applied(,|$)/ms],
    ['after-with-versions', /^view: \$100; ✓ up to date.*\+\$30 applied(,|$)/ms],
    ['after-the-balances', /^view: \$130; ✗ wrong.*\+\$30 applied 2 times/ms],
    ['before-the-balances', /^view: \$70; ✗ wrong.*\+\$30 skipped/ms],
  ])
    it(`shows what a crashed projection made of an event, with the checkpoint ${checkpoint}`, async () => {
      const words = await wordsAfter(`system event-sourcing { clients 1, requests 0, checkpoint ${checkpoint} }
        until 2s view projection
        at 400ms { c1 does "deposit A 30" wait until counted happens within 1s crash view restart view }`);
      assert.match(words, expected);
    });
});

describe('the board of a queue', () => {
  it('keeps a crashed consumer’s order invisible until another has acknowledged it', async () => {
    const at = (until: string) =>
      wordsAfter(`system messaging { broker queue, orders 0, redelivery-timeout 500ms, ${EVEN} } until ${until} view broker
        at 100ms { producer does "order A" wait until some of (c1, c2) is working as C crash C }`);
    assert.match(await at('400ms'), /A1 invisible[^]*crashed; no ack for A1/);
    assert.match(await at('750ms'), /A1 visible again[^]*crashed; no ack for A1/);
    assert.match(await at('2s'), /^queue: empty[^]*✓ A1 handled/m);
  });
});

describe('the board of a lease', () => {
  const late = (flaw: string, end: string) =>
    wordsAfter(`system lease { last-look before-it-works, ${EVEN}, flaw ${flaw} } until 1450ms view lease
      at 100ms { c1 does "work" wait 100ms pause c1 c2 does "work" wait 1200ms ${end} }`);

  it('shows a paused holder that doesn’t know of its lease’s end', async () =>
    assert.match(await late('none', ''), /^c1: token 1; paused; thinks it holds the lock/m));

  it('shows its late write as rejected with fencing, and as a lost update without', async () => {
    assert.match(
      await late('none', 'resume c1'),
      /c1 pauses, c1 lease expires, c2 gets token 2, c2 sets count to 1, c1 token 1 rejected$/m,
    );
    assert.match(
      await late('the-store-does-not-look-at-tokens', 'resume c1'),
      /^c1: token 1; its lease was over[^]*✗ lost update: should be 2[^]*c1 ✗ sets count to 1$/m,
    );
  });
});

describe('the board of sharded SQL', () => {
  const after = (steps: string, index = 'local') =>
    wordsAfter(`system sharded-sql { rate 0, index ${index}, ${EVEN} } until 200ms view shards at 1ms { ${steps} }`);
  const asked = (words: string) => words.match(/^r1 to .*/gm);

  it('shows one shard asked by the shard key or through a global index, and all of them otherwise', async () => {
    assert.deepEqual(asked(await after('c1 does "find customer 5"')), ['r1 to db2: 5 rows']);
    assert.deepEqual(asked(await after('c1 does "find order 23"', 'global')), ['r1 to db2: 1 row']);
    assert.deepEqual(asked(await after('crash db3 c1 does "find order 23"')), [
      'r1 to db3: ✗ no answer',
      'r1 to db1: no rows',
      'r1 to db2: 1 row',
    ]);
  });
});

describe('the board of DynamoDB’s transactions', () => {
  const racing = (until: string, later = '') =>
    `system dynamodb-transactions { ${EVEN} } until ${until} view items
      at 1ms { app1 does "transact put seat ana" wait 5ms app2 does "transact put seat ben" ${later} }`;

  it('keeps the refused transaction beside the one that got the item', async () => {
    assert.match(
      await wordsAfter(racing('30ms')),
      /^seat: held by T1, pending: ana$[^]*T1 to leader3: ✓ prepared\n.*T2 to leader3: ✗ conflict$/m,
    );
    assert.match(
      await wordsAfter(racing('1s')),
      /^app2: ✗ transaction canceled$[^]*^seat = ana: ✓ committed$[^]*T1 to leader3: ✓ committed\n.*T2 to leader3: ✗ conflict$/m,
    );
  });

  it('sends each transaction’s messages along its own lane', async () => {
    const view = await boardAfter(racing('20ms'));
    const box = (x, y, width) => ({ x, y, width, height: 40, isRound: false });
    const outlines = new Map([
      ['node5', box(0, 0, 400)],
      ['task1', box(0, 140, 100)],
      ['task2', box(300, 140, 100)],
    ]);
    const { routes } = linesOf(view, outlines, { width: 400, height: 200 }, () => 40);
    assert.deepEqual(routes.map(({ text, start }) => `${text} ${start.x < 200 ? 'left' : 'right'}`).sort(), [
      'prepare T1 left',
      'prepare T2 right',
    ]);
  });

  it('replaces only an application’s own answered request with its next one', async () => {
    const { cards } = await boardAfter(racing('1s', 'wait 200ms app2 does "get seat"'));
    assert.deepEqual(
      cards.filter(({ partOf }) => partOf !== undefined).map(({ title }) => title),
      ['Transaction T1', 'GetItem'],
    );
  });
});

describe('the board of the enactors’ race', () => {
  const withGuard = (guard: string, until: string) =>
    wordsAfter(`system regional-outage { guard ${guard} } until ${until} view race`);

  it('keeps the three steps that emptied the record, long after them', async () => {
    const words = await withGuard('a-check-at-the-start', '30min');
    assert.deepEqual(words.match(/\d\. .*/g).sort(), [
      '1. applies plan 21',
      '2. applies old plan 11',
      '3. deletes plan 11',
    ]);
    assert.match(words, /no addresses.*✗ in use, but deleted/);
  });

  it('shows the old plan refused by a check at the write', async () =>
    assert.match(await withGuard('a-check-at-the-write', '1245s'), /→ plan 21[^]*✓ old plan 11 refused/));
});

describe('the board of gossip', () => {
  it('neither informs nor counts crashed nodes', async () => {
    const words = await wordsAfter('system gossip until 3s view rounds at 1ms { crash n4 crash n7 n1 does "rumor" }');
    assert.match(words, /10 of 10 know/);
    assert.match(words, /^n4: ✗ crashed$/m);
  });
});

describe('the chart of a failure detector', () => {
  for (const detector of ['fixed-timeout', 'phi-accrual'])
    it(`reaches the threshold when ${detector} declares the member dead`, async () => {
      const { cards } = await boardAfter(
        `system failure-detectors { nodes 3, detector ${detector} } until 13s view suspicion at 8s { pause n2 }`,
      );
      const { points, crossing, bands } = cards.at(-1).chart;
      assert.deepEqual(
        points.filter(([at, value]) => value >= 1 !== at >= crossing.at),
        [],
      );
      assert.deepEqual(
        bands.map(({ from, text }) => [from, text]),
        [[8_000_000, 'paused, but alive']],
      );
    });
});

describe('a line on a board', () => {
  const box = (x: number, y: number, width: number) => ({ x, y, width, height: 40, isRound: false });

  it('is vertical between cards that face each other', () => {
    const { start, end } = lineBetween(box(0, 0, 600), box(0, 100, 100), 0);
    assert.deepEqual([start.x, Math.round(start.y), end.x, Math.round(end.y)], [50, 43, 50, 97]);
  });
});
