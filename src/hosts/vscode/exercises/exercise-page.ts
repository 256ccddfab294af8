/** A page about an exercise: its instructions with the button that starts or grades it, and other solutions once it is solved. */
import type * as vscode from 'vscode';
import { exerciseStep } from '../../../course/progress/steps.ts';
import { commandLink } from '../command-link.ts';
import { commandId, commandOf, type CommandName } from '../commands.ts';
import { inPack } from '../computer.ts';
import type { FoundExercise } from '../course/catalog.ts';
import { effortInWords } from '../course/path-words.ts';
import type { ItemRef } from '../course/refs.ts';
import type { ProgressService } from '../course/progress-service.ts';
import type { VsCode } from '../host.ts';
import { OPEN_FOLDER } from '../new-files.ts';
import type { GradableCopy } from '../testing/items.ts';
import { escapeHtml } from '../panels/shell.ts';
import { isSolutionHidden } from './hidden-solutions.ts';
import { renderInstructions, wordingFor } from './pack-content.ts';
import { renderSteps } from './step-list.ts';

/** The editor column for instructions. The code is in the next one, for every exercise. */
export const READING_COLUMN = 1;

interface Content {
  /** The exercise's by default. */
  readonly title?: string;
  /** The link that looks like a button; undefined for none. */
  readonly button: vscode.Command | undefined;
  /** Beside the button. */
  readonly remark: string;
  /** A plain link after the remark. */
  readonly other?: vscode.Command;
  /** Whether the learner's steps stand above the text. */
  readonly hasSteps?: boolean;
  /** Safe HTML. */
  readonly text: string;
}

/** One page for all exercises. It has no script, because its buttons are command links, which VS Code handles. */
export class ExercisePage {
  private readonly vscode: VsCode;
  private readonly extensionUri: vscode.Uri;
  private readonly progress: ProgressService;
  /** Writes the present page again, with the latest results. */
  private redraw: (() => Promise<void>) | undefined;
  private panel: vscode.WebviewPanel | undefined;

  constructor(vscode: VsCode, extensionUri: vscode.Uri, progress: ProgressService) {
    this.progress = progress;
    this.vscode = vscode;
    this.extensionUri = extensionUri;
  }

  /** Shows the instructions, with the button that starts the exercise. */
  showInstructions(found: FoundExercise): Promise<void> {
    const { l10n } = this.vscode;
    const step = exerciseStep(found.topic, found.exercise);
    return this.instruct(found, false, {
      button: commandOf('startExercise', l10n.t('Start Exercise'), refOf(found)),
      remark: l10n.t('Copies the files into your workspace. Plan on {0}.', effortInWords(this.vscode, step)),
      other: commandOf('skipStep', l10n.t('Skip'), step.items[0]),
    });
  }

  /** Shows the instructions, with the button that grades the learner's copy. */
  showStarted({ folder, found }: GradableCopy, preserveFocus: boolean): Promise<void> {
    const { l10n, Uri } = this.vscode;
    const file = Uri.joinPath(folder, found.exercise.entry).toString();
    return this.instruct(found, preserveFocus, {
      button: commandOf('runTests', l10n.t('Run Tests'), file),
      remark: '',
      hasSteps: true,
    });
  }

  /** Shows the instructions of an exercise whose copy is in a folder that isn't open. */
  showElsewhere(found: FoundExercise, folder: string): Promise<void> {
    const { l10n } = this.vscode;
    return this.instruct(found, false, {
      button: { command: OPEN_FOLDER, title: l10n.t('Open Folder…') },
      remark: l10n.t('Your code was last seen in "{0}". Open that folder to get back to it.', folder),
      other: commandOf('startExercise', l10n.t('Start Again Here'), refOf(found)),
    });
  }

