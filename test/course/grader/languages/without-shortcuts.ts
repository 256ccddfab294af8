/** Graders that do without some of the shortcuts, for tests that demand the same verdict from all of them. */
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { inProject } from '#scripts/lib/project.ts';
import { childScript, file, request, sourceGrader } from '../support.ts';
import { needs } from './needs.ts';

/** The edits to a copy of the drivers that turn a shortcut off. */
const EDITS = {
  'shared code': [
    ['python/dsim_driver/modules.py', 'self.may_share = True', 'self.may_share = False'],
    ['java/DsimModules.java', 'DsimTrial.passes(modules::isStateless) ? modules : null', 'null'],
  ],
  'the protocol’s shortcuts': [
    ['python/dsim_driver/__main__.py', '"shortcuts": True', '"shortcuts": False'],
    ['java/DsimDriver.java', 'shortcuts\\":true', 'shortcuts\\":false'],
    ['go/dsim_driver.go', '["shortcuts"] = true', '["shortcuts"] = false'],
  ],
  'the reply cache': [],
};

export const SHORTCUTS = Object.keys(EDITS);

function editedGrader(edits) {
  const folder = mkdtempSync(path.join(tmpdir(), 'dsim-test-'));
  const script = path.join(folder, path.basename(childScript));
  cpSync(childScript, script);
  cpSync(inProject('src/course/grader/languages'), path.join(folder, 'languages'), { recursive: true });
  for (const [name, before, after] of edits) {
    const driver = path.join(folder, 'languages', name);
    const text = readFileSync(driver, 'utf8');
    assert.ok(text.includes(before), `${name} no longer has ${before}, so this test can't turn its shortcut off.`);
    writeFileSync(driver, text.replace(before, after));
  }
  const grader = sourceGrader({ childScript: script, reuse: true });
  return {
    grade: (asked) => grader.grade(asked),
    dispose() {
      grader.dispose();
      rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    },
  };
}

/**
 * Sets up a suite, and returns a function that grades with all shortcuts and without some, and demands one verdict.
 * @param omissions each is a list of shortcuts to do without
 */
export function compareWithout(language, omissions) {
  const editsFor = (shortcuts) =>
    shortcuts.flatMap((shortcut) => EDITS[shortcut]).filter(([name]) => name.startsWith(`${language.id}/`));
  const asksEveryReply = (shortcuts) => shortcuts.includes('the reply cache');
  // Doing without a shortcut that this language lacks would only repeat the usual run.
  const variants = [[], ...omissions.filter((each) => editsFor(each).length > 0 || asksEveryReply(each))];
  let graders = [];
  before(needs(language));
  before(() => {
    // Variants with the usual driver share their grader, and so each program's build.
    const usual = sourceGrader({ reuse: true });
    graders = variants.map(editsFor).map((edits) => (edits.length > 0 ? editedGrader(edits) : usual));
  });
  after(() => new Set(graders).forEach((grader) => grader.dispose()));
  return async (gradeWith) => {
    const verdicts = [];
    for (const [index, shortcuts] of variants.entries()) {
      const grade = (asked) => graders[index].grade({ ...asked, asksEveryReply: asksEveryReply(shortcuts) });
      const { outcome, cases } = await gradeWith({ grade });
      assert.deepEqual(outcome, { kind: 'completed' });
      verdicts.push(
        cases.map(({ id, state, message, expected, actual }) => ({ id, state, message, expected, actual })),
      );
    }
    const [usual, ...others] = verdicts;
    others.forEach((other, index) =>
      assert.deepEqual(other, usual, `The verdict differs without ${variants[index + 1].join(', ')}.`),
    );
    return usual;
  };
}

/** What `count()` returns is right for the first case, and wrong for the second, which shows every value. */
const CASES = `
  restarts: (t) => {
    // The reply cache begins to answer after 300 repeated replies.
    for (let run = 0; run < 120; run++)
      t.seeds(1, (t) => {
        t.learner.call('count');
        const last = t.learner.call('count');
        t.advance(5);
        t.crash();
        t.expect.ok(t.learner.call('count') !== last, 'Nothing survives a crash.');
      });
  },
  survives: (t) => {
    const seen = [0, 1, 2].map(() => { const value = t.learner.call('count'); t.advance(5); t.crash(); return value; });
    t.expect.equal(seen, [1, 2, 3], 'The counter survives.');
  },`;

/** Declares a test for each holder of state. */
export function testHolders(compare, language, holders, write) {
  for (const [kind, [holder, count]] of Object.entries(holders))
    it(kind, async () => {
      const asked = request('', CASES, { language, sources: [file(language.entry, write(holder, count))] });
      const cases = await compare((grader) => grader.grade(asked));
      assert.deepEqual(
        cases.map(({ state }) => state),
        ['passed', 'failed'],
      );
    });
}
