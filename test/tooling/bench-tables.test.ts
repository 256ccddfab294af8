import assert from 'node:assert/strict';
import { headingOf, lineOf, rangeOf, withTable } from '../bench/lib/tables.ts';

const table = (title: string, ...cells: string[]) => `${headingOf(title, 'seconds')}\n${lineOf(...cells)}`.trim();

describe("a benchmark's table", () => {
  const page = ['# Page', table('tool', 'old', '1'), 'Words.', table('action', 'old', '2'), 'More.\n'];

  it('replaces only the table with its heading', () => {
    const measured = table('action', '`$&`', '3');
    assert.equal(withTable(page.join('\n\n'), measured), page.with(3, measured).join('\n\n'));
  });

  it('is refused by a page that has no such table, or two', () => {
    assert.throws(() => withTable(page.join('\n\n'), table('step', 'new', '3')), /and has 0/);
    assert.throws(() => withTable([...page, ...page].join('\n\n'), table('tool', 'new', '3')), /and has 2/);
  });

  it('rounds a figure and its range', () => {
    assert.equal(rangeOf({ ours: 1_487_654, spread: [8.74, 87.6] }), '1,490,000 (8.7–88)');
    assert.equal(rangeOf({ ours: 741.4, unit: 'ms', spread: [738, 762.2] }), '741 ms (738–762)');
  });
});
