// @tag second-half
/** Each kind of field loses no keystroke in a reload that follows at once, in both editions. */
import assert from 'node:assert/strict';
import { insist, openWithoutNode, openWorkbench } from '#harness/workbench.ts';
import { answer, chooseInterview, openQuestion, title, waitForPanel } from './learner.ts';

const EDITIONS = {
  'of npm start': () => openWorkbench({ asStarted: true, isStock: false, viewport: { width: 1280, height: 800 } }),
  'in a browser': () => openWithoutNode(),
};

for (const [edition, open] of Object.entries(EDITIONS))
  describe(`the editor ${edition} keeps the last keystrokes in`, () => {
    let window;
    before(async () => {
      window = await open();
    });
    after(() => window.close());

    /**
     * Types into fields, kills the window, and reads them again.
     * @param reopen opens their page in the new window, and returns them
     */
    async function survive(fields, reopen) {
      for (const field of fields) await field.pressSequentially('First, ');
      // On a busy machine, the server gets the last keystrokes late or never.
      await window.page.evaluate('WebSocket.prototype.send = () => {}');
      for (const field of fields) {
        await field.press('End');
        await field.pressSequentially('and last.');
      }
      await window.kill();
      for (const field of await reopen()) assert.equal(await field.inputValue(), 'First, and last.');
    }

    it("a story's title and text", async () => {
      const openStory = async (name) => {
        await window.command(title('Open Story Bank'));
        const bank = await waitForPanel(window, 'Story bank');
        const fields = ['Title', 'Action'].map((label) => bank.getByRole('textbox', { name: label, exact: true }));
        // VS Code may have restored the tab with the story.
        if (!(await fields[0].isVisible())) await bank.getByRole('button', { name }).first().click();
        return fields;
      };
      await survive(await openStory('New story'), () => openStory('First, and last.'));
    });

    describe("a question's", () => {
      async function openFields(...labels: (string | RegExp)[]) {
        const page = await openQuestion(window, 'never charge twice', 'idempotency');
        return { page, fields: labels.map((name) => page.getByRole('textbox', { name })) };
      }
      let page;

      it('answer', async () => {
        const first = await openFields('Your answer');
        await first.page.getByRole('button', { name: 'Type it' }).click();
        await survive(first.fields, async () => {
          const again = await openFields('Your answer');
          page = again.page;
          return again.fields;
        });
      });

      it('own example, and the reply to its follow-up', async () => {
        const labels = [/^Where has a retry/u, 'Your reply to follow-up 1'];
        await page.getByRole('button', { name: 'Compare' }).click();
        await page.getByRole('button', { name: /^Record/u }).click();
        await survive(
          labels.map((name) => page.getByRole('textbox', { name })),
          async () => (await openFields(...labels)).fields,
        );
      });
    });

    it('an argument', async () => {
      const open = () => openQuestion(window, 'Why does a Raft term have at most one leader?');
      const fieldsOf = (page) => [page.getByRole('textbox', { name: 'Your argument' })];
      await window.command('View: Close All Editors');
      const page = await open();
      await page.getByRole('button', { name: 'Type it' }).click();
      await survive(fieldsOf(page), async () => fieldsOf(await open()));
    });

    it("an interview's notes, which are part of its page's layout", async () => {
      const interview = () => waitForPanel(window, /^Mock interview: /u);
      const notes = async () => [(await interview()).getByRole('textbox', { name: 'Sum up the requirements' })];
      await chooseInterview(window, 'URL shortener', 'tinyurl');
      await (await interview()).getByRole('button', { name: 'Start in writing', exact: true }).click();
      await survive(await notes(), async () => {
        await chooseInterview(window, 'Resume: Design a URL shortener');
        return notes();
      });
      // The coach is off while a round is open.
      await window.command('View: Close All Editors');
    });

    it("the coach's box", async () => {
      const LESSON = 'Locks, leases and fencing';
      const openCoach = async () => {
        await insist('Opening the lesson', async () => {
          await window.command(title('Search the Course'));
          await answer(window, 'Search the course', LESSON);
        });
        await (await waitForPanel(window, LESSON)).getByRole('button', { name: 'Ask' }).first().click();
        const coach = await waitForPanel(window, 'Coach');
        await coach.getByRole('heading', { name: LESSON }).first().waitFor();
        return [coach.getByRole('textbox')];
      };
      await survive(await openCoach(), openCoach);
    });
  });
