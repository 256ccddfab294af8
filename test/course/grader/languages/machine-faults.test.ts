/** Faults of a real toolchain cost no points. `program-builder.test.ts` has the rules, on a made-up machine. */
import assert from 'node:assert/strict';
import { globSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { mock } from 'node:test';
import { go, java, python, type Language } from '#course/grader/languages/language.ts';
import { findInstallation } from '#course/grader/languages/toolchain.ts';
import type { Grader, GradeRequest } from '#course/grader/verdict.ts';
import { onUnix } from '#harness/systems.ts';
import { Disk } from '../../../transcripts/kit/disk.ts';
import { file, request, sourceGrader } from '../support.ts';
import { needs } from './needs.ts';
import { outcomeOf } from './outcome.ts';

const RIGHT = {
  python: 'def one(): return 1',
  java: 'class Solution { static int one() { return 1; } }',
  go: 'package main\n\nfunc One() int { return 1 }\n\nfunc main() { Run(One) }\n',
};

describe('a fault of the machine', function () {
  this.timeout(300_000);
  let disk: Disk;
  let grader: Grader;
  before(() => {
    disk = new Disk();
    const tmp = mock.method(os, 'tmpdir', () => disk.at('temp'));
    syncBuiltinESMExports();
    grader = sourceGrader({ reuse: true, warm: false });
    tmp.mock.restore();
    syncBuiltinESMExports();
  });
  after(() => [grader.dispose(), disk.remove()]);

  /** @returns the state of the only case, or else how the run ended */
  async function grade(language: Language, text = RIGHT[language.id], more: Partial<GradeRequest> = {}) {
    const cases = "only: (t) => t.expect.equal(t.learner.call('one'), 1, 'It is one.'),";
    const own = { language, sources: [file(language.entry, text)], exports: ['one'], isolated: true, ...more };
    const verdict = await grader.grade(request('', cases, own));
    const [{ state, isUngraded, message }] = verdict.cases;
    return verdict.outcome.kind === 'completed' ? (isUngraded ? `ungraded: ${message}` : state) : outcomeOf(verdict);
  }

  /** Runs a line of the shell before each start. In it, `first` succeeds only once. */
  async function startedAfter(line: string, language: Language): Promise<Language> {
    const { programs } = await findInstallation(language);
    const [program, ...args] = language.run;
    const script = `first() { mkdir "${disk.at(crypto.randomUUID())}" 2>/dev/null; }; ${line}; exec "$0" "$@"`;
    return { ...language, run: ['/bin/sh', '-c', script, programs[program] ?? program, ...args] };
  }

  for (const language of [python, java, go])
    describe(`in ${language.title}`, () => {
      before(needs(language));

      onUnix.it('is no fault if it is a banner, even without a line end', async () =>
        assert.equal(await grade(await startedAfter('printf "Welcome.\\nHi"', language)), 'passed'),
      );

      it('is over after the temporary folder has been cleaned', async () => {
        assert.equal(await grade(language), 'passed');
        rmSync(disk.at('temp'), { recursive: true, maxRetries: 10 });
        assert.equal(await grade(language), 'passed');
      });
    });

  describe('that hits Python', () => {
    before(needs(python));

    onUnix.it('gets a second try at the start', async () =>
      assert.equal(await grade(await startedAfter('first && kill -9 $$', python)), 'passed'),
    );

    onUnix.it('leaves the code ungraded if it lasts, with its cause', async () => {
      const broken = await startedAfter('echo "Blocked by policy." >&2; exit 1', python);
      assert.equal(
        await grade(broken),
        "ungraded: Python doesn't work on this machine, which says nothing about the code. It reports: Blocked by policy.",
      );
    });

    onUnix.it('is no infinite loop if the start outlasts the limit', async () => {
      const slow = await startedAfter('first && sleep 100', python);
      assert.equal(await grade(slow, undefined, { limits: { seconds: 1, memory: 128 } }), 'passed');
    });

    it('gets a second try in the middle of a case', async () => {
      const mark = JSON.stringify(disk.at('killed'));
      const code = `import os\ndef one():\n  if not os.path.exists(${mark}): os.mkdir(${mark}); os._exit(9)\n  return 1`;
      assert.equal(await grade(python, code), 'passed');
    });

    it("isn't assumed if the code crashes twice", async () =>
      assert.equal(
        await grade(python, 'import os; os._exit(3)'),
        'crashed: Your program ended before any case ran (exit code 3).',
      ));

    it('leaves the code ungraded if a module of the standard library is gone, but not for a wrong import', async () => {
      const hide = 'import sys; sys.path.clear()\n';
      for (const code of [`${hide}import sqlite3`, `${hide}def one(): import sqlite3`])
        assert.match(await grade(python, code), /^ungraded: This Python can't load .* No module named 'sqlite3'$/);
      for (const code of ['from json import nothing', 'import json.nothing'])
        assert.match(await grade(python, code), /^solution\.py:1:1: compile-error/);
    });
  });

  describe('that hits Java', () => {
    before(needs(java));

    it('is over after a single class of the driver has been deleted', async () => {
      assert.equal(await grade(java), 'passed');
      const [one] = globSync('temp/*/java-*/dsimdriver/DsimCalls.class', { cwd: disk.folder });
      rmSync(disk.at(one));
      assert.equal(await grade(java), 'passed');
    });
  });

  describe('that hits Go', () => {
    before(needs(go));

    it("isn't caused by go env -w, nor by a missing C compiler", async () => {
      writeFileSync(disk.at('env'), 'GOOS=freebsd\nGOFLAGS=-nonsense\n');
      const settings = { GOENV: disk.at('env'), CGO_ENABLED: '1', CC: 'no-such-compiler' };
      const code = RIGHT.go.replace('\n', '\nimport _ "os/user"');
      assert.equal(await grade({ ...go, env: { ...settings, ...go.env } }, code), 'passed');
    });

    it("isn't assumed if main is missing", async () =>
      assert.equal(
        await grade(go, RIGHT.go.replace(/func main.*/, '')),
        'solution.go:1:1: compile-error: There is no func main. As in the starter, main has to call Run with your constructors and functions.',
      ));
  });
});
