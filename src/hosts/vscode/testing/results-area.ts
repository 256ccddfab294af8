/**
 * The test results below the editors. They open when tests start, and close for a failing run, whose picture they would
 * cover. VS Code doesn't tell what is shown there. After tests have run, it is their results, until the learner turns
 * to a terminal.
 */
import type { VsCode } from '../host.ts';
import { Disposables, type Disposable } from '../disposables.ts';

export class ResultsArea implements Disposable {
  private readonly vscode: VsCode;
  private readonly disposables = new Disposables();
  private showsResults = false;

  constructor(vscode: VsCode) {
    this.vscode = vscode;
    const { window } = vscode;
    const turnToTerminal = (): void => void (this.showsResults = false);
    this.disposables.add(window.onDidChangeActiveTerminal(turnToTerminal));
    this.disposables.add(window.onDidStartTerminalShellExecution(turnToTerminal));
  }

  /**
   * Shows the results of tests that have just started, without taking the focus. VS Code does this too, but only once a
   * new window has been idle, which can take half a minute.
   */
  async open(): Promise<void> {
    if (this.setting() !== 'openOnTestStart') return;
    await this.vscode.commands.executeCommand('workbench.panel.testResults.view.focus', { preserveFocus: true });
  }

  /** The Testing view has run tests, which opens their results. */
  testsRan(): void {
    if (this.setting() !== 'neverOpen') this.showsResults = true;
  }

  async close(): Promise<void> {
    if (this.showsResults) await this.vscode.commands.executeCommand('workbench.action.closePanel');
  }

  dispose(): void {
    this.disposables.dispose();
  }

  private setting(): string {
    return this.vscode.workspace.getConfiguration('testing').get('automaticallyOpenTestResults', 'openOnTestStart');
  }
}
