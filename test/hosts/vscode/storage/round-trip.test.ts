// @tag slow
/** Export, reset and import, for learners who have used every feature in a random order. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { designDrillsOf } from '#course/pack/design-drills/offered.ts';
import { experimentKey } from '#course/progress/experiments.ts';
import { setItemDone } from '#course/progress/progress.ts';
import { Random } from '#engine/sim/random.ts';
import { WrittenAnswers } from '#hosts/vscode/course/written-answers.ts';
import { simulationRecord } from '#hosts/vscode/panels/simulation/record.ts';
import { listVersions } from '#hosts/vscode/storage/earlier-versions.ts';
import { ALL_KINDS } from '#hosts/vscode/storage/kinds.ts';
import { STORY } from '../../../course/experience/invented.ts';
import { linesOf } from '#harness/expected.ts';
import { seeds } from '#harness/seeds.ts';
import { createSession } from '#harness/sessions.ts';
import { openWindow, ROUND } from './whole-window.ts';

const QUIZ = { packId: 'core', topicId: 'dynamo-to-dynamodb' };
const MOCK = { packId: 'core', topicId: 'amazon-designs', questionId: 'shopping-cart' };

/** Each uses one feature. */
function listFeatures({ editor, run, ask, panel, shows, storage }, random: Random) {
  const { progress, course } = editor.parts;
  const pick = (items) => items[random.integer(items.length)];
  return [
    async () => {
      await run('openQuestions', QUIZ);
      for (const [question, { id, kind, options }] of (await panel('questions').state()).questions.entries()) {
        await ask('questions', 'show', { question });
        await ask('questions', 'keepDraft', { id, text: kind === 'short-answer' ? 'A quo' : '', design: '' });
        if (kind === 'choice') await ask('questions', 'answer', { kind, chosen: [random.integer(options.length)] });
        else if (kind === 'short-answer') await ask('questions', 'answer', { kind: 'text', text: 'A quorum.' });
      }
    },
    async () => {
      const { packId, topicId } = pick(course.current.topics.filter(({ topic }) => topic.lesson)).topic;
      await run('markDone', { kind: 'lesson', packId, topicId, itemId: 'lesson' });
    },
    async () => {
      await run('openStoryBank');
      await ask('stories', 'newStory', { principle: 'core/ownership' });
      for (const [field, text] of Object.entries(STORY)) await ask('stories', 'write', { field, text });
    },
    async () => {
      await run('mockInterview', MOCK);
      await ask('interview', 'begin', { minutes: 45, mode: 'mock' });
    },
    async () => {
      await run('designDrills', designDrillsOf(course.current.packs)[0]);
      await ask('drill', 'move', { kind: 'give-up' });
    },
    async () => {
      await run('startExercise', ROUND);
      await panel('exercise').state();
      editor.window.answers.push('Skip to Part 2');
      await ask('exercise', 'act', { id: 'moveOn' });
      await shows('exercise', ({ step }) => step.number === 2);
      await run('runExercise', ROUND);
      await shows('exercise', ({ failure, running }) => failure && !running);
      await ask('exercise', 'showHint');
    },
    async () => {
      const record = simulationRecord(progress, QUIZ, { simulationId: 'log-replica', title: 'Two replicas fail' });
      await record.markStarted();
      await record.missed({ question: 'Who?', options: [], explanation: 'Ana.' }, createSession('gossip').save());
      const key = experimentKey({ packId: 'core', id: 'dynamodb' }, 'failover');
      await progress.pictures.update('core/simulators/dynamodb/simulation/failover', { kind: 'none' });
      await progress.update((before, now) => setItemDone(before, key, true, now));
    },
    async () => {
      await run('openSimulation', { ...QUIZ, itemId: 'log-replica' });
      await ask('simulation', 'setDown', { answers: {}, predictions: {}, bookmarks: [] });
      await ask('simulation', 'seek', { step: 5 + random.integer(20) });
    },
    () => {
      const written = new WrittenAnswers(storage.answers, storage);
      return written.keepEarlierVersion('example/core/raft/why', 'A first telling.');
    },
    () => editor.context.globalState.update('languageModel', 'test::stand-in'),
    // Days without work make the plan drop tasks.
    async () => {
      await editor.parts.panels.closeAll();
      await linesOf(editor.waitsDays(3 + random.integer(4)));
    },
  ];
}

/** @param hasCopy whether to look at the round's page, too */
async function lookAtScreens({ editor, run, panel }, hasCopy: boolean) {
  const screens = { tree: (await linesOf(editor.looksAtEverything())).join('\n') };
  const pages = [
    ['home', 'openHome'],
    ['exerciseList', 'codingExercises'],
    ['questionList', 'interviewQuestions'],
    ['mockList', 'mockInterview'],
    ['drillList', 'designDrills'],
    ['gallery', 'showPuzzles'],
    ['stories', 'openStoryBank'],
    ['questions', 'openQuestions', QUIZ],
    ['drill', 'designDrills', designDrillsOf(editor.parts.course.current.packs)[0]],
    ...(hasCopy
      ? [['exercise', 'openInstructions', editor.file(`workspace/exercises/${ROUND.itemId}/README.md`)]]
      : []),
  ];
  await editor.parts.panels.closeAll();
  for (const [kind, command, argument] of pages) {
    await run(command, argument);
    screens[kind] = JSON.parse(JSON.stringify(await panel(kind).state()));
  }
  return screens;
}

