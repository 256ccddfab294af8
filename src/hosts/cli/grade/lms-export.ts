/**
 * What the exports of Canvas and Moodle say about a column, and what their importers skip. The rules are those of
 * Canvas's `lib/gradebook_importer.rb` and Moodle's `mod/assign/feedback/offline/locallib.php`.
 */
import type { CsvCell, Sheet } from './csv.ts';
import { plainName } from './names.ts';
import { isBlank } from './scores.ts';

/** Canvas takes every column whose title contains one of these for a total. */
const CANVAS_TOTAL = /(?:Current|Final) (?:Score|Points|Grade)|(?<!^)Override Score|Override Grade/;

export function isCanvasExport(sheet: Sheet): boolean {
  return findPointsPossible(sheet) !== undefined;
}

/** Canvas has a row with each assignment's maximum, and Moodle's grading worksheet has a column with it. */
export function findMaximum(sheet: Sheet, column: number): CsvCell {
  return findPointsPossible(sheet)?.[column] ?? cellsUnder(sheet, 'maximum grade').find((cell) => !isBlank(cell)) ?? '';
}

/** Whether a Moodle assignment is graded with words, such as "Competent". */
export function hasScale(sheet: Sheet): boolean {
  return isWorksheet(sheet) && findColumn(sheet, 'scale') >= 0;
}

/** Why the importer will skip scores in this column; undefined if nothing in the file says that it will. */
export function whySkipsColumn(sheet: Sheet, column: number): string | undefined {
  const title = sheet.head[column]!;
  const [total] = (isCanvasExport(sheet) && CANVAS_TOTAL.exec(title)) || [];
  if (total !== undefined)
    return `Canvas will skip the column "${title}", because it takes a title with "${total}" for a total. Rename the assignment, and export the grades again.`;
  if (!isWorksheet(sheet)) return undefined;
  if (column !== findColumn(sheet, 'grade'))
    return `Moodle won't take grades from the column "${title}". Grade again with --column Grade.`;
  const dates = cellsUnder(sheet, 'last modified (grade)');
  return dates.some((date, row) => isBlank(date) && !isBlank(sheet.rows[row]![column]!))
    ? 'This worksheet has grades that were entered after its export. If you have uploaded them, Moodle will skip changes to them. In that case, export the worksheet again, and grade into the new file.'
    : undefined;
}

/** Why the importer will skip a score in this cell; undefined if nothing in the file says that it will. */
export function whySkipsCell(sheet: Sheet, row: number, column: number): string | undefined {
  const cells = sheet.rows[row]!;
  if (plainName(String(cells[findColumn(sheet, 'grade can be changed')])) === 'no')
    return 'Moodle would skip the row, because "Grade can be changed" is "No". Unlock the grade, and export again.';
  return cells[column] === 'N/A' && isCanvasExport(sheet)
    ? 'Canvas would skip the cell, because "N/A" means that the student wasn\'t given this assignment.'
    : undefined;
}

export function isWorksheet(sheet: Sheet): boolean {
  return ['identifier', 'grade'].every((title) => findColumn(sheet, title) >= 0);
}

function findPointsPossible({ rows }: Sheet): readonly CsvCell[] | undefined {
  return rows.find((row) => row.some((cell) => /^\s*points\s+possible\s*$/i.test(String(cell))));
}

function findColumn({ head }: Sheet, title: string): number {
  return head.findIndex((each) => plainName(each) === title);
}

function cellsUnder(sheet: Sheet, title: string): readonly CsvCell[] {
  const column = findColumn(sheet, title);
  return column < 0 ? [] : sheet.rows.map((row) => row[column]!);
}
