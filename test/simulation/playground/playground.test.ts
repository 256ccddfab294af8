import assert from 'node:assert/strict';
import { ATTACK, CUT, puzzle, settings, STORE, WITH_CONTROLS, WRITE } from './scenes.ts';
import { openInPlayground } from './played.ts';

const LIVE = `${STORE}
compare store asynchronous-leader "Fast", majority "Careful"
switch "Regions" regions 3, 4
at 1s { say "Try it." wait 10ms crash s1 }`;

const broken = ({ violations, cursor, twin }) => [
  violations.filter(({ step }) => step <= cursor.step).length,
  twin?.broken.length,
];
const statuses = ({ nodes }) =>
  nodes.filter(({ status }) => status !== 'up').map(({ name, status }) => `${name} ${status}`);

describe('a scene with controls', () => {
  it('opens on its own run, and has the other side only when asked', async () => {
    const { view, choose } = await openInPlayground(WITH_CONTROLS);
    assert.deepEqual(
      { input: view.play.input, twin: view.twin },
      { input: { preset: 0, choices: [0, 1], side: 0, isPaired: false }, twin: undefined },
    );
    const paired = await choose({ isPaired: true });
    assert.deepEqual(
      { cursor: paired.cursor, twinKind: paired.twin.main.kind },
      { cursor: view.cursor, twinKind: 'cluster' },
    );
  });

  it('keeps the other side from getting ahead while the story speaks between two actions', async () => {
    const { choose } = await openInPlayground(`${STORE}
      compare store asynchronous-leader "Fast", majority "Careful"
      at 1s { pause s2 say "Next, a crash." crash s3 }`);
    const paired = await choose({ isPaired: true });
    assert.deepEqual([paired, paired.twin].map(statuses), Array(2).fill(['s2 paused']));
  });

  it('shows how the story ends on both sides with other settings', async () => {
    const { choose, seek } = await openInPlayground(WITH_CONTROLS);
    assert.equal((await choose({ choices: [1, 0], isPaired: true })).cursor.time, 1_010_000);
    assert.deepEqual(broken(await choose({ choices: [1, 1] })), [0, 1]);
    assert.deepEqual(broken(await seek({ time: 1_010_000 })), [0, 0]);
  });

  it('keeps its run if a choice doesn’t exist', async () => {
    const { choose, snapshot } = await openInPlayground(WITH_CONTROLS);
    await choose({ choices: [1, 0] });
    for (const wrong of [{ choices: [2, 0] }, { side: 2 }, { preset: 1 }])
      await assert.rejects(choose(wrong), { name: 'UserError' });
    assert.deepEqual((await snapshot()).play.input.choices, [1, 0]);
  });

  it('returns to its story on a restart', async () => {
    const { view, choose, act, restart } = await openInPlayground(WITH_CONTROLS);
    await choose({ choices: [1, 0] });
    await act({ kind: 'crash', node: 1 });
    assert.deepEqual(await restart(null), view);
  });

  it('drops the other side once the tools have led to another run', async () => {
    const { choose, session, snapshot } = await openInPlayground(WITH_CONTROLS);
    await choose({ isPaired: true });
    await session.configure({ regions: 4 });
    const { twin, play } = await snapshot();
    assert.deepEqual({ twin, isPaired: play.input.isPaired }, { twin: undefined, isPaired: false });
  });
});

