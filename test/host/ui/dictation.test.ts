// @tag second-half
import assert from 'node:assert/strict';
import type { Frame } from 'playwright-core';
import { openWorkbench, type Workbench } from '#harness/workbench.ts';
import { chooseInterview, closeEditors, openQuestion, talkWith, waitForPanel } from './learner.ts';
import { installRecognizer } from './recognizer.ts';

describe("Speak with VS Code's built-in dictation", () => {
  let workbench: Workbench;
  let interview: Frame;
  let recognizer: Awaited<ReturnType<typeof installRecognizer>>;

  before(async () => {
    workbench = await openWorkbench({
      extensions: ['stand-in-model'],
      settings: () => ({ 'chat.disableAIFeatures': false, 'dictation.experimental.llmCleanup': false }),
      viewport: { width: 1280, height: 800 },
    });
    recognizer = await installRecognizer(workbench);
    await chooseInterview(workbench, 'Start: ');
    interview = await waitForPanel(workbench, /^Mock interview: /u);
    await talkWith(workbench, interview, 'interviews');
    await interview.getByText('Some customers send too much.').waitFor();
  });
  after(() => workbench.close());

  const pressSpeak = () => workbench.page.keyboard.press('Shift+Alt+S');
  const answer = () => interview.getByRole('textbox', { name: 'Your answer' });
  const sent = () => interview.locator('.said-candidate p');
  const untilWritten = (page: Frame, words: string) =>
    page.waitForFunction((text) => document.querySelector('textarea').value === text, words);
  async function say(live: string, page = interview): Promise<void> {
    await recognizer.hear(live);
    await untilWritten(page, live);
  }
  /** Dictates into the box that has the focus. The last word arrives only after the stop. */
  async function dictate(page: Frame, words: string): Promise<void> {
    await pressSpeak();
    await say(words.slice(0, words.lastIndexOf(' ')), page);
    await pressSpeak();
    await recognizer.finish(words, 0);
  }

  it('opens no menu, and says at first that a model may be downloading', async () => {
    await workbench.page.evaluate(() => {
      const observer = new MutationObserver(
        () => (globalThis.hadMenu ||= document.querySelector('.menubar-menu-items-holder')),
      );
      observer.observe(document.body, { childList: true, subtree: true });
    });
    await pressSpeak();
    await workbench.page.getByRole('button', { name: 'Start Speaking' }).press('Enter');
    await interview.getByText(/may (?:first download|still be downloading)/u).waitFor();
    assert.equal(await workbench.page.evaluate(() => Boolean(globalThis.hadMenu)), false);
  });

  it('sends the words that arrive seconds after the stop', async () => {
    await say('on a timeout we do');
    await pressSpeak();
    await recognizer.finish('on a timeout we do not retry', 2_500);
    await sent().waitFor();
    assert.deepEqual(await sent().allTextContents(), ['on a timeout we do not retry']);
  });

  it('sends an answer whose final text is its live text', async () => {
    await interview.getByText('Your turn').waitFor();
    await pressSpeak();
    await say('that is safe');
    await pressSpeak();
    await recognizer.finish('that is safe', 200);
    await sent().getByText('that is safe').waitFor();
  });

  it('leaves the answer in its box if VS Code has given up on the recognizer', async () => {
    await interview.getByText('Your turn').waitFor();
    await pressSpeak();
    await say('then we do');
    await pressSpeak();
    await interview.getByText('Not sent, because your last words may be missing.').waitFor();
    assert.deepEqual([await answer().inputValue(), await sent().count()], ['then we do', 2]);
    assert.equal(await workbench.page.locator('.editor-group-container').count(), 1);
  });

  describe('on an argument', () => {
    let argument: Frame;
    before(async () => {
      // The coach is off while a round is open.
      await closeEditors(workbench);
      argument = await openQuestion(workbench, 'Why does a Raft term have at most one leader?');
    });

    it('leaves the words in the box, where the learner can go on', async () => {
      await argument.getByRole('button', { name: 'Type it' }).click();
      await dictate(argument, 'a server votes once');
      await untilWritten(argument, 'a server votes once');
      await argument.locator('textarea:focus').waitFor();
    });

    it("sends each answer to the coach, whose column stays beside the argument's page", async () => {
      await argument.getByRole('button', { name: 'Explain it to the coach' }).click();
      const coach = await waitForPanel(workbench, 'Coach');
      const answers = ['any two majorities overlap', 'the vote is on disk'];
      for (const [turn, words] of answers.entries()) {
        await coach.locator('textarea:focus').waitFor();
        await dictate(coach, words);
        await coach.getByText('Some customers send too much.').nth(turn).waitFor();
      }
      assert.deepEqual(await coach.locator('.said-candidate p').allTextContents(), answers);
      assert.equal(await workbench.page.locator('.editor-group-container').count(), 2);
    });
  });
});
