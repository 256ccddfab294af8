// @tag second-half
/** What the docs promise to instructors, tried with a pack and submissions that once broke each promise. */
import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { inProject } from '#scripts/lib/project.ts';
import { languages, python } from '#course/grader/languages/language.ts';
import { needs } from '../../course/grader/languages/needs.ts';
import { expectText, linesOf } from '#harness/expected.ts';
import { inTerminal, type Terminal } from '../../transcripts/kit/terminal.ts';

const EXERCISE = 'pack/topics/fencing/exercises/fenced-store';
/** Only the case "survives" has this text. That case is visible after the grades are published. */
const HIDDEN_INPUT = '987654';
const QUIETLY = { isShown: () => false };

/** @returns what the terminal shows */
async function played(play: (terminal: Terminal) => AsyncIterable<string>): Promise<string> {
  const lines = inTerminal((terminal) => {
    cpSync(inProject('test/fixtures/fencing'), terminal.disk.folder, { recursive: true });
    return play(terminal);
  });
  return (await linesOf(lines)).join('\n');
}

const expectPlayed = async (name: string, play: (terminal: Terminal) => AsyncIterable<string>) =>
  expectText(new URL(`./instructors/${name}.txt`, import.meta.url), await played(play));

describe('an instructor', function () {
  this.timeout(600_000);

  it('ships no input of a hidden case', async () => {
    const shipped = await played(async function* (terminal) {
      await linesOf(terminal.runs('pack pack --vsix pack.vsix'));
      for (const bytes of Object.values(unzipSync(readFileSync('pack.vsix')))) yield Buffer.from(bytes).toString();
    });
    assert.match(shipped, /export const VISIBLE = 1;/);
    assert.ok(!shipped.includes(HIDDEN_INPUT));
  });

  it('shows a case on feedback pages only after its release', () =>
    expectPlayed('release', async function* (terminal) {
      terminal.disk.write({ 'class/Ana/store.ts': terminal.disk.read(`${EXERCISE}/mutants/forgets-token/store.ts`) });
      for (const release of ['', ' --release after_due_date', ' --release after_published', ' --release hidden'])
        yield* terminal.runs(`grade ${EXERCISE} class --feedback pages${release}`, {
          isShown: (file) => file.endsWith('.md'),
        });
    }));

  it('gives a slow case its whole limit after another one hangs', async () => {
    const report = await played(async function* (terminal) {
      await linesOf(terminal.runs(`grade ${EXERCISE} slow --json grades.json`));
      yield terminal.disk.read('grades.json');
    });
    const [afterHang, alone] = JSON.parse(report).submissions.map(({ cases }) => cases.map(({ state }) => state));
    assert.deepEqual(afterHang, ['errored', ...alone.slice(1)]);
  });

  it('repeats a case with the unchanged starter', () =>
    expectPlayed('starter', (terminal) => terminal.runs(`repeat ${EXERCISE} ${EXERCISE}/starter accepts`)));

  describe('with Python', () => {
    before(needs(python));

    it('learns what is wrong with its mutants', () =>
      expectPlayed('mutants', (terminal) => terminal.runs('check-pack pack')));

    it('sees copies through their comments', () =>
      expectPlayed('copies', (terminal) => terminal.runs(`grade ${EXERCISE} copies`)));
  });

  for (const language of languages)
    describe(`with ${language.title}`, () => {
      before(needs(language));

      it('gets a new pack that works, with controls, a puzzle and a flow question', async () => {
        const shown = await played(async function* (terminal) {
          yield* terminal.runs(`new-pack Queues --play --language ${language.id}`, QUIETLY);
          yield terminal.disk.read('queues/pack.json');
          yield* terminal.runs('check-pack queues');
        });
        assert.ok(shown.includes(`languages/${language.id}/mutants/never-syncs/${language.entry}`), shown);
        assert.match(shown, /"topics": \["queues", "lost-writes"\]/);
        assert.match(shown, /queues: no problems found\./, shown);
      });
    });
});
