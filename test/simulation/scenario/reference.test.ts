// @tag slow
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { referencePages } from '#scripts/lib/reference.ts';
import { simulations } from '#simulation/catalog/registry.ts';
import { compile, compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { DISTRIBUTIONS } from '#simulation/scenario/compile/quality.ts';
import { dsim, keywords } from '#simulation/scenario/language/services.ts';
import { writeSystemReference } from '#simulation/scenario/reference.ts';
import { readGuideFiles } from '../../authoring/check/guide.ts';
import { indented } from '../../transcripts/kit/disk.ts';
import { inTerminal } from '../../transcripts/kit/terminal.ts';
import { runAndListFailures } from './playing.ts';

const page = ['testing/dsim', 'reference/dsim-language', 'teaching/lessons', 'teaching/simulators']
  .map((name) => readFileSync(inProject(`docs/${name}.md`), 'utf8'))
  .join('\n');
const examples = [...page.matchAll(/^```dsim\n(.*?)^```$/gms)].map(([, text]) => text!);
const pages = referencePages();

describe('the guide to scenarios', () => {
  const files = readGuideFiles('testing/dsim.md');
  const sessions = [...page.matchAll(/^```console\n\$ dsim (.*?)\n(?:…\n)?(.*?)^```$/gms)];

  it('shows a command for each of its files', () =>
    assert.deepEqual(
      sessions.map(([, command]) => command),
      Object.keys(files).flatMap((name) => (name.endsWith('.dsim') ? `run ${name}` : [])),
    ));

  for (const [, command, shown] of sessions)
    it(`shows what dsim ${command} prints`, async () => {
      const lines = inTerminal((terminal) => (terminal.disk.write(files), terminal.runs(command)));
      const printed = (await Array.fromAsync(lines)).join('\n');
      assert.ok(printed.includes(indented(shown)) && printed.endsWith('exit code 0'), printed);
    });
});

describe('the reference of the scenario language', () => {
  for (const text of examples) {
    it(`has an example that runs as claimed: ${/"(.*?)"/.exec(text)?.[1]}`, () =>
      assert.deepEqual(runAndListFailures(compileOrThrow(text)), []));
  }

  it('has an up-to-date list of all words (else: npm run generate)', () => {
    for (const [file, text] of pages) assert.equal(readFileSync(inProject(file), 'utf8'), text, file);
  });

  it('leaves the events, messages and timers of each system to the command that its page names', async () => {
    for (const type of simulations.keys()) {
      const text = pages.get(`docs/reference/simulations/${type}.md`)!;
      const [, command = ''] = /`dsim (reference .*?)`/.exec(text) ?? [];
      const printed = (await Array.fromAsync(inTerminal((terminal) => terminal.runs(command)))).join('\n');
      for (const list of ['Events', 'Messages', 'Timers']) {
        assert.ok(printed.includes(`# ${list} of ${type}\n`), `"dsim ${command}" lacks its ${list}`);
        assert.ok(!text.includes(`## ${list}`), `The page of ${type} repeats its ${list}`);
      }
    }
  });

  it('lists only choices that a scenario can spell that way', () => {
    const rows = [...[...pages.values()].join('').matchAll(/^\| `([\w-]+)` \| ([^|]+); default ([^|]+) \|/gm)];
    const settings = rows.flatMap(([, name, values, first]) =>
      [...values!.split(', '), first].map((value) => `${name} ${value}`),
    );
    assert.ok(settings.includes("code '3-copies'"));
    const parsed = (setting: string) => dsim.parser.LangiumParser.parse(`scenario "A" system s { ${setting} }`);
    assert.deepEqual(
      settings.filter((setting) => parsed(setting).parserErrors.length + parsed(setting).lexerErrors.length > 0),
      [],
    );
  });

  for (const type of simulations.keys()) {
    const section = writeSystemReference(type).join('\n\n');
    const [, parameters = ''] = section.split('### ');
    const settings = [...parameters.matchAll(/^\| `([\w-]+)` \| ([^|]+); default ([^|]+) \|/gm)].flatMap(
      ([, name, values, first]) => [...values!.split(/, | to /), first].map((value) => `${name} ${value}`),
    );
    const commands = section.match(/(?<=\| `)\S+ does ".*"(?=` \|$)/gm) ?? [];

    it(`lists only values and commands that ${type} runs with`, () => {
      const texts = [
        ...new Set(settings.map((setting) => `{ ${setting} } until 1ms`)),
        ...commands.map((command) => `until 2ms at 1ms { ${command} }`),
      ];
      assert.ok(settings.length > 0);
      const problems = texts.flatMap((text) => {
        const { scene, problems: found } = compile(`scenario "A" system ${type} ${text}`);
        return (scene ? runAndListFailures(scene) : found.map(({ message }) => message)).map(
          (why) => `${text}: ${why}`,
        );
      });
      // A repair is understood, but needs an outage first.
      assert.deepEqual(
        problems.filter((problem) => !problem.includes('There is nothing to restore')),
        [],
      );
    });
  }

  it('has an example of every word of the language', () => {
    const used = new Set(examples.flatMap((text) => dsim.parser.Lexer.tokenize(text).tokens.map(({ image }) => image)));
    assert.deepEqual(
      [...keywords].filter((word) => !used.has(word)),
      [],
    );
    for (const kind of Object.keys(DISTRIBUTIONS)) assert.ok(page.includes(`${kind}(`), kind);
  });
});
