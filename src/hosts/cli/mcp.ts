/** `dsim mcp`: offers the tools for assistants (src/hosts/assistant-tools) over the Model Context Protocol. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { writeWhole } from '#shared/os/write-whole.ts';
import { UserError } from '#shared/util/user-error.ts';
import type { ToolContext, MockFolder } from '../assistant-tools/tool.ts';
import { startSearch } from '../search/search-thread.ts';
import { MOCK_FOLDER } from '#course/interview/talk/mock-folder.ts';
import { besideFile } from '#course/pack/files/files-beside.ts';
import { nodeFiles } from '#course/pack/files/node-files.ts';
import { loadBuiltIn } from '#course/pack/loading/pack-index.ts';
import { loadSearchEntries } from '#course/pack/search/entries.ts';
import { SearchIndex } from '#course/pack/search/search.ts';
import { watchLoading } from '#course/pack/loading/slow-loading.ts';
import { compile } from '#simulation/scenario/compile/compile.ts';
import type { Pack } from '#course/pack/model.ts';
import { parseArguments } from './arguments.ts';
import { serveMcp } from './mcp-server.ts';
import { registerPacksOf } from './packs.ts';
import type { CommandContext } from './command-context.ts';
import { complainOfSlow } from './slow-loading.ts';
import { UsageError } from './usage-error.ts';

const USAGE = `usage: dsim mcp [options] [PACK…]

Lets an assistant check flows, designs and histories, run and search simulations, use the course and its questions,
and lead a mock interview. The assistant starts it, and speaks the Model Context Protocol with it over standard input
and output. With the folders of packs, it can also run their simulations, which are programs that run with your
permissions. It can't start any other program.

  --editor NAME    where links to runs open: vscode (the default), vscode-insiders, or the link scheme of another editor
  --help           prints this help

exit code: 0 the assistant hung up or it was stopped, 2 invalid input`;

interface Manifest {
  readonly name: string;
  readonly publisher: string;
  readonly version: string;
}

/**
 * Serves the tools for assistants over MCP.
 * @returns the exit code, once the assistant hangs up
 * @throws UsageError
 */
export async function serveTools(args: readonly string[], context: CommandContext): Promise<number> {
  const { values, positionals } = parseArguments(
    args,
    { editor: { type: 'string', default: 'vscode' }, help: { type: 'boolean', short: 'h' } },
    USAGE,
  );
  if (values.help) {
    context.print(USAGE);
    return 0;
  }
  if (!/^[a-z][a-z0-9+.-]*$/i.test(values.editor)) throw new UsageError(USAGE);
  await registerPacksOf(
    positionals.map((pack) => path.join(pack, 'pack.json')),
    context,
  );
  // Both in a checkout and in a package, the project is two folders above the built-in pack.
  const project = path.join(context.builtInPack, '..', '..');
  const { publisher, name, version } = JSON.parse(context.readFile(path.join(project, 'package.json'))) as Manifest;
  const pack = lazily(() => packIn(context.builtInPack));
  const toolContext: ToolContext = {
    pool: (scenes, size) => context.pool(scenes, size),
    search: (input, onProgress) => startSearch(context.scripts.search, input, onProgress),
    threads: context.cores,
    linkBase: `${values.editor}://${publisher}.${name}`,
    course: lazily(() =>
      watchLoading(buildSearchIndex(pack(), context.builtInPack), complainOfSlow('the course', context)),
    ),
    topics: async () => (await pack()).modules.flatMap(({ topics }) => topics),
    packOf: pack,
    readGuide: async (file) => context.readFile(path.join(project, 'media', 'guides', file)),
    now: Date.now,
    mocks: findMockFolder(`${publisher}.${name}`, context),
    compile: async (_, file) => {
      const place = path.join(context.builtInPack, file);
      return compile(context.readFile(place), besideFile(place));
    },
  };
  const interrupt = new AbortController();
  const forget = context.onInterrupt(() => interrupt.abort());
  await serveMcp(toolContext, version, interrupt.signal);
  forget();
  return 0;
}

/** The editor's launcher lies in the extension's storage, a folder that is named after the extension. */
function findMockFolder(extensionId: string, context: CommandContext): MockFolder | undefined {
  const { dir: storage, base } = path.parse(context.self[1]);
  if (base !== 'dsim.mjs' || path.basename(storage).toLowerCase() !== extensionId.toLowerCase()) return undefined;
  const fileOf = (name: string): string => path.join(storage, MOCK_FOLDER, name);
  return {
    read: async (name) => (existsSync(fileOf(name)) ? context.readFile(fileOf(name)) : undefined),
    write: async (name, text) => writeWhole(fileOf(name), text),
  };
}

function lazily<Result>(make: () => Promise<Result>): () => Promise<Result> {
  let made: Promise<Result> | undefined;
  return () => (made ??= make());
}

async function packIn(folder: string): Promise<Pack> {
  const loaded = await loadBuiltIn(folder);
  if (loaded.kind === 'faulty') throw new UserError("The course can't be read.", 'Install the extension again.');
  return loaded.pack;
}

async function buildSearchIndex(pack: Promise<Pack>, folder: string): Promise<SearchIndex> {
  return SearchIndex.of(await loadSearchEntries(await pack, nodeFiles(folder)));
}
