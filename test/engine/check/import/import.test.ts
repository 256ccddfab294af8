// @tag slow
import assert from 'node:assert/strict';
import { HistoryFormatError } from '#engine/check/import/errors.ts';
import { gather, sortByTime, pair, type HistoryEvent } from '#engine/check/import/events.ts';
import { readEvents } from '#engine/check/import/formats.ts';
import { examples } from '#harness/expected.ts';
import { orError } from '../../or-error.ts';
import { logOf } from './logs.ts';

/** The format, each operation as `process f key argument = outcome result error [invoked, returned]`, and the rest. */
function read(text: string): string {
  const { format, events, reorderedBy, passedOver } = readEvents(logOf(text).replaceAll('␍', '\r'));
  const shown = (...values: unknown[]) => values.flatMap((value) => JSON.stringify(value) ?? []).join(' ');
  const operations = pair(events).map(
    ({ process, f, key, argument, outcome, result, error, invoked, returned }) =>
      `${process} ${f} ${shown(key, argument)} = ${[outcome, shown(result, error)].join(' ').trim()} [${invoked}, ${returned}]`,
  );
  const others = [...passedOver].map(([what, count]) => `${what}: ${count}`);
  return [reorderedBy ? `${format} by ${reorderedBy}` : format, ...operations, ...others].join('\n');
}

describe('a history file', () => {
  examples(new URL('./import.txt', import.meta.url), orError(read));

  it('is refused with an example if it is none, and with the place if it is nested too deeply', () => {
    assert.throws(() => readEvents('hello'), /no history is found here: .* Write one operation a line/);
    assert.throws(() => readEvents('{"type": "invoke", "process": 0}'), /no "f", which says what was done\. Write one/);
    assert.throws(() => readEvents(`{"value": ${'['.repeat(100_000)}`), /Line 1, column 210: .* more than 200 levels/);
  });
  describe('of enormous size', () => {
    const read = '{:type :invoke, :f :read, :process 0}';
    const megabytes = (piece: string, count = 4) => piece.repeat((count * 1e6) / piece.length);
    const written = (value: string) => JSON.stringify({ type: 'invoke', f: 'write', value, process: 0 });

    it('is read, whatever its content is', () => {
      for (const filling of [' ', ' \n', ';x\n', 'a title\n'])
        assert.equal(readEvents(megabytes(filling) + read).events.length, 1, JSON.stringify(filling));
      const value = megabytes('x', 10);
      for (const text of [
        written(value),
        `[${written(value)}]`,
        `{:type :invoke, :f :write, :process 0, :value "${value}"}`,
        `0 :invoke :write "${value}"`,
      ])
        assert.equal(readEvents(text).events[0]?.value, value);
    });

    it('is refused with a short message', () => {
      for (const text of [
        megabytes('x'),
        megabytes('{'),
        megabytes('{"'),
        megabytes('"a" '),
        `{:value ${megabytes('1')}}`,
        `{${JSON.stringify(megabytes('x'))}: 3}`,
        `[${megabytes('1,')}1]`,
        `{:process 0 :f :read :type "${megabytes('x')}"}`,
      ]) {
        assert.throws(
          () => readEvents(text),
          (error) => error instanceof HistoryFormatError && error.message.length < 500,
        );
      }
    });

    it('may have all of its operations at the same time', () => {
      const [event] = readEvents(read).events;
      const events = Array.from({ length: 200_000 }, (_, at): HistoryEvent => ({
        ...event!,
        time: 1,
        index: at,
        process: String((at % 4) >> 1),
        type: at % 2 === 0 ? 'invoke' : 'ok',
      }));
      assert.deepEqual(
        sortByTime(events)
          .slice(0, 6)
          .map(({ index }) => index),
        [0, 2, 1, 3, 4, 6],
      );
    });

    it('has a limit, with a remedy in the message', () => {
      const { events } = readEvents(read);
      const [event] = events;
      const lines = function* () {
        for (let line = 1; ; line++) yield line;
      };
      assert.throws(
        () => gather(lines(), (line) => (line <= 2_000_000 ? events : [{ ...event!, line }])),
        /^UserError: Line 2000001, column 1: the history is too long: 2 million events .* Check a part of it: each key by itself, or only the beginning\.$/,
      );
    });
  });
});
