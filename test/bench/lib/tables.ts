/** Tables in Markdown. */
import type { Row } from './rows.ts';

export function lineOf(...cells: string[]): string {
  return `| ${cells.join(' | ')} |`.replaceAll('  ', ' ');
}

/** The lines that begin a table, after an empty one. */
export function headingOf(...titles: string[]): string {
  return ['', lineOf(...titles), lineOf(...titles.map(() => '---'))].join('\n');
}

/** A figure with three significant digits, and no fraction from 10 on. */
export function figureOf(value: number, unit = ''): string {
  const digits = value < 10 ? { maximumFractionDigits: 1 } : { maximumSignificantDigits: value < 100 ? 2 : 3 };
  return `${value.toLocaleString('en', digits)} ${unit}`.trim();
}

/** A row's median, followed by its lowest and highest measurement. */
export function rangeOf({ ours, unit, spread: [lowest, highest] }: Row): string {
  return `${figureOf(ours, unit)} (${figureOf(lowest)}–${figureOf(highest)})`;
}

/**
 * Puts a table in place of the page's table with the same heading.
 * @throws Error unless the page has exactly one
 */
export function withTable(page: string, table: string): string {
  const [heading = ''] = table.split('\n', 1);
  const old = page.match(new RegExp(`^${RegExp.escape(heading)}(\\n\\|.*)*`, 'gm')) ?? [];
  if (old.length !== 1)
    throw new Error(`The page needs one table that begins with "${heading}", and has ${old.length}.`);
  return page.replace(old[0], () => table);
}
