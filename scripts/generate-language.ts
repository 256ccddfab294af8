/**
 * Generates from the grammar of the scenario language: the parser's data, the types of the syntax tree, the grammar for
 * syntax highlighting, and the reference of the language. Also updates the course's counts in README.md and
 * MARKETPLACE.md, the manual's lists of contents, defaults and commands, and the descriptions of the tools for assistants
 * in package.json, and hands the course's figures about AWS to the engine. The results are committed.
 */
import { readFile, writeFile } from 'node:fs/promises';
import { AWS_FACTS, awsFactsModule } from './lib/aws-facts.ts';
import { COMMANDS_PAGE, withCommands } from './lib/commands-page.ts';
import { inProject } from './lib/project.ts';
import { run } from './lib/run.ts';
import { buildTextMateGrammar } from './lib/text-mate.ts';

const langium = inProject('node_modules/langium-cli/bin/langium.js');
const language = inProject('src/simulation/scenario/language');

await writeFile(inProject(AWS_FACTS.module), awsFactsModule(await readFile(inProject(AWS_FACTS.source), 'utf8')));
process.exitCode = await run(process.execPath, [langium, 'generate', '--file', `${language}/langium-config.json`]);
if (process.exitCode === 0) {
  // Imported late, because the reference needs the newly generated grammar.
  const { referencePages } = await import('./lib/reference.ts');
  for (const [file, page] of referencePages()) await writeFile(inProject(file), page);
  const { DEFAULTS_PAGE, defaultsPage } = await import('./lib/assumed-numbers.ts');
  await writeFile(inProject(DEFAULTS_PAGE), defaultsPage());
  await writeFile(inProject(COMMANDS_PAGE), withCommands(await readFile(inProject(COMMANDS_PAGE), 'utf8')));
  const { PACK_MEMBERS_PAGE, packMembersPage } = await import('./lib/pack-members.ts');
  await writeFile(inProject(PACK_MEMBERS_PAGE), packMembersPage());
  const { withTools } = await import('./lib/tool-contributions.ts');
  await writeFile(inProject('package.json'), withTools(await readFile(inProject('package.json'), 'utf8')));
  const { loadCorePack } = await import('./lib/core-pack.ts');
  const pack = await loadCorePack();
  const { CONTENTS_PAGE, contentsPage } = await import('./lib/contents-page.ts');
  await writeFile(inProject(CONTENTS_PAGE), contentsPage(pack));
  const { countCourse, PAGES_WITH_COUNTS, withCounts } = await import('./lib/course-counts.ts');
  const counts = countCourse(pack);
  for (const page of PAGES_WITH_COUNTS)
    await writeFile(inProject(page), withCounts(await readFile(inProject(page), 'utf8'), counts));
  await writeFile(
    inProject('syntaxes/dsim.tmLanguage.json'),
    buildTextMateGrammar(await readFile(`${language}/dsim.tmLanguage.json`, 'utf8')),
  );
}
