/** Serves the panel with the calls of a failed test, and leads from a call to its code. */
import * as v from 'valibot';
import { CallsState, type CallsContract } from '../../../shared/contract/calls.ts';
import { columnBeside } from '../columns.ts';
import type { VsCode } from '../host.ts';
import type { PanelContent } from '../panels/content.ts';

export function openCalls(vscode: VsCode, folder: string, shown: unknown): PanelContent<CallsContract> {
  const { window, l10n, EventEmitter, Range, Uri } = vscode;
  const state = v.parse(CallsState, shown);
  const changed = new EventEmitter<void>();
  return {
    title: l10n.t('Your code: {0}', state.title),
    onDidChange: changed.event,
    state: async () => state,
    restoreData: () => undefined,
    dispose: () => changed.dispose(),
    methods: {
      async showCode({ row }) {
        const place = state.places[row];
        if (!place) return null;
        const uri = Uri.joinPath(Uri.parse(folder), place.file);
        const open = window.visibleTextEditors.find(({ document }) => document.uri.toString() === uri.toString());
        await window.showTextDocument(uri, {
          viewColumn: open?.viewColumn ?? columnBeside(vscode),
          // A selected line stands out while the panel has the focus.
          selection: new Range(place.line - 1, 0, place.line, 0),
          preserveFocus: true,
        });
        return null;
      },
    },
  };
}
