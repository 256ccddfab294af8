/** The Markdown files of an exercise. Its page renders them as a lesson, with paths from the exercise's folder. */
import type { DocumentFlaw } from '../documents/document.ts';
import { LANGUAGES, STEPS } from './folders.ts';
import type { Inventory } from '../files/inventory.ts';
import { renderLesson } from '../markdown/markdown.ts';

const INSTRUCTIONS = new RegExp(String.raw`^(?:(?:${LANGUAGES}/[^/]+/)?README|${STEPS}/\d+)\.md$`);

/** @param name a path in the exercise's folder */
export function isInstructions(name: string): boolean {
  return INSTRUCTIONS.test(name);
}

export interface Inspected {
  /** The pictures that the text shows, by their paths in the pack. */
  readonly images: readonly string[];
  /** The pictures and links that the page can't show. */
  readonly flaws: readonly DocumentFlaw[];
}

/** @param folder the exercise's folder */
export function inspectInstructions(text: string, folder: string, inventory: Inventory): Inspected {
  const { images, flaws } = renderLesson(text, { packId: '', topicId: '', folder, imageUrl: (path) => path });
  const missing = images
    .filter(({ path }) => !inventory.has(path))
    .map(({ path, ...at }) => ({
      ...at,
      message: `There is no image "${path}".`,
      remedy: "Add the file, or correct its path, which begins at the exercise's folder; upper and lower case count.",
    }));
  return {
    images: images.map(({ path }) => path).filter((path) => inventory.has(path)),
    flaws: [...flaws, ...missing],
  };
}
