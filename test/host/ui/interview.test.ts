// @tag second-half
import assert from 'node:assert/strict';
import { globSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import type { Frame } from 'playwright-core';
import { until } from '#harness/until.ts';
import { openWorkbench, type Workbench } from '#harness/workbench.ts';
import { call } from '../../hosts/assistant-tools/context.ts';
import { CARELESS, HOLD, linkIn, playWholeMock } from '../../hosts/assistant-tools/whole-mock.ts';
import { handInDesign, playFlashSale, press } from './flash-sale.ts';
import { chooseInterview, closeEditors, talkWith, title, waitForPanel } from './learner.ts';
import { windowSharer } from './shared-window.ts';

const shareWindow = windowSharer();

describe('an interview with a language model, in the window', () => {
  let workbench: Workbench;
  let interview: Frame;

  before(async () => {
    const settings = () => ({ 'dictation.enabled': false });
    workbench = await openWorkbench({ extensions: ['stand-in-model', 'stand-in-speech'], settings });
    await chooseInterview(workbench, 'Start: ');
    interview = await waitForPanel(workbench, /^Mock interview: /u);
    await talkWith(workbench, interview, 'interviews');
  });
  after(() => workbench.close());

  const pressSpeak = () => workbench.page.keyboard.press('Shift+Alt+S');
  /** Sends what the stand-in for the speech provider hears next, which ends with these words. */
  const sendOnceHeard = async (words: string): Promise<void> => {
    await interview.waitForFunction((end) => document.querySelector('textarea').value.includes(end), words);
    await pressSpeak();
    await interview.getByRole('log').getByText(words).first().waitFor();
  };

  it('runs a design that was only spoken, and plays the run on the board', async () => {
    await interview.getByText('Some customers send too much.').waitFor();
    await pressSpeak();
    await workbench.page.getByRole('button', { name: 'Start Speaking' }).press('Enter');
    await sendOnceHeard('take one off.');
    await interview.getByText('Two buyers get the last lamp.', { exact: false }).first().waitFor();
    await interview.getByText('How can that happen?').waitFor();
    await pressSpeak();
    await sendOnceHeard('Show me.');
    await interview.getByRole('region', { name: 'The run' }).getByText('Ben').first().waitFor();
  });

  it("ends by keyboard alone, with the interviewer's feedback, its gap and the run", async () => {
    await pressSpeak();
    await interview.waitForFunction(() => document.querySelector('textarea').value.includes('all from me.'));
    await pressSpeak();
    await interview.getByText('You led the interview.').waitFor();
    await interview.getByText(/^Transcript/u).press('Enter');
    for (const text of ['You checked before you wrote.', 'Two buyers get the last lamp.'])
      await interview.getByText(text).first().waitFor();
    assert.equal(await workbench.page.locator('.editor-group-container').count(), 1);
  });
});

describe("the folder of an assistant's mocks, in the window", () => {
  let workbench: Workbench;
  let storage: string;

  before(async () => {
    workbench = await openWorkbench({ asStarted: true, isStock: false, viewport: { width: 1280, height: 800 } });
    await workbench.command(title('Copy MCP Configuration'));
    const findLauncher = () => globSync(`${workbench.dataFolder}/**/globalStorage/*/dsim.mjs`)[0];
    await until(findLauncher, 'the launcher');
    storage = path.dirname(findLauncher());
  });
  after(() => workbench.close());

  /** Each call gets a new server, as after a restart of the assistant. */
  async function callAnew(name: string, input: Record<string, unknown>): Promise<string> {
    const client = new Client({ name: 'test', version: '1' });
    const args = [path.join(storage, 'dsim.mjs'), 'mcp'];
    await client.connect(new StdioClientTransport({ command: process.execPath, args }));
    const { content } = await client.callTool({ name, arguments: input }).finally(() => client.close());
    return content[0].text;
  }
  const start = async (input) => /id is "(.+?)"/u.exec(await callAnew('dsim_start_mock', input))[1];
  const end = (mock: string, gaps = []) =>
    callAnew('dsim_end_mock', { mock, hire: false, defended: true, summary: 'Not yet.', gaps });
  const choose = (name: string) => workbench.page.getByRole('button', { name, exact: true }).click();
  const isEmpty = () => readdirSync(path.join(storage, 'assistant-mocks')).length === 0;

  it('offers to watch a run, and to record the mock', async () => {
    const mock = await start({ question: 'Ticketmaster' });
    await callAnew('dsim_run_mock_test', { mock, ...HOLD, design: CARELESS });
    await choose('Watch Run 1');
    const run = await workbench.webview('Two fans, one seat, and a late payment');
    await run.getByText('Your assistant wrote down this design.').waitFor();
    assert.match(await end(mock), /\n1\. Two fans, one seat/u);
    await choose('Record Mock');
    await (await waitForPanel(workbench, /^Mock interview: /u)).getByText('Not yet.').waitFor();
    await until(isEmpty, 'an empty folder');
  });

  it('records a behavioral round with its gap after a reload', async () => {
    const gap = { gap: 'You gave no numbers.', principle: 'core/ownership', ask: 'How much?', answer: 'A figure.' };
    await end(await start({ round: 'behavioral' }), [gap]);
    await workbench.reload();
    await choose('Record Mock');
    await (await waitForPanel(workbench, 'Behavioral round')).getByText(gap.gap).waitFor();
  });
});

describe('the links of a mock that an assistant has led, in the window', () => {
  let workbench: Workbench;
  let played;

  before(async () => {
    const context = {
      now: () => Date.UTC(2026, 0),
      linkBase: 'code-oss://distributed-systems-mastery.distributed-systems-mastery',
    };
    played = await playWholeMock(async (name, input) => (await call(name, input, undefined, context)).text);
    workbench = await openWorkbench({ asStarted: true, isStock: false });
  });
  after(() => workbench.close());

  async function follow(result: string, ...buttons: string[]): Promise<void> {
    const { page } = workbench;
    await workbench.command('Developer: Open URL');
    await page.locator('.quick-input-message', { hasText: 'URL to open' }).waitFor();
    await page.locator('.quick-input-widget input[type="text"]').fill(linkIn(result));
    await page.keyboard.press('Enter');
    for (const name of buttons) await page.getByRole('button', { name, exact: true }).click();
  }

  it('play a run, and say who wrote down its design', async () => {
    await follow(played.broken, 'Open Run');
    const run = await workbench.webview('Two fans, one seat, and a late payment');
    await run.getByRole('button', { name: 'Show why' }).click();
    await run.getByText(/Ben reads the seat \(\d\) before Ana updates it/).waitFor();
    await run.getByText('Your assistant wrote down this design.').waitFor();
  });

  it('record the mock once the learner agrees, and only once', async () => {
    await follow(played.ended, 'Cancel');
    await follow(played.ended, 'Record Mock');
    const review = await waitForPanel(workbench, /^Mock interview: /u);
    await review.getByText('You fixed the race, but not the rush.').waitFor();
    await review.getByText("too many fans with a hold can't check out").first().waitFor();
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
    await press(interview, 'Take it again');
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
