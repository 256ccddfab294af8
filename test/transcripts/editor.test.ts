// @tag slow
/** What learners and authors do in the editor, with the tree, Home, dialogs, panels and files that they see. */
import { readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { withPlan } from '#course/progress/students.ts';
import type { ChallengeMove } from '#shared/contract/interview/challenge-step.ts';
import type { PlanState } from '#shared/contract/course/home.ts';
import type { DesignEdit } from '#shared/contract/design/design.ts';
import type { PlotsState } from '#shared/contract/simulation/plots.ts';
import type { QuestionsState } from '#shared/contract/course/questions.ts';
import type { Latency } from '#shared/contract/simulation/simulation.ts';

import { filesWith } from '../course/drills/sample.ts';
import { ARGUED, WITH_ARGUMENT } from '../course/pack/sample-argument.ts';
import { SPOKEN } from '../course/practice/spoken.ts';
import { fakeModel, type FakeMessage } from '../hosts/vscode/fake.ts';
import {
  CLOCKS,
  COUNTER,
  COURSE,
  DOUBLE,
  ORDER,
  tickerExercise,
  TICKS_TWICE,
  TINY,
  withCounter,
} from './kit/course.ts';
import { challenges } from './kit/candidates.ts';
import { indented } from './kit/disk.ts';
import { briefly, inEditor, type Editor } from './kit/editor.ts';

import { interviewPlans } from './kit/plans.ts';
import { transcripts } from './kit/transcript.ts';
import { inWords } from './kit/words.ts';

const choice = (...chosen: readonly number[]) => ({ kind: 'choice', chosen });
const number = (text: string) => ({ kind: 'number', text });
const words = (text: string, ...numbers: readonly string[]) => ({
  kind: 'text',
  text,
  ...(numbers.length > 0 && { numbers }),
});

const SHOP = 'flowchart LR\n  users --> api --> db[(Orders)]\n  %% api: 2 at a time\n';

/** Offers a language model that gives these replies in order, and notes what it is sent. */
function lendModel({ window }: Editor, ...replies: (string | object)[]): void {
  const reply = (messages: readonly FakeMessage[]): readonly string[] => {
    const last = messages.slice(-2).map(({ content }) => inWords(content));
    window.shown.push(`  the model is sent:\n${indented(last.join('\n'), '    ')}`);
    const next = replies.shift();
    if (next instanceof Error) throw next;
    return [inWords(next)];
  };
  window.fake.models.push(fakeModel(reply));
}

/** Does something that a language model answers or that runs a design, and tells only how it ends. */
async function* waitsFor(editor: Editor, method: string, params: unknown = null): AsyncIterable<string> {
  yield* editor.asks(method, params, {
    isOver: ({ reader, conversation, runs, findings }: QuestionsState) =>
      !reader?.isReading && !conversation?.isBusy && !runs?.progress && !findings?.isChecking,
  });
}

/** A move in a challenge, and the end of the run that it starts. */
async function* moves(editor: Editor, move: ChallengeMove): AsyncIterable<string> {
  const isOver = ({ challenge }) => !challenge?.task.isRunning;
  const { id: step, design } = (await editor.waitsUntil(isOver)).challenge;
  yield* editor.asks('move', { step, move, design }, { isOver });
}

const visits: Readonly<Record<string, (editor: Editor) => AsyncIterable<string>>> = {
  async *'built-in-course'(editor) {
    await editor.install(inProject('exercises/core'));
    yield* editor.looksAtEverything();
  },

  async *'first-steps'(editor) {
    await editor.install(COURSE);
    yield* editor.looksAtEverything();
    yield* editor.runs('continue');
    yield* editor.asks('setDone', { done: true });
    yield* editor.asks('continue');
    yield* editor.asks('seek', { time: 400_000 });
    yield* editor.asks('act', { kind: 'crash', node: 0 });
    yield* editor.asks('act', { kind: 'crash', node: 0 });
    yield* editor.reloads();
    yield* editor.asks('openScenario');
    yield* editor.asks('markDone');
    yield* editor.closes();
    yield* editor.runs('openSimulation', 'type tick', 'Clocks', 'Tick');
    yield* editor.asks('openCounterpart', { type: 'multi-paxos' });
    yield* editor.runsOn('markUndone', { kind: 'simulation', ...CLOCKS, itemId: 'tick' });
    yield* editor.runs('search', 'type WALL clok', 'wall clock');
    yield* editor.runs('openLesson');
    yield* editor.runsOn('openSimulation', { ...CLOCKS, itemId: 'gone' });
  },

  async *exercises(editor) {
    await editor.install(filesWith());
    yield* editor.runs('codingExercises');
  },

  async *drills(editor) {
    const move = (kind: string, more = {}) => editor.asks('move', { kind, ...more });
    await editor.install(filesWith());
    yield* editor.runs('designDrills');
    yield* briefly(editor.asks('open', { id: 'sample/order/likes/seat' }));
    yield* briefly(editor.runs('search', 'type races drill', 'Races: One seat'));
    yield* briefly(move('give-up'));
    yield* briefly(move('go-on'));
    yield* briefly(editor.reloads());
    yield* briefly(move('say', { text: 'A lock.' }));
    yield* briefly(move('run', { design: { fix: 'The model answer' } }));
    yield* briefly(move('go-on'));
    yield* move('say', { text: '' });
    yield* editor.closes();
    yield* editor.waitsDays(2);
    await editor.parts.progress.update(withPlan);
    yield* briefly(editor.runs('openHome'));
    const { today } = await editor.waitsUntil(() => true);
    yield* today.rows.map(({ kind, label }) => `    ${kind}: ${label}`);
    yield* editor.runsOn('designDrills', { packId: 'sample', topicId: 'order', questionId: 'likes', drillId: 'gone' });
  },

  async *home(editor) {
    await editor.install({
      ...COURSE,
      'topics/clocks/lesson.md':
        '# Clocks\r\n\r\nText.\r\n\r\n## Summary\r\n\r\n- Clocks **drift**.\r\n\r\n## More\r\n',
    });
    yield* editor.runs('openHome');
    yield* editor.asks('act', { action: 'resetProgress' });
    yield* editor.asks('act', { action: 'prepare' });
    yield* editor.asks('setUp', { company: '', level: 'senior', rounds: ['design'], date: '', minutes: 60 });
    const { today } = await editor.waitsUntil<PlanState>(() => true);
    yield* editor.asks('act', { action: today.next!.changes[0]!.action });
    yield* editor.runsOn('markDone', { kind: 'simulation', ...CLOCKS, itemId: 'tick' });
    yield* editor.runs('skipStep');
    const { questions } = await editor.waitsUntil<QuestionsState>(() => true);
    for (const [question, { kind }] of questions.entries()) {
      yield* briefly(editor.asks('show', { question }));
      const answered = editor.asks('answer', kind === 'number' ? number('1') : choice(0));
      yield* question === questions.length - 1 ? answered : briefly(answered);
    }
    yield* editor.asks('continue');
  },

  async *links(editor) {
    await editor.install(COURSE);
    yield* editor.runsOn('openSimulation', { ...CLOCKS, itemId: 'tick' });
    const uniform = { kind: 'uniform', minimum: 2_000, maximum: 1_500_000 } as const;
    const latencies: readonly Latency[] = [
      { kind: 'constant', value: 250 },
      uniform,
      { kind: 'exponential', minimum: 0, mean: 10_000 },
      { kind: 'exponential', minimum: 40_000, mean: 10_000 },
      { kind: 'normal', mean: 30_000, deviation: 5_000 },
      { kind: 'lognormal', median: 20_000, sigma: 0.5 },
      { kind: 'pareto', minimum: 7_000, alpha: 1.5 },
      {
        kind: 'mixture',
        parts: [
          { weight: 9, latency: uniform },
          { weight: 1, latency: { kind: 'constant', value: 0 } },
        ],
      },
      {
        kind: 'empirical',
        quantiles: [
          { probability: 0, value: 3_000 },
          { probability: 1, value: 90_000 },
        ],
      },
    ];
    for (const latency of latencies)
      yield* editor.asks('act', { kind: 'link', from: 1, to: 0, quality: { latency, loss: 0, duplication: 0 } });
    const quality = { latency: uniform, loss: 0.005, duplication: 0.25, reordering: 0.1, bandwidth: 12_500 };
    for (const changed of [quality, { ...quality, reordering: 0, ordered: true }, { ...quality, loss: 2 }, null])
      yield* editor.asks('act', { kind: 'network', quality: changed });
    yield* editor.asks('openScenario');
  },

  async *questions(editor) {
    await editor.install(COURSE);
    yield* editor.runs('openQuestions', 'Clocks');
    yield* editor.asks('answer', choice(0));
    yield* editor.asks('retry');
    yield* editor.asks('answer', choice(2, 0));
    yield* editor.asks('show', { question: 1 });
    for (const typed of ['lots', '25,000', ' 1.04k requests ']) {
      yield* editor.asks('answer', number(typed));
      if (typed === '25,000') yield* editor.asks('retry');
    }
    yield* editor.asks('show', { question: 2 });
    yield* editor.asks('answer', choice(0));
    yield* editor.reloads();
    yield* editor.asks('watch');
    yield* editor.runsOn('openQuestions', ORDER);
    yield* editor.asks('show', { question: 2 });
    yield* editor.asks(
      'answer',
      words('Clocks drift apart. So 2 TB / 1 TB = 20.\r\n\r\nNobody can tell, e.g. who was first.'),
    );
    yield* editor.asks('copy');
    yield* editor.asks('judge', { marks: [true, null, true, true] });
  },

  async *practice(editor) {
    await editor.install(COURSE);
    yield* editor.runsOn('practice', ORDER);
    yield* editor.asks('answer', choice(0));
    yield* editor.asks('rate', { ease: 'easy' });
    yield* editor.asks('show', { question: 1 });
    yield* editor.asks('answer', { kind: 'order', order: [0, 1, 2, 3] });
    yield* editor.reloads();
    yield* editor.asks('show', { question: 2 });
    yield* editor.asks('answer', words('Because.'));
    yield* editor.asks('judge', { marks: [] });
    yield* editor.asks('more');
    yield* editor.closes();
    for (const days of [1, 9, 40]) {
      yield* editor.waitsDays(days);
      yield* editor.runsOn('practice', { difficulty: 'beginner' });
      yield* editor.asks('answer', choice(0));
      yield* editor.closes();
    }
    yield* editor.runsOn('practice', { weakest: true });
  },

  async *'interview-questions'(editor) {
    await editor.install({ ...COURSE, ...SPOKEN });
    const names = ['sample/order/leases', 'sample/order/drift', 'sample/clocks/shop', 'gone/for/good'];
    lendModel(editor, {
      points: [{ point: 1, verdict: 'met', quote: 'A lease expires by itself', note: '' }],
      summary: 'Good.',
    });
    yield* editor.runsOn('interviewQuestions', { company: 'Amazon' });
    yield* editor.asks('read', { name: names[1], names });
    yield* editor.asks('judge', { marks: [true, true] });
    yield* editor.closes();
    yield* briefly(editor.asks('practice', { names }));
    yield* briefly(editor.asks('answer', { kind: 'spoken', seconds: 80 }));
    yield* editor.asks('judge', { marks: [true, false] });
    yield* editor.reloads();
    yield* briefly(editor.asks('show', { question: 1 }));
    yield* briefly(editor.asks('answer', words('A lease expires by itself.')));
    yield* waitsFor(editor, 'read', { model: 'stand-in', level: null });
    yield* editor.closes();
    yield* briefly(editor.choosesInterview('Technical round'));
    yield* briefly(editor.asks('answer', { kind: 'spoken', seconds: 80 }));
    yield* editor.asks('judge', { marks: [true, true] });
    yield* editor.closes();
    yield* briefly(editor.asks('practice', { names: names.slice(2) }));
    yield* editor.closes();
    yield* briefly(editor.asks('openStoryBank', null));
  },

  async *argument(editor) {
    await editor.install({ ...COURSE, ...WITH_ARGUMENT });
    const names = [`sample/order/${ARGUED.id}`];
    yield* briefly(editor.runs('interviewQuestions'));
    yield* editor.asks('read', { name: names[0], names });
    yield* editor.asks('help', { kind: 'ask', step: 1 });
    yield* editor.reloads();
    yield* editor.asks('help', { kind: 'show', step: 1 });
    yield* editor.asks('answer', { kind: 'spoken', seconds: 80 });
    yield* editor.asks('judge', { marks: [false, true, true, true] });
    yield* editor.reloads();
    yield* briefly(editor.asks('watchStep', { step: 0 }));
  },

  async *assessment(editor) {
    await editor.install(COURSE);
    yield* editor.runs('takeAssessment', 'Basics');
    yield* editor.asks('answer', choice(7));
    yield* editor.asks('answer', choice(1));
    yield* editor.asks('show', { question: 0 });
    yield* editor.reloads();
    yield* editor.asks('show', { question: 1 });
    yield* editor.asks('answer', number('5'));
    yield* editor.asks('answer', choice(0));
    yield* editor.asks('more');
    yield* editor.asks('answer', number('5'));
    yield* editor.closes();
    yield* editor.runs('takeAssessment', 'Basics');
    yield* editor.asks('answer', number('6.0'));
    yield* editor.asks('more');
    yield* editor.asks('answer', choice(0));
    yield* editor.asks('answer', number('0'));
  },

  async *'interview-date'(editor) {
    await editor.install(COURSE);
    yield* editor.runs('setInterviewDate');
    const setup = { company: '', level: 'mid', rounds: ['design'], minutes: 90 };
    yield* editor.asks('setUp', { ...setup, date: '2026-01-28' });
    yield* editor.asks('setUp', { ...setup, date: '2026-02-01' });
    yield* editor.runs('continue');
    for (const days of [2, 1]) {
      yield* editor.waitsDays(days);
      yield* editor.runs('continue');
    }
    yield* editor.waitsDays(1);
    for (const panel of editor.window.fake.panels) if (!panel.isClosed) panel.dispose();
    for (const date of ['2026-02-04', '']) {
      yield* editor.runs('setInterviewDate');
      yield* editor.asks('setUp', { ...setup, level: 'senior', rounds: ['technical'], minutes: 60, date });
    }
  },

  'interview-plans': interviewPlans,

  async *'interview-in-writing'(editor) {
    await editor.install(COURSE);
    yield* editor.runs('mockInterview');
    yield* editor.choosesInterview('Design a shop');
    yield* editor.asks('answer', words('So.', 'lots'));
    yield* editor.asks('answer', {
      ...words('First I ask who buys there. Then I draw boxes.', '5k', '100'),
      design: SHOP,
    });
    for (const question of [0, 1]) yield* editor.asks('show', { question });
    yield* editor.asks('answer', words('More servers.', '1,000'));
    yield* moves(editor, { kind: 'route', operation: 'order', path: ['users', 'api', 'db'] });
    yield* editor.reloads();
    yield* challenges(editor);
    yield* editor.asks('judge', { marks: [true, false] });
    yield* editor.asks('show', { question: 1 });
    yield* editor.asks('judge', { marks: [true, false] });
    yield* editor.closes();
    yield* editor.waitsDays(1);
    yield* editor.choosesInterview('Technical round');
    yield* editor.closes();
    yield* editor.runs('mockInterview');
    yield* editor.choosesInterview('Design a shop', 'past');
    yield* editor.asks('copy');
  },

  async *'own-system'(editor) {
    await editor.install(COURSE);
    yield* editor.does('An interview that an earlier version began', () =>
      editor.parts.panels.interview.open({ interview: 'design', own: 'design a *parking* app.' }, -1),
    );
    const design = 'flowchart LR\n  users[300 users] --> api -.-> db[(Spots)]\n  %% goal: no booking lost\n';
    yield* editor.asks('answer', { ...words('Drivers book a spot.'), design });
    yield* editor.reloads();
    yield* editor.asks('answer', words('The database.'));
    yield* waitsFor(editor, 'answer', words('Nothing works.'));
    yield* challenges(editor);
    yield* editor.closes();
    yield* editor.choosesInterview('Design a parking app', 'past');
  },

  async *'design-question'(editor) {
    await editor.install(COURSE);
    yield* editor.runsOn('openQuestions', CLOCKS);
    yield* editor.asks('show', { question: 3 });
    yield* waitsFor(editor, 'answer', { ...words('I ask. I draw.'), design: 'flowchart LR\n  a --> b' });
    yield* editor.asks('retry');
    yield* waitsFor(editor, 'answer', {
      ...words('I ask. I draw.'),
      design: SHOP.replace('db[(Orders)]', 'c[(Memcached)]'),
    });
    yield* editor.asks('judge', { marks: [true, true] });
    yield* editor.reloads();
    yield* editor.asks('retry');
    yield* waitsFor(editor, 'answer', { ...words('I ask. I draw.'), design: SHOP });
    yield* editor.asks('judge', { marks: [true, true] });
    yield* editor.asks('openRun', { tryout: 0, result: 0 });
    yield* editor.asks('openRun', { tryout: 0, result: 3 });
  },

  async *'interview-with-a-model'(editor) {
    await editor.install(COURSE);
    const race = {
      do: 'race',
      title: 'Two buyers, one lamp',
      topic: 'order',
      tables: [{ name: 'stock', columns: ['id', 'lamps'], rows: [[1, 1]] }],
      requests: ['buy x2'],
      promises: [{ holds: 'succeeded(buy) <= 1', harm: 'Two buyers get the last lamp.' }],
      faults: ['race'],
    };
    const lines = [
      { code: 'buy:' },
      { code: '  select lamps from stock where id = 1\n  if lamps = 0 return 409', quote: 'I check the stock' },
      { code: '  update stock set lamps = lamps - 1 where id = 1', quote: 'take one off' },
    ];
    const verdict = { part: 'verdict', verdict: 'no hire', level: 'mid-level', reason: 'It oversold.', defended: true };
    const point = {
      part: 'point',
      title: 'A read is no lock',
      quote: 'I check the stock',
      text: 'Two buyers get the lamp.',
      better: 'Use one conditional update.',
      run: 1,
      redo: 'Two buyers want the last lamp. What happens?',
      gap: 'You check, and then write.',
      topic: 'clocks',
      ask: 'Two coupons?',
      answer: 'One statement.',
    };
    lendModel(
      editor,
      new Error('The line is dead.'),
      'Welcome. Where would you like to start?',
      race,
      { lines },
      `How did that happen?\n${JSON.stringify({ do: 'show' })}`,
      `Right.\n${JSON.stringify({ do: 'show', run: 1 })}`,
      `${JSON.stringify(verdict)}\n${JSON.stringify(point)}`,
      'Because it sold the lamp twice.',
      `That meets the bar.\n${JSON.stringify({ do: 'judge', outcome: 'meets' })}`,
    );
    yield* editor.choosesInterview('Design a shop');
    const say = (text: string) => waitsFor(editor, 'say', { text, design: SHOP, model: 'stand-in' });
    yield* briefly(editor.asks('begin', { mode: 'mock', minutes: 45 }));
    yield* waitsFor(editor, 'converse', { model: 'stand-in', level: 'senior', remembers: true });
    yield* waitsFor(editor, 'askAgain', {});
    yield* say('I check the stock, and then take one off.');
    yield* editor.reloads();
    yield* say('Both read it before either writes.');
    // The feedback's gap is stored after the page shows it.
    const isOver = ({ mistakes }) => mistakes?.length > 0;
    const told = await Array.fromAsync(editor.asks('endConversation', { text: '', design: SHOP }, { isOver }));
    // The mock is recorded while the model is asked, so either may come first.
    const isCommand = (line: string): boolean => line.startsWith('  VS Code runs:');
    yield* [...told.filter((line) => !isCommand(line)), ...told.filter(isCommand)];
    yield* waitsFor(editor, 'discuss', { text: 'Why no hire?', model: 'stand-in' });
    yield* editor.asks('redo', { gap: 1, model: 'stand-in' });
    yield* editor.reloads();
    yield* waitsFor(editor, 'discuss', { text: 'One conditional update.', model: 'stand-in' });
  },

  async *'progress-files'(editor) {
    await editor.install(COURSE);
    yield* editor.runsOn('markDone', { kind: 'lesson', ...CLOCKS, itemId: 'lesson' });
    yield* editor.runsOn('openQuestions', ORDER);
    yield* editor.asks('answer', choice(1));
    yield* editor.asks('show', { question: 2 });
    yield* editor.asks('answer', words('On the laptop.'));
    yield* editor.runs('exportProgress', 'workspace/laptop.json');
    const laptop = editor.disk.read('workspace/laptop.json');
    yield indented(laptop);
    yield* editor.closes();
    yield* editor.runs('resetProgress');
    yield* editor.runs('resetProgress', 'Save and Reset');
    yield* editor.runs('resetProgress', 'Save and Reset', 'workspace/before.json');
    yield* editor.waitsDays(2);
    yield* editor.runsOn('markDone', { kind: 'simulation', ...CLOCKS, itemId: 'tick' });
    yield* editor.runsOn('openQuestions', ORDER);
    yield* editor.asks('answer', choice(0));
    yield* editor.asks('show', { question: 2 });
    yield* editor.asks('answer', words('At the office.'));
    editor.disk.write({
      'cut.json': laptop.slice(0, 100),
      'other.json': '{ "name": 1 }',
      'powershell.json': Buffer.from(`\ufeff${laptop.replaceAll('\n', '\r\n')}`, 'utf16le'),
      'newer.json': laptop.replace(/"state": ?"done"/, '"state": "mastered"'),
    });
    for (const file of ['cut.json', 'other.json', 'newer.json', 'powershell.json', 'workspace/laptop.json'])
      yield* editor.runs('importProgress', file);
    yield* editor.runs('exportProgress', 'workspace/laptop.json');
    yield indented(editor.disk.read('workspace/laptop.json'));
  },

  async *exercise(editor) {
    await editor.install(TINY);
    const solves = async function* (body: string): AsyncIterable<string> {
      editor.disk.write({
        'workspace/exercises/double/index.ts': `export function double(value: number) {\r\n  ${body}\r\n}`,
      });
      yield `\nThe learner writes: ${body}`;
      yield* editor.runsOn('runExercise', DOUBLE);
    };
    yield* editor.runs('runExercise', 'Double a number');
    yield* editor.runsOn('startExercise', DOUBLE);
    for (const file of editor.disk.files('workspace')) yield `  ${file}\n${indented(editor.disk.read(file), '    ')}`;
    yield* solves('console.log("got", value); return value + 2;');
    const [test] = editor.parts.testing.items.all();
    yield* editor.runsOn('showHint', test);
    yield* editor.runsOn('showHint', test);
    yield* editor.runsOn('showSolution', test, 'Show Solution');
    yield* solves('return value +;');
    yield* solves('throw new RangeError("no *" + value + "*");');
    editor.disk.write({ 'workspace/exercises/double/index.ts': 'export const double = (value: number) => 2 * value;' });
    yield* editor.solves(DOUBLE);
    yield* solves('return value;');
    yield* editor.runsOn('startExercise', DOUBLE, 'Start Again in a New Folder');
    yield* editor.runsOn('startExercise', DOUBLE, 'Start Again in a New Folder');
    yield* editor.runsOn('openExercise', DOUBLE, 'exercises/double-3');
  },

  async *'own-code'(editor) {
    await editor.install(COURSE);
    const eager = readFileSync(inProject('test/fixtures/programs/eager.ts'), 'utf8');
    editor.disk.write(
      { 'my lock/index.ts': eager, 'Eager Beaver.ts': eager, 'broken.ts': 'export class {\n  onStart( {' },
      'workspace',
    );
    yield* editor.runs('playWithCode');
    yield* editor.runsOn('playWithCode', editor.file('workspace/broken.ts'));
    yield* editor.runsOn('playWithCode', editor.file('workspace/my lock/index.ts'));
    yield* editor.asks('seek', { time: 150_000 });
    yield* editor.asks('act', { kind: 'crash', node: 1 });
    yield* editor.asks('act', { kind: 'restart', node: 1 });
    yield* editor.asks('seek', { time: 400_000 });
    yield* editor.reloads();
    yield* editor.closes();
    Object.assign(editor.window.fake.vscode.workspace, { isTrusted: false });
    yield '\nThe workspace is no longer trusted.';
    yield* editor.runsOn('playWithCode', editor.file('workspace/Eager Beaver.ts'));
  },

  async *designs(editor) {
    await editor.install(COURSE);
    const shop = 'flowchart LR\n  users[2,000 users] --> api[API x2] --> db[(PostgreSQL)]\n';
    const notes = [
      '# Release\n```mermaid\nflowchart LR\n  commit --> build --> test --> deploy\n```',
      `# Shop\n\`\`\`mermaid\n${shop}  %% api: 20 lightyears\n\`\`\``,
      `# With a replica\n\`\`\`mermaid\n${shop}  %% db: 1 replica\n\`\`\`\n`,
    ].join('\n\n');
    editor.disk.write({ 'notes.md': notes.replaceAll('\n', '\r\n') }, 'workspace');
    yield* editor.runs('runDesign', 'New Design…', 'workspace/first.mmd');
    const edits: readonly DesignEdit[] = [
      { action: 'add', kind: 'users' },
      { action: 'add', kind: 'service', from: 'users' },
      { action: 'set', target: 'service', name: 'time', value: 'soon' },
      { action: 'set', target: 'service', name: 'time', value: '2 s' },
    ];
    for (const edit of edits) yield* editor.asks('edit', edit);
    yield indented(readFileSync(editor.disk.at('workspace/first.mmd'), 'utf8'));
    yield* editor.closes();

    yield* editor.runsOn('runDesign', editor.file('workspace/notes.md'));
    yield* editor.asks('whatBreaks', {});
    yield* editor.reloads();
    yield* editor.asks('edit', { action: 'set', target: 'api', name: 'servers', value: '1' });
    yield* editor.asks('openRun', { of: 'breaks', row: 1 });
    yield* editor.closes();
    yield* editor.asks('size', {});
  },

  async *scenarios(editor) {
    await editor.install(COURSE);
    const system = 'system raft { nodes 3 }\nuntil 1s';
    editor.disk.write(
      {
        'no leader.dsim': `\ufeffscenario "Nobody leads"\n${system}\nalways: no server is leader\n`.replaceAll(
          '\n',
          '\r\n',
        ),
        'typo.dsim': `scenario "Typo"\n${system}\nfinally: some server is laeder\n`,
      },
      'workspace',
    );
    yield* editor.runsOn('openScenario', editor.file('workspace/typo.dsim'));
    yield* editor.runsOn('openScenario', editor.file('workspace/no leader.dsim'));
    yield* editor.asks('exportRun', { format: 'mermaid', from: 1, to: 6 });
    yield* editor.asks(
      'exportRun',
      { format: 'run', from: 1, to: 1 },
      { answers: ['workspace/saved.dsim-run.json', 'Open File'], isOver: () => editor.says('editor:') },
    );
    yield* editor.closes();
    yield* editor.runs('openRun', 'workspace/typo.dsim');
    yield* editor.runs('openRun', 'workspace/saved.dsim-run.json');
  },

  async *'scenarios-of-designs'(editor) {
    await editor.install(TINY);
    const shop = (time: string) => ({
      'workspace/shop.mmd': `flowchart LR\n  A[Users] --> B[API] --> C[(Postgres)]\n  %% A: 20 requests a second\n  %% B: ${time}\n`,
    });
    editor.disk.write({
      ...shop('20 ms'),
      'workspace/shop.dsim': `scenario "Shop"\nsystem "./shop.mmd"\nuntil 1500ms\nsweep load 10, 30
at 1200ms { say "One second is over." }\nplot "Median": p50 of A\nfinally: A has p50 < 100`,
    });
    const file = editor.file('workspace/shop.dsim');
    yield* editor.runsOn('runScenario', file);
    yield* editor.runsOn('openScenario', file);
    editor.disk.write(shop('200 ms'));
    yield '\nThe learner makes the API slower, in the design.';
    yield* editor.runsOn('openScenario', file);
    yield* editor.asks('openScenario');
    yield* editor.does('The learner plots the sweep', async () => {
      await editor.parts.panels.plotScenario(file);
      await editor.waitsUntil(({ progress, report }: PlotsState) => progress === null && report !== null);
    });
    editor.disk.write(shop('20 ms'));
    yield '\nThe design changes again. The plot still opens the runs that it shows.';
    yield* editor.asks('openRun', { point: 'load 30', seed: 1 });
  },

  async *'scenarios-as-tests'(editor) {
    await editor.install(TINY);
    const scenario = (rest: string) => ({
      'workspace/soon.dsim': `scenario "Soon"\nsystem raft\nseeds 1..12\nuntil 400ms\n${rest}`,
    });
    const file = editor.file('workspace/soon.dsim');
    for (const claims of [
      'finally "In time": time of first leader <= 200ms\nfinally: some server is leader',
      'finally: some server is\nat 1s { crash n9 }',
      'at 100ms { crash leader }\nfinally "In time": time of first leader <= 350ms',
      'when sent RequestVote > 99 { crash n1 }\nfinally "Survives": some server is follower',
    ]) {
      editor.disk.write(scenario(claims));
      yield `\nThe learner writes:\n${indented(claims)}`;
      yield* editor.runsOn('runScenario', file);
    }
    editor.disk.write(scenario('sweep nodes 5, 3\nplot "First leader": time of first leader'));
    const isOver = ({ progress, report }: PlotsState): boolean => progress === null && report !== null;
    yield* editor.does('The learner plots a sweep', async () => {
      await editor.parts.panels.plotScenario(file);
      await editor.waitsUntil(isOver);
    });
    yield* editor.asks('openRun', { point: 'nodes 3', seed: 12 });
    yield* editor.runsOn('openLesson', { packId: 'tiny', topicId: 'doubling' });
    yield* editor.asks('runScenario', { scenario: 0 });
    yield* editor.asks('open', { kind: 'simulation', target: 'tiny/doubling/leads' });
  },

  async *'failing-run'(editor) {
    await editor.install(withCounter(tickerExercise('counter', { ticks: { code: TICKS_TWICE } })));
    yield* editor.runs('openFailingRun');
    yield* editor.runsOn('startExercise', COUNTER);
    yield* editor.runsOn('runExercise', COUNTER);
    yield* editor.edits('workspace/exercises/counter/index.ts');
    yield* editor.runs('openFailingRun');
    yield* editor.asks('seek', { step: 4 });
    yield* editor.reloads();
    yield* editor.asks('act', { kind: 'crash', node: 0 });
    yield* editor.asks('openCode', { file: 'index.ts', line: 5, column: 3 });
    yield* editor.edits('workspace/exercises/counter/index.ts');
    yield* briefly(editor.asks('seek', { step: 2 }));
    yield* editor.reloads();
  },

  async *authoring(editor) {
    await editor.install(COURSE);
    yield* editor.runs('newTopic');
    yield* editor.runs('newPack', 'x'.repeat(101), '  Queues & "Bäcklogs"  ');
    yield* editor.runs('newTopic', 'Queues & "Bäcklogs"');
    yield* editor.runs('newExercise', 'queues-backlogs-2', '2 Phases');
    yield* editor.runs('newSimulation', 'Raft');
    for (const file of editor.disk.files('workspace').filter((name) => /(pack|topic|simulation)\.json$/.test(name)))
      yield `  ${file}\n${indented(editor.disk.read(file), '    ')}`;
    editor.installThread('check-worker', inProject('src/hosts/vscode/authoring/check-worker.ts'));
    yield* editor.runs('exportForStudents', 'Export Without Checking', 'Export Anyway', 'workspace/students.vsix');
    editor.disk.write({
      'workspace/packs/queues-backlogs/topics/queues-backlogs/questions.yaml':
        'questions:\n  - id: 1\n    kind: chioce\n',
    });
    yield '\nThe author makes a mistake in questions.yaml.';
    yield* editor.runs('refresh');
  },
};

transcripts('./editor', Object.keys(visits), (name) => inEditor(visits[name]!));
