/** Remembers where the learner's copies are, and tells VS Code's menus. */
import type * as vscode from 'vscode';
import type { ItemRef } from '../course/refs.ts';
import { Disposables, type Disposable } from '../disposables.ts';
import { inBackground } from '../errors.ts';
import type { VsCode } from '../host.ts';
import type { Kept } from '../storage/kept.ts';
import type { ExerciseCopies, ExerciseCopy } from './copies.ts';
import { refOf } from './manifest.ts';

/** The editors of files in these folders get a Run Tests button. */
const FOLDERS = 'distributedSystemsMastery.exerciseFolders';

export function watchCopies(vscode: VsCode, copies: ExerciseCopies, store: Kept<string>): Disposable {
  const disposables = new Disposables();
  let announced = '';
  const note = async (found: readonly ExerciseCopy[]): Promise<void> => {
    // VS Code compares with the path of the file system for local files, and with that of the URI for others.
    const paths = [...new Set(found.flatMap(({ folder }) => [folder.fsPath, folder.path]))];
    if (paths.join() === announced) return;
    announced = paths.join();
    await vscode.commands.executeCommand('setContext', FOLDERS, paths);
    const names = new Map(
      found.flatMap(({ folder, manifest }) =>
        manifest ? [[keyOf(refOf(manifest)), vscode.workspace.asRelativePath(folder, true)] as const] : [],
      ),
    );
    for (const [key, name] of names) if (store.get(key) !== name) await store.update(key, name);
  };
  // The search for copies waits until an editor shows a file of one.
  const search = (editors: readonly vscode.TextEditor[]): void => {
    for (const { document } of editors) inBackground(vscode, copies.folderAt(document.uri));
  };
  disposables.add(copies.onDidChange((found) => inBackground(vscode, note(found))));
  disposables.add(vscode.window.onDidChangeVisibleTextEditors(search));
  search(vscode.window.visibleTextEditors);
  return disposables;
}

/** The folder in which a window last saw the learner's copy, beginning with the name of its workspace folder. */
export function lastSeenIn(store: Kept<string>, ref: ItemRef): string | undefined {
  return store.get(keyOf(ref));
}

function keyOf({ packId, topicId, itemId }: ItemRef): string {
  return `${packId}/${topicId}/${itemId}`;
}
