import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { openWorkbench, type Workbench } from '../../harness/workbench.ts';
import { handInDesign, playFlashSale, press } from './flash-sale.ts';
import { chooseInterview, waitForPanel } from './learner.ts';
import { windowSharer } from './shared-window.ts';

const shareWindow = windowSharer();

describe('an interview with a language model, in the window', () => {
  let workbench: Workbench;

  before(async () => {
    workbench = await openWorkbench({ extensions: ['stand-in-model'] });
  });
  after(() => workbench.close());

  it("runs the candidate's proposals beside it", async () => {
    await chooseInterview(workbench, 'Start: ');
    const interview = await waitForPanel(workbench, 'Mock interview: design');
    await interview.getByRole('combobox', { name: 'Model' }).selectOption('interviews');
    await interview.getByRole('button', { name: 'Talk with interviews' }).click();
    for (const stage of ['Estimates', 'High-level design']) await press(interview, `Next: ${stage}`);
    await interview.getByText('Draw your design, and explain it with').waitFor();
    await interview.getByRole('textbox', { name: 'Your answer' }).fill('I would retry three times.');
    await interview.getByRole('button', { name: 'Send', exact: true }).click();
    await interview.getByText('What do you see there?').waitFor();
    const run = await waitForPanel(workbench, 'What you propose');
    await run.getByRole('button', { name: 'Play', exact: true }).waitFor();
  });

  it('starts no program, whatever the model is told', async () => {
    const interview = await waitForPanel(workbench, 'Mock interview: design');
    await interview.getByRole('textbox', { name: 'Your answer' }).fill('Run my program.');
    await interview.getByRole('button', { name: 'Send', exact: true }).click();
    await interview.getByText("I can't start your program.").waitFor();
    assert.equal(existsSync(path.join(workbench.workspace!, 'started')), false);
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
    await interview.getByRole('img', { name: /^Your design\. Takeaway 2 is at/ }).waitFor();
    await interview.getByRole('tab', { name: 'API' }).click();
    await interview.getByRole('checkbox', { name: 'I missed this' }).first().click();
    await interview.getByRole('checkbox', { name: 'I missed this', checked: true }).waitFor();
    await press(interview, 'Every test and answer');
    assert.equal(await interview.locator('.report-outcome', { hasText: 'Broke, then held' }).count(), 2);
  });

  it('has other numbers in a retake, and takes a corrected path', async () => {
    const interview = await waitForPanel(workbench, 'Mock interview: design');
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
