import assert from 'node:assert/strict';
import { FailingRuns } from '../../../src/vscode/testing/failing-runs.ts';
import { createFake } from '../fake.ts';

describe('a failing run', () => {
  it("is gone once its case passes, and isn't found again without the learner's files", async () => {
    const { vscode } = createFake();
    const found = { exercise: { title: 'Counter', cases: [{ id: 'ticks' }] } };
    const course = { catalog: async () => ({ exercise: () => found }) };
    const runs = new FailingRuns({ vscode, course, marks: { clear() {} }, results: { testsRan() {} } } as never);
    const copy = { folder: vscode.Uri.file('/gone'), found } as never;
    const ends = (hasRun: boolean) => runs.ended(copy, { sources: [] } as never, { id: 'ticks', hasRun } as never);
    ends(true);
    const name = runs.nameOf(copy, 'ticks');
    ends(false);
    assert.throws(() => runs.nameOf(copy, 'ticks'), /There is no failing run to show/);
    Object.assign(vscode.workspace.fs, { readDirectory: async () => assert.fail('There is no such folder.') });
    await assert.rejects(runs.open(name), { message: 'Your copy of "Counter" is no longer where it was.' });
  });
});
