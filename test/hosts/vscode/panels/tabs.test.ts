// @tag slow
/** Which tabs stay, close and come back, in the whole extension. */
import assert from 'node:assert/strict';
import { openWindow, ROUND } from '../storage/whole-window.ts';

const DYNAMO = { packId: 'core', topicId: 'dynamo-to-dynamodb' };

describe('the tabs of the course', () => {
  let window;
  beforeEach(async () => void (window = await openWindow()));
  afterEach(() => window.close());

  /** Puts a tab into the first column that no panel serves. @returns the tabs that the extension closes */
  function addTab(input) {
    const { tabGroups } = window.editor.window.fake.vscode.window;
    const closed = [];
    Object.defineProperty(tabGroups, 'all', { value: [{ viewColumn: 1, tabs: [{ input }] }] });
    tabGroups.close = async (tabs) => closed.push(...tabs.map((tab) => tab.input));
    return closed;
  }

  it("keep another topic's simulator when the learner moves on from a lesson", async () => {
    const { panels } = window.editor.parts;
    await window.run('setInterviewDate');
    await window.ask('home', 'setUp', {
      company: '',
      level: 'senior',
      rounds: ['design'],
      date: '2026-02-19',
      minutes: 60,
    });
    await window.run('openSimulation', { freePlay: 'paxos' });
    Object.assign(panels.simulation.panels[0], { active: false, visible: false });
    await window.run('openLesson', DYNAMO);
    await window.ask('lesson', 'setDone', { done: true });
    await window.ask('lesson', 'continue');
    assert.deepEqual([panels.lesson.panels.length, panels.simulation.opened[0].subject], [0, { freePlay: 'paxos' }]);
    assert.partialDeepStrictEqual(panels.questions.opened[0].subject, DYNAMO);
  });

  it("have a list only once, even if VS Code hasn't restored its tab yet", async () => {
    const input = new window.editor.window.fake.vscode.TabInputWebview('distributedSystemsMastery.exercise-list');
    const closed = addTab(input);
    await window.run('codingExercises');
    assert.deepEqual(closed, [input]);
  });

  it("leave no exercise's file in the narrow column of another one's page", async () => {
    const { editor } = window;
    await window.run('startExercise', { packId: 'core', topicId: 'circuit-breaker', itemId: 'circuit-breaker' });
    const input = new editor.window.fake.vscode.TabInputText(
      editor.file('workspace/exercises/circuit-breaker/index.ts'),
    );
    const closed = addTab(input);
    await window.run('startExercise', ROUND);
    assert.deepEqual(closed, [input]);
  });

  it("don't bring an answer back if they were closed with their window during a reset", async () => {
    const { questions } = window.editor.parts.panels;
    await window.run('openQuestions', DYNAMO);
    await window.ask('questions', 'answer', { kind: 'choice', chosen: [0] });
    const kept = { version: 1, subject: DYNAMO, saved: window.panel('questions').restoreData(), isSaved: true };
    const restoreAnswer = async () => {
      await questions.restore(window.editor.window.fake.panel('distributedSystemsMastery.questions'), kept);
      return (await questions.opened.at(-1).content.state()).answer;
    };
    assert.notEqual(await restoreAnswer(), null);
    await window.run('resetProgress', undefined, 'Save and Reset', 'progress.json');
    assert.equal(await restoreAnswer(), null);
  });
});
