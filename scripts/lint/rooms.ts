/** The imports that each room may use: the table in ARCHITECTURE.md in a form that a lint rule can check. */

export interface Room {
  /** A folder or a file in the checkout. A file belongs to the room with the longest matching path. */
  readonly path: string;
  /** Folders and files in the checkout that it may import, besides itself. */
  readonly rooms: readonly string[];
  /** Packages that it may import. `node:` stands for all of Node's own modules, and a trailing `*` for any ending. */
  readonly packages: readonly string[];
}

const engine = 'src/engine';
const contract = 'src/contract';
const toolkit = '@vscode/webview-ui-toolkit';

/** The imports that the whole command line may use. */
const commandLine = [
  engine,
  contract,
  'src/histories',
  'src/designs',
  'src/simulations',
  'src/sessions',
  'src/scenario',
  'src/running',
  'src/programs',
  'src/course',
  'src/lab',
  'src/check-pack',
  'src/publishing',
  'src/pages',
  'src/assistants',
  'src/live',
  'src/maelstrom',
  'src/services',
  'src/os',
];

const webview: Omit<Room, 'path'> = {
  rooms: [contract, 'webviews/kit'],
  packages: ['preact', 'preact/*', '@preact/signals', 'valibot'],
};

/** The files that create the diagram frame and communicate with it. The rest of their folder runs inside the frame. */
const diagramClient = ['renderer', 'messages', 'theme'].map((name) => `webviews/diagram/${name}.ts`);

