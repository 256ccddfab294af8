/** The wait for each command of the built `dsim`, from its start to its exit. `--only design,flow` chooses commands. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { OVERVIEW } from '#hosts/cli/dsim.ts';
import { copyStage, freePorts, serve } from '../hosts/cli/served.ts';
import { Disk } from '../transcripts/kit/disk.ts';
import { range } from './lib/drawings.ts';
import { both, INPUTS } from './lib/inputs.ts';
import { build } from './lib/rows.ts';
import { DSIM, tableOf, waitFor } from './lib/waits.ts';

const TOPICS = 'exercises/core/topics';
const COPIES = {
  'small-class/student': `${TOPICS}/crdts/exercises/add-wins-set/solution`,
  election: `${TOPICS}/raft/exercises/raft-election/solution`,
  'java-class/student': `${TOPICS}/circuit-breaker/exercises/circuit-breaker/languages/java/solution`,
  'go-class/student': `${TOPICS}/idempotency/exercises/idempotent-payments/languages/go/solution`,
  'solution.mmd': `${TOPICS}/design-scenarios/designs/news-feed/diagram.mmd`,
  maelstrom: 'test/fixtures/maelstrom',
  ...Object.fromEntries(
    range(5).map((each) => [`large-class/student-${each}`, `${TOPICS}/crdts/exercises/add-wins-set/solution`]),
  ),
};

/** Of a list of commands, only the last is timed. `check-pack`, `pack` and `site` use the packs of `new-pack`. */
const COMMANDS = {
  '`--version`': { none: '--version' },
  '`run`': both('dsim', (file) => `run ${file}`),
  '`merge`': {
    '2 shards': [...[1, 2].map((n) => `run small.dsim --shard ${n}/2 --json ${n}.json`), 'merge 1.json 2.json'],
  },
  '`design --quick`': both('mmd', (file) => `design ${file} --quick --full`),
  '`design`': both('mmd', (file) => `design ${file} --full`),
  '`design --question`': {
    '5 boxes': 'design small.mmd --question url-shortener',
    'a whole solution': 'design solution.mmd --question news-feed',
  },
  '`flow`': both('sql', (file) => `flow ${file}`),
  '`page`': both('mmd', (file) => `page ${file}`),
  '`check-history`': both('jsonl', (file) => `check-history ${file}`),
  '`grade`': { '1 student': 'grade add-wins-set small-class', '5 students': 'grade add-wins-set large-class' },
  '`grade --bonus`': {
    'the circuit breaker in Java': 'grade circuit-breaker java-class --bonus',
    'the payments in Go': 'grade idempotent-payments go-class --bonus',
  },
  '`repeat`': {
    'a set': 'repeat add-wins-set small-class/student whatever-happens',
    Raft: 'repeat raft-election election one-leader-per-term',
  },
  '`new-pack`': { plain: 'new-pack Small', 'with simulators': 'new-pack Large --play --simulation' },
  '`check-pack`': { plain: 'check-pack small', 'with simulators': 'check-pack large' },
  '`pack`': { plain: 'pack small --vsix small.vsix', 'with simulators': 'pack large --vsix large.vsix' },
  '`site`': { 'a new pack': 'site large --out small-site', 'the course': 'site --out large-site' },
  '`reference`': { 'the list': 'reference' },
  '`maelstrom`': {
    '1 node for 1 s': 'maelstrom -w unique-ids --nodes 1 --time 1 -- node maelstrom/unique-ids.mjs',
    '5 nodes for 1 s': 'maelstrom -w unique-ids --time 1 --rate 1000 -- node maelstrom/unique-ids.mjs',
  },
  '`serve`': { 'until the first answer': 'serve' },
};

const BAD_INPUT = 2;

export default async function* bench(_, only) {
  // entry-tools.bench.ts times the MCP server.
  for (const name of OVERVIEW.match(/(?<=^ {2})(?!mcp)[a-z-]+/gm)) assert.ok(`\`${name}\`` in COMMANDS, name);
  build('host', 'lab', 'webviews', 'schemas');
  const disk = new Disk();
  try {
    disk.write(INPUTS);
    for (const [copy, source] of Object.entries(COPIES)) cpSync(inProject(source), disk.at(copy), { recursive: true });
    const measure = (lines) => (lines === 'serve' ? timeServing(disk) : timeLast([lines].flat(), disk));
    yield* tableOf('`dsim`', COMMANDS, measure, only);
  } finally {
    disk.remove();
  }
}

function timeLast(lines, disk) {
  for (const line of lines.slice(0, -1)) run(line, disk);
  return waitFor(() => run(lines.at(-1), disk));
}

function run(line, disk) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [DSIM, ...line.split(' ')], { cwd: disk.folder });
  assert.notEqual(status ?? BAD_INPUT, BAD_INPUT, `dsim ${line}\n${String(stdout)}${String(stderr)}`);
}

async function timeServing(disk) {
  copyStage(disk, 'kv-service/solution');
  const store = serve(DSIM, disk, await freePorts());
  try {
    const { elapsed } = await waitFor(async () =>
      assert.equal(await store.ask(0, 'POST', '/kv/cart?client=me&seq=1', 'milk'), 'milk\n'),
    );
    return { elapsed };
  } finally {
    await store.stop();
  }
}
