/** Breaks text into lines. The layout needs the size of every box before anything is drawn. */

/** The fonts of texts in drawings. The whiteboard’s art.css has the same sizes. */
export const FONTS = {
  name: { size: 13, weight: 600, line: 15 },
  small: { size: 11, weight: 400, line: 13 },
  note: { size: 13, weight: 400, line: 17 },
} as const;
export type Font = keyof typeof FONTS;

/** Gives the width of a line in pixels. */
export type Ruler = (line: string, font: Font) => number;

const MAX_REMEMBERED = 5000;

/**
 * Creates a function that measures lines of text. It remembers its results, because a picture that plays asks for the
 * same lines in every frame.
 */
export function rulerFor(family: string): Ruler {
  const pen = document.createElement('canvas').getContext('2d')!;
  const widths = new Map<string, number>();
  return (line, font) => {
    const key = `${font} ${line}`;
    const known = widths.get(key);
    if (known !== undefined) return known;
    if (widths.size >= MAX_REMEMBERED) widths.clear();
    pen.font = `${FONTS[font].weight} ${FONTS[font].size}px ${family}`;
    const { width } = pen.measureText(line);
    widths.set(key, width);
    return width;
  };
}

export interface Paragraph {
  readonly lines: readonly string[];
  readonly width: number;
  readonly height: number;
}

/**
 * Wraps a text into lines. Nothing is cut off. A word may stick out of `room`, and is only broken if it is wider than
 * `maxWord`.
 */
export function wrapped(text: string, font: Font, room: number, ruler: Ruler, maxWord = 2 * room): Paragraph {
  const fits = (line: string, width = room): boolean => ruler(line.trimEnd(), font) <= width;
  const lines = (text === '' ? [] : text.split('\n')).flatMap((paragraph) => {
    const words = paragraph.match(/[^\s/-]*[/-]+\s*|\S+\s*/g) ?? [];
    const filled = [''];
    for (const piece of words.flatMap((word) => (fits(word, maxWord) ? word : lettersOf(word)))) {
      if (filled.at(-1) === '' || fits(filled.at(-1) + piece)) filled.push(filled.pop() + piece);
      else filled.push(piece);
    }
    return filled.map((line) => line.trimEnd());
  });
  const width = Math.ceil(Math.max(0, ...lines.map((line) => ruler(line, font))));
  return { lines, width, height: lines.length * FONTS[font].line };
}

function lettersOf(word: string): readonly string[] {
  return Array.from(new Intl.Segmenter().segment(word), ({ segment }) => segment);
}
