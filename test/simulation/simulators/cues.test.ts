// @tag slow
import assert from 'node:assert/strict';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { liveScript } from '#simulation/simulators/script.ts';
import { solve } from '#simulation/simulators/solution.ts';
import { openPlayer } from '#harness/player.ts';
import { liveScriptOf, SIMULATORS } from '#harness/simulators.ts';

const SECOND = 1_000_000;
const pause = async () => {};

const open = (...experiments: string[]) =>
  openPlayer(
    liveScript([
      compileOrThrow(`scenario "S" system raft { nodes 5, start with-a-leader } until 1s view cluster
        switch "Servers" nodes 3, 5 switch "Pre-vote" pre-vote off, on button c1 "set"
        ${experiments.join('\n')}`),
    ]),
  );
const experiment = (solution: string, head = '', id = 'it'): string =>
  `experiment ${id} "It" ${head} { hint "Do." because "So." win when resume happens solution { ${solution} } }`;
const cueIn = ({ play }, index = 0) => play.simulator.experiments[index].cue;

describe('an experiment’s cue', () => {
  it('is its first click at once, and goes back with an undo', async () => {
    const player = await open(experiment('wait 1s crash leader c1 does "set x 1"'));
    assert.deepEqual(cueIn(await player.restart()), { target: 'node', ids: [0], dueAt: 0 });
    const next = cueIn(await player.act({ kind: 'crash', node: 0 }));
    assert.deepEqual(next, { target: 'node', ids: [5], command: 'set x 1', dueAt: SECOND });
    assert.deepEqual(cueIn(await player.undo()).ids, [0]);
  });

  it('isn’t due before what the solution waits for', async () => {
    const player = await open(experiment('crash n1 wait until leader happens as L wait 1s crash L'));
    assert.equal(cueIn(await player.act({ kind: 'crash', node: 0 })).dueAt, null);
    const view = await player.playOn({ time: 1.6 * SECOND });
    const { ids, dueAt } = cueIn(view);
    assert.equal(view.nodes[ids[0]].role, 'leader');
    assert.ok(dueAt > 2 * SECOND);
  });

  it('goes along when the learner crashes another node, and ends with the last click', async () => {
    const player = await open(experiment('crash n2 restart n2'));
    assert.deepEqual(cueIn(await player.act({ kind: 'crash', node: 3 })).ids, [3]);
    assert.equal(cueIn(await player.act({ kind: 'restart', node: 3 })), undefined);
  });

  it('is a zone until all of it has failed', async () => {
    const player = await openPlayer(
      liveScript([
        compileOrThrow(`scenario "S" system dynamodb-inside until 1s ${experiment(`crash 'Zone C' crash a1`)}`),
      ]),
    );
    const [first, ...others] = (await player.restart()).elements.groups.find(({ name }) => name === 'Zone C').nodes;
    let view = await player.act({ kind: 'crash', node: first });
    assert.deepEqual(cueIn(view), { target: 'zone', ids: [2], dueAt: 0 });
    for (const node of others) view = await player.act({ kind: 'crash', node });
    assert.equal(cueIn(view).target, 'node');
  });

  it('is a control while the experiment lacks its setting', async () => {
    const player = await open(experiment('crash n2', 'with pre-vote on'));
    const view = await player.restart();
    assert.deepEqual(cueIn(view), { target: 'control', ids: [1], dueAt: 0 });
    assert.equal(cueIn(await player.choose({ ...view.play.input, choices: [1, 1] })).target, 'node');
  });

  it('stays with its client, as the button does, when the number of servers changes', async () => {
    const player = await open(experiment('c1 does "set x 1"', 'at c1'));
    const view = await player.choose({ ...(await player.restart()).play.input, choices: [0, 0] });
    const { buttons, experiments } = view.play.simulator;
    for (const node of [buttons[0].node, cueIn(view).ids[0], experiments[0].nodes[0]])
      assert.equal(view.nodes[node]?.name, 'c1');
  });

  it('continues the run of an experiment with the same first clicks, however long that waits', async () => {
    const player = await open(experiment('crash n1 wait 2s'), experiment('crash n1 wait 1s restart n1', '', 'next'));
    assert.equal((await player.restart()).play.simulator.experiments[1].continues, true);
  });

  for (const { id: simulator, title } of SIMULATORS)
    it(`${title}: points at each click of a solution that begins at the opening`, async () => {
      const script = liveScriptOf(simulator);
      const player = await openPlayer(script);
      for (const { id, solution } of script.presets.flatMap(({ experiments = [] }) => experiments)) {
        if (!solution?.body.length) continue;
        const delays = [0];
        const { input, clicks } = await solve(script, id, pause, { reactionTime: () => delays.pop() ?? 0.3 });
        // Switching presets resets the settings to the preset's own, so a second call has to apply them.
        await player.choose(input);
        await player.choose(input);
        let view = await player.restart();
        for (const [index, { at, action }] of clicks.entries()) {
          while (view.cursor.time < at) view = await player.playOn({ time: at });
          const { cue, finding } = view.play.simulator.experiments.find((each) => each.id === id);
          const meant = action.node ?? action.message ?? action.from ?? action.groups?.[0][0];
          // One click on a zone crashes all of its nodes.
          const isInZone = clicks[index - 1]?.at === at && action.kind === 'crash';
          const zones = view.elements.groups.filter(({ kind }) => kind === 'zone');
          const ringed = cue?.target === 'zone' ? zones[cue.ids[0]].nodes : cue?.ids;
          const isPointedAt =
            cue && cue.dueAt !== null && cue.dueAt <= at && (meant === undefined || ringed.includes(meant));
          assert.ok(finding || isInZone || isPointedAt, `"${id}": ${JSON.stringify({ at, action, cue })}`);
          view = await player.act(action);
        }
      }
    });
});
