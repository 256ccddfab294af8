// @tag second-half
/**
 * Parts of the panel are drawn again only if what they depend on has changed. If one overlooks a dependency, it shows
 * the past. So after each change, the panel has to look like one that has just been opened.
 */
import assert from 'node:assert/strict';
import type { Action } from '#shared/contract/simulation/simulation.ts';
import { Playground } from '#simulation/playground/playground.ts';
import { createSession } from '#harness/sessions.ts';
import { liveScriptOf } from '#harness/simulators.ts';
import { frames } from '../panels.ts';
import { modelOf } from '../simulation-model.ts';
import { drawingOf, simulationPanels } from './panel.ts';

const POOR = { latency: { kind: 'constant', value: 40_000 }, loss: 0.5, duplication: 0 } as const;

/** Each round changes several nodes, and each of them in only one way. A number lets that much time pass. */
const ROUNDS: readonly (readonly (Action | number)[])[] = [
  [
    { kind: 'slow', node: 1, perInput: 30_000 },
    { kind: 'clock', node: 2, offset: 5_000, drift: 0 },
    { kind: 'pause', node: 3 },
    { kind: 'crash', node: 4 },
    { kind: 'link', from: 0, to: 1, quality: POOR },
  ],
  [
    { kind: 'slow', node: 1, perInput: 0 },
    { kind: 'clock', node: 2, offset: 0, drift: 0 },
    { kind: 'resume', node: 3 },
    { kind: 'restart', node: 4 },
    { kind: 'cut', from: 2, to: 0 },
  ],
  [{ kind: 'link', from: 0, to: 1, quality: { ...POOR, loss: 0.1 } }, 700_000],
  [{ kind: 'partition', groups: [[0], [1, 2, 3, 4, 5]] }, 1_500_000],
  [{ kind: 'heal' }, 1_500_000],
];

describe('the simulation panel: after a change', () => {
  const { show, showModel } = simulationPanels();

  for (const type of ['raft', 'balancing'])
    it(`draws what a new panel draws: ${type}`, async () => {
      const session = createSession(type);
      let view = await session.seek({ time: 1_000_000 });
      const panel = await show(session, { reducedMotion: true });
      for (const round of ROUNDS) {
        for (const change of round)
          view = await (typeof change === 'number'
            ? session.seek({ time: view.cursor.time + change })
            : session.act(change));
        await panel.opened.pushState();
        const fresh = await show(session, { reducedMotion: true });
        for (const each of [panel, fresh]) {
          await each.untilStep(view.cursor.step);
          await frames(each.page, 2);
        }
        const expected = await drawingOf(fresh);
        assert.match(expected, /network-node/);
        assert.equal(await drawingOf(panel), expected, `After ${JSON.stringify(round)}`);
      }
    });

  for (const [simulator, experiment] of [
    ['cap', 'stale-read'],
    ['two-phase-commit', 'block'],
    ['calls-under-load', 'open'],
    ['messaging', 'redeliver'],
    ['s3', 'stale-cache'],
  ])
    it(`draws what a new panel draws after an experiment: ${simulator}`, async () => {
      const script = liveScriptOf(simulator);
      const session = createSession(script.presets[0].system.type);
      const model = modelOf(session, { playground: await Playground.open(session, script, async () => {}) });
      const { clicks, to } = await model.methods.demonstrate({ id: experiment });
      const open = () => showModel(model, { kept: { look: { tools: false, isPaused: true, experiment } } });
      const drawn = async (panel) => {
        await panel.opened.pushState();
        await panel.page.locator('[role=img] [data-node]').first().waitFor();
        await frames(panel.page, 4);
        return drawingOf(panel, '.main-picture > [role=img]');
      };
      const panel = await open();
      const opening = await drawn(panel);
      for (const { at, action } of clicks) {
        await session.moveTo(at);
        await model.methods.act(action);
        await drawn(panel);
      }
      await session.moveTo(to);
      const result = await drawn(panel);
      assert.notEqual(result, opening);
      assert.equal(result, await drawn(await open()));
    });
});
