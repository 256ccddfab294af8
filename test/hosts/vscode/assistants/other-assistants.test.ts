import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { OTHER_ASSISTANTS } from '../../../../src/hosts/vscode/assistants/other-assistants.ts';
import { onUnix } from '../../../harness/systems.ts';

const env = { ELECTRON_RUN_AS_NODE: '1' };
const WINDOWS = { command: String.raw`C:\VS Code\Code.exe`, args: [String.raw`C:\Users\Zoë\dsim.mjs`, 'mcp'], env };
const configure = (name: string, server: object, platform = 'win32') =>
  OTHER_ASSISTANTS.find((each) => each.name === name).configure(server, platform);

describe("another assistant's configuration", () => {
  it('is a command for Claude Code', () => {
    assert.equal(
      configure('Claude Code', WINDOWS),
      String.raw`claude mcp add dsim --scope user --env ELECTRON_RUN_AS_NODE=1 "--" "C:\VS Code\Code.exe" "C:\Users\Zoë\dsim.mjs" "mcp"`,
    );
  });

  onUnix.it('keeps every character of a path through a shell', () => {
    const path = "/Users/o'neil/Application Support/$HOME `id`/dsim.mjs";
    const command = configure('Claude Code', { command: 'node', args: [path] }, 'darwin');
    const words = execFileSync('sh', ['-c', command.replace('claude', String.raw`printf '%s\n'`)], {
      encoding: 'utf8',
    });
    assert.deepEqual(words.trimEnd().split('\n').slice(-3), ['--', 'node', path]);
  });

  it('is TOML for Codex', () => {
    assert.deepEqual(configure('Codex', WINDOWS).split('\n'), [
      '[mcp_servers.dsim]',
      String.raw`command = "C:\\VS Code\\Code.exe"`,
      String.raw`args = ["C:\\Users\\Zoë\\dsim.mjs","mcp"]`,
      'env.ELECTRON_RUN_AS_NODE = "1"',
      '',
    ]);
  });

  it('is JSON for Cursor', () => {
    assert.deepEqual(JSON.parse(configure('Cursor', WINDOWS)), { mcpServers: { dsim: WINDOWS } });
  });
});
