import assert from 'node:assert/strict';
import { parseCsv } from '../../../../src/hosts/cli/grade/csv.ts';
import { findRosterNames } from '../../../../src/hosts/cli/grade/roster.ts';

describe("a roster's names", () => {
  const namesIn = (text: string) => [
    ...findRosterNames(parseCsv(text), [
      { learner: 'one', id: '1' },
      { learner: 'two', id: '2' },
    ]).values(),
  ];

  it('come from one column or two', () => {
    assert.deepEqual(namesIn('Student,ID\n"Müller, José",1'), ['Müller, José']);
    assert.deepEqual(namesIn('Last name,First name,ID\nMüller,José,1'), ['José Müller']);
  });

  it("aren't used if they are empty, or don't tell two students apart", () => {
    assert.deepEqual(namesIn('Name,ID\n,1\nAda,2'), ['Ada']);
    assert.deepEqual(namesIn('Name,ID\nAda,1\nAda,2'), []);
  });
});
