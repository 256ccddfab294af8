import assert from 'node:assert/strict';
import { decode } from '#shared/util/decode.ts';
import { formatCsv } from '#hosts/cli/grade/csv.ts';
import { enterGrades, readSheet } from '#hosts/cli/grade/gradebook.ts';
import { parseRoster } from '#hosts/cli/grade/roster.ts';
import { EXERCISE, UNLIKE } from './results.ts';

const withPoints = (...points: (number | undefined)[]) => ({
  ...EXERCISE,
  cases: EXERCISE.cases.map((each, index) => ({ ...each, points: points[index] })),
});

function gradeOf(learner: string, ...failed: string[]) {
  const cases = EXERCISE.cases.map(({ id }) => ({ id, state: failed.includes(id) ? 'failed' : 'passed', message: '' }));
  return { learner, problem: null, cases };
}

/** Ada passes everything, and Alan fails one case. The instructor gives him 3.5, and grades again. */
function regrade(
  isBrief: boolean,
  exercise,
  { now = exercise, before = gradeOf('Alan', 'lasts'), alan = before, release = 'visible', edit = (text) => text },
) {
  const enter = (text: string, grades) =>
    enterGrades(
      readSheet(text, 'a.csv', grades.exercise, false, isBrief, grades.grades),
      { ...grades, similarities: UNLIKE },
      false,
    );
  const read = (text: string) => parseRoster(decode(Buffer.from(text)), []);
  const first = read(enter('Name\nAda\nAlan', { exercise, grades: [gradeOf('Ada'), before] }).text);
  const column = ['counter score', 'points', 'passed'].map((name) => first.head.indexOf(name)).find((at) => at >= 0);
  const edited = formatCsv({ ...first, rows: first.rows.with(1, first.rows[1].with(column, '3.5')) });
  const { text, corrected } = enter(edit(decode(Buffer.from(edited))), {
    exercise: now,
    grades: [gradeOf('Ada'), alan],
    release,
  });
  return { scores: read(text).rows.map((row) => Number(row[column])), corrected };
}

describe('a score that was corrected by hand', () => {
  const PLAIN = withPoints();
  const WEIGHTED = withPoints(1, 1, 1, 2);
  const kept = (most: number) => ({ scores: [most, 3.5], corrected: [{ name: 'Alan', kept: 3.5, score: most - 1 }] });
  const replaced = (...scores: number[]) => ({ scores, corrected: [] });

  for (const isBrief of [false, true])
    describe(isBrief ? 'in a brief file' : 'in a detailed file', () => {
      it('stays and is listed if the results are the same, also after a release', () => {
        assert.deepEqual(regrade(isBrief, PLAIN, {}), kept(4));
        assert.deepEqual(regrade(isBrief, PLAIN, { release: 'after_published' }), kept(4));
      });

      it('gives way to other results, even with the same score', () =>
        assert.deepEqual(regrade(isBrief, PLAIN, { alan: gradeOf('Alan', 'counts') }), replaced(4, 3)));

      it('gives way to a new maximum', () =>
        assert.deepEqual(regrade(isBrief, withPoints(1, 1, 1, 1), { now: withPoints(2, 2, 2, 2) }), replaced(8, 6)));

      it('gives way once points have moved between cases', () =>
        assert.deepEqual(regrade(isBrief, WEIGHTED, { now: withPoints(1, 1, 2, 1) }), replaced(5, 3)));

      it('gives way once points have moved so that all cases are worth the same', () =>
        assert.deepEqual(regrade(isBrief, withPoints(3, 2, 2, 1), { now: withPoints(2, 2, 2, 2) }), replaced(8, 6)));

      it('stays if no case passes, because that is worth nothing under any points', () => {
        const before = gradeOf('Alan', ...EXERCISE.cases.map(({ id }) => id));
        assert.deepEqual(regrade(isBrief, WEIGHTED, { before, now: withPoints(1, 1, 2, 1) }).scores, [5, 3.5]);
      });
    });

  describe("in a file that doesn't record the points per case", () => {
    const edit = (text: string) => text.replace('points per case', 'notes');

    it('gives way, because the points may have moved', () =>
      assert.deepEqual(regrade(false, WEIGHTED, { edit, now: withPoints(1, 1, 2, 1) }), replaced(5, 3)));

    it('stays if all cases pass', () =>
      assert.deepEqual(regrade(false, WEIGHTED, { edit, before: gradeOf('Alan') }).scores, [5, 3.5]));
  });

  it('stays in the column of points', () => assert.deepEqual(regrade(false, WEIGHTED, {}), kept(5)));
});
