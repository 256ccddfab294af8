import { memberPattern, ownerPattern } from '../languages/declarations.ts';
import type { Language } from '../languages/language.ts';
import { escapeRegExp } from '../patterns.ts';
import type { CompiledModule } from '../realm/program.ts';
import type { StackFrame, Location, SourceFile } from '../verdict.ts';

/**
 * The learner's files, to point at places in them. Compilation keeps the lines. Columns change, and are found again by
 * the text.
 */
export class LearnerSources {
  readonly files: readonly SourceFile[];
  readonly language: Language | null;
  private readonly original = new Map<string, readonly string[]>();
  private readonly compiled = new Map<string, readonly string[]>();
  private readonly entry: string;

  constructor(
    sources: readonly SourceFile[],
    modules: readonly CompiledModule[],
    entry: string,
    language: Language | null = null,
  ) {
    for (const { path, text } of sources) this.original.set(path, text.split(/\r?\n/));
    for (const { path, code } of modules) this.compiled.set(path, code.split(/\r?\n/));
    this.files = sources;
    this.entry = entry;
    this.language = language;
  }

  /** Returns a place with its column corrected to that in the learner's own text. */
  refine<Place extends Location>(place: Place): Place {
    const written = this.original.get(place.file)?.[place.line - 1];
    // Other languages report lines only.
    if (this.language && written !== undefined) return { ...place, column: Math.max(1, written.search(/\S/) + 1) };
    const run = this.compiled.get(place.file)?.[place.line - 1];
    if (written === undefined || run === undefined || written === run) return place;
    return { ...place, column: findColumn(written, run, place.column) };
  }

  refineAll(frames: readonly StackFrame[]): StackFrame[] {
    return frames.map((frame) => this.refine(frame));
  }

  /** A frame's place in the learner's own text. */
  placeOf(frame: Location): Location {
    const { file, line, column } = this.refine(frame);
    return { file, line, column };
  }

  lineAt({ file, line }: Location): string {
    return this.original.get(file)?.[line - 1] ?? '';
  }

  /** The first match after a place, in the same file. */
  findAfter(
    { file, line }: Location,
    pattern: RegExp,
  ): { readonly text: string; readonly location: Location } | undefined {
    const lines = this.original.get(file) ?? [];
    for (let index = line - 1; index < lines.length; index++) {
      const match = pattern.exec(lines[index]!);
      if (match) return { text: match[0], location: { file, line: index + 1, column: match.index + 1 } };
    }
    return undefined;
  }

  /** Whether this is the entry's default export, and not a named one. */
  isDefaultExport(name: string): boolean {
    const isDefault = new RegExp(
      `\\bexport\\s+default\\s+(?:(?:abstract|async|class|function)[\\s*]+)*${escapeRegExp(name)}(?![\\w$])|\\b${escapeRegExp(name)}\\s+as\\s+default\\b`,
    );
    return isDefault.test((this.original.get(this.entry) ?? []).join('\n'));
  }

  /** Whether a class or function is declared anywhere. */
  declares(name: string): boolean {
    return [...this.original.values()].some((lines) => findLine(lines, ownerPattern(this.language, name), 0));
  }

  /** The declaration of an export or a method, such as `compare` or `LamportClock.receive`. */
  findDeclaration(name: string): Location | undefined {
    const [owner = name, member] = name.split('.');
    for (const [file, lines] of this.entryFirst()) {
      const found = findLine(lines, ownerPattern(this.language, owner), 0);
      if (!found) continue;
      const place =
        member === undefined ? found : findLine(lines, memberPattern(this.language, owner, member), found.line);
      return place && { file, ...place };
    }
    return undefined;
  }

  /** Like `findDeclaration`, but falls back on the method's class, and then on the entry's first line. */
  declarationOf(name: string): Location {
    const [owner = name] = name.split('.');
    return this.findDeclaration(name) ?? this.findDeclaration(owner) ?? { file: this.entry, line: 1, column: 1 };
  }

  private entryFirst(): [string, readonly string[]][] {
    return [...this.original].sort(([one], [other]) => Number(other === this.entry) - Number(one === this.entry));
  }
}

/**
 * Finds the word at `column` of `run` again in `written`: its nearest occurrence. A call of an imported function runs
 * as `_queue.push.call(void 0, …)`, and the error points at `call`. In that case, it looks for the word before.
 */
function findColumn(written: string, run: string, column: number): number {
  const here = /^(?:[\w$]+|\S)/.exec(run.slice(column - 1))?.[0] ?? '';
  const before = /([\w$]+)\.$/.exec(run.slice(0, column - 1))?.[1] ?? '';
  for (const word of here === 'call' ? [before, here] : [here, before]) {
    const [first, ...rest] = word === '' ? [] : findOccurrences(written, word);
    if (first !== undefined)
      return rest.reduce((best, next) => (Math.abs(next - column) < Math.abs(best - column) ? next : best), first);
  }
  return written.search(/\S|$/) + 1;
}

function findOccurrences(text: string, word: string): number[] {
  const columns: number[] = [];
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) columns.push(at + 1);
  return columns;
}

/** The first line from `from` on that matches, and the column after the match. */
function findLine(
  lines: readonly string[],
  pattern: RegExp,
  from: number,
): { line: number; column: number } | undefined {
  for (let index = from; index < lines.length; index++) {
    const match = pattern.exec(lines[index] ?? '');
    if (match) return { line: index + 1, column: match.index + match[0].length + 1 };
  }
  return undefined;
}
