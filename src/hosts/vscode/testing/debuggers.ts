/** The debuggers of other extensions, by the language that they understand. */
import path from 'node:path';
import type { DebugAddress } from '#course/grader/verdict.ts';

export interface EditorDebugger {
  readonly title: string;
  /** The extensions that provide the debugger, the preferred one first. */
  readonly extensions: readonly [string, ...string[]];
  /** Asks the extension for the program or package that has to run with the learner's code. */
  readonly toolOf?: (api: unknown) => Promise<string | undefined>;
  /** A tool that the extension installs only on demand, with its command for that. Until then, it has no path. */
  readonly onDemand?: { readonly title: string; readonly command: string };
  /** Whether a run can make it stop in the failing call. */
  readonly stopsInCall?: true;
  /** Whether it has no setting that keeps steps in the learner's code. */
  readonly lacksStepFilter?: true;
  /** Creates the configuration with which VS Code attaches. @param root the learner's folder */
  readonly attach: (
    address: DebugAddress,
    root: string,
  ) => { readonly type: string } & Readonly<Record<string, unknown>>;
}

interface PythonDebugger {
  readonly debug: { getDebuggerPackagePath(): Promise<string | undefined> };
}

interface GoTools {
  readonly settings: { getExecutionCommand(tool: string): { readonly binPath: string } | undefined };
}

export const TYPESCRIPT_DEBUGGER: EditorDebugger = {
  title: 'JavaScript Debugger',
  extensions: ['ms-vscode.js-debug', 'ms-vscode.js-debug-nightly'],
  stopsInCall: true,
  attach: ({ host, port }) => ({
    type: 'node',
    address: host,
    port,
    // Steps stay in the learner's code: past Node, the grader, its part inside the sandbox, and the exercise's tests.
    skipFiles: ['<node_internals>/**', '**/lab-child.cjs', 'dsim:*', 'exercise:*', 'exercise:*/**', 'evalmachine.*'],
  }),
};

/** The editor's debugger for each language, by the language's id. */
export const DEBUGGERS: Readonly<Record<string, EditorDebugger>> = {
  python: {
    title: 'Python Debugger',
    extensions: ['ms-python.debugpy'],
    stopsInCall: true,
    toolOf: async (api) => {
      const debugpy = await (api as PythonDebugger).debug.getDebuggerPackagePath();
      return debugpy && path.dirname(debugpy);
    },
    attach: ({ host, port, folder }, root) => ({
      type: 'debugpy',
      connect: { host, port },
      pathMappings: [{ localRoot: root, remoteRoot: folder }],
      rules: [{ module: 'dsim_driver', include: false }],
      // The program's output appears with the test instead.
      redirectOutput: false,
    }),
  },
  java: {
    title: 'Debugger for Java',
    extensions: ['vscjava.vscode-java-debug'],
    attach: ({ host, port }, root) => ({
      type: 'java',
      hostName: host,
      port,
      sourcePaths: [root],
      stepFilters: { skipClasses: ['$JDK', 'dsimdriver.*'] },
    }),
  },
  go: {
    title: 'Go',
    extensions: ['golang.go'],
    onDemand: { title: 'Delve (dlv)', command: 'go.tools.install' },
    toolOf: async (api) => (api as GoTools).settings.getExecutionCommand('dlv')?.binPath,
    lacksStepFilter: true,
    attach: ({ host, port, folder }, root) => ({
      type: 'go',
      mode: 'remote',
      debugAdapter: 'dlv-dap',
      host,
      port,
      // Go records paths with forward slashes, also on Windows.
      substitutePath: [{ from: root, to: folder?.replaceAll(path.sep, '/') }],
    }),
  },
};

/** @param language undefined for TypeScript */
export function debuggerFor(language: { readonly id: string } | undefined): EditorDebugger | undefined {
  return language ? DEBUGGERS[language.id] : TYPESCRIPT_DEBUGGER;
}
