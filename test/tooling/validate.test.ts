// @tag slow
/** The command `npm run validate`, with figures that take no time. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { inProject, root } from '#scripts/lib/project.ts';

function validate(...args: readonly string[]) {
  const command = [inProject('scripts/validate.ts'), ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' });
  return { code: status, out: stdout, err: stderr };
}

describe('npm run validate', () => {
  it('prints published and measured values with verdicts, and its progress', () => {
    const { code, out, err } = validate('--quick', '1.2');
    assert.match(out, /✔ within +150–200: median +147 ms +1\d\d ms +[−+]?[\d.]+% +±10% +2,000 elections/);
    assert.match(out, /\n9 within, 0 outside, in \d+ s\n$/);
    assert.match(err, /^\d+ of 6 {2}raft, LAN/m);
    assert.doesNotMatch(out, /Written/);
    assert.equal(code, 0);
  });

  it('lists the sections if one is unknown', () => {
    const { code, err } = validate('no-such');
    assert.match(err, /^There is no section "no-such"; there are 1\.1, raft, 1\.2/);
    assert.equal(code, 1);
  });
});