export const rooms: readonly Room[] = [
  { path: contract, rooms: [], packages: ['valibot'] },
  { path: `${contract}/faults.ts`, rooms: [`${engine}/sim/slowdowns.ts`], packages: [] },

  { path: engine, rooms: [], packages: [] },
  { path: `${engine}/sim`, rooms: [], packages: [] },
  { path: `${engine}/sim/math.ts`, rooms: [], packages: ['@stdlib/*'] },
  { path: `${engine}/check`, rooms: [`${engine}/sim`], packages: [] },
  { path: `${engine}/check/import/json.ts`, rooms: [`${engine}/check`], packages: ['jsonc-parser'] },
  { path: `${engine}/protocols`, rooms: [`${engine}/sim`, `${engine}/check`], packages: [] },
  { path: `${engine}/models`, rooms: [`${engine}/sim`, `${engine}/check`, `${engine}/protocols`], packages: [] },
  {
    path: `${engine}/designs`,
    rooms: [`${engine}/sim`, `${engine}/check`, `${engine}/protocols`, `${engine}/models`],
    packages: [],
  },

  { path: 'src/designs', rooms: [engine, contract], packages: [] },
  { path: 'src/simulations', rooms: [engine, contract, 'src/designs/reading'], packages: ['valibot'] },
  { path: 'src/experiments', rooms: [engine, contract, 'src/simulations'], packages: ['valibot'] },
  {
    path: 'src/sessions',
    rooms: [engine, contract, 'src/simulations', 'src/experiments/published/checked-against.ts'],
    packages: ['valibot'],
  },
  {
    path: 'src/scenario',
    rooms: [engine, contract, 'src/designs/reading', 'src/simulations', 'src/sessions'],
    packages: ['langium'],
  },
  {
    path: 'src/language-server',
    rooms: [
      engine,
      'src/simulations',
      'src/scenario',
      'src/lab/learner-files.ts',
      'src/course/files-beside.ts',
      'src/os/platform.ts',
    ],
    packages: ['node:path', 'langium', 'langium/lsp', 'vscode-languageserver*'],
  },
  { path: 'src/os', rooms: [], packages: ['node:', 'fflate'] },
  {
    path: 'src/course',
    rooms: [contract],
    packages: ['node:', 'valibot', 'jsonc-parser', 'yaml', 'markdown-it', 'dequal/lite'],
  },
  { path: 'src/course/search.ts', rooms: ['src/course'], packages: ['minisearch'] },
  { path: 'src/course/practice', rooms: [contract, 'src/course'], packages: ['ts-fsrs', 'valibot'] },
  {
    path: 'src/lab',
    rooms: [engine, contract, 'src/course', 'src/os'],
    packages: ['node:', 'valibot', 'sucrase', '@babel/parser', '@babel/types'],
  },
  {
    path: 'src/lab/worker',
    rooms: ['src/lab'],
    packages: ['quickjs-wasi', 'quickjs-wasi/*', 'node-inspect-extracted', '@babel/parser', '@babel/types'],
  },
  { path: 'src/histories', rooms: [engine], packages: [] },
  {
    path: 'src/live',
    rooms: [engine, contract, 'src/simulations', 'src/sessions', 'src/scenario', 'src/running', 'src/os'],
    packages: ['node:'],
  },
  { path: 'src/maelstrom', rooms: [engine, contract, 'src/simulations', 'src/sessions', 'src/live'], packages: [] },
  {
    path: 'src/services',
    rooms: [engine, contract, 'src/simulations', 'src/sessions', 'src/scenario', 'src/live', 'src/os'],
    packages: ['node:'],
  },
  {
    path: 'src/running',
    rooms: [
      engine,
      contract,
      'src/histories',
      'src/designs',
      'src/simulations',
      'src/sessions',
      'src/scenario',
      'src/os',
    ],
    packages: [],
  },
  {
    path: 'src/programs',
    rooms: [
      engine,
      contract,
      'src/simulations',
      'src/sessions',
      'src/scenario',
      'src/running',
      'src/live',
      'src/maelstrom',
      'src/services',
      'src/course',
      'src/lab',
    ],
    packages: ['node:'],
  },
  {
    path: 'src/pages',
    rooms: [
      contract,
      'src/designs',
      'src/simulations',
      'src/sessions',
      'src/running',
      'src/scenario/xml.ts',
      'src/os/bytes.ts',
    ],
    packages: ['node:'],
  },
  { path: 'src/pages/host.ts', rooms: [contract, 'src/sessions', 'src/pages/page.ts'], packages: [] },
  {
    path: 'src/assistants',
    rooms: [engine, 'src/histories', 'src/simulations', 'src/sessions', 'src/scenario', 'src/running', 'src/course'],
    packages: ['valibot', '@valibot/to-json-schema'],
  },
  {
    path: 'src/check-pack',
    rooms: [
      engine,
      contract,
      'src/designs',
      'src/simulations',
      'src/sessions',
      'src/scenario',
      'src/running',
      'src/programs',
      'src/course',
      'src/lab',
    ],
    packages: ['node:', 'diff', '@babel/parser', '@babel/types'],
  },
  {
    path: 'src/publishing',
    rooms: ['src/course', 'src/scenario/xml.ts'],
    packages: ['fflate', '@babel/parser', '@babel/types'],
  },
  { path: 'src/cli', rooms: commandLine, packages: ['node:', 'valibot', 'tinyglobby'] },
  { path: 'src/cli/archive.ts', rooms: commandLine, packages: ['node:', 'fflate', 'modern-tar'] },
  { path: 'src/cli/grade/spreadsheet.ts', rooms: [...commandLine, 'src/cli'], packages: ['d3-dsv'] },
  { path: 'src/cli/mcp.ts', rooms: [...commandLine, 'src/cli'], packages: ['node:', '@modelcontextprotocol/sdk/*'] },
  {
    path: 'src/vscode',
    rooms: [
      engine,
      contract,
      'src/simulations',
      'src/sessions',
      'src/designs',
      'src/experiments',
      'src/scenario',
      'src/running',
      'src/programs',
      'src/course',
      'src/lab',
      'src/check-pack',
      'src/publishing',
      'src/pages',
      'src/assistants',
      'src/os',
    ],
    packages: ['vscode', 'node:', 'valibot', 'dequal/lite', 'vscode-languageclient/*'],
  },
  { path: 'src/extension.ts', rooms: ['src/vscode'], packages: ['vscode'] },
  { path: 'src/browser.ts', rooms: ['src'], packages: ['vscode'] },

  { path: 'webviews/kit', ...webview },
  { path: 'webviews/kit/toolkit.ts', rooms: webview.rooms, packages: [...webview.packages, toolkit] },
  { path: 'webviews/simulation', ...webview },
  { path: 'webviews/page', rooms: [contract], packages: [] },
  { path: 'webviews/drawing', ...webview },
  { path: 'webviews/design', rooms: [...webview.rooms, 'webviews/drawing'], packages: webview.packages },
  {
    path: 'webviews/questions',
    rooms: [...webview.rooms, 'webviews/drawing', ...diagramClient],
    packages: webview.packages,
  },
  { path: 'webviews/lesson', rooms: [...webview.rooms, ...diagramClient], packages: webview.packages },
  { path: 'webviews/diagram', rooms: webview.rooms, packages: [...webview.packages, 'mermaid', 'dompurify'] },
];
