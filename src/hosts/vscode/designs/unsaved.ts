/** Opens a new flowchart in an unsaved document. */
import type * as vscode from 'vscode';
import type { VsCode } from '../host.ts';
import type { DesignSubject } from './subject.ts';

/** @param stem where *Save* puts it, without the extension */
export async function unsavedDesign(vscode: VsCode, stem: vscode.Uri, text: string): Promise<DesignSubject> {
  const { workspace, window } = vscode;
  const document = await workspace.openTextDocument(await freeName(vscode, stem, text));
  if (document.getText() === '') {
    const edit = new vscode.WorkspaceEdit();
    edit.insert(document.uri, new vscode.Position(0, 0), text);
    await workspace.applyEdit(edit);
  }
  await window.showTextDocument(document);
  return { file: document.uri.toString(), index: 0 };
}

/** `shop.mmd`, or `shop-2.mmd` if a file or an open document of that name has another text. */
async function freeName({ workspace }: VsCode, stem: vscode.Uri, text: string): Promise<vscode.Uri> {
  for (let number = 1; ; number++) {
    const saved = stem.with({ path: `${stem.path}${number > 1 ? `-${number}` : ''}.mmd`, query: '' });
    const unsaved = saved.with({ scheme: 'untitled' });
    const open = workspace.textDocuments.find(({ uri }) => uri.scheme === 'untitled' && uri.path === unsaved.path);
    const exists = await workspace.fs.stat(saved).then(
      () => true,
      () => false,
    );
    if (!exists && (!open || open.getText().replaceAll('\r\n', '\n') === text)) return open?.uri ?? unsaved;
  }
}
