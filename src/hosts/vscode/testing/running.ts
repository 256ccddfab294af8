/** The runs of tests that haven't ended, for the pages of their exercises. */
import type * as vscode from 'vscode';
import type { Disposable } from '../disposables.ts';
import type { VsCode } from '../host.ts';
import type { CaseStates } from './copy-results.ts';

export interface Running {
  /** The label of the current test; undefined while the code is built. */
  readonly test: string | undefined;
  readonly ended: number;
  readonly total: number;
  /** The results so far, once the learner's current step has its verdict. */
  readonly states: CaseStates | undefined;
  /** The message that names a step that those results complete. */
  readonly news: string | undefined;
  /** Whether the run only repeats a failure under the debugger, which changes no result. */
  readonly isReplay: boolean;
  readonly stop: AbortController;
}

export class RunningTests implements Disposable {
  readonly onDidChange: vscode.Event<void>;
  private readonly changed: vscode.EventEmitter<void>;
  private readonly byFolder = new Map<string, Running>();

  constructor(vscode: VsCode) {
    this.changed = new vscode.EventEmitter<void>();
    this.onDidChange = this.changed.event;
  }

  in(folder: vscode.Uri): Running | undefined {
    return this.byFolder.get(folder.toString());
  }

  report(folder: vscode.Uri, running: Running): void {
    this.byFolder.set(folder.toString(), running);
    this.changed.fire();
  }

  /** @param stop tells this run from a later one of the same copy */
  end(folder: vscode.Uri, stop: AbortController): void {
    if (this.in(folder)?.stop !== stop) return;
    this.byFolder.delete(folder.toString());
    this.changed.fire();
  }

  dispose(): void {
    this.changed.dispose();
  }
}
