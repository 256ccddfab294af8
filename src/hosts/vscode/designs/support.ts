/** Lenses, diagnostics and completion for designs. The code that reads them loads when a document first mentions a flowchart. */
import type * as vscode from 'vscode';
import { Debounce } from '../debounce.ts';
import { Disposables, type Disposable } from '../disposables.ts';
import { inBackground } from '../errors.ts';
import type { VsCode } from '../host.ts';
import { isMermaid, mayHaveDesign, SELECTOR } from './files.ts';
import { drawingPaste } from './pasting.ts';

const TYPING_PAUSE_MS = 400;

export function designSupport(vscode: VsCode): Disposable {
  const { languages, workspace } = vscode;
  const disposables = new Disposables();
  const diagnostics = disposables.add(languages.createDiagnosticCollection('distributedSystemsMastery.designs'));
  const unchecked = new Set<vscode.TextDocument>();
  const check = async (): Promise<void> => {
    const { computeDiagnostics } = await import('./marks.ts');
    for (const document of unchecked) diagnostics.set(document.uri, computeDiagnostics(vscode, document));
    unchecked.clear();
  };
  const pause = disposables.add(new Debounce(TYPING_PAUSE_MS, () => inBackground(vscode, check())));
  const forget = (document: vscode.TextDocument): void => {
    unchecked.delete(document);
    if (diagnostics.has(document.uri)) diagnostics.delete(document.uri);
  };
  const notice = (document: vscode.TextDocument): void => {
    if (!mayHaveDesign(document)) return forget(document);
    unchecked.add(document);
    pause.trigger();
  };
  workspace.textDocuments.forEach(notice);
  disposables.add(workspace.onDidOpenTextDocument(notice));
  disposables.add(workspace.onDidChangeTextDocument(({ document }) => notice(document)));
  disposables.add(workspace.onDidCloseTextDocument(forget));
  disposables.add(
    languages.registerCodeLensProvider(SELECTOR, {
      provideCodeLenses: async (document) =>
        isMermaid(document) || mayHaveDesign(document)
          ? (await import('./marks.ts')).computeLenses(vscode, document)
          : [],
    }),
  );
  disposables.add(
    languages.registerCompletionItemProvider(
      SELECTOR,
      {
        provideCompletionItems: async (document, position) =>
          document.lineAt(position.line).text.includes('%%')
            ? (await import('./marks.ts')).computeCompletions(vscode, document, position)
            : [],
      },
      ' ',
    ),
  );
  disposables.add(drawingPaste(vscode));
  return disposables;
}
