import assert from 'node:assert/strict';
import { nextStep } from '../../../../src/course/progress/next-step.ts';
import { skipped } from '../../../../src/course/progress/path.ts';
import { answered, graded, marked, NO_PROGRESS, started } from '../../../../src/course/progress/progress.ts';
import { COMMAND_PREFIX } from '../../../../src/hosts/vscode/commands.ts';
import { Catalog } from '../../../../src/hosts/vscode/course/catalog.ts';
import { treeItem } from '../../../../src/hosts/vscode/tree/items.ts';
import { childNodes, rootNodes } from '../../../../src/hosts/vscode/tree/nodes.ts';
import { createFake } from '../fake.ts';

const scene = (id: string, isPuzzle = false) => ({
  kind: 'scene',
  simulationId: id,
  title: id,
  description: '',
  isPuzzle,
});

/** All topics reuse the same ids, and "same" names items of three kinds. */
const topicOf = (packId: string, topicId: string) => ({
  packId,
  topicId,
  title: topicId,
  summary: '',
  difficulty: 'beginner',
  optional: topicId === 'extra',
  lesson: 'lesson.md',
  examples: [scene('deep'), scene('puzzle', true), scene('same')],
  exercises: [{ exerciseId: 'same', title: 'code', summary: '', difficulty: 'advanced', languages: ['java'] }],
  questions: [
    { questionId: 'same', kind: 'choice' },
    { questionId: 'last-seat', kind: 'flow' },
    { questionId: 'hard', kind: 'choice' },
  ],
  core: { simulations: ['same', 'puzzle'], questions: ['same', 'last-seat'] },
});

function packOf(packId: string, kind = 'built-in') {
  const module = (moduleId: string, ...ids: string[]) => ({
    moduleId,
    title: moduleId,
    topics: ids.map((id) => topicOf(packId, id)),
  });
  const modules = [module('basics', 'first', 'second', 'extra'), module('empty'), module('later', 'third')];
  const pack = { packId, title: packId, description: '', authors: [], origin: { kind }, modules };
  return { kind: 'loaded', problems: [], pack };
}

