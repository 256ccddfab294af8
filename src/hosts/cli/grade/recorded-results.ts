/**
 * Tells whether a row of a gradebook records the same results as a new grade, under the same points. Only then is
 * another score in that row the instructor's correction, and not the score of other work or other tests.
 */
import type { CsvCell } from './csv.ts';
import { hasPoints, pointsOf, type Grade, type Grades } from './grades.ts';
import { passedOf } from './outputs.ts';
import { RELEASES } from './release.ts';
import { readingsOf } from './scores.ts';
import { buildScoreSheet, describePoints, POINTS_PER_CASE } from './spreadsheet.ts';

/** Reads a cell of a row by the name of its column. */
export type Row = (column: string) => CsvCell;

/** A detailed row has the result of each case. */
export function hasSameCases(row: Row, grade: Grade, { exercise }: Grades): boolean {
  const stateOf = (id: string): string => grade.cases.find((each) => each.id === id)?.state ?? '';
  const hasMaximum = readingsOf(row(hasPoints(exercise) ? 'of points' : 'of')).includes(pointsOf(exercise.cases));
  // Through 0.11.0, a file had no points per case. They make no difference if all cases pass, or none.
  const isSettled =
    !hasPoints(exercise) ||
    String(row(POINTS_PER_CASE)) === describePoints(exercise) ||
    [0, exercise.cases.length].includes(passedOf(grade));
  return hasMaximum && isSettled && exercise.cases.every(({ id }) => row(id) === stateOf(id));
}

/**
 * A brief row has only a remark, which counts the failed cases, and doesn't say what they were worth. That settles the
 * score if the cases have no points or none passes, and if a row without any remark shows that the maximum is the same.
 */
export function hasSameRemark(row: Row, grade: Grade, grades: Grades, all: readonly Row[]): boolean {
  const maximum = pointsOf(grades.exercise.cases);
  const isSettled = !hasPoints(grades.exercise) || passedOf(grade) === 0;
  const hasMaximum = all.some((each) => each('remark') === '' && readingsOf(each('score')).includes(maximum));
  // The remark names a failed case only once that is released.
  const remarks = RELEASES.map((release) => buildScoreSheet({ ...grades, grades: [grade], release }).rows[0]!.at(-1));
  return isSettled && hasMaximum && remarks.includes(row('remark'));
}
