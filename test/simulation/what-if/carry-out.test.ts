import assert from 'node:assert/strict';
import { ENGINE_VERSION } from '#engine/sim/version.ts';
import { SAVED_VERSION } from '#simulation/catalog/saved.ts';
import { carryOutWhatIf } from '#simulation/what-if/carry-out.ts';

const THREE = 'raft { nodes 3 }';
const SCREEN = { type: 'raft', text: `scenario "So far" system ${THREE}`, time: 250_000, stepsTaken: 0 };
const RUN = { lines: ['First.', 'Second.'], stoppedBy: undefined, end: 400_000, violated: [], stored: 'the run' };
const STEPS = 'crash n1\nwait until n1 is crashed';
const violation = (id: string, headline: string, isEarlier: boolean) => ({ id, headline, isEarlier });

describe("a what-if's steps", () => {
  const take = (from, run = {}) =>
    carryOutWhatIf({ kind: 'steps', title: 'A crash', from, steps: STEPS }, { run: async () => ({ ...RUN, ...run }) });

  it('give a new run an account, a line, its stored form and the text that the model wrote', async () => {
    const { account, whatIf, stored } = await take(THREE);
    const line =
      'A new run in the simulation “Raft”. In this one run, none of the properties that it checks was violated.';
    assert.equal(account, `The run reached all of its steps. ${line}\nFirst.\nSecond.`);
    assert.deepEqual(
      [whatIf.title, whatIf.line, whatIf.written, stored],
      ['A crash', line, `system ${THREE}\n${STEPS}`, 'the run'],
    );
    assert.match(whatIf.text, /until 400ms\n[^]*say "A language model set up this run, and wrote the captions/u);
  });

  it('say from which time they continue a run, whose system the model did not write', async () => {
    const { line, written, text } = (await take({ ...SCREEN, stepsTaken: 2 })).whatIf;
    assert.match(line, /^Continued from 0\.250 s in the simulation “Raft”\. /u);
    assert.equal(written, STEPS);
    assert.match(text, /say "Up to here, this is the run that you asked about\./u);
  });

  it('tell earlier violations from new ones, and expect each violated property once', async () => {
    const violated = [
      violation('election-safety', 'Two leaders', true),
      violation('election-safety', 'Three leaders', false),
      violation('log-matching', 'Logs differ', false),
    ];
    const { line, text } = (await take(SCREEN, { violated })).whatIf;
    assert.match(line, /“Raft”\. Before that moment: Two leaders\. In this run: Three leaders; Logs differ\.$/u);
    assert.deepEqual(text.match(/(?<=violation of )\S+/gu), ['election-safety', 'log-matching']);
    assert.match((await take(SCREEN, { violated: violated.slice(0, 1) })).whatIf.line, /moment: Two leaders\.$/u);
  });

  it("leave only an account if the run didn't reach them all", async () =>
    assert.deepEqual(await take(THREE, { stoppedBy: 'It gave up.' }), {
      account: 'The run did not reach all of its steps. It gave up.\nFirst.\nSecond.',
    }));

  it('fail if their thread is stopped', () =>
    assert.rejects(
      carryOutWhatIf({ kind: 'steps', title: '', from: THREE, steps: STEPS }, { run: async () => undefined }),
      { message: 'The run was stopped before its end.' },
    ));
});

describe("a what-if's search", () => {
  const report = { headline: 'Two leaders.', details: ['It took 5 steps.', 'It saw 9 states.'] };
  const foundAt = (time: number, ...crashes: number[]) => ({
    version: SAVED_VERSION,
    engine: ENGINE_VERSION,
    type: 'raft',
    values: { nodes: 3 },
    branches: [{ schedule: crashes.map((at, node) => ({ at, action: { kind: 'crash', node } })) }],
    branch: 0,
    cursor: { step: 1, time },
  });

  async function search(found, from = THREE, isWalk = false) {
    const got = {};
    const result = await carryOutWhatIf(
      { kind: 'search', title: 'Two votes', from, isWalk },
      {
        search: async (input) => ((got.input = input), found === undefined ? undefined : { report, found }),
        run: async (scene) => ((got.scene = scene), RUN),
      },
    );
    return { ...got, ...result };
  }

  it('gets the system, its bounds, the method and the limits', async () => {
    const { input } = await search(null, `${THREE} searched { crashes 0 }`);
    const limits = { worlds: 1_000_000, megabytes: 500, seconds: 30, seed: 1 };
    const order = { ...limits, method: 'breadth-first', bounds: { crashes: 0 } };
    assert.deepEqual(input, { type: 'raft', values: { nodes: 3 }, order });
    assert.equal((await search(null, THREE, true)).input.order.method, 'walk');
  });

  it('has only its report if it finds nothing', async () => {
    const { account, whatIf } = await search(null);
    assert.equal(account, 'The search has no run to show. Two leaders. It took 5 steps. It saw 9 states.');
    assert.equal(whatIf, undefined);
  });

  it('puts its report before the account of the run that it has found', async () => {
    const { account, whatIf } = await search(foundAt(5_000, 1_000));
    const line = 'Found by a search of the simulation “Raft”. Two leaders.';
    assert.equal(
      account,
      `The run reached all of its steps. ${line}\nTwo leaders. It took 5 steps. It saw 9 states.\nFirst.\nSecond.`,
    );
    assert.deepEqual([whatIf.title, whatIf.line, whatIf.written], ['Two votes', line, `system ${THREE}`]);
  });

  it('plays that run from its start, through its violation and its last action', async () => {
    for (const found of [foundAt(5_000, 1_000, 2_000), foundAt(3_000, 1_000, 5_000)]) {
      const { until, schedule, strands } = (await search(found)).scene;
      const [{ begin, then }] = strands;
      assert.deepEqual([until, schedule.length, begin], [5_001, 2, { kind: 'at', time: 0 }]);
      assert.match(then[0].text, /^A search found this run/u);
      assert.deepEqual(then.slice(1), [
        { kind: 'wait', time: 5_001 },
        { kind: 'say', text: 'Two leaders. It took 5 steps.' },
      ]);
    }
    assert.equal((await search(foundAt(0))).scene.until, 1);
  });

  it("fails if it's stopped, or if the simulation has no search", async () => {
    await assert.rejects(search(undefined), /stopped before its end/u);
    await assert.rejects(search(null, 'lambda'), {
      message: "The states of lambda can't be searched. Write the steps yourself.",
    });
  });
});
