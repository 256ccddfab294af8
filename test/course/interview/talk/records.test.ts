import assert from 'node:assert/strict';
import { mergeRecords, recordRuns } from '../../../../src/course/interview/talk/records.ts';

const run = (outcome: string, operations?: string[], faults?: string[]) => ({
  situation: { do: 'test', id: 'seat', operations, faults },
  part: operations || faults ? 'a part' : undefined,
  title: 'Seat',
  reading: { assumed: [] },
  result: { outcome, line: outcome, conditions: [], notes: [] },
});

describe("the record of a conversation's test", () => {
  for (const [name, runs, expected] of [
    ['a whole run that held', [run('held')], 'seat: held'],
    ['a part that held', [run('held', ['hold'])], 'seat in part: held'],
    ['a fix of the same part', [run('broke', ['hold']), run('held', ['hold'])], 'seat: fixed when asked'],
    ['a fix that ran whole', [run('broke', ['pay'], ['race']), run('held')], 'seat: fixed when asked'],
    ['another operation that held', [run('broke', ['pay']), run('held', ['hold'])], 'seat: unsolved'],
    ['a run with fewer faults that held', [run('broke'), run('held', undefined, ['race'])], 'seat: unsolved'],
    ['a break after a run that held', [run('held'), run('broke')], 'seat: unsolved'],
    ['a remark', [run('unchecked')], 'seat: not checked'],
  ] as const)
    it(`is "${expected}" after ${name}`, () =>
      assert.deepEqual(
        recordRuns(runs).map(({ id, standing }) => `${id}: ${standing}`),
        [expected],
      ));

  for (const [later, expected] of [
    ['held', 'fixed when asked'],
    ['not checked', 'unsolved'],
  ])
    it(`is "${expected}" if it broke, and was then "${later}" in writing`, () => {
      const merged = mergeRecords(recordRuns([run('broke')]), [{ id: 'seat', standing: later }]);
      assert.deepEqual(
        merged.map(({ standing, mistake }) => [standing, mistake]),
        [[expected, 'broke']],
      );
    });
});
