/** Saves a learner's progress to a file, imports it from one, resets it, and restores a text that an import displaced. */
import type * as vscode from 'vscode';
import { decode } from '#shared/util/decode.ts';
import { UserError } from '#shared/util/user-error.ts';
import { readProgressFile, writeProgressFile } from '#course/progress/stored/progress-file.ts';
import type { TopicQuestion } from '#course/practice/topic-question.ts';
import { deleteAllMocks } from '../assistants/mock-files.ts';
import { usualFolder } from '../computer.ts';
import type { CourseService } from '../course/course-service.ts';
import { inBackground } from '../errors.ts';
import type { VsCode } from '../host.ts';
import { saveFile } from '../files.ts';
import { restoreVersion } from './earlier-versions.ts';
import { deleteGapAnswers } from './gap-answers.ts';
import { deleteCompared, restoreCompared, showEarlierVersions } from './version-picker.ts';
import { clearAll, mergeAll, readAll, type ImportResult, type LearnerData } from './transfer.ts';

const FILE_NAME = 'distributed-systems-progress.json';

export interface ProgressFileServices extends LearnerData {
  readonly vscode: VsCode;
  readonly course: Pick<CourseService, 'catalog'>;
  readonly mockFolder: vscode.Uri;
  /** Closes the pages and ends the test runs that show the learner's data. Each stores what it has as it ends. */
  closeViews(): Promise<void>;
  /** Makes the views that are still open read the data again. */
  refreshViews(): void;
  openHome(): Promise<void>;
  openQuestion(asked: TopicQuestion): Promise<void>;
  /** Opens the page of a story or a system, and Home for any other key. */
  openWork(key: string): Promise<void>;
}

export class ProgressFiles {
  private readonly vscode: VsCode;
  private readonly services: ProgressFileServices;

  constructor(services: ProgressFileServices) {
    this.vscode = services.vscode;
    this.services = services;
  }

  async export(): Promise<void> {
    const { window, l10n } = this.vscode;
    const file = await this.chooseFile();
    if (!file) return;
    await this.save(file);
    void window.showInformationMessage(l10n.t('Your progress is saved in "{0}".', nameOf(file)));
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
    const result = await this.replaceData(() => mergeAll(this.services, read));
    inBackground(this.vscode, this.report(file, { ...result, leftOut: read.leftOut + result.leftOut }));
  }

  /** Lets the learner compare an earlier version with the current text. */
  showEarlierVersions(key?: string): Promise<void> {
    return showEarlierVersions(this.services, key);
  }

  deleteEarlierVersion(compared: vscode.Uri): Promise<void> {
    return deleteCompared(this.services, compared);
  }

  async restoreEarlierVersion(compared: vscode.Uri): Promise<void> {
    const { services } = this;
    await restoreCompared(services, compared, (version, asked) =>
      this.replaceData(
        () => restoreVersion(services.storage, version),
        () => (asked ? services.openQuestion(asked) : services.openWork(version.key)),
      ),
    );
  }

  /** Saves to a file first. The coach's conversations are in no export, so only a button that names them deletes them. */
  async reset(): Promise<void> {
    const { window, l10n } = this.vscode;
    const { threads } = this.services.storage;
    const hasThreads = threads.keys().length > 0;
    const [go, goFurther] = [l10n.t('Save and Reset'), l10n.t('Save, Reset and Delete Coach Conversations')];
    const detail = [
      l10n.t(
        "Your progress, answers, stories and rounds are saved to a file first. \"Import Progress\" restores them from there. Your exercise files, recorded runs and the earlier versions that aren't exported stay as they are. An assistant's mock that you haven't recorded is deleted, and you are asked again before a program starts, or a language model gets your code or your stories.",
      ),
      hasThreads &&
        l10n.t(
          "Your conversations with the coach aren't in that file, because they may hold a résumé. They stay unless you choose to delete them, which can't be undone.",
        ),
    ]
      .filter(Boolean)
      .join('\n\n');
    const buttons = hasThreads ? [go, goFurther] : [go];
    const chosen = await window.showWarningMessage(l10n.t('Reset your progress?'), { modal: true, detail }, ...buttons);
    if (chosen === undefined) return;
    const file = await this.chooseFile();
    if (!file) return;
    await this.replaceData(async () => {
      await this.save(file);
      await clearAll(this.services);
      if (chosen === goFurther) await Promise.all(threads.keys().map((key) => threads.update(key, undefined)));
      await deleteAllMocks(this.vscode, this.services.mockFolder);
    });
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

  private async report(file: vscode.Uri, result: ImportResult): Promise<void> {
    const { leftOut, replaced, passedOver, deletedElsewhere, deletedHere } = result;
    const { window, l10n } = this.vscode;
    const message = [
      l10n.t('The progress in "{0}" was added to yours.', nameOf(file)),
      replaced === 1 && l10n.t('It had a newer version of 1 of your texts, and yours is kept as an earlier version.'),
      replaced > 1 &&
        l10n.t('It had newer versions of {0} of your texts, and yours are kept as earlier versions.', replaced),
      passedOver === 1 && l10n.t("1 of your texts stays, and the file's different text is kept as an earlier version."),
      passedOver > 1 &&
        l10n.t("{0} of your texts stay, and the file's different texts are kept as earlier versions.", passedOver),
      deletedElsewhere === 1 &&
        l10n.t(
          "1 of your texts was deleted or handed in elsewhere. It's kept here as an earlier version that isn't exported.",
        ),
      deletedElsewhere > 1 &&
        l10n.t(
          "{0} of your texts were deleted or handed in elsewhere. They are kept here as earlier versions that aren't exported.",
          deletedElsewhere,
        ),
      deletedHere === 1 && l10n.t('1 of its texts was left out, because you have since deleted it or handed it in.'),
      deletedHere > 1 &&
        l10n.t('{0} of its texts were left out, because you have since deleted them or handed them in.', deletedHere),
      leftOut === 1 && l10n.t('1 of its entries is damaged or comes from a newer version, and was left out.'),
      leftOut > 1 && l10n.t('{0} of its entries are damaged or come from a newer version, and were left out.', leftOut),
    ]
      .filter(Boolean)
      .join(' ');
    const buttons = replaced + passedOver + deletedElsewhere > 0 ? [l10n.t('Show Earlier Versions')] : [];
    const chosen = await (leftOut > 0
      ? window.showWarningMessage(message, ...buttons)
      : window.showInformationMessage(message, ...buttons));
    if (chosen) await this.showEarlierVersions();
  }

  /** An open page would write its own state over the new data, so the pages close first. */
  private async replaceData<Result>(
    change: () => Promise<Result>,
    openPage = () => this.services.openHome(),
  ): Promise<Result> {
    await this.services.closeViews();
    const result = await change();
    this.services.refreshViews();
    await openPage();
    return result;
  }

  private chooseFile(): Thenable<vscode.Uri | undefined> {
    const { window, l10n, Uri } = this.vscode;
    return window.showSaveDialog({
      defaultUri: Uri.joinPath(usualFolder(this.vscode), FILE_NAME),
      filters: { [l10n.t('Progress')]: ['json'] },
    });
  }

  private async save(file: vscode.Uri): Promise<void> {
    // A page that was open may have stored an answer since its round was deleted.
    await deleteGapAnswers(this.services.storage);
    await saveFile(this.vscode.workspace, file, new TextEncoder().encode(writeProgressFile(readAll(this.services))));
  }
}

function nameOf({ path }: vscode.Uri): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
