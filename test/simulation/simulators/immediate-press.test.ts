// @tag slow
/**
 * Makes all clicks of each solution at its opening, without a wait. An experiment may be won that way, but only by its
 * lesson, so the expected text has the sentence that proves each win.
 */
import assert from 'node:assert/strict';
import { solve } from '#simulation/simulators/solution.ts';
import { UserError } from '#shared/util/user-error.ts';
import { expectText } from '#harness/expected.ts';
import { openPlayer } from '#harness/player.ts';
import { liveScriptOf, SIMULATORS } from '#harness/simulators.ts';
import { openPreset } from './clicking.ts';

/** For how many seconds on the screen a run goes on beyond the time that its solution takes. */
const WAIT = 10;

async function pressAtOnce(script, player, id) {
  const { input, clicks, from, to, session } = await solve(script, id, async () => {});
  // Switching presets resets the settings to the preset's own, so a second call has to apply them.
  await player.choose({ ...input, isPaired: false });
  await player.choose({ ...input, isPaired: false });
  let view = await player.restart();
  for (const { action } of clicks)
    try {
      view = await player.act(action);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      return 'can’t be clicked at once';
    }
  const time = Math.max(from, to) + WAIT * session.definition.pace;
  const findProof = () => view.play.simulator.experiments.find((each) => each.id === id).finding;
  while (!findProof() && view.cursor.time < time) view = await player.playToProof({ target: { time }, experiment: id });
  return findProof() ? (findProof().sentence ?? view.telling.now).title : 'not won';
}

describe('an immediate press', () => {
  it('wins an experiment only by its lesson', async function () {
    this.timeout(300_000);
    const lines = [];
    for (const { id: simulator } of SIMULATORS) {
      const script = liveScriptOf(simulator);
      const player = await openPlayer(script);
      for (const { id, title, solution } of script.presets.flatMap(({ experiments = [] }) => experiments))
        if (solution?.body.length > 0) lines.push(`${simulator}, “${title}”: ${await pressAtOnce(script, player, id)}`);
    }
    await expectText(new URL('./immediate-press.txt', import.meta.url), lines);
  });

  it('doesn’t win Paxos’s first experiment if sushi gets ahead of pizza', async () => {
    const run = await openPreset('paxos/accepted');
    await run.rewind(2);
    await run.tell('Ben', 'sushi');
    await run.stepTo('Ana', { note: 'proposes', value: 'sushi' });
    assert.equal(run.hasTicked('adopt'), false);
  });
});
