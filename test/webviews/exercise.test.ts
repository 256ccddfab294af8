import assert from 'node:assert/strict';
import { RoundPage } from '#hosts/vscode/exercises/page/round-page.ts';
import { WorkPage } from '#hosts/vscode/exercises/page/work-page.ts';
import { exerciseContract } from '#shared/contract/course/exercise.ts';
import { until } from '#harness/until.ts';
import { exerciseInTestingView } from '../hosts/vscode/testing/exercise.ts';
import { useByKeyboard } from './keyboard.ts';
import { panelOpener } from './panels.ts';

describe('the page of a coding round', () => {
  const open = panelOpener();

  it('sends one request for a double click on Skip', async () => {
    const cases = ['a', 'b', 'c'].map((id) => ({ id, title: id, step: { title: id, task: 'Do it.' } }));
    const view = await exerciseInTestingView({
      cases,
      hints: [],
      files: ['index.ts'],
      minutes: 30,
      round: { followUps: [] },
    });
    const state = await new RoundPage(view, view, {}).state();
    const pressed = [];
    const methods = { act: async ({ id }) => (pressed.push(id), null) };
    const model = { state: async () => state, methods, restoreData: () => undefined };
    const { button } = await open({ panel: 'exercise', contract: exerciseContract, model });
    await button('Skip to Part 2').dblclick();
    await button('Run Tests').click();
    await until(() => pressed.includes('test'), 'the last click has arrived');
    assert.deepEqual(pressed, ['moveOn', 'test']);
  });
});

describe('the bonus step of an exercise', () => {
  const open = panelOpener();

  const events = (
    [
      [0, 'reads admitted', 83, { number: 1, remark: 'before the switch' }],
      [0, 'is paused'],
      [1, 'writes admitted', 89, { number: 2, remark: 'in between' }],
      [0, 'writes admitted', 89, { number: 3, remark: 'after the switch' }],
    ] as const
  ).map(([thread, label, line, evidence = null], id) => ({
    ...{ id, label, evidence, participants: [thread], isLost: false, time: '0 ms', method: null },
    sentence: `Thread ${thread + 1} ${label}.`,
    tone: evidence ? 'active' : 'plain',
    place: line ? { file: 'Solution.java', line } : null,
  }));
  const participants = ['Thread 1', 'Thread 2'].map((name) => ({ name, role: null, isNamed: false }));
  const failure = {
    ...{ explanation: '', place: null, hint: null, expected: null, actual: null, lines: [], printed: [] },
    heading: 'Both calls got through.',
    picture: { participants, stretches: [{ fold: null, events }] },
  };

  it("is started by keyboard, which then reaches each thread's line in a failure", async () => {
    const cases = [{ id: 'a', title: 'A', step: { title: 'Begin', task: 'Do it.' } }];
    const view = await exerciseInTestingView({ cases, hints: [], files: ['index.ts'] });
    const first = await new WorkPage(view, view, {}).state();
    const [title, text] = ['Make it thread-safe', 'Lock it.'];
    const actions = [{ id: 'bonus', title: 'Run the Bonus Tests' }];
    let state = { ...first, step: null, bonus: { title, text, isPassed: false, actions } };
    const shown = [];
    const methods = {
      async act() {
        state = { ...first, step: { number: 2, total: 1, title, task: text, isBonus: true }, failure };
        void pushState();
        return null;
      },
      showCode: async ({ row }) => (shown.push(row), null),
    };
    const model = { state: async () => state, methods, restoreData: () => undefined };
    const { page, button, audit, pushState } = await open({ panel: 'exercise', contract: exerciseContract, model });
    await audit();
    await useByKeyboard(button('Run the Bonus Tests'));
    await page.locator('h1:focus').waitFor();
    await useByKeyboard(button('2 Thread 2 writes admitted. in between'));
    await until(() => shown.length > 0, 'the line is asked for');
    assert.deepEqual(shown, [2]);
    await audit();
  });
});
