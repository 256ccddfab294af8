/** A module's cheat sheet: what each lesson sums up, as one printable HTML file that loads and runs nothing. */
import { escapeXml } from '../../shared/util/xml.ts';
import { renderSection } from './markdown.ts';
import { printablePage } from './printable-page.ts';

export const SUMMARY = 'Summary';
export const INTERVIEW_ANSWER = 'How to say it in an interview';

export interface Lesson {
  readonly title: string;
  readonly markdown: string;
}

/** A module's cheat sheet as a printable page; null if no lesson has a section for it. */
export function cheatSheet(packTitle: string, moduleTitle: string, lessons: readonly Lesson[]): string | null {
  const entries = lessons.map(entryOf).join('');
  return entries === '' ? null : printablePage(`${moduleTitle}: cheat sheet`, packTitle, entries);
}

function entryOf({ title, markdown }: Lesson): string {
  const summary = renderSection(markdown, SUMMARY);
  const answer = renderSection(markdown, INTERVIEW_ANSWER);
  if (summary === '' && answer === '') return '';
  const aside = answer && `<aside><h3>${INTERVIEW_ANSWER}</h3>\n${answer}</aside>\n`;
  return `<section>\n<h2>${escapeXml(title)}</h2>\n${summary}${aside}</section>\n`;
}
