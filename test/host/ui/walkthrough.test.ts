import assert from 'node:assert/strict';
import { openWorkbench, type Workbench } from '../../harness/workbench.ts';
import { choose, drawn } from './learner.ts';

const DESIGN = 'flowchart LR\n  users[Users] --> cdn[CDN] --> api[API] --> db[(DynamoDB)]\n  users --> api';

describe("the walkthrough of a candidate's drawing, in the window", () => {
  let workbench: Workbench;

  before(async () => {
    workbench = await openWorkbench();
  });
  after(() => workbench.close());

  it('confirms one path, corrects another by keyboard, and asks about the gap that is left', async () => {
    await choose(workbench, 'Mock Interview', 'Design a URL shortener');
    const interview = await drawn(workbench, 'Mock interview: design');
    const button = (name: string | RegExp) => interview.getByRole('button', { name, exact: true });
    for (const name of ['Start', 'Next: Estimates', 'Next: API', 'Next: Data model', 'Next: High-level design'])
      await button(name).click();
    await interview.getByRole('textbox', { name: 'Explain your drawing' }).fill('A CDN answers most redirects.');
    await button('Mermaid text').click();
    await interview.getByRole('textbox', { name: 'Your design as a Mermaid flowchart' }).fill(DESIGN);
    await button('Hand in the design').click();

    await interview.getByRole('heading', { name: /^Walkthrough, 1 of 2\. Redirect/ }).waitFor();
    await interview.getByLabel('How is DynamoDB partitioned?').selectOption({ label: 'By the short code' });
    await interview.getByRole('button', { name: 'Confirm', disabled: false }).click();

    await interview.getByRole('heading', { name: /^Walkthrough, 2 of 2\. Create/ }).waitFor();
    await interview.getByRole('application', { name: 'Whiteboard' }).focus();
    for (const key of ['ArrowRight', 'Enter', 'ArrowRight', 'ArrowRight', 'Enter', 'ArrowRight', 'Enter'])
      await workbench.page.keyboard.press(key);
    assert.equal(await interview.locator('.walkthrough-path').innerText(), 'Users → API → DynamoDB');
    await interview.getByLabel(/never get the same code/).selectOption({ label: 'Nothing does' });
    await interview.getByRole('button', { name: 'Confirm', disabled: false }).click();

    await interview.getByRole('heading', { name: 'Follow-up question' }).waitFor();
    assert.match(await interview.locator('.walkthrough-path').innerText(), /never get the same code/);
  });
});
