/** What may import what: the diagram in ARCHITECTURE.md, in a form that a lint rule can check. */

/** A layer imports only from itself and from those before it. */
export const LAYERS = ['shared', 'engine', 'design', 'simulation', 'course', 'programs', 'authoring', 'hosts'] as const;

/** A stricter rule for a folder or a file. The one with the longest matching path applies. */
export interface Restriction {
  /** `**` stands for any folders in between. */
  readonly path: string;
  /** Folders and files in the checkout that it may import, besides itself. By default, whatever its layer may. */
  readonly imports?: readonly string[];
  /** Packages that it may import. `node:` stands for all of Node's own modules, and a trailing `*` for any ending. */
  readonly packages: readonly string[];
}

const util = 'src/shared/util';
const contract = 'src/shared/contract';

/** Each part of the engine builds on those before it. */
const ENGINE = ['sim', 'queueing', 'check', 'scene', 'building-blocks'];

function ofEngine(part: string): Restriction {
  const before = ENGINE.slice(0, ENGINE.indexOf(part) + 1).map((each) => `src/engine/${each}`);
  return {
    path: `src/engine/${part}`,
    imports: [
      util,
      `${contract}/simulation/slowdowns.ts`,
      `${contract}/flow/flow.ts`,
      `${contract}/simulation/presentation.ts`,
      ...before,
    ],
    packages: [],
  };
}

function webview(folder: string, imports: readonly string[] = [], packages: readonly string[] = []): Restriction {
  return {
    path: `webviews/${folder}`,
    imports: [util, contract, 'webviews/kit', ...imports],
    packages: ['preact', 'preact/*', '@preact/signals', 'valibot', 'lucide-preact', ...packages],
  };
}

/** The files that create the diagram frame and communicate with it. The rest of their folder runs inside the frame. */
const diagramClient = ['renderer.ts', 'messages.ts', 'theme.ts', 'figure.tsx'].map(
  (name) => `webviews/diagram/${name}`,
);
const figureClient = ['webviews/figure/api.ts', 'webviews/figure/frame.tsx', 'webviews/figure/frame.css'];

export const restrictions: readonly Restriction[] = [
  // Webviews and the engine import these two, so they can't need Node.
  { path: util, imports: [], packages: [] },
  { path: contract, imports: [util], packages: ['valibot'] },
  { path: `${contract}/charts`, imports: [util], packages: ['d3-array', 'd3-scale', 'd3-shape'] },

  // The engine gives the same trace in every runtime, so each library is a decision of its own.
  { path: 'src/engine', imports: [util], packages: [] },
  ...ENGINE.map(ofEngine),
  { ...ofEngine('sim'), path: 'src/engine/sim/math.ts', packages: ['@stdlib/*'] },
  { ...ofEngine('check'), path: 'src/engine/check/import/json.ts', packages: ['jsonc-parser'] },

  // A design's run and the search of a flow keep to the engine's rules. The rest runs in browsers too.
  { ...ofEngine('building-blocks'), path: 'src/design/run' },
  { ...ofEngine('check'), path: 'src/design/flow/engine' },
  { path: 'src/design', packages: ['valibot'] },
  { path: 'src/design/drawing/import', packages: ['valibot', 'fflate', 'htmlparser2'] },
  { path: 'src/design/report/overview.ts', packages: ['dequal'] },

  // A simulation's model keeps to the engine's rules too. It may build on other models, but never on words or views.
  { ...ofEngine('building-blocks'), path: 'src/simulation/**/model' },

  // Simulations also run in a browser and inside a saved page, where there is no Node.
  { path: 'src/simulation', packages: ['valibot', 'langium'] },
  { path: 'src/simulation/html-export', packages: ['node:', 'es-module-lexer'] },
  { path: 'src/simulation/html-export/host.ts', packages: [] },
  {
    path: 'src/course/grader/worker',
    packages: ['quickjs-wasi', 'quickjs-wasi/*', 'node-inspect-extracted', '@babel/parser', '@babel/types'],
  },

  // A webview sees only the contract.
  webview('kit'),
  { ...webview('kit', [], ['marked']), path: 'webviews/kit/text/markdown.tsx' },
  { ...webview('kit', [], ['marked']), path: 'webviews/kit/text/spoken-text.ts' },
  { ...webview('kit', [], ['d3-shape']), path: 'webviews/kit/pictures' },
  webview('kit/controls/toolkit.ts', [], ['@vscode/webview-ui-toolkit']),
  webview('simulation', ['webviews/drawing']),
  { path: 'webviews/page', imports: [contract], packages: [] },
  { path: 'webviews/site', imports: [contract, 'webviews/page', 'webviews/kit/panel/local-storage.ts'], packages: [] },
  webview('whiteboard', ['webviews/drawing/names.ts'], ['@xyflow/react', '@xyflow/react/*', '@dagrejs/dagre']),
  webview('drawing', ['webviews/whiteboard/api.ts']),
  webview('math', [], ['katex']),
  webview('experience'),
  webview('stories', [
    'webviews/experience',
    'webviews/interview/time-left.tsx',
    'webviews/questions/copy-for-assistant.tsx',
  ]),
  webview('project', ['webviews/drawing', 'webviews/experience']),
  webview('path'),
  webview('home', ['webviews/path', ...figureClient]),
  webview('summary', ['webviews/path', 'webviews/simulation/views']),
  webview('gallery', ['webviews/simulation/views']),
  webview('flows', ['webviews/drawing', 'webviews/simulation/views']),
  webview('design', ['webviews/drawing', 'webviews/flows']),
  webview('solution', ['webviews/whiteboard', 'webviews/flows']),
  webview('questions', [
    'webviews/drawing',
    'webviews/flows',
    'webviews/solution/api.ts',
    ...diagramClient,
    ...figureClient,
  ]),
  webview('question-list', diagramClient),
  webview('mock-list', ['webviews/question-list/search.ts', 'webviews/question-list/result.tsx']),
  webview('mock-run', ['webviews/flows', 'webviews/questions']),
  webview('drill-list'),
  webview('before-interview'),
  webview('exercise-list'),
  webview('drill', ['webviews/drawing', 'webviews/flows']),
  webview('conversation', ['webviews/questions']),
  webview('interview', ['webviews/conversation', 'webviews/drawing', 'webviews/flows', 'webviews/questions']),
  webview('coach', ['webviews/conversation', 'webviews/flows', 'webviews/questions']),
  webview('lesson', [...diagramClient, ...figureClient]),
  webview('figure', ['webviews/simulation']),
  webview('diagram', [], ['mermaid']),
];
