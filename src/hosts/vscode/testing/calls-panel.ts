/** The panel with the calls of a failed test. Its content is loaded when it first opens, to keep activation small. */
import type { CallsContract } from '../../../shared/contract/calls.ts';
import type { VsCode } from '../host.ts';
import type { PanelKind } from '../panels/content.ts';
import { CallsSubject } from './calls-subject.ts';

export function callsPanel(vscode: VsCode): PanelKind<CallsContract, CallsSubject> {
  return {
    name: 'calls',
    contract: async () => (await import('../../../shared/contract/calls.ts')).callsContract,
    drawsDiagrams: false,
    subject: CallsSubject,
    choose: async () => void (await vscode.commands.executeCommand('workbench.view.testing.focus')),
    open: async ({ folder, shown }) => (await import('./calls-content.ts')).openCalls(vscode, folder, shown),
  };
}
