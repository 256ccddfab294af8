/**
 * Marks the evidence of a failure in the learner's code, with the numbers and colors that it has in the picture. A mark
 * is neutral, because it says what happened at a line that may be correct. Only a line at fault is red.
 */
import type * as vscode from 'vscode';
import { evidenceOf, type Finding } from '../../../course/grader/account/account.ts';
import type { CaseResult } from '../../../course/grader/verdict.ts';
import type { CodePlace } from '../../../engine/check/monitor.ts';
import type { RunRecord } from '../../../engine/sim/recorded-process.ts';
import { groupBy } from '../../../shared/util/group-by.ts';
import { isSameFile } from '../../../shared/os/same-file.ts';
import { Disposables, type Disposable } from '../disposables.ts';
import type { VsCode } from '../host.ts';

interface MarkedEvent extends Finding {
  readonly sentence: string;
  readonly place: CodePlace | undefined;
}

/** The events of one line. */
interface Mark {
  readonly file: vscode.Uri;
  readonly line: number;
  readonly role: Finding['role'];
  readonly tone: Tone;
  readonly title: string;
  readonly tooltip: string;
}

/** The roles, from the one that a learner most needs to see. */
const ROLES = ['cause', 'failure', 'context'] as const;
const COLORS = {
  fault: { text: 'editorError.foreground', line: '#f050501f' },
  neutral: { text: 'editorInfo.foreground', line: '#4090f01f' },
};
type Tone = keyof typeof COLORS;
/** About what an editor shows beside the task. A title that wouldn't fit after its line stands above it. */
const [COLUMNS, LINES] = [72, 24];

export class CodeMarks implements Disposable {
  private readonly vscode: VsCode;
  private readonly disposables = new Disposables();
  private readonly changed: vscode.EventEmitter<void>;
  private readonly styles = new Map<Tone, vscode.TextEditorDecorationType>();
  private marks: readonly Mark[] = [];

  constructor(vscode: VsCode) {
    this.vscode = vscode;
    const { CodeLens, EventEmitter, Range, languages, window, workspace } = vscode;
    this.changed = this.disposables.add(new EventEmitter());
    this.disposables.add(
      languages.registerCodeLensProvider(
        // An exercise can be in a virtual workspace, whose files have another scheme.
        '*',
        {
          onDidChangeCodeLenses: this.changed.event,
          provideCodeLenses: (document) =>
            this.marksIn(document)
              .filter((mark) => !fitsAfterLine(mark, document))
              .map(
                ({ line, title, tooltip }) =>
                  new CodeLens(new Range(line, 0, line, 0), { command: '', title, tooltip }),
              ),
        },
      ),
    );
    this.disposables.add(window.onDidChangeVisibleTextEditors(() => this.decorate()));
    this.disposables.add(
      workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        // The lines belong to the code that failed.
        if (contentChanges.length > 0 && this.marks.some(({ file }) => isSameFile(file, document.uri))) this.clear();
      }),
    );
  }

  /** Marks the evidence of a failed test. Without evidence, it marks nothing. */
  showFailure(folder: vscode.Uri, { account }: Pick<CaseResult, 'account'>): void {
    const evidence = account ? evidenceOf(account) : [];
    this.mark(
      folder,
      evidence.map(({ finding, sentence, place }) => ({ ...finding, sentence, place })),
    );
  }

  /** Marks the evidence of the run in the player, whose faults the learner may have changed. */
  show(folder: vscode.Uri, { failure }: Pick<RunRecord, 'failure'>): void {
    const { evidence = [] } = failure ?? {};
    this.mark(
      folder,
      evidence.map(({ text, value = text, place }, index) => ({
        remark: value,
        role: index === evidence.length - 1 ? 'failure' : 'context',
        sentence: text,
        place,
      })),
    );
  }

  clear(): void {
    this.update([]);
  }

  dispose(): void {
    this.disposables.dispose();
  }

  private mark(folder: vscode.Uri, evidence: readonly MarkedEvent[]): void {
    const placed = evidence.flatMap(({ place, ...event }, index) =>
      place ? { ...event, ...place, number: index + 1 } : [],
    );
    this.update(
      [...groupBy(placed, ({ file, line }) => `${file}:${line}`).values()].map((events) => ({
        file: this.vscode.Uri.joinPath(folder, events[0]!.file),
        line: events[0]!.line - 1,
        role: ROLES.find((role) => events.some((event) => event.role === role))!,
        tone: events.some(({ isAtFault }) => isAtFault) ? 'fault' : 'neutral',
        title: events.map(({ number, remark, sentence }) => `${number} · ${remark || sentence}`).join(' | '),
        tooltip: events.map(({ sentence }) => sentence).join('\n'),
      })),
    );
    this.reveal();
  }

  private update(marks: readonly Mark[]): void {
    this.marks = marks;
    this.changed.fire();
    this.decorate();
  }

  /** Scrolls to the most important mark, and to as many others as fit on the screen with it, unless they are in view. */
  private reveal(): void {
    const { Range, TextEditorRevealType, window } = this.vscode;
    for (const editor of window.visibleTextEditors) {
      const lines: number[] = [];
      for (const { line } of ROLES.flatMap((role) =>
        this.marksIn(editor.document).filter((mark) => mark.role === role),
      ))
        if (lines.every((other) => Math.abs(other - line) < LINES)) lines.push(line);
      // Centering a mark near the end of the file would leave half of the editor empty.
      const lastScreen = Math.max(0, editor.document.lineCount - LINES);
      if (lines.length > 0)
        editor.revealRange(
          new Range(Math.min(...lines, lastScreen), 0, Math.max(...lines), 0),
          TextEditorRevealType.InCenterIfOutsideViewport,
        );
    }
  }

  private decorate(): void {
    for (const { tone } of this.marks) if (!this.styles.has(tone)) this.styles.set(tone, this.createStyle(tone));
    for (const editor of this.vscode.window.visibleTextEditors) {
      const { document } = editor;
      for (const [tone, style] of this.styles) {
        const marks = this.marksIn(document).filter((mark) => mark.tone === tone);
        editor.setDecorations(
          style,
          marks.map((mark) => ({
            range: document.lineAt(mark.line).range,
            ...(fitsAfterLine(mark, document) && { renderOptions: { after: { contentText: mark.title } } }),
          })),
        );
      }
    }
  }

  private createStyle(tone: Tone): vscode.TextEditorDecorationType {
    const { ThemeColor, window } = this.vscode;
    const color = new ThemeColor(COLORS[tone].text);
    return this.disposables.add(
      window.createTextEditorDecorationType({
        isWholeLine: true,
        backgroundColor: COLORS[tone].line,
        overviewRulerColor: color,
        after: { color, margin: '0 0 0 2ch' },
      }),
    );
  }

  private marksIn({ uri, lineCount }: vscode.TextDocument): readonly Mark[] {
    return this.marks.filter(({ file, line }) => line < lineCount && isSameFile(file, uri));
  }
}

function fitsAfterLine({ line, title }: Mark, document: vscode.TextDocument): boolean {
  return `${document.lineAt(line).text}  ${title}`.length <= COLUMNS;
}
