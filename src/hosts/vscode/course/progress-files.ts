/** Saves a learner's progress to a file, imports it from one, and resets it. */
import type * as vscode from 'vscode';
import { decode } from '../../../shared/util/decode.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import { mergeProgress, NO_PROGRESS } from '../../../course/progress/progress.ts';
import { usualFolder } from '../computer.ts';
import { inBackground } from '../errors.ts';
import type { VsCode } from '../host.ts';
import { saveFile } from '../files.ts';
import type { ProgressService } from './progress-service.ts';
import type { WrittenAnswers } from './written-answers.ts';

const FILE_NAME = 'distributed-systems-progress.json';

export class ProgressFiles {
  private readonly vscode: VsCode;
  private readonly progress: ProgressService;
  private readonly written: WrittenAnswers;

  constructor(vscode: VsCode, progress: ProgressService, written: WrittenAnswers) {
    this.vscode = vscode;
    this.progress = progress;
    this.written = written;
  }

  /** @returns the file; undefined if the user cancelled */
  async save(): Promise<vscode.Uri | undefined> {
    const { workspace, window, l10n, Uri } = this.vscode;
    const { writeProgressFile } = await import('../../../course/progress/progress-file.ts');
    const file = await window.showSaveDialog({
      defaultUri: Uri.joinPath(usualFolder(this.vscode), FILE_NAME),
      filters: { [l10n.t('Progress')]: ['json'] },
    });
    if (!file) return undefined;
    await saveFile(
      workspace,
      file,
      new TextEncoder().encode(
        writeProgressFile({
          progress: this.progress.current,
          written: this.written.all,
          predictions: this.progress.missed.all,
        }),
      ),
    );
    return file;
  }

  async export(): Promise<void> {
    const { window, l10n } = this.vscode;
    const file = await this.save();
    if (file) void window.showInformationMessage(l10n.t('Your progress is saved in "{0}".', nameOf(file)));
  }

  /** Merges a file into the existing progress. @throws UserError that says why it can't be read */
  async import(chosen?: vscode.Uri): Promise<void> {
    const { workspace, window, l10n } = this.vscode;
    const file =
      chosen ??
      (
        await window.showOpenDialog({
          openLabel: l10n.t('Import Progress'),
          filters: { [l10n.t('Progress')]: ['json'] },
        })
      )?.[0];
    if (!file) return;
    const { readProgressFile } = await import('../../../course/progress/progress-file.ts');
    const read = readProgressFile(decode(await workspace.fs.readFile(file)));
    if (read === 'damaged')
      throw new UserError(
        l10n.t(
          '"{0}" is damaged: its JSON is incomplete. Export it again from the original editor. Nothing was changed.',
          nameOf(file),
        ),
      );
    if (read === 'foreign')
      throw new UserError(
        l10n.t(
          '"{0}" holds no progress. Choose a file that Export Progress has saved. Nothing was changed.',
          nameOf(file),
        ),
      );
    await this.progress.missed.add(read.predictions);
    await this.written.add(read.written);
    // Progress comes last, because its change rebuilds the plan and Home.
    await this.progress.update((before) => mergeProgress(before, read.progress));
    const added = l10n.t('The progress in "{0}" was added to yours.', nameOf(file));
    if (read.leftOut === 0) void window.showInformationMessage(added);
    else
      void window.showWarningMessage(
        `${added} ${l10n.t('{0} of its entries are damaged or come from a newer version, and were left out.', read.leftOut)}`,
      );
  }

  /** Saves everything to a file first, so nothing is lost. */
  async reset(): Promise<void> {
    const { window, l10n } = this.vscode;
    const go = l10n.t('Save and Reset');
    const detail = l10n.t(
      'Everything you have done and written is saved to a file first. "Import Progress" restores it from there. Your exercise files stay as they are.',
    );
    if ((await window.showWarningMessage(l10n.t('Reset your progress?'), { modal: true, detail }, go)) !== go) return;
    const file = await this.save();
    if (!file) return;
    await this.progress.missed.clear();
    await this.written.clear();
    await this.progress.update(() => ({ ...NO_PROGRESS }));
    const undo = l10n.t('Restore');
    const answered = window.showInformationMessage(
      l10n.t('Your progress is reset. It is still in "{0}".', nameOf(file)),
      undo,
    );
    inBackground(
      this.vscode,
      answered.then((choice) => (choice === undo ? this.import(file) : undefined)),
    );
  }
}

function nameOf({ path }: vscode.Uri): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
