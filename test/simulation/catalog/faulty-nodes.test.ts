/** What pictures and sentences say about a node that is down or cut off. */
import assert from 'node:assert/strict';
import { nodeCard } from '../../../src/simulation/catalog/kit/views/board.ts';
import { describeView } from '../../../webviews/simulation/views/text.ts';
import { play } from './inside.ts';

async function shownAt(seconds: number, scene: string): Promise<string> {
  const [{ sentence, main }] = await play(`${scene} until ${seconds}s`).read(seconds * 1e6);
  return [sentence, ...describeView(main)].join('\n');
}

describe('a crashed node’s card', () => {
  const moment = { simulator: { nodes: [{ id: 0, status: 'crashed', lives: 1 }] }, nameOf: () => 'Store' };
  const parts = {
    value: { text: 'count = 2', tone: 'plain' },
    timer: { from: 0, until: 1 },
    lines: [
      { text: 'serves reads', tone: 'active' },
      { text: 'was leader', tone: 'plain' },
    ],
  };

  it('shows no activity', () => {
    const { value, timer, lines } = nodeCard(moment, 0, parts);
    assert.deepEqual(
      [value, timer, lines.map(({ text }) => text)],
      [undefined, undefined, ['✗ crashed', 'was leader']],
    );
  });

  it('keeps a value that is on disk', () =>
    assert.equal(nodeCard(moment, 0, { ...parts, outlastsCrash: true }).value, parts.value));
});

describe('a fault in free play', () => {
  it('lets a database count only the queries that arrive', async () => {
    const shown = await shownAt(
      6,
      'system caching { load 400 } view misses at 1s { crash cache partition database from the rest }',
    );
    assert.match(shown, /got 0 queries/);
    assert.doesNotMatch(shown, /keeps up/);
  });

  it('doesn’t take one web server’s cut link for an outage of the database', async () =>
    assert.match(
      await shownAt(8, 'system caching { load 400 } view traffic at 1s { cut web1 to database }'),
      /across that link/,
    ));

  it('explains no crash to a producer that is cut off', async () =>
    assert.doesNotMatch(
      await shownAt(
        8,
        'system kinesis-inside { records 0 } view architecture at 1s { partition producer from the rest }',
      ),
      /crash/,
    ));

  it('lets an event store that is cut off store nothing', async () =>
    assert.match(
      await shownAt(8, 'system event-sourcing { requests 0 } view projection at 1s { partition store from the rest }'),
      /no command can be stored/,
    ));

  it('promises no reads while the read model is cut off, too', async () =>
    assert.doesNotMatch(
      await shownAt(
        8,
        'system event-sourcing { requests 0 } view projection at 1s { crash store partition view from the rest }',
      ),
      /serves reads|Reads don’t need it/,
    ));

  it('blames consumers that reach nobody, and not their database', async () =>
    assert.match(
      await shownAt(8, 'system messaging { orders 0 } view broker at 1s { partition c1, c2 from the rest }'),
      /No consumer is available/,
    ));

  it('calls no partition hot if all of them are full', async () =>
    assert.match(
      await shownAt(
        23,
        'system dynamodb { rate 2000, write-capacity 4000 } view traffic at 20s { app1 does "load 6000" }',
      ),
      /partitions at their limit/,
    ));

  it('names the transaction of an outcome beside an abort that no coordinator has begun', async () => {
    const scene =
      'system two-phase-commit view cluster at 1ms { c does "T2" wait 500ms pause c c does "T3" p2 does "T3" }';
    assert.match(await shownAt(1, scene), /T2 committed|committed T2/);
  });
});
