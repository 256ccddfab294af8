// @tag second-half
/** Files that the extension opens in its panels. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { inProject } from '#scripts/lib/project.ts';
import { excalidraw, SHOP } from '../../design/drawing/import/drawings.ts';
import { until } from '#harness/until.ts';
import type { Workbench } from '#harness/workbench.ts';
import { showDoubleSale } from '../../screenshots/flow.ts';
import { closeEditors, waitForPanel, openFile, position, press, title } from './learner.ts';
import { windowSharer } from './shared-window.ts';

const shareWindow = windowSharer();

const STARTER = 'exercises/core/topics/time-and-order/exercises/lamport-clocks/starter/index.ts';
const RUN = 'Ada.clock-condition.dsim-run.json';

describe('a file in the window', () => {
  let workbench: Workbench;

  before(async () => {
    workbench = await shareWindow({ width: 1280, height: 800 });
  });

  it('with a drawing takes a flow, which sells the seat twice, passes once it is fixed, and is saved', async () => {
    const design = await showDoubleSale(workbench);
    await design.getByText('Your lock expires while the service is paused. What happens?').waitFor();
    await design
      .getByRole('textbox', { name: 'Statements' })
      .fill('update seat set holder = :user where holder is null\nif rows = 0 return 409\nreturn 201');
    await design.getByText('Safe for two concurrent requests without faults.').waitFor();

    await openFile(workbench, 'tickets.mmd');
    await workbench.command('File: Save');
    const saved = () => readFile(path.join(workbench.workspace!, 'tickets.mmd'), 'utf8');
    await until(async () => /%% +update.*\s+%% +if rows = 0/.test(await saved()), 'the file has the steps');
  });

  it("with a run from a student's page opens at the failure of their code", async () => {
    await closeEditors(workbench);
    const folder = workbench.workspace!;
    await mkdir(path.join(folder, 'class/Ada'), { recursive: true });
    const starter = await readFile(inProject(STARTER), 'utf8');
    // A starter that was handed in unchanged gets no run.
    await writeFile(path.join(folder, 'class/Ada/index.ts'), `${starter}\nexport const began = true;\n`);
    const args = ['grade', 'lamport-clocks', 'class', '--feedback', '.', '--time-limit-factor', '20'];
    const exitCode = await new Promise((resolve) => {
      execFile(process.execPath, [inProject('dist/cli/dsim.js'), ...args], { cwd: folder }, (error) =>
        resolve(error?.code ?? 0),
      );
    });
    assert.equal(exitCode, 1, 'somebody fails');
    assert.ok((await readFile(path.join(folder, 'Ada.html'), 'utf8')).includes(`href="${RUN}"`));
    // The file isn't opened from the Explorer, which misses files that appear before VS Code has begun to watch the
    // folder.
    await openFile(workbench, RUN);
    const run = await waitForPanel(workbench, 'Your code: If a happened before b, then C(a) < C(b)');
    await run.getByRole('region', { name: 'Violation', exact: true }).waitFor();
    const failed = await position(run).innerText();
    await press(run, 'Step back', 1);
    assert.notEqual(await position(run).innerText(), failed);
  });

  it('from Excalidraw opens with what to check, runs on the same drawing, and stays as it was', async () => {
    await closeEditors(workbench);
    const [file, original] = [path.join(workbench.workspace!, 'shop.excalidraw'), excalidraw(SHOP)];
    await writeFile(file, original);
    await openFile(workbench, 'shop.excalidraw');
    await workbench.command(title('Run This Design'));

    const design = await waitForPanel(workbench, 'Design: shop.mmd');
    await design.getByRole('group', { name: /^Café API.*Arrows to PostgreSQL/ }).waitFor();
    const checks = design.getByRole('region', { name: 'Check the import' });
    assert.match(await checks.innerText(), /Compare it with the original/);
    await checks.getByRole('button', { name: 'Confirm the import' }).click();
    await checks.waitFor({ state: 'detached' });

    await design.getByRole('button', { name: 'Watch it run' }).click();
    const run = await waitForPanel(workbench, 'Run: shop.mmd');
    await run.getByRole('group', { name: /^Café API.*Arrows to PostgreSQL/ }).waitFor();
    assert.equal(await readFile(file, 'utf8'), original);
  });
});
