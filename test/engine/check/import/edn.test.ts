import assert from 'node:assert/strict';
import fc from 'fast-check';
import { inspect } from 'node:util';
import * as edn from '../../../../src/engine/check/import/edn.ts';
import type { Edn } from '../../../../src/engine/check/import/edn.ts';
import { plain } from '../../../../src/engine/check/import/jepsen-maps.ts';
import { examples } from '../../examples.ts';

/** All that is read, at once. */
const whole = ({ items, asides }: edn.EdnText) => ({ items: [...items], asides });
const readEdn = (text: string) => whole(edn.readEdn(text));
const readEdnItems = (text: string) => whole(edn.readEdnItems(text));
const values = (text: string) => readEdn(text).items.map(({ value }) => value);
const only = (text: string): Edn => {
  const [value, ...others] = values(text);
  assert.ok(value !== undefined && others.length === 0);
  return value;
};

/** Writes plain JSON as EDN. */
function write(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(write).join(' ')}]`;
  if (typeof value === 'object' && value !== null)
    return `{${Object.entries(value)
      .map(([key, item]) => `${JSON.stringify(key)} ${write(item)}`)
      .join(', ')}}`;
  return value === null ? 'nil' : JSON.stringify(value);
}

describe('EDN', () => {
  it('reads what was written', () => {
    const scalar = fc.oneof(fc.constant(null), fc.boolean(), fc.maxSafeInteger(), fc.string());
    fc.assert(
      fc.property(
        fc.letrec((tie) => ({
          value: fc.oneof(
            { maxDepth: 4 },
            scalar,
            fc.array(tie('value'), { maxLength: 4 }),
            fc.dictionary(fc.string(), tie('value'), { maxKeys: 4, noNullPrototype: true }),
          ),
        })).value,
        (value) => assert.deepEqual(plain(only(write(value))), value),
      ),
    );
  });

  examples(
    String.raw`
    reads every kind of value
      nil true false 12 -3 +4 → [ null, true, false, 12, -3, 4 ]
      1.5 1e3 2M 7N 1/4 → [ 1.5, 1000, 2, 7, 0.25 ]
      ##Inf ##-Inf ##NaN → [ Infinity, -Infinity, NaN ]
      \a \newline \u0041 \( "a\n\"\u00e9" (1 2) [1, [2]] → [ 'a', '\n', 'A', '(', 'a\n"é', [ 1, 2 ], [ 1, [ 2 ] ] ]
      #{1 2} #inst "2024" ::local {:jepsen/value nil} ^{:doc "x"} 5
        → [ EdnSet { items: [ 1, 2 ] }, Tagged { tag: 'inst', value: '2024' }, Keyword { name: 'local' }, EdnMap {
        entries: [ [ Keyword { name: 'jepsen/value' }, null ] ] }, 5 ]
    reads everything that Clojure prints of a program
      0x1F -0xff 2r101 36rZN 0x1FN 0x1fffffffffffff0 → [ 31, -255, 5, 1283, 31, 144115188075855856n ]
      #"a\"b\d" #<Object java.lang.Object@1f> #<Atom@2: #<Ref@3>> 7
        → [ 'a\\"b\\d', '<Object java.lang.Object@1f>', '<Atom@2: #<Ref@3>>', 7 ]
      #object[user$f 0x4bd07fe5 "user$f@4bd07fe5"] #'user/f
        → [ Tagged { tag: 'object', value: [ EdnSymbol { name: 'user$f' }, 1271955429, 'user$f@4bd07fe5' ] }, EdnSymbol
        { name: 'user/f' } ]
    reports errors with their positions
      [1 2 → TextError: Line 1, column 1: what opens here is never closed by "]".
      [1 (2] → TextError: Line 1, column 6: "]" stands where ")" should.
      "abc → TextError: Line 1, column 1: this string is never closed.
      #"abc → TextError: Line 1, column 2: this string is never closed.
      {:a} → TextError: Line 1, column 1: the last key of this map has no value.
      1 ] → TextError: Line 1, column 3: "]" closes nothing.
      12x → TextError: Line 1, column 1: "12x" is no number.
      1/0 → TextError: Line 1, column 1: "1/0" is no number.
      0xfg → TextError: Line 1, column 1: "0xfg" is no number.
      ##Many → TextError: Line 1, column 1: "##Many" is no number.
      "\q" → TextError: Line 1, column 3: "\q" is no escape of a string.
      "\u12" → TextError: Line 1, column 3: "\u" is followed by four hexadecimal digits.
      \foo → TextError: Line 1, column 1: "\foo" is no character.
      #_ → TextError: Line 1, column 3: the text ends where the value that "#_" leaves out should stand.
      #foo → TextError: Line 1, column 5: the text ends where the value of #foo should stand.
      # 1 → TextError: Line 1, column 1: "#" is followed by a tag, a set or "_".
      #<Object → TextError: Line 1, column 1: what opens here is never closed by ">".
      : → TextError: Line 1, column 1: ":" is followed by a name.
    `,
    (text) => inspect(values(text), { depth: Infinity, breakLength: Infinity, compact: 99 }),
  );

  it('turns its values into plain data', () => {
    const numbers = ['9007199254740993', '9007199254740992', '-99999999999999999999'];
    assert.deepEqual(plain(only('[9007199254740993 9007199254740992N -99999999999999999999]')), numbers);
    assert.deepEqual(plain(only('{:a #{x} :b #t {:c \\d} [1] 2}')), { a: ['x'], b: { c: 'd' }, '[1]': 2 });
  });

  it('skips comments, commas and discarded values', () => {
    assert.deepEqual(values('; a comment\n1 ,, #_ 2 #_[3 #_4] 5 ; the end'), [1, 5]);
    assert.deepEqual(only('[1 #_2]'), [1]);
    const { comments, discarded } = readEdn('; one\n[1 #_2 #_#_3 4] ; two').asides;
    assert.deepEqual([comments, discarded], [2, 3]);
  });

  it('reports where values begin, including those of the same vector', () => {
    const places = ({ items }: ReturnType<typeof whole>) => items.map(({ line, column }) => `${line}:${column}`);
    assert.deepEqual(places(readEdn('1\n  :a')), ['1:1', '2:3']);
    assert.deepEqual(places(readEdnItems('[{:a 1}\n {:b 2}]')), ['1:2', '2:2']);
    assert.deepEqual(places(readEdnItems('{:a 1} {:b 2}')), ['1:1', '1:8']);
  });

  it('refuses what is nested too deeply, and a vector of operations with a wrong end', () => {
    assert.throws(() => readEdn('[1\n (2]'), /Line 2, column 4/);
    assert.throws(
      () => readEdn(`1 ${'['.repeat(100_000)}`),
      /Line 1, column 203: this is nested more than 200 levels deep/,
    );
    assert.throws(() => readEdn('#_'.repeat(100_000)), /nested more than 200 levels deep/);
    assert.throws(() => readEdnItems('[1 2] 3'), /something follows the vector/);
    assert.throws(() => readEdnItems('[1 2'), /never closed/);
  });
});
