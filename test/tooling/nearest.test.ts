// @tag slow
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { mock } from 'node:test';
import { chooseSuites } from '#scripts/test/arguments.ts';
import { findDependencies } from '#scripts/test/dependencies.ts';
import { isInSecondHalf, opensBrowser, testFiles } from '#scripts/test/files.ts';
import { GUARDS } from '#scripts/test/guards.ts';
import { findNearestTests, fitIntoBudget, matchName } from '#scripts/test/nearest.ts';
import { savedTimes } from '#scripts/test/times.ts';
import { Workers } from '#scripts/test/workers.ts';

/** Each name in braces has to match, and not just one of them. */
function expandBraces(pattern) {
  const [, before, names, after] = /^(.*)\{([^{}]*)\}(.*)$/.exec(pattern) ?? [];
  return names ? names.split(',').flatMap((name) => expandBraces(before + name + after)) : [pattern];
}

describe('the list of guards', () => {
  const entries = Object.entries(GUARDS);

  it('names tests for every module and every folder of webviews', () => {
    const listed = testFiles(entries.flatMap(([key, names]) => (names.length > 0 ? key : [])));
    const modules = new Set(testFiles('{src/*/*,webviews/*}/*.{ts,tsx}').map(path.posix.dirname));
    assert.ok(modules.has('src/course/plan') && modules.has('webviews/home'));
    assert.deepEqual(
      [...modules].filter((folder) => !listed.includes(folder)),
      [],
      'Add these to scripts/test/guards.ts.',
    );
  });

  it('has no folder that has been moved or deleted', () =>
    assert.deepEqual(
      Object.keys(GUARDS)
        .flatMap(expandBraces)
        .filter((key) => testFiles(key).length === 0),
      [],
    ));

  it('has no name that matches nothing', () => {
    const names = new Set(Object.values(GUARDS).flat().flatMap(expandBraces));
    assert.deepEqual(
      [...names].filter((name) => matchName(name.replace(/\$\w+/, '*')).length === 0),
      [],
    );
  });

  it('names no test that never loads the folder', () => {
    // A test may read a whole folder around it, as the grader does with the sources of Go's driver.
    const loads = (test, folders) =>
      [...findDependencies(test)].some((file) => folders.some((f) => file.startsWith(f) || f.startsWith(`${file}/`)));
    const strangers = entries.flatMap(([key, names]) =>
      names
        .filter((name) => !/[*$]/.test(name))
        .flatMap(matchName)
        .map((file) => file.replace(/^(test\/transcripts\/[^/]+)\/.*/, '$1.test.ts'))
        .filter((test) => key.startsWith('src/') && !opensBrowser(test) && !loads(test, testFiles(key)))
        .map((test) => `${key}: ${test}`),
    );
    assert.deepEqual(strangers, []);
  });
});

describe('the tests nearest to a file', () => {
  // The paths are written in parts, or this test would count as one that reads these files.
  const chosenFor = (...parts) => findNearestTests(parts.join('/')).chosen.map(({ name }) => name.slice(5));
  const assertHas = (chosen, expected) =>
    assert.deepEqual(
      expected.filter((name) => !chosen.includes(name)),
      [],
    );

  for (const name of ['simulation/sessions/session', 'simulation/workers/worker-pool', 'course/plan/schedule'])
    it(`begin with the own test of ${name}, whatever its tag`, () => {
      const { jobs } = chooseSuites([`src/${name}.ts`]).suites.find((suite) => suite.name === 'nearest');
      assert.deepEqual(
        jobs.filter(({ isUrgent, isEarly }) => isUrgent && isEarly).map((job) => job.name),
        [`test/${name}.test.ts`],
      );
    });

  it("have a simulation's own tests, and its part of those that try every simulation", () => {
    const chosen = chosenFor('src', 'simulation/catalog/consensus/raft/model/elections.ts');
    assertHas(chosen, [
      'simulation/catalog/consensus/raft/model/safety.test.ts',
      'simulation/catalog/models/golden-runs.test.ts (raft)',
      'transcripts/simulations/raft.txt',
    ]);
    assert.ok(!chosen.some((name) => name.includes('saga')), chosen.join());
  });

  it('play the topics and simulators whose scenes run a simulation, whatever they are called', () =>
    assertHas(chosenFor('src', 'simulation/catalog/fundamentals/replicated-store/definition.ts'), [
      'transcripts/topics/quorums.txt',
      'transcripts/crashes/cap.txt',
    ]));

  it('play every simulation that shares a folder', () =>
    assertHas(chosenFor('src', 'simulation/catalog/consensus/atomic-commitment/answers.ts'), [
      'transcripts/simulations/two-phase-commit.txt',
      'transcripts/simulations/three-phase-commit.txt',
    ]));

  it("play a module's transcripts for its subfolders too, and none that only shares its name", () => {
    const [file] = testFiles('src/design/checks/challenges/*/*.ts');
    const chosen = chosenFor(file);
    assertHas(chosen, ['transcripts/harms.test.ts']);
    assert.ok(!chosen.includes('transcripts/topics/challenges.txt'));
  });

  it("play only an exercise's own mutants", () =>
    assert.deepEqual(
      chosenFor('exercises', 'core/topics/raft/exercises/raft-log/exercise.json').filter((name) =>
        name.includes('first-failures'),
      ),
      ['transcripts/first-failures/raft-log.txt'],
    ));

  it("are a driver's own, and not those of another language", () => {
    const chosen = chosenFor('src', 'course/grader/languages/go/gopath/src/dsim/sync/mutex.go');
    assertHas(chosen, ['course/grader/languages/go-twins.test.ts', 'course/grader/languages/go-variables.test.ts']);
    assert.deepEqual(
      chosen.filter((name) => /python|java/.test(name)),
      [],
    );
  });

  it('have no test of the second half whose time is unknown', () => {
    const { chosen } = findNearestTests(['src', 'course/plan/schedule.ts'].join('/'));
    assert.deepEqual(
      chosen.filter(({ file }) => isInSecondHalf(file) && !(file in savedTimes())),
      [],
    );
  });

  it('are those that import it, outside of all modules', () =>
    assert.equal(chosenFor('scripts', 'test/schedule.ts')[0], 'tooling/schedule.test.ts'));
});