const readWorkspace = ({ disk }) => disk.files('workspace').map((file) => [file, disk.read(file)]);

describe("a learner's data", function () {
  this.timeout(180_000);
  for (let seed = 0; seed < seeds(5); seed++)
    it(`is gone after a reset, and whole again after an import (seed ${seed})`, async () => {
      const window = await openWindow();
      const { editor, run, storage } = window;
      try {
        const random = Random.fromSeed(seed);
        const ofNewUser = await lookAtScreens(window, false);
        await run('setInterviewDate');
        const goal = { level: 'senior', rounds: ['design', 'coding'], company: 'Amazon' };
        await window.ask('home', 'setUp', { ...goal, date: '2026-02-19', minutes: 60 });
        const features = listFeatures(window, random);
        while (features.length > 0) await features.splice(random.integer(features.length), 1)[0]();
        const before = await lookAtScreens(window, true);
        const files = readWorkspace(editor);
        assert.notDeepEqual(before.home.dropped, []);

        await storage.runs.update('recording', { events: [] });
        await storage.personalDestinations.update('personalDestinations', ['Google']);
        await storage.startedPrograms.update('startedPrograms', ['["node.py",null]']);
        const ofProgram = { panel: 'simulation', saved: { program: { text: 'SECRET SOURCE' }, recorded: 'recording' } };
        await storage.closedPanels.update('closedPanels', [...storage.closedPanels.get('closedPanels'), ofProgram]);
        const [{ sources }] = storage.failures.keys().map((id) => storage.failures.get(id));

        await run('resetProgress', undefined, 'Save and Reset', 'progress.json');
        const exported = JSON.parse(editor.disk.read('progress.json'));
        const code = [
          ...sources.flatMap(({ text }) => text.split('\n')).filter((line) => line.length > 30),
          'SECRET SOURCE',
        ];
        assert.ok(code.length > 1);
        assert.deepEqual(
          code.filter((line) => JSON.stringify(exported).includes(JSON.stringify(line).slice(1, -1))),
          [],
        );
        assert.deepEqual(
          [
            storage.runs.get('recording'),
            storage.closedPanels.get('closedPanels'),
            [...storage.startedPrograms.keys(), ...storage.personalDestinations.keys()],
          ],
          [{ events: [] }, [ofProgram], []],
        );
        const unused = ALL_KINDS.filter(
          ([name, { travels, field = name }]) => travels && Object.keys(exported[field]).length === 0,
        );
        assert.deepEqual(
          unused.map(([name]) => name),
          [],
          'The learner has to use every kind of data.',
        );
        assert.deepEqual(await lookAtScreens(window, false), ofNewUser);
        assert.deepEqual(readWorkspace(editor), files);
        await run('openInstructions', editor.file(`workspace/exercises/${ROUND.itemId}/README.md`));
        const { step, tests, hints } = await window.panel('exercise').state();
        assert.deepEqual([step.number, tests, hints], [1, [], []]);

        await run('importProgress', undefined, 'progress.json');
        assert.deepEqual(await lookAtScreens(window, true), before);
      } finally {
        window.close();
      }
    });
});

describe('two computers that edit in turn', function () {
  this.timeout(180_000);
  for (let seed = 0; seed < seeds(3); seed++)
    it(`end with the latest texts, and lose only what the learner typed over (seed ${seed})`, async () => {
      const random = Random.fromSeed(seed);
      const computers = [await openWindow(), await openWindow()];
      const keys = ['experience/story/1', 'experience/project/2', 'core/raft/question/why'];
      const latest = {};
      const exported = new Set();
      const typedOver = new Set();
      const carry = async (from, to) => {
        await from.run('exportProgress', undefined, 'progress.json');
        for (const key of keys) exported.add(from.storage.answers.get(key));
        to.editor.disk.write({ 'carried.json': from.editor.disk.read('progress.json') });
        await to.run('importProgress', undefined, 'carried.json');
      };
      try {
        for (let turn = 0; turn < 8; turn++) {
          const [here, there] = random.integer(2) === 0 ? computers : computers.toReversed();
          const key = keys[random.integer(keys.length)];
          latest[key] = key.startsWith('experience')
            ? JSON.stringify({ at: 1, texts: { title: `${turn}` } })
            : `${turn}`;
          typedOver.add(here.storage.answers.get(key));
          const clock = mock.method(Date, 'now', () => 2e12 + turn);
          const writing = here.storage.answers.update(key, latest[key]);
          clock.mock.restore();
          await writing;
          if (random.integer(3) > 0) await (random.integer(2) === 0 ? carry(here, there) : carry(there, here));
        }
        await carry(...computers);
        await carry(...computers.toReversed());
        for (const { storage } of computers) {
          const current = Object.fromEntries(Object.keys(latest).map((key) => [key, storage.answers.get(key)]));
          assert.deepEqual(current, latest);
        }
        const kept = computers.flatMap(({ storage }) => listVersions(storage).map(({ value }) => value));
        const overwritten = [...exported].filter((text) => text && ![...Object.values(latest), ...kept].includes(text));
        assert.deepEqual(
          overwritten.filter((text) => !typedOver.has(text)),
          [],
        );
      } finally {
        for (const each of computers) each.close();
      }
    });
});
