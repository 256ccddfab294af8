/** Recognizes what can be imported, without loading the code that does it. */

/** The files that are imported, whatever is in them. */
export const isDrawingFile = (name: string): boolean => /\.(?:excalidraw(?:\.md)?|drawio|dio|svg|png)$/i.test(name);

export type DrawingFormat = 'excalidraw' | 'drawio' | 'svg' | 'obsidian';

/** A drawing's format, going by its beginning. Undefined for Mermaid, plain Markdown and everything else. */
export function detectFormat(text: string): DrawingFormat | undefined {
  const start = text.slice(0, 4_000).trimStart();
  if (start.startsWith('---'))
    return /^excalidraw-plugin:/m.test(start.split(/^---/m)[1] ?? '') ? 'obsidian' : undefined;
  if (start.startsWith('{'))
    return /"type":\s*"excalidraw|"encoding":\s*"bstring"|"elements":\s*\[/.test(start) ? 'excalidraw' : undefined;
  const root = /^(?:<[?!](?:[^>]*)>\s*)*(?:<|%3C)(mxfile|mxGraphModel|svg)/.exec(start)?.[1];
  // Markdown may begin with a logo.
  if (root === 'svg') return text.trimEnd().endsWith('</svg>') ? 'svg' : undefined;
  return root === undefined ? undefined : 'drawio';
}
