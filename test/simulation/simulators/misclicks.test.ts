// @tag second-half
/** A learner who clicks too early, or in the wrong order, is never kept waiting for a click that can't be made. */
import assert from 'node:assert/strict';
import { breakpointIn } from '#simulation/simulators/experiments.ts';
import { findComparisonEnd, solve } from '#simulation/simulators/solution.ts';
import { openPlayer } from '#harness/player.ts';
import { liveScriptOf } from '#harness/simulators.ts';
import { SAMPLED_SIMULATORS } from '#harness/sampled-simulators.ts';

/** Each mistake returns the clicks, each with the seconds of playback that pass before it. */
const MISTAKES = {
  'all at once': (actions) => actions.map((action) => [0, action]),
  'in reverse order': (actions) => actions.toReversed().map((action) => [0.3, action]),
};

/** For how many seconds on the screen a run goes on after the last click. */
const WAIT = 10;

function isOffered({ kind, node, command, message }, { nodes, messages, cuts }) {
  const { status, requests = [], dials = [] } = nodes[node] ?? {};
  if (kind === 'command')
    return [...requests, ...dials.flatMap(({ steps }) => steps)].some((each) => each.command === command);
  if (kind === 'drop') return messages.some(({ id }) => id === (message ?? id));
  const rules = {
    crash: status !== 'crashed',
    restart: status === 'crashed',
    pause: status === 'up',
    resume: status === 'paused',
    heal: cuts.length > 0,
  };
  return rules[kind] ?? true;
}

describe('an experiment, after clicks at the wrong time', () => {
  // Some simulators are solved by their settings alone.
  const simulators = SAMPLED_SIMULATORS.map(({ id, title }) => {
    const script = liveScriptOf(id);
    const experiments = script.presets.flatMap((preset) => preset.experiments ?? []);
    return { title, script, clicked: experiments.filter(({ solution }) => solution?.body.length > 0) };
  }).filter(({ clicked }) => clicked.length > 0);

  it('is tried in most simulators', () => assert.ok(simulators.length > SAMPLED_SIMULATORS.length / 2));

  for (const { title, script, clicked } of simulators)
    it(`${title}: only pauses for a click that is possible, and can be done after starting over`, async () => {
      const player = await openPlayer(script);
      for (const { id } of clicked) {
        const stateIn = ({ play }) => play.simulator.experiments.find((each) => each.id === id);
        const solution = await solve(script, id, async () => {});
        const { input, clicks, from, session } = solution;
        const to = await findComparisonEnd(script, solution, async () => {});
        const { pace } = session.definition;
        const awaited = clicks.find(({ at }) => at > (breakpointIn(session, id) ?? Infinity))?.action;
        // Switching presets resets the settings to the preset's own, so a second call has to apply them.
        await player.choose(input);
        await player.choose(input);
        for (const [mistake, plan] of Object.entries(MISTAKES)) {
          let view = await player.restart();
          let clickedAt = from;
          for (const [seconds, action] of plan(clicks.map(({ action }) => action))) {
            view = await passTo(player, (clickedAt += seconds * pace));
            if (isOffered(action, view)) view = await player.act(action);
          }
          const hasPaused = stateIn(view).breakpoint !== null;
          const { breakpoint } = stateIn(await passTo(player, clickedAt + WAIT * pace));
          if (hasPaused || breakpoint === null) continue;
          view = await player.seek({ time: breakpoint });
          const isPossible = stateIn(view).finding || isOffered({ ...awaited, message: undefined }, view);
          assert.ok(isPossible, `"${id}", clicked ${mistake}, pauses for an impossible ${awaited.kind}.`);
        }
        await player.restart();
        for (const { at, action } of clicks) await passTo(player, at).then(() => player.act(action));
        assert.ok(stateIn(await passTo(player, to)).isDone, `"${id}" can’t be done after starting over.`);
      }
    });
});

async function passTo(player, time) {
  let view = await player.playOn({ time: Math.round(time) });
  while (view.cursor.time < Math.round(time)) view = await player.playOn({ time: Math.round(time) });
  return view;
}
