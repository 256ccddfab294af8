// @tag second-half
/** No shortcut changes a verdict, wherever a solution keeps its state. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { languages } from '#course/grader/languages/language.ts';
import { packExercises } from '../course/grader/pack-exercises.ts';
import { file } from '../course/grader/support.ts';
import { HOLDERS, STARTUP_VALUES } from '../course/grader/languages/holders.ts';
import { compareWithout, SHORTCUTS, testHolders } from '../course/grader/languages/without-shortcuts.ts';

/** How many cases each program in `test/fixtures/lab/state` passes. Its name has its exercise and its language. */
const PASSED = {
  'idempotent-payments.go-logger': 11,
  'outbox-relay.java-boot-id': 9,
  'outbox-relay.python-boot-id': 9,
  'paxos-acceptor.python-default-argument': 8,
  'saga-orchestrator.go-transition-table': 9,
  'saga-orchestrator.python-boot-id-in-key': 4,
};

for (const language of languages)
  describe(`with and without each shortcut, ${language.title} gets the same verdict for`, function () {
    this.timeout(600_000);
    const compare = compareWithout(
      language,
      SHORTCUTS.map((shortcut) => [shortcut]),
    );

    for (const [, holders, write] of [...HOLDERS, ...STARTUP_VALUES].filter(([each]) => each === language))
      testHolders(compare, language, holders, write);

    for (const [name, passed] of Object.entries(PASSED).filter(([each]) => each.includes(`.${language.id}-`)))
      it(name, async () => {
        const folder = inProject(`test/fixtures/lab/state/${name}`);
        const sources = readdirSync(folder).map((path) => file(path, readFileSync(`${folder}/${path}`, 'utf8')));
        const exercise = packExercises.find(({ id }) => name.startsWith(`${id}.`));
        const cases = await compare((grader) => exercise.gradeIn(grader, language, sources));
        assert.equal(cases.filter(({ state }) => state === 'passed').length, passed);
      });
  });
