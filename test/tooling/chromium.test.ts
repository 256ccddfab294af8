// @tag slow
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { browserPaths } from '#scripts/lib/chromium.ts';
import { root } from '#scripts/lib/project.ts';

describe('the browser of the tests', () => {
  for (const [platform, env, file] of [
    ['darwin', { HOME: '/Users/ana' }, '/Users/ana/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge'],
    ['win32', { LOCALAPPDATA: 'D:\\Ana' }, 'D:\\Ana\\Google\\Chrome\\Application\\chrome.exe'],
    ['linux', { PATH: '/bin:/snap/bin' }, '/snap/bin/chromium'],
  ] as const)
    it(`may be ${file}`, () => assert.ok(browserPaths(platform, env).includes(file)));

  for (const [CI, code, last] of [
    ['', 0, '0 passed, 0 failed, 2 skipped'],
    ['true', 1, '0 passed, 1 failed, 2 skipped'],
  ])
    it(`is named once if it is missing, and ${CI ? 'fails CI' : 'its tests are skipped'}`, () => {
      // This suite has two files, and unlike files that are named, it starts no build beside the other tests.
      const env = { ...process.env, CI, CHROMIUM_PATH: 'no such browser' };
      const { status, stdout, stderr } = spawnSync(process.execPath, ['scripts/test.ts', 'panels'], {
        cwd: root,
        env,
        encoding: 'utf8',
      });
      assert.deepEqual([status, stdout.trim().split('\n').at(-1)], [code, last]);
      assert.equal((stdout + stderr).match(/No Chrome, Edge or Chromium/g).length, 1);
    });
});
