/** Decides when an exercise takes the desk, and when it makes way for something else. */
import type * as vscode from 'vscode';
import { isInside } from '../../../shared/os/same-file.ts';
import { columnBeside } from '../columns.ts';
import { inBackground } from '../errors.ts';
import type { GradableCopy } from '../testing/items.ts';
import { READING_COLUMN } from './page/subject.ts';
import { SOLUTION_SCHEME } from './solution-scheme.ts';
import { openExercise, type StartServices } from './start.ts';

/** Brings a copy's page into view without covering its code. */
export async function revealPage(services: StartServices, copy: GradableCopy): Promise<void> {
  const { vscode, pages } = services;
  const subject = { folder: copy.folder.toString() };
  const page = pages.panelFor(subject);
  if (page?.visible) return;
  const code = vscode.window.visibleTextEditors.find(({ document }) => isInside(copy.folder, document.uri));
  const hasRoom = code && vscode.window.tabGroups.all.length > 1 && code.viewColumn !== page?.viewColumn;
  await (hasRoom
    ? pages.openInBackground(subject, columnBeside(vscode, code.viewColumn))
    : openExercise(services, copy));
}

/**
 * Shows a solution's files beside the learner's code, in columns of the same width. The code gets the wider one back
 * when the learner returns to the exercise's page.
 */
export async function showBesideCode(
  services: StartServices,
  files: readonly vscode.Uri[],
  copy: GradableCopy | undefined,
): Promise<void> {
  const { vscode, pages, desk } = services;
  const { window } = vscode;
  const findCodeColumn = (): vscode.ViewColumn | undefined =>
    window.visibleTextEditors.find(({ document }) => copy && isInside(copy.folder, document.uri))?.viewColumn;
  if (copy && findCodeColumn() === undefined) await openExercise(services, copy);
  const codeColumn = findCodeColumn() ?? columnBeside(vscode, READING_COLUMN);
  const viewColumn = columnBeside(vscode, codeColumn);
  for (const file of files) await window.showTextDocument(file, { viewColumn, preview: false });
  await desk.share();
  const page = copy && pages.panelFor({ folder: copy.folder.toString() });
  // VS Code reports only later that the solution has covered the page.
  let wasCovered = page?.visible === false;
  const listener = page?.onDidChangeViewState(() => {
    wasCovered ||= !page.visible;
    if (!wasCovered || !page.visible) return;
    listener?.dispose();
    inBackground(vscode, desk.widen(codeColumn));
  });
}

/** Gives a simulator the wider column until it is covered or closed. */
export async function lendRoomTo({ vscode, desk }: StartServices, panel: vscode.WebviewPanel): Promise<void> {
  const column = panel.viewColumn;
  if (column === undefined) return;
  const giveBack = (): void => {
    for (const listener of listeners) listener.dispose();
    inBackground(vscode, desk.widen(columnBeside(vscode, column)));
  };
  const listeners = [panel.onDidDispose(giveBack), panel.onDidChangeViewState(() => panel.visible || giveBack())];
  await desk.widen(column);
}

/**
 * Gives the room to a page of the course that has just opened. No tab is closed, and the exercise's own tab brings the
 * desk back.
 * @param copy the copy whose page is still open, if any
 */
export async function leaveDesk(services: StartServices, copy: GradableCopy | undefined): Promise<void> {
  const { vscode, copies, pages, desk } = services;
  const { tabGroups } = vscode.window;
  const files = tabGroups.all[1]?.tabs.flatMap(({ input }) => (input instanceof vscode.TabInputText ? input.uri : []));
  const ownFiles = files?.filter(({ scheme }) => scheme !== SOLUTION_SCHEME) ?? [];
  const folders = await Promise.all(ownFiles.map((file) => copies.folderAt(file)));
  if (!folders.some(Boolean)) return;
  // A column with other files is the learner's own, so it stays.
  if (!(await desk.release(folders.every(Boolean))) || !copy) return;
  const page = pages.panelFor({ folder: copy.folder.toString() });
  let wasLeft = page?.active === false;
  const listener = page?.onDidChangeViewState(() => {
    wasLeft ||= !page.active;
    if (!wasLeft || !page.active) return;
    listener?.dispose();
    if (tabGroups.all.length === 1) inBackground(vscode, openExercise(services, copy));
  });
}
