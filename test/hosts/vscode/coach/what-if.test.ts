// @tag slow
/** The coach runs the course's simulators, with recorded replies. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { until } from '#harness/until.ts';
import { NOT_RUN } from '#course/coach/what-if/actions.ts';
import { failedAt } from '#course/progress/levels.ts';
import { registerSimulations } from '#simulation/catalog/own-simulations.ts';
import { CORE } from '../../../course/pack/loaded.ts';
import { withScenes } from '../../../course/pack/packs.ts';
import { CLOCKS } from '../../../transcripts/kit/course.ts';
import { closeEditors, openEditor } from './asking.ts';

const FIGURE_8 = { ...CLOCKS, itemId: 'figure-8' };
const PUZZLE = { ...CLOCKS, itemId: 'lost-promise' };
const PACK = {
  ...withScenes([
    { id: 'figure-8', title: 'Figure 8', description: 'An entry is lost.' },
    { id: 'lost-promise', title: 'Two values', description: 'A promise is lost.', puzzle: true },
  ]),
  'topics/clocks/scenarios/figure-8.dsim': readFileSync(`${CORE}/topics/raft/scenarios/figure-8.dsim`, 'utf8'),
  'topics/clocks/scenarios/lost-promise.dsim': readFileSync(`${CORE}/topics/paxos/scenarios/lost-promise.dsim`, 'utf8'),
};
const SHOW = 'The answer.\n{"do": "show"}';

const attempt = (from: string, ...steps: string[]) => JSON.stringify({ do: 'run', title: 'A crash', from, steps });
const ELECTION = ['crash n1', 'wait until some server is leader and is up within 2s as L', 'say "{L} leads."'];
const THREE = 'raft { nodes 3, start with-a-leader }';

async function open(pack: Parameters<typeof openEditor>[0] = PACK) {
  const opened = await openEditor(pack);
  const { state, replies, ask } = opened;
  const shown = async () => {
    const { said, attachments } = (await state()).thread;
    return said.map(({ text }, index) => attachments[index].whatIf?.line ?? text).slice(1);
  };
  return {
    ...opened,
    shown,
    answer: (...texts: string[]) => (replies.push(...texts), ask('What if?')),
    watch: async () => opened.coach('watch', { line: (await state()).thread.attachments.at(-1).line }),
    players: () => opened.editor.parts.panels.simulation.opened.map(({ content }) => content),
  };
}

describe("the coach's what-if", () => {
  afterEach(closeEditors);
  after(() => registerSimulations([]));

  it('continues the scene on screen in a panel of its own, in the same conversation, also after a reload', async () => {
    const { editor, run, call, state, answer, shown, watch, players, sent } = await open();
    await run('openSimulation', FIGURE_8);
    const { scene } = await players()[0].state();
    const { cursor } = await call('simulation', 'seek', scene.moments[1].target);
    const account = await answer(attempt('screen', 'crash n4', 'wait until n4 is crashed', 'say "n4 is down."'), SHOW);
    assert.match(sent[0], /election-timeout-min 10s/u);
    assert.match(account, /n4 crashes\n.*REACHED: n4 is crashed\n.*YOUR CAPTION: n4 is down\./u);
    assert.match(
      (await shown()).join('\n'),
      /^The answer\.\nContinued from .* in the simulation “Raft”\. In this one run, none/u,
    );
    const { key } = (await state()).page;
    editor.parts.panels.coach.closeAll();
    await run('ask');
    await watch();
    const [own, whatIf] = await Promise.all(players().map((player) => player.state()));
    assert.deepEqual([own.cursor, own.branches.length], [cursor, 1]);
    assert.deepEqual([whatIf.cursor.step, whatIf.inCourse, whatIf.play ?? undefined], [cursor.step, null, undefined]);
    assert.equal(whatIf.scene.moments.at(-1).told.at(-1).text, 'n4 is down.');
    assert.equal((await players()[1].coach()).key, key);
  });

  it('describes a simulation only when the coach asks for it, which costs no attempt', async () => {
    const { run, answer, shown, sent } = await open();
    await run('openLesson', CLOCKS);
    const failing = attempt(THREE, 'wait until n2 is leader within 10ms');
    await answer('{"do": "describe", "simulation": "raft"}', failing, failing, attempt(THREE, ...ELECTION), SHOW);
    assert.deepEqual(
      sent.slice(0, 2).map((request) => request.includes('election-timeout-min')),
      [false, true],
    );
    assert.match(sent[2], /did not reach all of its steps\. At .* it gave up on "wait until n2 is leader"/u);
    assert.match((await shown())[1], /^A new run in the simulation “Raft”\./u);
  });

  it("offers no run that didn't finish, and says that the answer wasn't run", async () => {
    const { answer, shown, sent } = await open();
    const failing = attempt(THREE, 'wait until n2 is leader within 10ms');
    await answer(failing, attempt(THREE, 'crash n9', ELECTION[1]), attempt(THREE, 'crash n1'), `It fails.\n${failing}`);
    assert.match(sent[2], /Nothing ran\. At `n9`/u);
    assert.match(sent[3], /The steps check nothing/u);
    assert.deepEqual(await shown(), ['It fails.', NOT_RUN]);
  });

  it('shows no run that the coach has dropped', async () => {
    const { answer, shown } = await open();
    await answer(attempt(THREE, ...ELECTION), 'In words.\n{"do": "drop"}');
    assert.deepEqual(await shown(), ['In words.', NOT_RUN]);
  });

  it("says that an answer wasn't run, also if the coach gives up before an attempt", async () => {
    const { answer, shown, state } = await open();
    await answer('No simulation has that.\n{"do": "drop"}');
    await answer('{"do": "describe", "simulation": "raft"}', 'Raft lacks it, too.');
    await answer('A definition.');
    assert.deepEqual(await shown(), [
      'No simulation has that.',
      NOT_RUN,
      'What if?',
      'Raft lacks it, too.',
      NOT_RUN,
      'What if?',
      'A definition.',
    ]);
    assert.equal((await state()).thread.attachments[2].isNotice, true);
  });

  it('knows the flaws of a simulation before it has asked for its description', async () => {
    const { answer } = await open();
    assert.match(await answer('Yes.'), /^- raft: .*\n {2}Flaws: commits-entries-of-earlier-terms, /mu);
  });

  it('starts no program, reads no file, and takes nothing but statements', async () => {
    const { answer, sent } = await open();
    const steps = 'wait until n1 is up';
    await answer(attempt('"./server.js"', steps), attempt('"./shop.mmd"', steps), attempt(THREE, `${steps} } at 1s {`));
    assert.match(sent[1], /only a person may start one/u);
    assert.match(sent[2], /can't name a file/u);
    assert.match(sent[3], /Write only statements/u);
  });

  it("never continues a run of the learner's code, and tells the coach why", async () => {
    const { editor, run, answer, shown, sent } = await open();
    editor.disk.write({ 'eager.ts': readFileSync(inProject('test/fixtures/programs/eager.ts'), 'utf8') }, 'workspace');
    await run('playWithCode', editor.file('workspace/eager.ts'));
    await answer(attempt('screen', 'wait until n1 is up'), "I can't continue it.");
    assert.match(sent[0], /can't be continued\. Its nodes run their own code/u);
    assert.match(sent[1], /Nothing ran\. Its nodes run their own code/u);
    assert.deepEqual(await shown(), ["I can't continue it.", NOT_RUN]);
  });

  it("runs and continues a pack's own simulation, but only in a trusted workspace", async () => {
    const { fake, answer, shown, watch, players, sent } = await open(inProject('samples/pack'));
    const spreading = attempt('my-simulation { nodes 4 }', 'wait until every node is informed within 5s', 'say "All."');
    await answer('{"do": "describe", "simulation": "my-simulation"}', spreading, SHOW);
    assert.match(sent[1], /# The simulation my-simulation/u);
    await watch();
    const { scene } = await players()[0].state();
    await players()[0].methods.seek(scene.moments.at(-1).target);
    await answer(attempt('screen', 'let N = one node', 'crash N', 'wait until N is crashed'), SHOW);
    assert.match((await shown()).at(-1), /^Continued from /u);
    Object.assign(fake.vscode.workspace, { isTrusted: false });
    assert.match(await answer(spreading, 'In words.'), /Nothing ran\. .*isn't trusted/u);
  });

  it('searches with a flaw, and plays the violation as a result', async () => {
    const { editor, answer, shown, watch, players } = await open();
    editor.installThread('search-worker', inProject('src/hosts/search/worker.ts'));
    const from = 'raft { flaw forgets-its-vote-in-a-crash } searched { maximal-term 1, commands 0 }';
    const account = await answer(JSON.stringify({ do: 'search', title: 'A forgotten vote', from }), SHOW);
    assert.match(account, /VIOLATED: .*\(election-safety\)/u);
    assert.match((await shown())[1], /^Found by a search of the simulation “Raft”\. /u);
    await watch();
    const { scene } = await players()[0].state();
    const { properties } = await players()[0].methods.seek(scene.moments.at(-1).target);
    assert.ok(properties.find(({ id }) => id === 'election-safety').violation);
  });

  it('shows the progress of a search, which Stop ends', async () => {
    const { editor, run, coach, state, replies, shown } = await open();
    editor.installThread('search-worker', inProject('src/hosts/search/worker.ts'));
    replies.push('{"do": "search", "title": "No flaw", "from": "raft"}');
    await run('ask');
    await coach('say', { text: 'Why?' });
    await until(async () => (await state()).thread.progress?.startsWith('Searching: '), 'the search reports');
    const { thread } = await coach('stop');
    assert.deepEqual([thread.isBusy, thread.progress, await shown()], [false, undefined, []]);
  });

  it('runs a puzzle only after a hint, and counts that as watching its solution', async () => {
    const { editor, run, answer, shown, sent } = await open();
    await run('openSimulation', PUZZLE);
    const crash = attempt('screen', 'crash a1', 'wait until a1 is crashed');
    await answer(crash, 'A hint.\n{"do": "hint"}');
    assert.match(sent[1], /this puzzle gets a hint first/u);
    assert.deepEqual(await shown(), ['A hint.']);
    const key = { kind: 'simulation', ...PUZZLE } as const;
    const hasFailed = () => failedAt(editor.parts.progress.current, key) !== undefined;
    assert.equal(hasFailed(), false);
    await answer(crash, SHOW);
    await until(hasFailed, 'the run counts');
  });
});
