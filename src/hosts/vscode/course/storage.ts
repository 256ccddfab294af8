/** Where each kind of the user's data lives. docs/learning/workspaces.md has the table. */
import type * as vscode from 'vscode';
import { fileJournal } from '../../../course/progress/journal-files.ts';
import type { Journal } from '../../../course/progress/progress-journal.ts';
import type { VsCode } from '../host.ts';
import { BackedUp } from './backup.ts';
import { keptFiles, type Kept } from './kept-files.ts';

export interface Storage {
  readonly journal: Journal | undefined;
  readonly answers: Kept;
  readonly predictions: Kept;
  /** The pictures of the runs in which the learner broke something. */
  readonly pictures: Kept;
  /** Today's list of tasks. It has no backup, because it can be planned again. */
  readonly today: Kept;
  /** What is typed or drawn, and not handed in yet. */
  readonly drafts: Kept;
  /** Runs that can't be repeated. */
  readonly runs: Kept;
  /** The latest failing tests of each copy of an exercise. */
  readonly failures: Kept;
  /** Backs up what has no copy yet. */
  catchUp(): Promise<void>;
}

type Places = Pick<vscode.ExtensionContext, 'globalState' | 'globalStorageUri' | 'workspaceState'>;

export function createStorage({ env }: VsCode, { globalState, globalStorageUri, workspaceState }: Places): Storage {
  const folder = globalStorageUri.fsPath;
  const answers = new BackedUp(keptFiles(folder, 'answers'), globalState, 'answers');
  const predictions = new BackedUp(keptFiles(folder, 'predictions'), globalState, 'predictions');
  const drafts = new BackedUp(keptFiles(folder, 'drafts'), globalState, 'drafts');
  const runs = keptFiles(folder, 'runs');
  return {
    journal: fileJournal(folder),
    answers,
    predictions,
    pictures: keptFiles(folder, 'pictures'),
    today: keptFiles(folder, 'plan'),
    drafts,
    failures: keptFiles(folder, 'failures'),
    // Runs are large, and only this workspace's panels show them.
    runs: env.remoteName === undefined ? runs : new BackedUp(runs, workspaceState, 'runs'),
    async catchUp() {
      await answers.catchUp();
      await predictions.catchUp();
      await drafts.catchUp();
    },
  };
}