  /** Shows other solutions, and the way to the next step. The learner's code keeps the focus. */
  async showSolved(found: FoundExercise, next: vscode.Command | undefined): Promise<void> {
    const { l10n } = this.vscode;
    const { title, approach = '', hasAlternative, language } = found.exercise;
    const solution = (name: string, isAlternative: boolean): string => {
      const ref = { ...refOf(found), isAlternative, ...(language !== undefined && { language }) };
      return `<li>${linkTo(commandOf('showSolution', name, ref))}</li>`;
    };
    const solutions = [
      solution(l10n.t("The course's solution"), false),
      ...(hasAlternative && language === undefined ? [solution(l10n.t('Another way to do it'), true)] : []),
    ];
    const wording = await wordingFor(found);
    const comparison = `<p>${escapeHtml(l10n.t('Compare your code with:'))}</p>
<ul>${solutions.join('')}</ul>
<p>${escapeHtml(wording(approach))}</p>`;
    const solved = l10n.t('{0}: solved', title);
    return this.show(found, true, async () => ({
      title: solved,
      button: next && { ...next, title: l10n.t('Next: {0}', next.title) },
      remark: '',
      text: `<h1>${escapeHtml(solved)}</h1>
${isSolutionHidden(this.vscode, found.exercise) ? '' : comparison}`,
    }));
  }

  /** Updates the learner's steps, without bringing the page to the front. */
  async refresh(): Promise<void> {
    await this.redraw?.();
  }

  close(): void {
    this.panel?.dispose();
  }

  private instruct(found: FoundExercise, preserveFocus: boolean, top: Omit<Content, 'text'>): Promise<void> {
    return this.show(found, preserveFocus, async (address) => ({
      ...top,
      text: await renderInstructions(found, (path) => address(inPack(this.vscode, found.pack, path))),
    }));
  }

  private async show(
    found: FoundExercise,
    preserveFocus: boolean,
    read: (address: (uri: vscode.Uri) => string) => Promise<Content>,
  ): Promise<void> {
    const { pack, exercise } = found;
    const { Uri, env } = this.vscode;
    const bundles = Uri.joinPath(this.extensionUri, 'dist', 'webviews');
    const panel = (this.panel ??= this.create(preserveFocus));
    const { webview } = panel;
    const address = (uri: vscode.Uri): string => webview.asWebviewUri(uri).toString();
    const {
      title = exercise.title,
      button,
      remark,
      other,
      hasSteps,
      text,
    } = await read(address).catch((error: unknown) => {
      panel.dispose();
      throw error;
    });
    // The panel may have been closed in the meantime.
    if (this.panel !== panel) return;
    panel.title = title;
    webview.options = {
      enableCommandUris: [...COMMANDS.map(commandId), OPEN_FOLDER],
      localResourceRoots: [bundles, inPack(this.vscode, pack)],
    };
    const pageWith = (steps: string): string => `<!DOCTYPE html>
<html lang="${escapeHtml(env.language)}">
<head>
<meta charset="UTF-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src ${webview.cspSource}; img-src ${webview.cspSource}">
<title>${escapeHtml(title)}</title>
<link rel="stylesheet" href="${escapeHtml(address(Uri.joinPath(bundles, 'lesson.css')))}">
</head>
<body>
<main class="instructions">
<p class="instructions-start">${button ? linkTo(button) : ''} ${escapeHtml(remark)}${other ? ` ${linkTo(other)}` : ''}</p>
${steps}<div class="prose">${text}</div>
</main>
</body>
</html>`;
    const redraw = async (): Promise<void> => {
      const steps = hasSteps ? await renderSteps(this.vscode, found, this.progress.current) : '';
      // VS Code ignores a page that hasn't changed, so the reader keeps their place.
      if (this.panel === panel && this.redraw === redraw) webview.html = pageWith(steps);
    };
    this.redraw = redraw;
    await redraw();
    if (this.panel === panel) panel.reveal(READING_COLUMN, preserveFocus);
  }

  private create(preserveFocus: boolean): vscode.WebviewPanel {
    const panel = this.vscode.window.createWebviewPanel('distributedSystemsMastery.instructions', '', {
      viewColumn: READING_COLUMN,
      preserveFocus,
    });
    panel.onDidDispose(() => (this.panel = undefined));
    return panel;
  }
}

/** The commands that the page's links may run. */
const COMMANDS: readonly CommandName[] = [
  'openHome',
  'startExercise',
  'runTests',
  'showSolution',
  'openLesson',
  'openSimulation',
  'openExercise',
  'openQuestions',
  'findRace',
  'skipStep',
  'practice',
  'mockInterview',
];

function linkTo({ command, title, arguments: args = [] }: vscode.Command): string {
  return `<a href="${escapeHtml(commandLink(command, ...(args as unknown[])))}">${escapeHtml(title)}</a>`;
}

function refOf({ exercise: { packId, topicId, exerciseId } }: FoundExercise): ItemRef {
  return { packId, topicId, itemId: exerciseId };
}
