/**
 * The wait for each tool for assistants, in one session of `dsim mcp`. The first tool that needs the course also loads
 * it. `--only design,flow` chooses tools.
 */
import assert from 'node:assert/strict';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { CAREFUL, HOLD, UNGUARDED } from '../hosts/assistant-tools/whole-mock.ts';
import { both, INPUTS, leaderCrashes } from './lib/inputs.ts';
import { build } from './lib/rows.ts';
import { DSIM, tableOf, waitFor } from './lib/waits.ts';

const whatIf = (crashes) => ({ scene: 'raft/one-write', steps: leaderCrashes(crashes).join('\n') });

const VERDICT = { hire: true, defended: true, summary: 'You found the race.', topics: ['isolation'] };

/** The inputs of each tool. Those of a mock get its id, and `read_more` gets the id of the brief's text. */
const TOOLS = {
  start_mock: { 'ticket booking': { question: 'ticket-booking' } },
  read_more: { 'the brief': { part: 2 } },
  run_mock_test: { 'a race': { ...HOLD, design: CAREFUL }, 'a load': { test: 'on-sale', design: UNGUARDED } },
  end_mock: { 'two runs': VERDICT },
  assess_design: both('mmd', (file) => ({ design: INPUTS[file] })),
  check_flow: both('sql', (file) => ({ flow: INPUTS[file] })),
  search_course: { 'the first search': { query: 'hinted handoff' }, 'the next': { query: 'write skew' } },
  ask_question: { 'any subject': {}, 'one subject': { subject: 'idempotency' } },
  mark_answer: { 'a number': { question: 'quorums/smallest-read-quorum', answer: '4' } },
  describe_simulation: { 'the list': {}, Raft: { simulation: 'raft' } },
  run_scene: { 'by its id': { scene: 'raft/figure-8' }, 'by keywords': { scene: 'retry storm' } },
  'run_scene with steps': { '1 crash': whatIf(1), '10 crashes': whatIf(10) },
  run_scenario: { '3 servers': { scenario: INPUTS['small.dsim'] }, '7 servers': { scenario: INPUTS['large.dsim'] } },
  find_failing_run: {
    '10 seeds': { scenario: INPUTS['small.dsim'], seeds: 10 },
    '300 seeds': { scenario: INPUTS['large.dsim'], seeds: 300 },
  },
  search_states: {
    'two-phase commit': { simulation: 'two-phase-commit' },
    'a flawed Raft': { simulation: 'raft', parameters: { flaw: 'votes-for-whoever-asks' } },
  },
  judge_history: {
    '100 operations': { history: INPUTS['small.jsonl'] },
    '1,000 operations': { history: INPUTS['large.jsonl'].split('\n', 1000).join('\n') },
  },
};

export default async function* bench(_, only) {
  build('host');
  const client = new Client({ name: 'benchmark', version: '1' });
  const transport = new StdioClientTransport({ command: process.execPath, args: [DSIM, 'mcp'] });
  let mock;
  let text;
  const start = async () => ({ elapsed: (await waitFor(() => client.connect(transport))).elapsed });
  const call = (name, input) => () =>
    waitFor(async () => {
      const { isError, content } = await client.callTool({
        name: `dsim_${name.split(' ')[0]}`,
        arguments: { mock, text, ...input },
      });
      assert.ok(!isError, `${name}: ${content[0].text}`);
      text ??= /"text":"(.+?)"/u.exec(content[0].text)?.[1];
      mock ??= /id is "(.+?)"/u.exec(content[0].text)?.[1];
    }, transport.pid);
  const calls = Object.entries(TOOLS).map(([name, inputs]) => [
    name.replace(/\w+/, '`$&`'),
    Object.fromEntries(Object.entries(inputs).map(([size, input]) => [size, call(name, input)])),
  ]);
  try {
    const entries = { 'starting the server': { none: start }, ...Object.fromEntries(calls) };
    yield* tableOf('tool', entries, (measure) => measure(), only && ['server', ...only]);
    for (const { name } of (await client.listTools()).tools) assert.ok(name.replace('dsim_', '') in TOOLS, name);
  } finally {
    await client.close();
  }
}
