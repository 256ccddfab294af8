import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { inProject } from '../../../scripts/lib/project.ts';
import { go, java, python, type Language } from '../../../src/lab/languages/language.ts';
import { ProgramBuilder } from '../../../src/lab/languages/program-builder.ts';
import type { ProgramCommand } from '../../../src/lab/messages.ts';

const text: Language = { id: 'text', title: 'Text', entry: 'solution.txt', extension: '.txt', run: ['none'] };

describe('the folder with built programs', () => {
  const programBuilder = new ProgramBuilder('/');
  after(() => programBuilder.dispose());
  const build = async (content: string): Promise<ProgramCommand> => {
    const built = await programBuilder.build(text, [{ path: 'solution.txt', text: content }]);
    return built.kind === 'built' ? built.command : assert.fail(built.message);
  };

  it('keeps all programs in use, and otherwise the last eight', async () => {
    const names = [...'abcdefghijkl'];
    const class_ = await Promise.all(names.map(build));
    const kept = (): string => names.filter((_, index) => existsSync(class_[index]!.folder)).join('');
    assert.equal(kept(), 'abcdefghijkl');
    // Used twice, and released once.
    await build('a');
    for (const command of class_) await programBuilder.release(command);
    assert.equal(kept(), 'afghijkl');
  });

  it("fills in a language's command, and passes on only what toolchains need of the environment", async () => {
    const names = `PATH HOME USERPROFILE LOCALAPPDATA SystemRoot TEMP TMP TMPDIR JAVA_HOME GOROOT GOCACHE GOTMPDIR GOENV
      XDG_CACHE_HOME XDG_CONFIG_HOME APPDATA`.split(/\s+/);
    const [{ env }, passed] = [process, Object.fromEntries(names.map((name) => [name, tmpdir()]))];
    process.env = { ...passed, EDITOR: 'vi' };
    const own = { ...text, run: ['{tool}', '-m{memory}'], env: { ...go.env, ...python.env } };
    const built = await programBuilder.build(own, [], { memory: 7, tool: 'x' }).finally(() => (process.env = env));
    assert.ok(built.kind === 'built');
    const inGo = { GO111MODULE: 'off', GOFLAGS: '', GOMAXPROCS: '2', GOMEMLIMIT: '7MiB' };
    const inPython = { PYTHONHASHSEED: '0', PYTHONDONTWRITEBYTECODE: '1', PYTHONUTF8: '1', TZ: 'UTC' };
    assert.deepEqual(built.command.env, { ...passed, ...inGo, ...inPython, PYTHONPATH: path.join('/', 'text') });
    assert.deepEqual([built.command.file, built.command.args], ['x', ['-m7']]);
  });

  const complaint = async (language: Language, code: string): Promise<string> => {
    const built = await programBuilder.build(language, [{ path: 'in/a.x', text: `\n${code}` }]);
    return built.kind === 'failed' ? `${Object.values(built.location).join(':')} ${built.message}` : built.kind;
  };

  it("reports a compiler's first complaint about the learner's files", async () => {
    const compiling = {
      ...text,
      build: [process.execPath, '-e', "console.error(fs.readFileSync('in/a.x', 'utf8')); process.exit(1)"],
    };
    for (const [output, expected] of Object.entries({
      'b.x:1:1: ours\n./a.x:12:5: undefined: x\na.x:13:1: more': 'in/a.x:12:5 undefined: x',
      '/in/a.x:7: error: not found\n  f();\n  ^\n  symbol: f': 'in/a.x:7:3 not found: f',
      'a.x:7: bad\nf();\nmore': 'in/a.x:7:1 bad',
      'no linker\nat all': 'solution.txt:1:1 no linker',
    }))
      assert.equal(await complaint(compiling, output), expected);
  });

  it('refuses threads, real time and real chance, but not in comments', async () => {
    for (const [{ forbidden = [] }, lines] of [
      [java, ['synchronized (a) {', 'new Thread(a)', 'Thread.sleep(1)', 'System.nanoTime()', 'Math.random()']],
      [go, ['var a = 1', 'go a()', 'time.Sleep(1)', 'time.Now()']],
    ] as const)
      for (const [index, line] of lines.entries()) {
        assert.equal(await complaint({ ...text, forbidden }, line), `in/a.x:2:1 ${forbidden[index]!.message}`);
        assert.equal(await complaint({ ...text, forbidden }, `// ${line}`), 'built');
      }
  });

  it("accepts the copies of a language's own files beside a solution", async () => {
    const folder = inProject('src/lab/languages');
    const { build: _, toolchain: __, ...uncompiled } = go;
    const read = async (name: string) => ({ path: name, text: await readFile(path.join(folder, 'go', name), 'utf8') });
    const own = await Promise.all(go.support!.map(read));
    const shop = new ProgramBuilder(folder);
    const built = await shop.build(uncompiled, [{ path: 'solution.go', text: 'package main\n' }, ...own]);
    await shop.dispose();
    assert.equal(built.kind, 'built', JSON.stringify(built));
    assert.deepEqual(await shop.build(uncompiled, []), { kind: 'unable', message: 'The build was stopped.' });
  });
});
