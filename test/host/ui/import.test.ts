import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { openWorkbench, type Workbench } from '../../harness/workbench.ts';
import { excalidraw, SHOP } from '../../design/drawing/import/drawings.ts';
import { drawn, openFile, title } from './learner.ts';

describe('a drawing from Excalidraw, in the window', () => {
  let workbench: Workbench;

  before(async () => {
    workbench = await openWorkbench({ viewport: { width: 1280, height: 800 } });
  });
  after(() => workbench.close());

  it('opens on the whiteboard with what to check, runs on the same drawing, and stays as it was', async () => {
    const [file, original] = [path.join(workbench.workspace!, 'shop.excalidraw'), excalidraw(SHOP)];
    await writeFile(file, original);
    await openFile(workbench, 'shop.excalidraw');
    await workbench.command(title('Run This Design'));

    const design = await drawn(workbench, 'Design: shop.mmd');
    await design.getByRole('group', { name: /^Café API.*Arrows to PostgreSQL/ }).waitFor();
    const checks = design.getByRole('region', { name: 'Check the import' });
    assert.match(await checks.innerText(), /Compare it with the original/);
    await checks.getByRole('button', { name: 'Confirm the import' }).click();
    await checks.waitFor({ state: 'detached' });

    await design.getByRole('button', { name: 'Watch it run' }).click();
    const run = await drawn(workbench, 'Run: shop.mmd');
    await run.getByRole('group', { name: /^Café API.*Arrows to PostgreSQL/ }).waitFor();
    assert.equal(await readFile(file, 'utf8'), original);
  });
});
