import assert from 'node:assert/strict';
import { writeProgressFile } from '../../../../src/course/progress/progress-file.ts';
import { NO_PROGRESS } from '../../../../src/course/progress/progress.ts';
import { ProgressFiles } from '../../../../src/hosts/vscode/course/progress-files.ts';
import { Learner } from '../learner.ts';

describe('Import Progress', () => {
  it('rebuilds Home once, when all answers are there', async () => {
    const { vscode, progress, written, content } = new Learner();
    const answers = { first: 'A quorum.', second: 'A lease.', third: 'A log.' };
    const text = writeProgressFile({ progress: NO_PROGRESS, written: answers, predictions: [] });
    const workspace = { fs: { readFile: async () => Buffer.from(text) } };
    const shown = [];
    content.onDidChange(() => shown.push(written.all));
    await new ProgressFiles({ ...vscode, workspace }, progress, written).import({ path: '/progress.json' });
    assert.deepEqual(shown, [answers]);
  });
});
