import assert from 'node:assert/strict';
import { restoreSession } from '../../../../src/simulation/sessions/opening.ts';
import { ATTACK, CUT, puzzle, WITH_CONTROLS } from '../../../simulation/playground/scenes.ts';
import { ELECTION, lessonWithFigures, predict } from './lesson-with-figures.ts';

const TARGET = 'pack/topic/vote';

async function figureOf(scene: string) {
  const { runs } = await lessonWithFigures('[It](simulation:vote)', { vote: scene });
  await runs.open(TARGET);
  const run = await runs.opened(TARGET);
  return { runs, run, play: (choices, withFix = false) => run.play({ choices, withFix }) };
}

const broken = ({ panes }) => panes.map(({ label, violations }) => `${label}: ${violations.length}`);

describe('playing with a figure', () => {
  it('runs both sides of a comparison with the chosen options, up to the story’s last moment', async () => {
    const { run, play } = await figureOf(WITH_CONTROLS);
    assert.deepEqual(broken((await run.play(null)).frame), ['Fast: 0', 'Careful: 0']);
    assert.equal((await play([1, 0])).frame.time, 1_010_000);
    assert.deepEqual(broken((await play([1, 1])).frame), ['Fast: 0', 'Careful: 1']);
    assert.deepEqual(broken(run.frameAt(1_010_000)), ['Fast: 0', 'Careful: 0']);
  });

  it('keeps the latest valid choices for a page that comes back', async () => {
    const { runs, run, play } = await figureOf(WITH_CONTROLS);
    await play([1, 0]);
    await assert.rejects(play([2, 0]), /no longer has this setting/);
    assert.equal((await runs.open(TARGET)).isTrying, true);
    assert.deepEqual((await run.play(null)).input.choices, [1, 0]);
  });

  it('finishes a puzzle only by solving it', async () => {
    const { runs, run, play } = await figureOf(puzzle());
    await run.seek({ time: 12_000_000 });
    await play([CUT]);
    assert.equal((await runs.open(TARGET)).inCourse.isDone, false);
    await play(ATTACK);
    assert.equal((await runs.open(TARGET)).inCourse.isDone, true);
  });

  it('says that a fix holds only after it has stopped the learner’s moves', async () => {
    const { play } = await figureOf(puzzle());
    assert.equal((await play(ATTACK)).puzzle.fix.holds, null);
    assert.equal((await play(ATTACK, true)).puzzle.fix.holds, true);
    const unfixed = await figureOf(puzzle({ fix: 'store asynchronous-leader' }));
    assert.equal((await unfixed.play(ATTACK, true)).puzzle.fix.holds, false);
  });

  it('hands the simulator the reader’s moment and answers', async () => {
    const { runs } = await figureOf(ELECTION);
    const { step, time } = (await predict(runs, 'No.'))[2];
    assert.deepEqual(await runs.handOver(TARGET), {
      place: { target: { step, until: time }, answers: { '2.1': [1] } },
    });
  });

  it('hands the simulator the learner’s own run, with the same picture and labels', async () => {
    const { runs, play } = await figureOf(puzzle());
    const { frame } = await play(ATTACK);
    const session = await restoreSession((await runs.handOver(TARGET)).scenario.session);
    const { main, nodes } = await (await restoreSession((await session.shared()).session)).snapshot();
    assert.deepEqual(main, frame.panes[0].view);
    assert.equal(nodes[0].name, 'Virginia');
  });
});
