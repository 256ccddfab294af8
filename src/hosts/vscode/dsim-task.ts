/** Runs the command line that ships with the extension, in a terminal. */
import path from 'node:path';
import type * as vscode from 'vscode';
import type { VsCode } from './host.ts';

/**
 * Runs a `dsim` command as a VS Code task.
 * @param folder the learner's code. The command runs in its workspace folder
 */
export async function runDsimTask(
  vscode: VsCode,
  extensionUri: vscode.Uri,
  folder: vscode.Uri,
  title: string,
  args: readonly string[],
): Promise<void> {
  const command = [path.join(extensionUri.fsPath, 'dist', 'cli', 'dsim.js'), ...args];
  const task = new vscode.Task(
    { type: 'process' },
    vscode.workspace.getWorkspaceFolder(folder) ?? vscode.TaskScope.Workspace,
    title,
    'Distributed Systems Mastery',
    // VS Code's own runtime, because Node may not be installed.
    new vscode.ProcessExecution(process.execPath, command, { env: { ELECTRON_RUN_AS_NODE: '1' } }),
  );
  await vscode.tasks.executeTask(task);
}
