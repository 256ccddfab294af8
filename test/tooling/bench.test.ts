// @tag slow
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { inProject } from '#scripts/lib/project.ts';

describe('npm run bench', () => {
  it("says what it can't measure without Chromium, and doesn't fail", () => {
    const output = execFileSync(process.execPath, [inProject('scripts/bench.ts'), 'frames', 'first-frame'], {
      env: { ...process.env, CHROMIUM_PATH: inProject('no-chromium') },
      encoding: 'utf8',
    });
    assert.deepEqual(output.match(/^Not measured: .*? found\./gm), [
      'Not measured: the first frame. No Chrome, Edge or Chromium was found.',
      'Not measured: frames of the panel. No Chrome, Edge or Chromium was found.',
    ]);
  });
});
