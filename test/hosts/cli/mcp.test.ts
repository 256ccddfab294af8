// @tag second-half
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { inProject } from '#scripts/lib/project.ts';
import { EXAMPLE_FLOW } from '#hosts/assistant-tools/check-flow.ts';
import { tools } from '#hosts/assistant-tools/tools.ts';
import { writeText } from '#simulation/scenario/quantities.ts';

const COMMAND = [inProject('scripts/dsim.ts'), 'mcp'];
const PACK = inProject('samples/pack');
const WORK = 'scenario "Work" system lease until 300ms at 100ms { c1 does "work" }';

describe('dsim mcp', () => {
  const client = new Client({ name: 'test', version: '1' });

  before(() =>
    client.connect(
      new StdioClientTransport({ command: process.execPath, args: [...COMMAND, '--editor', 'vscode-insiders', PACK] }),
    ),
  );
  after(() => client.close());

  /** The text, and whether it says that the input is wrong. */
  async function call(name: string, input: Record<string, unknown>): Promise<readonly [boolean | undefined, string]> {
    const { content, isError } = await client.callTool({ name, arguments: input });
    const [part] = content as readonly { readonly text: string }[];
    return [isError, part?.text ?? ''];
  }

  it('lists every tool as its code describes it, and none as read-only that may run the code of a pack', async () => {
    const listed = await client.listTools();
    assert.deepEqual(
      listed.tools.map(({ name, description, inputSchema }) => ({ name, description, inputSchema })),
      tools.map(({ name, description, inputSchema }) => ({ name, description, inputSchema })),
    );
    const acting = listed.tools.filter(({ annotations }) => annotations?.readOnlyHint !== true).map(({ name }) => name);
    assert.deepEqual(acting, ['dsim_run_scenario', 'dsim_find_failing_run', 'dsim_run_scene', 'dsim_mark_answer']);
  });

  it('runs a scenario, with a link for the editor', async () => {
    const [isError, text] = await call('dsim_run_scenario', { scenario: WORK });
    assert.equal(isError, false);
    assert.match(text, /^"Work" \(lease\) ran once with seed 1, for 300 ms of simulated time\.\n/);
    assert.match(
      text,
      / vscode-insiders:\/\/distributed-systems-mastery\.distributed-systems-mastery\/run\?v=2&data=\S+$/,
    );
  });

  it('runs the simulations of a pack that it is given', async () => {
    const [, words] = await call('dsim_describe_simulation', { simulation: 'my-simulation' });
    assert.match(words, /^## My simulation \(.*\| `fanout` \|/s);
    const scenario = 'scenario "Rumor" system my-simulation { nodes 3 } until 2s finally: every node is informed';
    const [isError, text] = await call('dsim_run_scenario', { scenario });
    assert.equal(isError, false, text);
    assert.match(text, /^"Rumor" \(my-pack\/my-simulation\) ran once with seed 1, for 2 s of simulated time\.\n/);
  });

  it('starts no program that the assistant names', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'mcp-'));
    const command = writeText(`touch '${path.join(folder, 'started')}'`);
    const scenario = `scenario "Try" system maelstrom ${command} until 1s`;
    for (const name of ['dsim_run_scenario', 'dsim_find_failing_run']) {
      const [isError, text] = await call(name, { scenario });
      assert.equal(isError, true);
      assert.match(text, /^This scenario names a program, and only a person may start one\./);
    }
    assert.deepEqual(readdirSync(folder), []);
    rmSync(folder, { recursive: true });
  });

  it('gives a verdict as a structured result that fits its schema', async () => {
    // The client validates the results of the tools that it has listed.
    const { tools: listed } = await client.listTools();
    assert.ok(listed.find(({ name }) => name === 'dsim_check_flow').outputSchema);
    const { content, structuredContent } = await client.callTool({
      name: 'dsim_check_flow',
      arguments: { flow: EXAMPLE_FLOW },
    });
    assert.deepEqual(structuredContent, { verdict: 'unsafe', report: content[0].text });
  });

  it('offers prompts, and refuses one without its argument', async () => {
    const { prompts } = await client.listPrompts();
    for (const { name, arguments: parameters } of prompts) {
      const { messages } = await client.getPrompt({ name, arguments: { [parameters[0].name]: 'quorums' } });
      const { text } = messages[0].content;
      assert.match(text, /\n\nquorums$/);
      for (const tool of text.match(/dsim_\w+/g))
        assert.ok(
          tools.some((each) => each.name === tool),
          tool,
        );
    }
    await assert.rejects(client.getPrompt({ name: 'quiz' }), { code: -32602, message: /needs the argument "subject"/ });
  });

  it('reports rising progress during a long call', async () => {
    const stopping = new AbortController();
    const seen = [];
    const onprogress = ({ progress }) => seen.push(progress) === 2 && stopping.abort('Enough.');
    const search = { name: 'dsim_search_states', arguments: { simulation: 'raft', bounds: { servers: 5 } } };
    await assert.rejects(client.callTool(search, { onprogress, signal: stopping.signal }), /Enough/);
    assert.deepEqual(seen.slice(0, 2), [1, 2]);
  });

  it('reports invalid input, and continues', async () => {
    assert.deepEqual(await call('dsim_run_scenario', {}), [
      true,
      'scenario: Invalid key: Expected "scenario" but received undefined',
    ]);
    await assert.rejects(client.callTool({ name: 'run' }), /There is no tool "run"; there are dsim_run_scenario, /);
  });

  it('refuses an oversized message, and continues', async () => {
    await assert.rejects(call('dsim_judge_history', { history: 'x'.repeat(11_000_000) }), {
      code: -32600,
      message: /The message is larger than 10 MB, so it wasn't read\./,
    });
    assert.equal((await call('dsim_run_scenario', { scenario: WORK }))[0], false);
  });

  it('serves a client of revision 2026-07-28, which has no handshake', async () => {
    const modern = new Client({ name: 'test', version: '1' }, { versionNegotiation: { mode: { pin: '2026-07-28' } } });
    await modern.connect(new StdioClientTransport({ command: process.execPath, args: COMMAND }));
    try {
      assert.match(modern.getInstructions(), /^Checkers and deterministic simulations/);
      assert.equal((await modern.listTools()).tools.length, tools.length);
      const { structuredContent } = await modern.callTool({
        name: 'dsim_check_flow',
        arguments: { flow: EXAMPLE_FLOW },
      });
      assert.equal(structuredContent.verdict, 'unsafe');
    } finally {
      await modern.close();
    }
  });

  it('searches the built-in course', async () => {
    const [, text] = await call('dsim_search_course', { query: 'fencing token' });
    const [first, second, third] = text.match(/^\w+ ".*" \(topic: .*\)$/gm);
    assert.equal(first, 'Lesson "Fencing tokens" (topic: Locks, leases and fencing)');
    assert.match(second, /^Question "Distributed locks and fencing tokens"/);
    assert.equal(third, 'Term "fencing token" (topic: Locks, leases and fencing)');
  });

  it('stops a run that the assistant cancels', async () => {
    const stopping = new AbortController();
    const scenario = 'scenario "Long" system raft seeds 1..400 until 5min finally: some server is leader';
    const running = client.callTool(
      { name: 'dsim_run_scenario', arguments: { scenario } },
      {
        signal: stopping.signal,
      },
    );
    stopping.abort('Enough.');
    await assert.rejects(running, /Enough/);
    assert.equal((await call('dsim_run_scenario', { scenario: WORK }))[0], false);
  });

  it('ends when the assistant hangs up', async () => {
    const child = spawn(process.execPath, COMMAND, { stdio: ['pipe', 'ignore', 'inherit'] });
    child.stdin.end();
    const code = await new Promise((resolve) => child.once('close', resolve));
    assert.equal(code, 0);
  });
});
