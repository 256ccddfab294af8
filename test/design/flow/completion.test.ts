import assert from 'node:assert/strict';
import { readDesign } from '../../../src/design/drawing/reading/read-design.ts';
import { completionsAt } from '../../../src/design/flow/completion.ts';
import { flowProblemsIn } from '../../../src/design/flow/examine.ts';
import { drawingWith, SEAT, STOCK } from './flows.ts';

function after(typed: string) {
  const text = drawingWith(SEAT, 'race', typed);
  const line = text.split('\n').length - 3;
  return completionsAt(text, line, `  %% ${typed}`.length);
}

describe('flows: completion', () => {
  for (const [typed, expected] of [
    ['rea', ['read', 'read for update', 'reader on api:']],
    ['reply → Che', ['check']],
    ['update s', ['seat']],
    ['update seat in r', ['in redis']],
    ['update seat in db ', ['with key', 'unconditionally', 'with fencing token']],
    ['faults: race, lo', ['lock expiry']],
    ['record bid: hi', ['highest wins']],
    ['record bid: highest wins, c', ['copied', 'closes']],
    ['effect text: at', ['at least once', 'at most once']],
    ['event: ', []],
    ['consumer of queue: ac', ['ack']],
    ['Read For Update Seat From DB ', ['over rows']],
    ['update seat in db unconditionally ', ['with fencing token']],
    ['update with k', ['with key']],
    ['claim id w', ['with TTL']],
    ['ev', ['event:']],
    ['# rea', []],
    ['# first → rea', []],
  ] as const)
    it(`after "${typed}"`, () =>
      assert.deepEqual(
        after(typed).map(({ text }) => text),
        expected,
      ));

  it('replaces all the words of a phrase that are already typed', () =>
    assert.deepEqual(
      after('write if un').map(({ text, replaces }) => [text, replaces]),
      [['write if unchanged', 11]],
    ));

  it('replaces only the value or the slot that is being typed', () => {
    const replaced = ['faults: race,  lo', 'update seat in r'].map((typed) => after(typed)[0].replaces);
    assert.deepEqual(replaced, [2, 4]);
  });

  it("goes by what is before the cursor, and not on the block's own first and last line", () => {
    const text = drawingWith(SEAT, 'race', 'check seat');
    const last = text.split('\n').length - 2;
    const countAt = (line) => completionsAt(text, line, '  %% '.length).length;
    assert.equal(completionsAt(text, last - 1, '  %% che'.length)[0].text, 'check');
    assert.deepEqual([countAt(last - 4), countAt(last)], [0, 0]);
  });

  it('offers the records of the flow that the cursor is in', () => {
    const text = drawingWith(STOCK, 'race', 'read ', drawingWith(SEAT, 'race', 'reply'));
    const [first] = completionsAt(text, text.split('\n').length - 3, '  %% read '.length);
    assert.equal(first?.text, 'stock');
  });

  it('offers no steps in a drawing that is no design', () =>
    assert.deepEqual(completionsAt(drawingWith(SEAT, 'race', 'rea', 'sequenceDiagram\n'), 4, 8), []));

  it('offers nothing outside a flow', () => assert.deepEqual(completionsAt('flowchart LR\n%% rea\n', 1, 6), []));
});

describe('flows: diagnostics', () => {
  const linesWithProblems = (text: string) =>
    flowProblemsIn(text, readDesign(text)).map(({ line }) => text.split('\n')[line]!.trim());

  it('names the line of an impossible step', () =>
    assert.deepEqual(linesWithProblems(drawingWith(SEAT, 'race', 'update in cdn\nreply')), ['%% update in cdn']));

  it('names the heading of an impossible handler, and the right one of its steps', () =>
    assert.deepEqual(linesWithProblems(drawingWith(SEAT, 'race', 'workflow:\nreader:\nread\nwrite')), [
      '%% workflow:',
      '%% write',
    ]));

  it('names the lines that it cannot read before any impossible step', () => {
    for (const effect of [SEAT, []])
      assert.deepEqual(linesWithProblems(drawingWith(effect, 'race', 'ack\nfoo')), ['%% foo']);
  });

  it('leaves the records to a question if the flow states none', () =>
    assert.deepEqual(linesWithProblems(drawingWith([], 'race', 'update seat in db')), []));
});
