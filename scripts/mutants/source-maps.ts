/** Translates what V8 says about a bundle of a panel into ranges of its source files. */
import { readFileSync } from 'node:fs';
import { eachMapping, TraceMap } from '@jridgewell/trace-mapping';
import { inProject } from '../lib/project.ts';
import { findStretches, type Range } from './ranges.ts';

/** A token's offsets in its source file and in the bundle. */
type Token = readonly [source: number, bundle: number];

const startsOfLines = (text: string): readonly number[] => [
  0,
  ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1),
];

export class Bundle {
  private readonly length: number;
  private readonly files = new Map<string, { length: number; lines: readonly number[]; tokens: Token[] }>();

  constructor(text: string, sourceMap: string) {
    this.length = text.length;
    const lines = startsOfLines(text);
    eachMapping(new TraceMap(sourceMap), ({ source, originalLine, originalColumn, generatedLine, generatedColumn }) => {
      const [, path] = /^(?:\.\.\/)*(webviews\/.*)/.exec(source ?? '') ?? [];
      if (path === undefined || source === null) return;
      if (!this.files.has(path)) {
        const original = readFileSync(inProject(path), 'utf8');
        this.files.set(path, { length: original.length, lines: startsOfLines(original), tokens: [] });
      }
      const file = this.files.get(path)!;
      file.tokens.push([file.lines[originalLine - 1]! + originalColumn, lines[generatedLine - 1]! + generatedColumn]);
    });
    for (const { tokens } of this.files.values()) tokens.sort(([one], [other]) => one - other);
  }

  /**
   * Maps the executed ranges of the bundle to its source files. Types and comments count with the token before them,
   * and imports with the first one.
   */
  sourcesOf(executed: readonly Range[]): readonly (readonly [file: string, executed: readonly Range[]])[] {
    const inBundle = new Uint8Array(this.length);
    for (const [start, end] of executed) inBundle.fill(1, start, end);
    return [...this.files].flatMap(([file, { length, tokens }]) => {
      const marks = new Uint8Array(length);
      for (const [index, [source, bundle]] of tokens.entries())
        if (inBundle[bundle]) marks.fill(1, index === 0 ? 0 : source, tokens[index + 1]?.[0]);
      return marks.includes(1) ? [[file, findStretches(marks, 1)] as const] : [];
    });
  }
}
