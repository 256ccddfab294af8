/**
 * The windows in which the host tests run, each in a VS Code of its own. The runner reads this list outside VS Code to
 * set the window up, and the test bundle reads it inside to find its suites.
 */

export interface Scenario {
  readonly name: string;
  /**
   * A folder or a .code-workspace file below test/fixtures/workspaces, which is copied for each run; null for an empty
   * window.
   */
  readonly workspace: string | null;
  readonly trusted: boolean;
  /** Machine-scoped settings. `fixtures` is the absolute path of test/fixtures. */
  readonly settings?: (fixtures: string) => Readonly<Record<string, unknown>>;
  /** Extensions to install beside ours: folders below test/fixtures/extensions. */
  readonly extensions?: readonly string[];
  /** Whether its tests run or debug code in Python, Java or Go. */
  readonly needsToolchains?: boolean;
  /** Whether the window opens in the second half of CI, and not in the gate. */
  readonly isInSecondHalf?: boolean;
  /** Imports the suites, which register themselves with Mocha. */
  readonly suites: () => Promise<unknown>;
}

/** The settings of every window, unless a scenario has others. */
export const usualSettings: Readonly<Record<string, unknown>> = {
  // Without this setting, the first exercise would ask for a language.
  'distributedSystemsMastery.exerciseLanguage': 'typescript',
  // Tests open lessons and simulations by name, from the palette.
  'distributedSystemsMastery.showAllCommands': true,
};

/** The setting that adds a tiny pack and a broken one. */
const packs = (fixtures: string) => ({ 'distributedSystemsMastery.packFolders': [`${fixtures}/packs`] });

export const scenarios: readonly Scenario[] = [
  {
    // The window that `npm test` opens, to see that the extension starts and shows its panels.
    name: 'smoke',
    workspace: 'empty',
    trusted: true,
    settings: packs,
    suites: async () => {
      await import('./smoke.test.ts');
      await import('./panels.test.ts');
    },
  },
  {
    name: 'default',
    workspace: 'empty',
    trusted: true,
    settings: packs,
    extensions: ['pack-extension', 'stand-in-model', 'python-debugger'],
    needsToolchains: true,
    suites: async () => {
      await import('./activation.test.ts');
      await import('./tree.test.ts');
      await import('./packs.test.ts');
      await import('./dsim.test.ts');
      await import('./scenario-testing.test.ts');
      await import('./assistant-tools.test.ts');
      await import('./exercises.test.ts');
      await import('./python.test.ts');
      await import('./language-model.test.ts');
      await import('./leak.test.ts');
    },
  },
  {
    // What learners and authors do from start to finish, in a workspace that no other test has touched.
    name: 'workflows',
    workspace: 'empty',
    trusted: true,
    // Whole exercises are graded, and the machine may be busy.
    settings: (fixtures) => ({ ...packs(fixtures), 'distributedSystemsMastery.timeLimitFactor': 10 }),
    suites: async () => {
      await import('./solving.test.ts');
      await import('./runs.test.ts');
      await import('./authoring.test.ts');
    },
  },
  {
    name: 'two-folders',
    isInSecondHalf: true,
    workspace: 'two-folders/two-folders.code-workspace',
    trusted: true,
    settings: packs,
    suites: () => import('./two-folders.test.ts'),
  },
  {
    name: 'no-folder',
    isInSecondHalf: true,
    workspace: null,
    trusted: true,
    settings: packs,
    extensions: ['warm-up', 'empty'],
    suites: async () => {
      // This suite comes first, because it needs an extension that isn't active yet.
      await import('./activation-time.test.ts');
      await import('./no-folder.test.ts');
    },
  },
  {
    name: 'restricted',
    workspace: 'empty',
    trusted: false,
    settings: packs,
    suites: () => import('./restricted.test.ts'),
  },
];
