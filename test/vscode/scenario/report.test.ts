import assert from 'node:assert/strict';
import { reportOnScenario } from '../../../src/vscode/scenario/report.ts';
import { runServiceFor } from '../run-service.ts';
import { createFake } from '../fake.ts';

describe('the report on a scenario', () => {
  it('draws the measurements of a sweep at all of its points', async () => {
    const { vscode } = createFake();
    const text =
      'scenario "A" system raft seeds 1..3 until 1s sweep nodes 3, 5 plot "Leader": time of first leader plot: sent messages finally "Three.": number of servers = 3';
    const { points, runs, claims, plots } = await reportOnScenario(
      vscode,
      runServiceFor(vscode),
      text,
      new AbortController().signal,
    );
    assert.deepEqual([points, runs], [2, 6]);
    assert.deepEqual(
      claims[0]?.broken?.at.map(({ point, failed, runs: of }) => [point, failed, of]),
      [['nodes 5', 3, 3]],
    );
    assert.deepEqual(
      plots.map(({ title }) => title),
      ['Leader', 'sent messages'],
    );
    assert.ok(
      plots.every(
        ({ title, svg }) =>
          svg.match(/role="img"/g)?.length === 1 &&
          svg.includes(`>${title}</text>`) &&
          !/<style|style=|<script/.test(svg),
      ),
    );
    assert.deepEqual(
      plots[0]?.columns.map(({ head }) => head),
      ['nodes', 'runs', 'failed', 'lowest', 'median', 'highest'],
    );
    assert.deepEqual(
      plots[0]?.rows.map((row) => row.slice(0, 3)),
      [
        ['3', '3', '0'],
        ['5', '3', '3'],
      ],
    );
  });

  it('ends at once on request', async () => {
    const { vscode } = createFake();
    const abort = new AbortController();
    const report = reportOnScenario(
      vscode,
      runServiceFor(vscode),
      'scenario "A" system raft seeds 1..100000 until 1s',
      abort.signal,
    );
    abort.abort();
    assert.ok((await report).runs < 100_000);
  });
});
