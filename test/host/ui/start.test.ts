import { openWorkbench, type Workbench } from '../../harness/workbench.ts';
import { choose } from './learner.ts';

describe('the window that npm start opens', () => {
  let workbench: Workbench;

  before(async () => {
    workbench = await openWorkbench({ asStarted: true, workspace: null });
  });
  after(() => workbench.close());

  it('has the extension installed, and shows its notifications', async () => {
    await choose(workbench, 'Start Exercise from Starter Code', 'Lamport clocks');
    await workbench.page.locator('.notification-toast', { hasText: 'Open a folder first' }).waitFor();
  });
});
