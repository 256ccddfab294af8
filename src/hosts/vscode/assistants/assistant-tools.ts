/** Offers the tools for assistants (src/hosts/assistant-tools) to the language models in VS Code. */
import type * as vscode from 'vscode';
import type { Means } from '../../assistant-tools/tool.ts';
import { spareThreads } from '../computer.ts';
import type { CourseIndex } from '../course/course-index.ts';
import type { CourseService } from '../course/course-service.ts';
import { Disposables, type Disposable } from '../disposables.ts';
import type { VsCode } from '../host.ts';
import type { RunService } from '../scenario/run-service.ts';

/** The names of all tools, which VS Code wants to know before their code is loaded. */
export const TOOL_NAMES = [
  'dsim_run_scenario',
  'dsim_find_failing_run',
  'dsim_describe_simulation',
  'dsim_judge_history',
  'dsim_search_course',
  'dsim_assess_design',
] as const;
type ToolName = (typeof TOOL_NAMES)[number];

interface Services {
  readonly vscode: VsCode;
  readonly extensionId: string;
  readonly runService: Pick<RunService, 'create'>;
  readonly course: Pick<CourseService, 'catalog'>;
  readonly index: CourseIndex;
}

export class AssistantTools implements Disposable {
  private readonly services: Services;
  private readonly disposables = new Disposables();

  constructor(services: Services) {
    this.services = services;
    // Editors that are built on VS Code may leave out the API. Their assistants get the tools through `dsim mcp`.
    const lm: Partial<VsCode['lm']> | undefined = services.vscode.lm;
    if (!lm?.registerTool) return;
    for (const name of TOOL_NAMES)
      this.disposables.add(
        lm.registerTool<object>(name, {
          prepareInvocation: ({ input }) => this.prepare(name, input),
          invoke: ({ input }, token) => this.invoke(name, input, token),
        }),
      );
  }

  /** Everything that a call of a tool needs. */
  async means(): Promise<Means> {
    const { vscode, extensionId, runService, course, index } = this.services;
    // Loading the packs registers their simulations.
    await course.catalog();
    return {
      pool: (scenes, size) => runService.create(scenes, size),
      threads: spareThreads(),
      // These links are clicked in this window, which opens its own scheme even in a browser.
      linkBase: `${vscode.env.uriScheme}://${extensionId}`,
      course: () => index.get(),
      topics: async () => (await course.catalog()).topics.map(({ topic }) => topic),
    };
  }

  dispose(): void {
    this.disposables.dispose();
  }

  /** Tools that take a while ask the user first. Those that only read the course don't. */
  private prepare(name: ToolName, input: object): vscode.PreparedToolInvocation {
    const { l10n } = this.services.vscode;
    const nothingWritten = l10n.t('It takes a minute at most. Nothing is written to your disk.');
    switch (name) {
      case 'dsim_run_scenario':
      case 'dsim_find_failing_run': {
        const title = titleOf(input);
        return {
          invocationMessage: l10n.t('Running "{0}" in the simulator', title),
          confirmationMessages: { title: l10n.t('Run "{0}" in the simulator?', title), message: nothingWritten },
        };
      }
      case 'dsim_judge_history':
        return {
          invocationMessage: l10n.t('Judging a history'),
          confirmationMessages: { title: l10n.t('Check a history of operations?'), message: nothingWritten },
        };
      case 'dsim_assess_design':
        return {
          invocationMessage: l10n.t('Assessing a design'),
          confirmationMessages: { title: l10n.t('Assess a design?'), message: nothingWritten },
        };
      default:
        return { invocationMessage: l10n.t('Reading the course') };
    }
  }

  private async invoke(
    name: ToolName,
    input: object,
    token: vscode.CancellationToken,
  ): Promise<vscode.LanguageModelToolResult> {
    const { CancellationError, LanguageModelTextPart, LanguageModelToolResult } = this.services.vscode;
    const stopping = new AbortController();
    if (token.isCancellationRequested) stopping.abort();
    const listening = token.onCancellationRequested(() => stopping.abort());
    try {
      const [{ tools }, means] = await Promise.all([import('../../assistant-tools/tools.ts'), this.means()]);
      const { text } = await tools.find((tool) => tool.name === name)!.call(input, means, stopping.signal);
      return new LanguageModelToolResult([new LanguageModelTextPart(text)]);
    } catch (error) {
      throw stopping.signal.aborted ? new CancellationError() : error;
    } finally {
      listening.dispose();
    }
  }
}

/** The title of a scenario that may have mistakes. The chat would turn brackets into a link. */
function titleOf(input: object): string {
  const text = 'scenario' in input && typeof input.scenario === 'string' ? input.scenario : '';
  return /\bscenario\s+"([^"\n]{1,80})/.exec(text)?.[1]?.replaceAll(/[[\]<>]/g, '') ?? '…';
}
