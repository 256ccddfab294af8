/** Enters grades into an existing CSV file: a roster, or earlier grades. Its other rows and columns stay. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { decodeLeniently } from '../read-text.ts';
import { streamTo } from '../standard-streams.ts';
import { UsageError } from '../usage-error.ts';
import { formatCsv, parseCsv, type Sheet } from './csv.ts';
import type { Exercise } from './exercise.ts';
import type { Grades } from './grades.ts';
import { findRows, namesStudents, studentsIn } from './roster.ts';
import { columnsOfCase, sheetOf, SUMMARY_COLUMNS } from './spreadsheet.ts';

export interface Entered {
  readonly text: string;
  /** The learners who had no row. */
  readonly added: readonly string[];
  /** How many students have neither a submission nor an earlier grade. */
  readonly absent: number;
  /** How many have no submission, and keep an earlier grade. */
  readonly kept: number;
}

/**
 * The file's content; undefined if it has none yet.
 * @param isUpdate whether only a part of the class is graded @throws UsageError
 */
export function openGradebook(file: string, exercise: Exercise, isUpdate: boolean): Sheet | undefined {
  if (!existsSync(file) && isUpdate) throw new UsageError(`${file} can't be updated: there is no such file.`);
  if (!existsSync(file) || !statSync(file).isFile() || streamTo(file)) return undefined;
  const text = decodeLeniently(readFileSync(file));
  return text.trim() === '' ? undefined : readSheet(text, file, exercise, isUpdate);
}

/** The table in a text, without results of other cases than today's. @throws UsageError if the grades don't fit in */
export function readSheet(text: string, file: string, exercise: Exercise, isUpdate: boolean): Sheet {
  const sheet = parseCsv(text);
  const { head, rows } = sheet;
  if (!namesStudents(sheet))
    throw new UsageError(
      `${file} isn't a roster: its first line has no column such as "Name" or "ID". Add one and save it as CSV, or name another file.`,
    );
  const ids = exercise.cases.map(({ id }) => id);
  const graded = head.filter((name) => ids.includes(name) || head.includes(`${name}: message`));
  if (!head.includes('learner') || (graded.length === 0 && !head.includes('passed'))) {
    const taken = [...SUMMARY_COLUMNS, 'late', ...ids].find((name) => rows.some((row) => row[head.indexOf(name)]));
    if (taken === undefined) return sheet;
    throw new UsageError(`${file} has a column "${taken}", which the grades would replace. Rename it.`);
  }
  const missing = ids.find((id) => !graded.includes(id));
  if (missing !== undefined && isUpdate)
    throw new UsageError(
      `${file} has no column "${missing}", so it doesn't hold the grades of "${exercise.title}" with today's cases. Name another file, or grade the whole class again.`,
    );
  const isCurrent = isUpdate || (missing === undefined && graded.length === ids.length);
  return isCurrent ? sheet : withoutColumns(sheet, [...SUMMARY_COLUMNS, ...graded.flatMap(columnsOfCase)]);
}

/** Replaces the results of these learners, and adds those who are new. Unless it is an update, marks the absent. */
export function enterGrades(earlier: Sheet, grades: Grades, isUpdate: boolean): Entered {
  const now = sheetOf(grades);
  const head = [...earlier.head, ...now.head.filter((name) => !earlier.head.includes(name))];
  const rows = earlier.rows.map((row) => head.map((_, column) => row[column] ?? ''));
  const places = findRows(earlier, grades.grades);
  for (const [index, grade] of grades.grades.entries()) {
    if (!places.has(grade)) rows.push(head.map(() => ''));
    const row = rows.at(places.get(grade) ?? -1)!;
    if (row[head.indexOf('late')] === 'late') row[head.indexOf('late')] = '';
    for (const [column, cell] of now.rows[index]!.entries()) {
      const name = now.head[column]!;
      const before = String(row[head.indexOf(name)]);
      // An instructor may have columns of these names, too.
      const isTheirs = ['id', 'late'].includes(name) && before !== '' && before !== cell;
      if (!isTheirs) row[head.indexOf(name)] = cell;
    }
  }
  const present = new Set(places.values());
  const others = isUpdate ? [] : studentsIn(earlier).filter(({ row }) => !present.has(row));
  const absent = others.filter(({ row }) => rows[row]![head.indexOf('passed')] === '');
  for (const { row } of absent) rows[row]![head.indexOf('remark')] ||= 'no submission';
  return {
    text: formatCsv({ ...earlier, head, rows }),
    added: grades.grades.filter((grade) => !places.has(grade)).map(({ learner }) => learner),
    absent: absent.length,
    kept: others.length - absent.length,
  };
}

function withoutColumns({ separator, head, rows }: Sheet, names: readonly string[]): Sheet {
  const stays = (_: unknown, column: number): boolean => !names.includes(head[column]!);
  return { separator, head: head.filter(stays), rows: rows.map((row) => row.filter(stays)) };
}