describe('a simulator', () => {
  it('opens side by side at its tip, and leaves out what follows', async () => {
    const { view, seek } = await openInPlayground(LIVE, true);
    assert.deepEqual(
      { tip: view.play.tip, time: view.cursor.time, isPaired: view.play.input.isPaired },
      { tip: 'Try it.', time: 1_000_000, isPaired: true },
    );
    assert.deepEqual(statuses(await seek({ time: 2_000_000 })), []);
  });

  it('gives an action to both sides, whichever was clicked, and undoes it on both', async () => {
    const { act, actOnTwin, undo } = await openInPlayground(LIVE, true);
    await act({ kind: 'crash', node: 0 });
    const both = await actOnTwin({ kind: 'pause', node: 1 });
    assert.deepEqual([both, both.twin].map(statuses), Array(2).fill(['Virginia crashed', 's2 paused']));
    const undone = await undo(null);
    assert.deepEqual([undone, undone.twin].map(statuses), Array(2).fill(['Virginia crashed']));
    assert.equal((await undo(null)).undoes, undefined);
  });

  it('undoes the actions of one click together, but not an earlier one of the same instant', async () => {
    const { act, actTogether, undo } = await openInPlayground(LIVE, true);
    await act({ kind: 'crash', node: 0 });
    const all = await actTogether({ actions: [1, 2].map((node) => ({ kind: 'crash', node })), isOnTwin: false });
    assert.equal(statuses(all.twin).length, 3);
    const undone = await undo(null);
    assert.deepEqual([undone, undone.twin].map(statuses), Array(2).fill(['Virginia crashed']));
  });

  it('gives an action to a node that the other side calls by another name', async () => {
    const { act } = await openInPlayground(
      `scenario "Renamed" system lambda-inside until 1ms view architecture
      compare routing worker-manager, assignment-service`,
      true,
    );
    const both = await act({ kind: 'crash', node: 6 });
    assert.deepEqual([both, both.twin].map(statuses), [['Assignment A crashed'], ['Manager A crashed']]);
  });

  it('repeats the actions with other settings, on the nodes of the same names', async () => {
    const { act, choose, seek } = await openInPlayground(LIVE, true);
    await act({
      kind: 'partition',
      groups: [
        [0, 3],
        [1, 2, 4, 5],
      ],
    });
    await act({ kind: 'crash', node: 3 });
    await seek({ time: 1_500_000 });
    const view = await choose({ choices: [1] });
    const cutOff = new Set(view.cuts.filter(({ from }) => from === 1).map(({ to }) => view.nodes[to].name));
    assert.deepEqual(statuses(view), ['Ana crashed']);
    assert.deepEqual([...cutOff], ['Virginia', 'Ana']);
    assert.equal(view.cursor.time, 1_500_000);
  });

  it('drops the matching message on the other side', async () => {
    const { act } = await openInPlayground(LIVE, true);
    const isRequest = ({ from }) => from === 3;
    const { messages, twin } = await act({ kind: 'command', node: 3, command: 'read x' });
    assert.ok(twin.messages.some(isRequest));
    const after = await act({ kind: 'drop', message: messages.find(isRequest).id });
    assert.deepEqual(
      [after, after.twin].map((side) => side.messages.some(isRequest)),
      [false, false],
    );
  });

  it('comes back with its choices, its actions and its other side', async () => {
    const before = await openInPlayground(LIVE, true);
    await before.choose({ choices: [1] });
    const view = await before.act({ kind: 'crash', node: 0 });
    const { view: after } = await openInPlayground(LIVE, true, {
      session: before.session.save(),
      play: before.playground.save(),
    });
    assert.deepEqual(after.play, view.play);
    assert.deepEqual(after.main, view.main);
    assert.deepEqual(after.twin.main, view.twin.main);
    assert.deepEqual(after.undoes, view.undoes);
  });
});

describe('a puzzle', () => {
  it('shows where the last move begins, and has no time beyond its end', async () => {
    const { choose, seek } = await openInPlayground(puzzle());
    const { cursor, horizon } = await choose({ choices: [CUT, WRITE] });
    assert.deepEqual({ time: cursor.time, horizon }, { time: 1_000_000, horizon: 1_200_000 });
    assert.equal((await seek({ time: horizon })).nextTime, null);
  });

  it('takes only its own moves', async () => {
    const { act } = await openInPlayground(puzzle());
    await assert.rejects(act({ kind: 'heal' }), /only takes its own moves/);
  });

  it('compares changes that are themselves the fix with the original', async () => {
    const { choose } = await openInPlayground(settings('move "Grow" set regions 5 { }', '"Grow"'));
    const { play, main, twin } = await choose({ choices: [2], isPaired: true });
    assert.deepEqual(play.sides, ['Your run', 'Without your changes']);
    assert.equal(main.servers.length, 5);
    assert.equal(twin.main.servers.length, 3);
  });

  it('says that a fix holds only after it has stopped the learner’s moves', async () => {
    const holds = async (text, isPaired) =>
      (await (await openInPlayground(text)).choose({ choices: ATTACK, isPaired })).play.puzzle.fix.holds;
    assert.equal(await holds(puzzle(), false), null);
    assert.equal(await holds(puzzle(), true), true);
    assert.equal(await holds(puzzle({ fix: 'store asynchronous-leader' }), true), false);
  });
});
