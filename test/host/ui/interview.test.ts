import assert from 'node:assert/strict';
import type { Frame } from 'playwright-core';
import { openWorkbench, type Workbench } from '../../harness/workbench.ts';
import { call } from '../../hosts/assistant-tools/means.ts';
import { linkIn, playWholeMock } from '../../hosts/assistant-tools/whole-mock.ts';
import { handInDesign, playFlashSale, press } from './flash-sale.ts';
import { chooseInterview, closeEditors, waitForPanel } from './learner.ts';
import { windowSharer } from './shared-window.ts';

const shareWindow = windowSharer();

describe('an interview with a language model, in the window', () => {
  let workbench: Workbench;

  before(async () => {
    workbench = await openWorkbench({ extensions: ['stand-in-model'] });
  });
  after(() => workbench.close());

  const say = async (interview: Frame, text: string): Promise<void> => {
    await interview.getByRole('textbox', { name: 'Your answer' }).fill(text);
    await interview.getByRole('button', { name: 'Send', exact: true, disabled: false }).click();
  };

  it('runs a design that was only described, and plays the run on the board', async () => {
    await chooseInterview(workbench, 'Start: ');
    const interview = await waitForPanel(workbench, /^Mock interview: /u);
    await interview.getByRole('combobox', { name: 'Model' }).selectOption({ label: 'interviews' });
    await interview.getByRole('button', { name: 'Talk with interviews' }).click();
    await say(interview, 'I check the stock in PostgreSQL, and then take one off.');
    await interview.getByText('Two buyers get the last lamp.', { exact: false }).first().waitFor();
    await interview.getByText('How can that happen?').waitFor();
    await say(interview, 'Show me.');
    await interview.getByRole('region', { name: 'The run' }).getByText('Ben').first().waitFor();
  });

  it("opens the review with the interviewer's feedback, and then the runs", async () => {
    const interview = await waitForPanel(workbench, /^Mock interview: /u);
    for (const name of ['End the interview', 'End it, and get the feedback']) await press(interview, name);
    await interview.getByText('You led the interview.').waitFor();
    await interview.getByRole('heading', { name: 'Two buyers get the last lamp.' }).waitFor();
    await interview.getByRole('img', { name: /^Your design\. Takeaway 1 is at/ }).waitFor();
  });
});

describe('the links of a mock that an assistant has led, in the window', () => {
  let workbench: Workbench;
  let played;

  before(async () => {
    const means = {
      now: () => Date.UTC(2026, 0),
      linkBase: 'code-oss://distributed-systems-mastery.distributed-systems-mastery',
    };
    played = await playWholeMock(async (name, input) => (await call(name, input, undefined, means)).text);
    workbench = await openWorkbench({ asStarted: true, isStock: false });
  });
  after(() => workbench.close());

  /** VS Code asks before the extension does. */
  async function follow(result: string, ...buttons: string[]): Promise<void> {
    const { page } = workbench;
    await workbench.command('Developer: Open URL');
    await page.locator('.quick-input-message', { hasText: 'URL to open' }).waitFor();
    await page.locator('.quick-input-widget input[type="text"]').fill(linkIn(result));
    await page.keyboard.press('Enter');
    for (const name of ['Open', ...buttons]) await page.getByRole('button', { name, exact: true }).click();
  }

  it('play a run, and say who wrote down its design', async () => {
    await follow(played.broken, 'Open Run');
    const run = await workbench.webview('Two fans, one seat, and a late payment');
    await run.getByText("Ana updates the seat between Ben's read and update.").waitFor();
    await run.getByText('Your assistant wrote down this design.').waitFor();
  });

  it('record the mock once the learner agrees, and only once', async () => {
    await follow(played.ended, 'Cancel');
    await follow(played.ended, 'Record Mock');
    const review = await waitForPanel(workbench, /^Mock interview: /u);
    await review.getByText('You fixed the race, but not the rush.').waitFor();
    await review.getByRole('heading', { name: /too many fans with a hold can't check out/u }).waitFor();
    await closeEditors(workbench);
    await follow(played.ended);
    await waitForPanel(workbench, /^Mock interview: /u);
  });
});

describe('a mock interview with challenges, in the window', () => {
  let workbench: Workbench;

  before(async () => {
    workbench = await shareWindow();
  });

  it('plays a load, a race and two deep dives', async () => {
    const interview = await playFlashSale(workbench);
    await interview.getByRole('heading', { name: 'You skipped the requirements.' }).waitFor();
    await interview.getByRole('img', { name: /^Your design\. Takeaway 1 is at/ }).waitFor();
    await interview.getByRole('tab', { name: 'API' }).click();
    await interview.getByRole('checkbox', { name: 'I missed this' }).first().click();
    await interview.getByRole('checkbox', { name: 'I missed this', checked: true }).waitFor();
    await press(interview, 'Every test and answer');
    assert.equal(await interview.locator('.report-outcome', { hasText: 'Broke, then held' }).count(), 2);
  });

  it('has other numbers in a retake, and takes a corrected path', async () => {
    const interview = await waitForPanel(workbench, /^Mock interview: /u);
    await press(interview, 'Try again');
    await handInDesign(interview);
    await interview.getByRole('button', { name: 'Change path' }).nth(1).click();
    for (const box of ['api', 'kafka', 'worker', 'db']) await interview.locator(`.figure-box[data-box=${box}]`).click();
    await press(interview, 'Done');
    await press(interview, 'Yes, go on');
    await interview.getByText('20,000 buyers a second').waitFor();
    await interview.getByText('Paths, details and assumptions').click();
    await interview.getByText(/^Users → .*Kafka ⇢ Worker → PostgreSQL/).waitFor();
  });
});