describe('the topic tree', () => {
  const { vscode } = createFake();
  const key = (kind: string, itemId = 'same') => ({ kind, packId: 'core', topicId: 'first', itemId });
  const read = marked(NO_PROGRESS, key('lesson', 'lesson'), true, 1);
  const watched = marked(read, key('simulation'), true, 2);
  const twoPacks = [packOf('core'), packOf('mine', 'folder')];

  /** Every row, from top to bottom. */
  function rows(progress = NO_PROGRESS, packs = [packOf('core')]) {
    const catalog = new Catalog(packs);
    const next = nextStep(
      progress,
      catalog.topics.map(({ topic }) => topic),
    );
    const walk = (node, parent?: string) => {
      const item = Object.assign(treeItem(vscode, node, progress, next), { parent });
      return [item, ...childNodes(node).flatMap((child) => walk(child, item.label))];
    };
    return rootNodes(catalog).flatMap((node) => walk(node));
  }
  const below = (label?: string, all = rows()) => all.filter(({ parent }) => parent === label);
  const row = (progress, label: string) => rows(progress).find((each) => each.label === label);
  const look = ({ iconPath, label, description }) => [iconPath.id, label, description].filter(Boolean).join(' | ');
  const target = ({ command }) =>
    [command.command.replace(COMMAND_PREFIX, ''), ...command.arguments.flatMap(Object.values)].join(' ');
  const labels = (items) => items.map(({ label }) => label);

  it('gives each row an id of its own', () => {
    const ids = rows(NO_PROGRESS, twoPacks).map(({ id }) => id);
    assert.deepEqual(ids, [...new Set(ids)]);
  });

  it('keeps the ids while the learner stays in a topic', () =>
    assert.deepEqual(
      rows(watched).map(({ id }) => id),
      rows().map(({ id }) => id),
    ));

  it('is empty without a pack, so the view can say so', () => assert.deepEqual(rows(NO_PROGRESS, []), []));

  it('begins with Home and the shortcuts, and hides modules without topics', () => {
    assert.deepEqual(labels(below()), [
      'Home',
      'Puzzles',
      'Simulators',
      'Coding Exercises',
      'Find the Race',
      'Draw a Design',
      'basics',
      'later',
    ]);
    assert.deepEqual(below().slice(0, 6).map(target), [
      'openHome',
      'showPuzzles',
      'showSimulators',
      'openExercise',
      'findRace',
      'drawDesign',
    ]);
  });

  it("lists the user's packs first", () =>
    assert.deepEqual(labels(below(undefined, rows(NO_PROGRESS, twoPacks))).slice(-2), ['mine', 'core']));

  it('reads learn, play, build, check', () =>
    assert.deepEqual(below('first').map(look), [
      'arrow-circle-right | Learn: Lesson | next step',
      'device-camera-video | Play: same',
      'game | Play: puzzle',
      'bug | Build: Last seat | 10 min',
      'code | Build: code | 1 h · TypeScript, Java',
      'comment-discussion | Check: Questions',
      'telescope | Go deeper',
    ]));

  it('opens each step', () =>
    assert.deepEqual([...below('first').slice(0, -1), ...below('Go deeper').slice(0, 2)].map(target), [
      'openLesson core first lesson',
      'openSimulation core first same',
      'openSimulation core first puzzle',
      'findRace core first last-seat',
      'openExercise core first same',
      'openQuestions core first core',
      'openSimulation core first deep',
      'openQuestions core first deeper',
    ]));

  it('expands only the way to the next step, under a new id so that VS Code follows', () => {
    const moved = marked(read, { ...key('lesson', 'lesson'), topicId: 'third' }, true, 5);
    const expanded = rows(moved).filter((item) => item.collapsibleState === vscode.TreeItemCollapsibleState.Expanded);
    assert.deepEqual(labels(expanded), ['later', 'third']);
    assert.notEqual(row(moved, 'third').id, row(read, 'third').id);
  });

  it('shows the state of an exercise, and tells it to the menus', () => {
    const tested = (state: string) => graded(read, key('exercise'), ['a'], [{ id: 'a', state }], 3);
    const states = [
      skipped(started(read, key('exercise'), 2), [key('exercise')], 3),
      tested('failed'),
      tested('passed'),
    ];
    assert.deepEqual(
      states.map((progress) => row(progress, 'Build: code')).map((item) => `${item.contextValue}: ${look(item)}`),
      [
        'exercise.in-progress: debug-step-over | Build: code | skipped, 1 h · TypeScript, Java',
        'exercise.in-progress: code | Build: code | in progress, tests fail, 1 h · TypeScript, Java',
        'exercise.done: pass-filled | Build: code',
      ],
    );
  });

  it('gives no check mark to a missed question or a failed drill', () => {
    const missed = answered(answered(watched, key('question'), false, 3), key('question', 'last-seat'), false, 4);
    assert.deepEqual(
      ['basics', 'first', 'Build: Last seat', 'Check: Questions'].map((label) => look(row(missed, label))),
      [
        'color-mode | basics | 0 of 2 mastered',
        'arrow-circle-right | first | 1 missed',
        'bug | Build: Last seat | in progress, 10 min',
        'history | Check: Questions | 1 missed',
      ],
    );
  });

  it('counts mastered topics without the optional ones, and says so to screen readers', () => {
    const known = answered(watched, key('question'), true, 3);
    assert.deepEqual(
      ['basics', 'first', 'extra', 'Play: puzzle'].map((label) => row(known, label).accessibilityInformation.label),
      ['basics, 1 of 2 mastered', 'first, mastered', 'extra, new, optional', 'Play: puzzle, puzzle, new, next step'],
    );
  });
});
