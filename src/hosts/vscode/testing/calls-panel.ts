/** The panel with the calls of a failed test. Its content is loaded when it first opens, to keep activation small. */
import * as v from 'valibot';
import type { CallsContract } from '../../../shared/contract/calls.ts';
import type { VsCode } from '../host.ts';
import type { PanelKind } from '../panels/content.ts';

/** The learner's folder, and all that the panel shows, so that it outlasts a window reload. */
const CallsSubject = v.object({ folder: v.string(), shown: v.unknown() });
export type CallsSubject = v.InferOutput<typeof CallsSubject>;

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
