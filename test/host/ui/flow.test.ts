import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { until } from '../../harness/until.ts';
import { openWorkbench, type Workbench } from '../../harness/workbench.ts';
import { showDoubleSale } from '../../screenshots/flow.ts';
import { openFile } from './learner.ts';

describe("the last seat's flow, in the window", () => {
  let workbench: Workbench;

  before(async () => {
    workbench = await openWorkbench({ viewport: { width: 1280, height: 800 } });
  });
  after(() => workbench.close());

  it('is typed, sells the seat twice, passes once it is fixed, and is saved with the drawing', async () => {
    const design = await showDoubleSale(workbench);
    await design.getByText('Your lock expires while the service is paused.').waitFor();
    await design
      .getByRole('textbox', { name: 'Statements' })
      .fill('update seat set holder = :user where holder is null\nif rows = 0 return 409\nreturn 201');
    await design.getByText('Safe for two concurrent requests without faults.').waitFor();

    await openFile(workbench, 'tickets.mmd');
    await workbench.command('File: Save');
    const saved = () => readFile(path.join(workbench.workspace!, 'tickets.mmd'), 'utf8');
    await until(async () => /%% +update.*\s+%% +if rows = 0/.test(await saved()), 'the file has the steps');
  });
});
