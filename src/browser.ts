/** The entry point where there is no Node, as in vscode.dev. The extension's threads load it, too. */
import type * as vscode from 'vscode';
import { serveThread } from './shared/os/thread.browser.ts';

/** Loads the extension only now, because a thread has no `vscode`. */
export async function activate(context: vscode.ExtensionContext): Promise<unknown> {
  return (await import('./extension.ts')).activate(context);
}

export function runThread(): void {
  serveThread({
    'search-worker': () => import('./hosts/search/worker.ts'),
    'measuring-worker': () => import('./hosts/vscode/exploration/worker.ts'),
    'scenario-worker': () => import('./simulation/workers/worker.ts'),
    'language-server': () => import('./hosts/language-server/main.ts'),
  });
}
