/** Finds the flowcharts of a Markdown file. */
import { isFlowchart } from './parser.ts';

export interface FencedFlowchart {
  /** The lines between the fences, without `indent`. Each ends with `\n`. */
  readonly text: string;
  /** The line of the opening fence, from 0. */
  readonly line: number;
  /** The line of the closing fence, or the number of lines if it has none. */
  readonly endLine: number;
  /** What stands before each line in a list or a quotation. */
  readonly indent: string;
  /** The nearest heading above the flowchart. */
  readonly heading?: string | undefined;
}

/** Azure DevOps fences its diagrams with colons. */
const FENCE = /^([ \t>]*)((?:[-*+]|\d+[.)]) +)?(`{3,}(?!.*`)|~{3,}|:::(?= *mermaid))[ \t{.]*(\w*)/;

export function findFlowcharts(markdown: string): readonly FencedFlowchart[] {
  const lines = markdown.split(/\r\n?|\n/);
  const found: FencedFlowchart[] = [];
  let heading: string | undefined;
  for (let line = 0; line < lines.length; line++) {
    heading = /^#{1,6} +(.+)/.exec(lines[line]!)?.[1]!.trim() ?? heading;
    const [, margin = '', bullet = '', fence, language] = FENCE.exec(lines[line]!.slice(0, 200)) ?? [];
    if (!fence) continue;
    const indent = margin + ' '.repeat(bullet.length);
    let endLine = line + 1;
    while (endLine < lines.length && !closes(fence, lines[endLine]!)) endLine++;
    if (language?.toLowerCase() === 'mermaid') {
      const text = lines
        .slice(line + 1, endLine)
        .map((each) => `${each.startsWith(indent) ? each.slice(indent.length) : each.replace(/^[ \t>]*/, '')}\n`)
        .join('');
      if (isFlowchart(text)) found.push({ text, line, endLine, indent, heading });
    }
    line = endLine;
  }
  return found;
}

function closes(fence: string, line: string): boolean {
  return /^[ \t>]*(`+|~+|:+)\s*$/.exec(line)?.[1]!.startsWith(fence) ?? false;
}
