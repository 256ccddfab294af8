import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import type { PanelModel } from '../../src/contract/channel.ts';
import { questionsContract, type Answer, type QuestionsState } from '../../src/contract/questions.ts';
import type { ItemState, Question } from '../../src/course/model.ts';
import { coveredBy, feedbackOn, isCovered, questionView } from '../../src/course/questions.ts';
import { tabTo } from './keyboard.ts';
import { themeNames, type ThemeName, type PanelPage } from './panel-page.ts';
import { panelOpener } from './panels.ts';

const common = { references: [], mistakes: [], followUps: [] } as const;

const questions: readonly Question[] = [
  {
    ...common,
    questionId: 'durable-state',
    kind: 'choice',
    difficulty: 'beginner',
    prompt: 'What must be on **disk** before a vote is sent?',
    solution: 'The term and the vote:\n\n```ts\nawait store.sync();\n```',
    options: [
      { text: '`commitIndex`', right: false, note: 'The leader tells it again.' },
      { text: '`votedFor`', right: true, note: 'Else a restarted server votes twice.' },
      { text: 'The state machine', right: false, note: 'The log rebuilds it.' },
    ],
  },
  {
    ...common,
    questionId: 'majorities',
    kind: 'choice',
    difficulty: 'intermediate',
    prompt: 'Which of these are majorities of five?',
    solution: 'Three and four.',
    options: [
      { text: 'Two', right: false, note: 'Two others could decide otherwise.' },
      { text: 'Three', right: true, note: 'The smallest.' },
      { text: 'Four', right: true, note: 'More than needed.' },
    ],
  },
  {
    ...common,
    questionId: 'election',
    kind: 'order',
    difficulty: 'intermediate',
    prompt: 'Put the steps of an election in order.',
    solution: 'As section 5.2 says.',
    items: ['The time-out elapses', 'The term is incremented', 'Votes are asked for', 'A majority answers'],
  },
  {
    ...common,
    questionId: 'heartbeats',
    kind: 'short-answer',
    difficulty: 'beginner',
    prompt: 'Why does a leader send heartbeats?',
    solution: 'So that nobody stands for election.',
    rubric: ['Names the election time-out'],
    estimates: [],
    turns: [],
  },
  {
    ...common,
    questionId: 'lock-service',
    kind: 'design',
    difficulty: 'advanced',
    prompt: 'Design a lock service.',
    solution: 'With *fencing tokens*.',
    rubric: ['Names fencing tokens', 'Handles a crash of the leader', 'Handles retries', 'Does without clocks'],
    estimates: [],
    turns: [],
    levels: { mid: 'Takes a lease.', senior: 'Fences it off.', principal: 'Asks who needs a lock.' },
  },
];

/** The extension's side: the course's own rules, over answers kept in memory. It has only the methods that these tests use. */
class QuestionsHost {
  private current = 0;
  private readonly given = new Map<number, Answer>();
  readonly states: ItemState[] = questions.map(() => 'new');
  judged: readonly (number | null)[] | null = null;
  /** How many were given. */
  answers = 0;

  state = async (): Promise<QuestionsState> => {
    const answer = this.given.get(this.current) ?? null;
    return {
      topicId: 'raft',
      title: 'Raft',
      isPractice: false,
      assessment: null,
      endsAt: null,
      questions: questions.map((question, position) =>
        questionView(question, this.states[position] ?? 'new', { id: 'me', written: '' }),
      ),
      current: this.current,
      answer,
      feedback: answer === null ? null : feedbackOn(this.question, answer),
      comingBack: null,
      next: 'The next topic',
    };
  };
  restoreData = (): unknown => ({});
  methods = {
    show: async ({ question }: { question: number }) => {
      this.current = question;
      return this.state();
    },
    answer: async (answer: Answer) => {
      this.answers++;
      const { correct } = feedbackOn(this.question, answer);
      this.given.set(this.current, answer);
      this.states[this.current] = correct === true ? 'done' : 'in-progress';
      return this.state();
    },
    judge: async ({ marks }: { marks: readonly (number | null)[] }) => {
      this.judged = marks;
      const covered = coveredBy(this.question, this.given.get(this.current) ?? null, marks);
      if (isCovered(this.question, covered)) this.states[this.current] = 'done';
      return this.state();
    },
    retry: async () => {
      this.given.delete(this.current);
      return this.state();
    },
  };

  private get question(): Question {
    return questions[this.current] ?? assert.fail('There is no such question.');
  }
}

