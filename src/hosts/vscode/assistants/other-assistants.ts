/** Where other assistants read a skill, and the form in which each takes an MCP server. */

/** The command that starts `dsim mcp`. */
export interface ServerCommand {
  readonly command: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

/** Paths are below the user's home folder. */
export interface OtherAssistant {
  readonly name: string;
  readonly skills: string;
  /** The file of its servers. Without one, `configure` gives a command for a terminal. */
  readonly file?: string;
  configure(server: ServerCommand, platform: string): string;
}

export const SKILL = 'system-design-interview';

export const asMcpJson = (dsim: ServerCommand): string => JSON.stringify({ mcpServers: { dsim } }, null, 2);

export const OTHER_ASSISTANTS: readonly OtherAssistant[] = [
  // Claude Code keeps its servers in a file that it rewrites all the time, so only its own command may change that.
  { name: 'Claude Code', skills: '.claude/skills', configure: asClaudeCommand },
  { name: 'Codex', skills: '.agents/skills', file: '.codex/config.toml', configure: asToml },
  { name: 'Cursor', skills: '.cursor/skills', file: '.cursor/mcp.json', configure: asMcpJson },
];

/** PowerShell would take a bare `--` for itself. */
function asClaudeCommand({ command, args, env = {} }: ServerCommand, platform: string): string {
  const quote = (word: string): string => (platform === 'win32' ? `"${word}"` : `'${word.replaceAll("'", "'\\''")}'`);
  const variables = Object.entries(env).map(([name, value]) => `--env ${name}=${value}`);
  return ['claude mcp add dsim --scope user', ...variables, ...['--', command, ...args].map(quote)].join(' ');
}

/** TOML writes strings, and arrays of them, as JSON does. */
function asToml({ command, args, env = {} }: ServerCommand): string {
  return [
    '[mcp_servers.dsim]',
    `command = ${JSON.stringify(command)}`,
    `args = ${JSON.stringify(args)}`,
    ...Object.entries(env).map(([name, value]) => `env.${name} = ${JSON.stringify(value)}`),
    '',
  ].join('\n');
}
