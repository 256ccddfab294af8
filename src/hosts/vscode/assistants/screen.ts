/** Knows what the learner is looking at, so that an assistant can be asked about it. */
import type { ScreenPart } from '../../assistant-tools/tool.ts';
import type { Disposable } from '../disposables.ts';
import type { VsCode } from '../host.ts';
import type { FailingRuns } from '../testing/failing-runs.ts';
import type { WatchedPanel } from './screen-text.ts';

export class Screen {
  private readonly vscode: VsCode;
  private readonly tests: Pick<FailingRuns, 'failedTest'>;
  private readonly panels = new Set<WatchedPanel>();

  constructor(vscode: VsCode, tests: Pick<FailingRuns, 'failedTest'>) {
    this.vscode = vscode;
    this.tests = tests;
  }

  watch(panel: WatchedPanel): Disposable {
    this.panels.add(panel);
    return { dispose: () => void this.panels.delete(panel) };
  }

  /** A text for each thing that there is to see. @param part all by default */
  async read(part?: ScreenPart): Promise<readonly string[]> {
    const { tellScreen } = await import('./screen-text.ts');
    const visible = [...this.panels].filter(({ panel }) => panel.visible);
    return tellScreen(this.vscode, this.tests.failedTest, visible, part);
  }

  /** @throws UserError if there is nothing to explain */
  async explain(part?: ScreenPart): Promise<void> {
    const [{ askInChat }, told] = await Promise.all([import('./chat.ts'), this.read(part)]);
    await askInChat(this.vscode, part, told);
  }
}