describe('the question panel', () => {
  const open = panelOpener();
  let shown: PanelPage | undefined;

  async function show(question: number, view: { theme?: ThemeName; width?: number } = {}) {
    const host = new QuestionsHost();
    await host.methods.show({ question });
    const panel = await open({
      panel: 'questions',
      contract: questionsContract,
      model: host as unknown as PanelModel<typeof questionsContract>,
      ...view,
    });
    shown = panel;
    return Object.assign(panel, { host });
  }

  const button = (name: string): Locator => page().getByRole('button', { name, exact: true });
  const page = () => shown?.page ?? assert.fail('No panel is open.');
  const says = (text: string): Promise<void> => page().getByRole('status').getByText(text).waitFor();
  const point = (line: string): Locator => page().getByRole('combobox', { name: line });
  const choose = (line: string, sentence: string) => point(line).selectOption({ label: sentence });
  const items = (): Promise<string[]> => page().locator('.order-text').allInnerTexts();

  describe('with one right option', () => {
    it('is answered by keyboard alone', async () => {
      await show(0);
      await tabTo(page().getByRole('radio').first());
      await page().keyboard.press('Space');
      while (!(await page().getByRole('radio', { name: 'votedFor' }).isChecked()))
        await page().keyboard.press('ArrowDown');
      await tabTo(button('Check answer'));
      await page().keyboard.press('Enter');
      await says('Correct.');
      await page().getByRole('button', { name: 'Question 1, done' }).waitFor();
      await page().getByText('1 of 5 done').waitFor();
      assert.equal(await focused(), 'Feedback');
      await page().keyboard.press('Enter');
      await says('Question 2 of 5.');
      assert.equal(await focused(), 'Question 2 of 5');
    });
  });

  describe('with items to order', () => {
    const right = ['The time-out elapses', 'The term is incremented', 'Votes are asked for', 'A majority answers'];

    it('is answered with the buttons, which keep the focus', async () => {
      await show(2);
      for (const [place, item] of right.entries()) {
        const up = page().getByRole('button', { name: `Move up: ${item}` });
        while ((await items()).indexOf(item) > place) {
          const before = (await items()).indexOf(item);
          await up.press('Enter');
          await says(`Moved to place ${before} of 4.`);
          assert.equal(await up.evaluate((element) => element.matches(':focus')), true);
        }
      }
      assert.deepEqual(await items(), right);
      await button('Check answer').click();
      await says('Correct.');
      assert.equal(await page().getByText('In its place').count(), 4);
    });

    it('is ordered by dragging', async () => {
      await show(2);
      const [first = '', ...rest] = await items();
      await page().getByRole('listitem').filter({ hasText: first }).dragTo(page().getByRole('listitem').last());
      assert.deepEqual(await items(), [...rest, first]);
    });
  });

  describe('with an answer in writing', () => {
    it('can be judged again after another attempt', async () => {
      const { host } = await show(4);
      await page().getByRole('textbox').fill('With leases. Clients retry.');
      await button('Compare with the solution').click();
      await choose('Names fencing tokens', 'With leases.');
      await choose('Handles retries', 'Clients retry.');
      await page().getByText('2 of 4 covered').waitFor();
      await button('Record my judgment').click();
      await page().locator('.rubric').getByText('Recorded: this question stays in progress.').waitFor();
      await button('Try again').click();
      await says('Answer again.');
      await button('Compare with the solution').click();
      await page().getByText('0 of 4 covered').waitFor();
      await choose('Does without clocks', 'With leases.');
      await button('Record my judgment').click();
      await says('Recorded: this question stays in progress.');
      assert.deepEqual(host.judged, [null, null, null, 0]);
    });

    it('works by keyboard alone, and stays in progress if too few points are covered', async () => {
      await show(3);
      await tabTo(page().getByRole('textbox'));
      await page().keyboard.type('To be heard.');
      await tabTo(button('Compare with the solution'));
      await page().keyboard.press('Space');
      await says('Compare your answer with the solution.');
      // Half of a window of 1280 by 800 pixels that is zoomed to 200 %.
      await page().setViewportSize({ width: 295, height: 300 });
      await tabTo(button('Record my judgment'));
      await page().keyboard.press('Enter');
      await says('Recorded: this question stays in progress.');
      const { y, height } = (await page()
        .locator('.rubric')
        .getByText(/^Recorded:/)
        .boundingBox())!;
      assert.ok(y >= 0 && y + height <= 300, `The result is in sight: ${y}`);
    });

    it('keeps text for another attempt, and while another question is shown', async () => {
      await show(3);
      await page().getByRole('textbox').fill('A first thought.');
      await button('Next question').click();
      await page().getByRole('heading', { name: 'Question 5 of 5' }).waitFor();
      await button('Previous question').click();
      await page().getByRole('heading', { name: 'Question 4 of 5' }).waitFor();
      assert.equal(await page().getByRole('textbox').inputValue(), 'A first thought.');
      await button('Compare with the solution').click();
      await button('Try again').click();
      await says('Answer again.');
      assert.equal(await page().getByRole('textbox').inputValue(), 'A first thought.');
      assert.equal(await page().getByRole('textbox').isEditable(), true);
    });
  });

  it('is answered once, however often the button is pressed', async () => {
    const { host } = await show(0);
    await page().getByText('votedFor').click();
    await button('Check answer').evaluate((element: HTMLElement) => {
      element.click();
      element.click();
    });
    // Requests are answered in order, so a second answer would have come by now.
    await button('Try again').click();
    await says('Answer again.');
    assert.equal(host.answers, 1);
  });

  /** Every kind, before and after the answer. */
  async function throughAllKinds(check: () => Promise<void>): Promise<void> {
    for (const [position, { kind }] of questions.entries()) {
      if (position > 0) await button('Next question').click();
      await page()
        .getByRole('heading', { name: `Question ${position + 1} of 5` })
        .waitFor();
      await check();
      if (kind === 'choice') await page().locator('.option-label').first().click();
      if (kind === 'short-answer' || kind === 'design') await page().getByRole('textbox').fill('An answer.');
      await page()
        .getByRole('button', { name: /^(Check answer|Compare with the solution)$/ })
        .click();
      await page().getByRole('heading', { name: 'Worked solution' }).waitFor();
      await check();
    }
  }

  for (const theme of themeNames) {
    it(`has no serious accessibility fault in ${theme}`, async () => {
      const { expectAccessible } = await show(0, { theme });
      await throughAllKinds(expectAccessible);
    });
  }

  it("doesn't scroll sideways at 320 pixels", async () => {
    const { expectNoSidewaysScroll } = await show(0, { width: 320 });
    await throughAllKinds(expectNoSidewaysScroll);
  });

  /** The element with the focus, by its label or else its text. */
  function focused(): Promise<string> {
    return page().evaluate(
      () => document.activeElement?.getAttribute('aria-label') ?? document.activeElement?.textContent ?? '',
    );
  }
});
