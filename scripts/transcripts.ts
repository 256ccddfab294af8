/**
 * Plays transcripts and writes them anew, so that `git diff` shows what people will see differently:
 *
 *   node scripts/transcripts.ts [NAME…]
 *
 * A name is a text (`topics/raft`), a folder (`topics`), or the name of texts in any folder (`raft`).
 */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { inProject } from './lib/project.ts';
import { run, runQuietly } from './lib/run.ts';
import { PAGES, PICTURES, VISITS } from './test/panel-tests.ts';
import { runSuites } from './test/run-suites.ts';
import { filesSuite, testFiles } from './test/suites.ts';

const names = process.argv.slice(2).map((name) => name.replace(/^test\/transcripts\/|\.txt$|\/$/g, ''));

const IN_A_BROWSER: Readonly<Record<string, string>> = { pages: PAGES, panels: VISITS, pictures: PICTURES };

function playerOf(folder: string): string {
  return IN_A_BROWSER[folder] ?? `test/transcripts/${folder}.test.ts`;
}

/** Loading the other players would take longer than playing. */
function playersOf(name: string): readonly string[] {
  const own = playerOf(name.replace(/\/.*/, ''));
  if (existsSync(inProject(own))) return [own];
  const texts = testFiles(`test/transcripts/*/${name}.txt`);
  if (texts.length === 0) throw new Error(`There is no transcript "${name}". Name a new one with its folder.`);
  return texts.map((text) => playerOf(path.basename(path.dirname(text))));
}

const players = [...new Set((names.length === 0 ? ['*', 'pictures'] : names).flatMap(playersOf))];
if (players.includes(PAGES) || players.includes(VISITS))
  await runQuietly(process.execPath, [inProject('scripts/build.ts'), 'webviews']);
const grep = names.length === 0 ? undefined : `[ /](${names.join('|')})( has|/|$)`;
process.env['DSM_ACCEPT_TRANSCRIPTS'] = 'yes';
const { total } = await runSuites([filesSuite(players, { grep })]);
await run('git', ['--no-pager', 'diff', '--stat', '--', 'test/transcripts/*.txt']);
process.exit(total.failed === 0 ? 0 : 1);
