// @tag second-half
import assert from 'node:assert/strict';
import type { PatternName } from '#course/pack/exercises/patterns.ts';
import { FOLLOW_TIP, folderOf, Lab } from './kit.ts';

/**
 * For each pattern: what the picture shows with the solution, a mistake to plant, and what it shows with the mistake.
 */
const EXPECTED: Record<PatternName, { right: string[]; mistake: [string, string]; wrong: string[] }> = {
  'circuit-breaker': {
    right: ['out of workers', 'open, serves a fallback', 'closed'],
    mistake: ['Date.now() >= this.#state.until', 'false'],
    wrong: ['out of workers', 'open, serves a fallback', 'open, no recommendations', 'Your breaker never probed'],
  },
  saga: {
    right: ['2 charged · 1 refunded', '1 shipped'],
    mistake: ['await this.#store.sync();', ''],
    wrong: ['2 charged · 1 refunded', '0 shipped', 'An order’s payment and shipment don’t match'],
  },
  'event-store': {
    right: ['✓ accepted', 'declined', '$10'],
    mistake: ['if (this.#versionOf(stream) !== expected) return false;', 'expected = this.#versionOf(stream);'],
    wrong: ['✓ accepted', '✓ accepted', '−$50', 'An account was overdrawn'],
  },
  projection: {
    right: ['✓ up to date', '✓ reads $130'],
    mistake: ['next = this.#empty()', 'next = { ...this.#empty(), cents: this.#live.cents }'],
    wrong: ['✗ wrong', '✗ $260, wrong', 'A read model had a wrong balance'],
  },
};

describe('a simulator with the code of an exercise', () => {
  let lab: Lab;
  beforeEach(() => void (lab = new Lab()));
  afterEach(() => lab.dispose());

  for (const pattern of Object.keys(EXPECTED) as PatternName[])
    it(`tells a right ${pattern} from a wrong one, and picks up new code when it starts over`, async () => {
      const { right, mistake, wrong } = EXPECTED[pattern];
      const player = await lab.open(pattern, lab.edit(pattern, ...mistake));
      assert.deepEqual(await FOLLOW_TIP[pattern](player), wrong);
      lab.edit(pattern, '', '');
      await player.restart();
      assert.deepEqual(await FOLLOW_TIP[pattern](player), right);
    });

  it("fails the shoppers' calls when a breaker throws, and says where", async () => {
    const { tell, wait } = await lab.open(
      'circuit-breaker',
      lab.edit('circuit-breaker', 'Date.now() >= this.#state.until', 'null.x'),
    );
    await tell('Recommender', 'latency 800');
    const { main, violations } = await wait(5000);
    assert.match(main.stations[0].status.text, /fail$/);
    assert.deepEqual(
      [main.chart.layers.map(({ mark }) => mark), violations[0].place.file],
      [['success', 'failure', 'idle'], 'index.ts'],
    );
  });

  it('gives pages without recommendations a color of their own', async () => {
    const { tell, wait } = await lab.open('circuit-breaker');
    await tell('Recommender', 'latency 800');
    const { main, violations } = await wait(20_000);
    const { name, values } = main.chart.layers.find(({ mark }) => mark === 'degraded');
    assert.deepEqual([name, values[0], values.at(-1) > 0.5], ['fallback', 0, true]);
    assert.deepEqual(violations, []);
  });

  for (const pattern of ['event-store', 'projection'] as const)
    it(`opens the unfinished ${pattern}, and shows its mistake`, async () => {
      const { wait } = await lab.open(pattern, folderOf(pattern, 'starter'));
      assert.notEqual((await wait(100)).violations.length, 0);
    });

  it('opens with the starter, and says that it throws', async () => {
    const shown = await FOLLOW_TIP.saga(await lab.open('saga', folderOf('saga', 'starter')));
    assert.equal(shown.at(-1), 'The code threw an uncaught error');
  });

  it('names the line of an endless loop, and goes on', async () => {
    const { tell, wait } = await lab.open('saga', lab.edit('saga', 'await this.#store.sync();', 'for (;;);'));
    await tell('Ana', 'buy');
    const stopped = await wait(500);
    assert.match(JSON.stringify(stopped), /loop[^"]*index\.ts:\d+/);
    assert.equal((await wait(500)).cursor.time, stopped.cursor.time + 500_000);
  });

  it('shares a run that replays the same actions without the code', async () => {
    const player = await lab.open('saga');
    await FOLLOW_TIP.saga(player);
    const { learner, session } = await player.session.shared();
    assert.equal(session.cursor.step, learner!.run.steps);
    assert.equal(learner!.run.schedule.length, 4);
  });
});
