import assert from 'node:assert/strict';
import { HistoryFormatError } from '../../../../src/engine/check/import/errors.ts';
import { gather, inOrderOfTime, pair, type HistoryEvent } from '../../../../src/engine/check/import/events.ts';
import { readEvents } from '../../../../src/engine/check/import/formats.ts';
import { examples } from '../../examples.ts';
import { logOf } from './logs.ts';

/** The format, each operation as `process f key argument = outcome result error [invoked, returned]`, and the rest. */
function read(text: string): string {
  const { format, events, reorderedBy, passedOver } = readEvents(
    logOf(text).replaceAll('␍', '\r').replace('␀', '\uFEFF'),
  );
  const shown = (...values: unknown[]) => values.flatMap((value) => JSON.stringify(value) ?? []).join(' ');
  const operations = pair(events).map(
    ({ process, f, key, argument, outcome, result, error, invoked, returned }) =>
      `${process} ${f} ${shown(key, argument)} = ${[outcome, shown(result, error)].join(' ').trim()} [${invoked}, ${returned}]`,
  );
  const others = [...passedOver].map(([what, count]) => `${what}: ${count}`);
  return [reorderedBy ? `${format} by ${reorderedBy}` : format, ...operations, ...others].join('; ');
}

describe('a history file', () => {
  examples(
    String.raw`
    is recognized by its text, whatever comes first and however its lines end
      ␀; a comment␍⏎ {:type :invoke, :f :read, :process 0}␍⏎ #_{:left :out}␍⏎
        → edn; 0 read null = unknown [0, Infinity]; comments: 1; values that #_ leaves out: 1
      (#jepsen.history.Op{:type :invoke, :f :read, :process 0}) → edn; 0 read null = unknown [0, Infinity]
      [⏎ {:process :nemesis, :type :info, :f :kill} ⏎] → edn; faults of the nemesis: 1
      [] → edn
      [12:00:00] starting␍⏎ [12:00:01] INFO jepsen.util - 0 :invoke :write 3␍⏎ ⏎ Everything looks good!
        → jepsen-log; 0 write 3 = unknown [0, Infinity]; lines that are no operations: 2
      :nemesis :info :start nil → jepsen-log; faults of the nemesis: 1
      ␀{"process": 0, "type": "invoke", "f": "read"}␍⏎␍⏎ → json; 0 read null = unknown [0, Infinity]
      [⏎ {"process": 0, "type": "invoke", "f": "read"}, ⏎ {"process": 0, "type": "ok", "f": "read", "value": 3} ⏎]
        → json; 0 read null = ok 3 [0, 1]
      My history ⏎ ; of today ⏎ $ cat it {:type :invoke, :f :read, :process 0}
        → edn; 0 read null = unknown [0, Infinity]; lines before the first operation: 2
    may have any error message at the end of a line, or no value
      write 3 = info 3 Connection reset (by "peer; read nil = fail :timed-out; write :a = ok :a :odd
        → jepsen-log; 0 write 3 = unknown 3 "Connection reset (by \"peer" [0, Infinity]; 1 read null = fail null
        "timed-out" [2, 3]; 2 write "a" = ok "a" "odd" [4, 5]
      0 :invoke :read ⏎ 0 :ok :read → jepsen-log; 0 read null = ok null [0, 1]
    gives a process that continues after an unknown outcome a new number
      0 :invoke :read nil ⏎ 0 :info :read nil ⏎ 0 :invoke :read nil ⏎ 0 :ok :read 1 ⏎ 1 :invoke :read nil
        → jepsen-log; 0 read null = unknown null [0, Infinity]; 1 read null = ok 1 [2, 3]; 2 read null = unknown [4,
        Infinity]
    keeps integers apart that would be the same as floating-point numbers
      {:process 0 :type :invoke :f :write :value 9007199254740993 :time 1700000000000000001}
        → edn; 0 write "9007199254740993" = unknown [0, Infinity]
      {"process": 0, "type": "invoke", "f": "cas", "value": [9007199254740993, 7], "key": "\\\"}\\"}
        → json; 0 cas "\\\"}\\" ["9007199254740993",7] = unknown [0, Infinity]
    is sorted by its indexes if they are unique, and JSON otherwise by its times
      {:index 1 :process 0 :type :invoke :f :get} {:index 0 :process 1 :type :invoke :f :read}
        → edn by index; 0 read null = unknown [0, Infinity]; 1 get null = unknown [1, Infinity]
      {:index 1 :process 0 :type :invoke :f :get} {:index 0 :process 1 :type :invoke :f :read} {:index 0 :process 1
        :type :ok :f :read} → edn; 0 get null = unknown [0, Infinity]; 1 read null = ok null [1, 2]
      {:time 1 :process 0 :type :invoke :f :get} {:time 0 :process 1 :type :invoke :f :read}
        → edn; 0 get null = unknown [0, Infinity]; 1 read null = unknown [1, Infinity]
      {"time":1,"process":0,"type":"invoke","f":"get"} {"time":0,"process":1,"type":"invoke","f":"read"}
        → json by time; 0 read null = unknown [0, Infinity]; 1 get null = unknown [1, Infinity]
      {"time":1,"process":0,"type":"invoke","f":"get"} {"time":1,"process":0,"type":"ok","f":"get"}
        {"time":1,"process":1,"type":"invoke","f":"read"}
        → json; 0 get null = ok null [0, 1]; 1 read null = unknown [2, Infinity]
    may have whole operations; at one moment invocations come first, but a process keeps its order
      {:process 1 :f :read :output 1 :call 10 :return 12} {:process 0 :f :write :value 1 :call 0 :return 10}
        {:process 0 :f :write :value 2 :call 10 :return 10}
        → edn; 0 write 1 = ok 1 [0, 2]; 1 read null = ok 1 [1, 5]; 0 write 2 = ok 2 [3, 4]
      {:process 2 :f :write :value 2 :call 3 :return nil} {:process 3 :f :cas :value [7 8] :call 0 :return 2
        :output false} → edn; 0 cas [7,8] = fail [7,8] [0, 1]; 1 write 2 = unknown 2 [2, Infinity]
      [{"ClientId": 0, "Input": {"Op": "put", "Key": "x", "Value": "a"}, "Call": 0, "Output": {}, "Return": 5},
        {"ClientId": 1, "Input": {"Op": "get", "Key": "x"}, "Call": 5, "Output": {"Value": "a"}, "Return": 9}]
        → json; 0 put "x" "a" = ok null [0, 2]; 1 get "x" null = ok "a" [1, 3]
      {:process 0 :f :run :value [[:r 1 nil]] :output [[:r 1 2]] :call 0 :return 1}
        → edn; 0 txn [["r",1,null]] = ok [["r",1,2]] [0, 1]
    tells the result of a whole operation from its outcome and its key
      {:process 0 :f :read :output "timeout" :call 0 :return 1} → edn; 0 read null = ok "timeout" [0, 1]
      {:process 0 :f :read :value 3 :output "ok" :call 0 :return 1} → edn; 0 read null = ok 3 [0, 1]
      {:process 0 :f :acquire :output "timeout" :call 0 :return 1} → edn; 0 acquire null = unknown null [0, Infinity]
      {:process 0 :f :read :value [1 2] :call 0 :return 1} → edn; 0 read [1,2] = ok [1,2] [0, 1]
      {:process 0 :f :read :value [1 2 3] :call 0 :return 1} → edn; 0 read null = ok [1,2,3] [0, 1]
    says where its syntax is wrong
      ⏎ ; nothing but a comment → TextError: Line 1, column 1: there is nothing here.
      {"type": "invoke" ⏎ → TextError: Line 1, column 18: this is no JSON: close brace expected.
      [{"process": 0, "type": "invoke", "f": "read"}, ⏎ {"process": 0, "type": "ok" "f": "read"}]
        → TextError: Line 2, column 29: this is no JSON: comma expected.
      [{"process": 0, "type": "invoke", "f": "read"}, ⏎ 3]
        → TextError: Line 2, column 1: an operation is a JSON object, not 3.
      [{"process": 0, "type": "invoke", "f": "read"}] 3
        → TextError: Line 1, column 49: something follows the array that holds the operations.
      ⏎ [{"process": 0, "type": "invoke", "f": "read"}
        → TextError: Line 2, column 1: this array is never closed by "]": the end of the file is missing.
      {:process 0 :type :invoke :f :read} 1
        → TextError: Line 1, column 37: an operation is a map such as {:type :invoke, :f :read, :value nil, :process 0}.
      INFO - 0 :invoke :cas [1 2 → TextError: Line 1, column 23: what opens here is never closed by "]".
    says which operation makes no sense
      {:type :invoke, :f :read, :process 0} ⏎ {:type :maybe, :f :read, :process 0}
        → TextError: Line 2, column 1: the type of an operation is invoke, ok, fail or info, not "maybe".
      {"process": 0, "f": "read", "call": 5, "return": 4}
        → TextError: Line 1, column 1: this operation returns at 4, before its call at 5.
      {"process": 0, "f": "read", "call": "noon"}
        → TextError: Line 1, column 1: the moment of the call is a number or a timestamp such as
        "2025-03-01T12:00:00.250Z", not "noon".
      {"process": 0, "f": "read", "call": 5} ⏎ {"process": 0, "f": "read"}
        → TextError: Line 2, column 1: this operation has no moment of its call, as that of line 1 has.
      {"process": 0, "type": "invoke", "f": "read"} ⏎ {"process": 0, "f": "read", "call": 5}
        → TextError: Line 1, column 1: this operation has no moment of its call, as that of line 2 has.
      {"process": 0, "input": {"op": 3}, "call": 5}
        → TextError: Line 1, column 1: what is done has a name, such as read; 3 is none.
      0 :ok :read 1 → TextError: Line 1, column 1: process 0 completes read, which it has not invoked.
      0 :invoke :read nil ⏎ 0 :invoke :write 1
        → TextError: Line 2, column 1: process 0 invokes write while its read of line 1 has not completed.
      0 :invoke :read nil ⏎ 0 :ok :write 1
        → TextError: Line 2, column 1: process 0 completes write, but what it invoked in line 1 is read.
      {:type :invoke :value [[:r 1 nil]]} {:type :invoke :value [[:r 1 nil]]}
        → TextError: Line 1, column 37: operations overlap here, and none says which process it is of: give each a
        process.
    `,
    read,
  );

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
        inOrderOfTime(events)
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
        /^Error: Line 2000001, column 1: the history is too long: 2 million events .* Check a part of it: each key by itself, or only the beginning\.$/,
      );
    });
  });
});