describe('the time for the nearest tests', () => {
  const guard = (name, seconds, titles) => ({ name: name + (titles ?? ''), file: name, seconds, titles });
  const fit = (...guards) => Object.values(fitIntoBudget(guards, 10)).map((list) => list.map(({ name }) => name));

  it('goes to the tests in their order, past one that is too long', () =>
    assert.deepEqual(fit(guard('a', 6), guard('b', 5), guard('c', 4), guard('d', 1)), [
      ['a', 'c'],
      ['b', 'd'],
    ]));

  it('always suffices for the first', () => assert.deepEqual(fit(guard('a', 60), guard('b', 1)), [['a'], ['b']]));

  it('is spent once on each test, so a file is taken either whole or in parts', () => {
    assert.deepEqual(fit(guard('a', 6), guard('a', 6), guard('a', 1, '1')), [['a'], []]);
    assert.deepEqual(fit(guard('a', 1, '1'), guard('a', 1, '2'), guard('a', 6)), [['a1', 'a2'], []]);
  });
});

describe('the watchdog for endless loops', () => {
  let folder;
  beforeEach(() => void (folder = mkdtempSync(path.join(tmpdir(), 'endless-'))));
  afterEach(() => rmSync(folder, { recursive: true }));

  /** Runs tests that may block for 2 s of processor time. Their `work` blocks for half a second. */
  function run(tests, limits = { timeout: 0, cpuSeconds: 2 }) {
    const file = path.join(folder, 'watched.test.mjs');
    writeFileSync(
      file,
      `import { writeFileSync } from 'node:fs';
      import { setTimeout as sleep } from 'node:timers/promises';
      const used = () => process.cpuUsage().user + process.cpuUsage().system;
      const work = () => { const start = used(); while (used() - start < 5e5); };
      ${tests}`,
    );
    return new Workers({}).run({ files: [file], ...limits, isVerbose: false });
  }

  it('ends a test that has used up its processor time, whereas the tests before it may add up to more', async () => {
    const mark = path.join(folder, 'reached');
    const said = mock.method(console, 'error', () => {});
    try {
      const report = await run(`for (const title of 'abcde') it(title, work);
        it('loops', () => { writeFileSync(${JSON.stringify(mark)}, ''); for (;;); });`);
      assert.equal(report, undefined);
      assert.ok(existsSync(mark), 'It was ended before the loop.');
    } finally {
      said.mock.restore();
    }
  });

  it('ends an endless loop at the time limit, if there is no other', async () => {
    const said = mock.method(console, 'error', () => {});
    const report = await run(`it('loops', () => { for (;;); }).timeout(500);`, { timeout: 60_000 }).finally(() =>
      said.mock.restore(),
    );
    assert.equal(report, undefined);
    assert.match(said.mock.calls[0].arguments[0], /Look for an endless loop/);
  });

  it('spares a slow test that returns to the event loop', async () => {
    const report = await run(`it('is slow', async () => { for (const _ of 'abcdef') { work(); await sleep(1); } });`);
    assert.equal(report?.passed, 1);
  });

  it('spares a test that sets the date back', async () => {
    const report = await run(`describe('in 1970', () => {
      const { now } = Date;
      before(() => void (Date.now = () => 0));
      after(() => void (Date.now = now));
      it('works', work);
    });`);
    assert.equal(report?.passed, 1);
  });
});
