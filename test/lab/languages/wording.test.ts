import assert from 'node:assert/strict';
import { instructionWording } from '../../../src/lab/languages/instructions.ts';
import { go, java, python } from '../../../src/lab/languages/language.ts';
import { wordingOf } from '../../../src/lab/languages/wording.ts';

const SOURCES = [{ path: 'solution.py', text: 'def hand_off(self): ...\ndef pay(self, answer: Answer): ...' }];

describe('wording in Python', () => {
  it("translates a verdict's names and values to Python", () => {
    const say = wordingOf(python, SOURCES);
    for (const [typescript, inPython] of Object.entries({
      'store = new Store(null, () => …)': 'store = Store(None, …)',
      'store.handOff(true) returns false.': 'store.hand_off(True) returns False.',
      '{ isDone: true, messageId: undefined }': "{'isDone': True, 'messageId': None}",
      '[ true, false, NaN, -Infinity, Infinity ]': '[True, False, nan, -inf, inf]',
      "[ 'a\\n'... 3 more characters, Set(2) { 1, 2 }, { term } ]": "['a\\n…', {1, 2}, {term}]",
      [`[\n[ '${'x'.repeat(76)}' ], 1 ]`]: `[\n  ['${'x'.repeat(76)}'],\n  1\n]`,
      'may be maps, an array, an empty array. A Map keeps': 'may be dicts, a list, an empty list. A dict keeps',
      'It returned true, thrown; throws or rejects': 'It returned `True`, raised; raises an exception',
      '`this.#f()`, this.#a, Promise.race': '`await self._f()`, self._a, asyncio.wait()',
      'Look with `console.log`, or console.log': 'Look, or print',
      '`sleep` from `"dsim"` and `Date.now()`': '`sleep()` and `now()` from `dsim`',
      'It returns a promise, which is rejected if': 'It raises `RemoteError` if',
      'performance.now(), Math.random(), `f()` rejects':
        'time.monotonic(), random.random(), `f()` raises `RemoteError`',
      'store.handOff() throws Error: the new store is true to its word':
        'store.hand_off() raises Error: the new store is true to its word',
    }))
      assert.equal(say(typescript), inPython);
  });

  it('translates instructions to Python', () => {
    const say = instructionWording(python, 'index.ts', SOURCES);
    for (const [typescript, inPython] of Object.entries({
      'Write `handOff()` in `index.ts`.': 'Write `hand_off()` in `solution.py`.',
      'You reach it through `publish(message)`. It resolves to `"confirmed"` when it is there, or to `"refused"`.':
        'You reach it through `publish(message)`. It returns `"confirmed"` when it is there, or `"refused"`.',
      'The promise rejects when there is no answer.': 'The call raises `RemoteError` when there is no answer.',
      '`Date.now()` gives the time.': '`now()` from `dsim` gives the time.',
    }))
      assert.equal(say(typescript), inPython);
  });
});

describe('values', () => {
  const PROGRAMS = [
    [
      python,
      '@dataclass(frozen=True)\nclass RequestVote:\n    term: int\n\n@dataclass\nclass Sale:\n    product_name: str\n    tags: dict',
    ],
    [
      java,
      'record RequestVote(int term) {}\nrecord Sale(String productName, Map<String, Role> tags) {}\nenum Role { SOLD_OUT }',
    ],
    [go, 'type RequestVote struct{ Term int }\ntype Sale struct {\n\tProductName string\n\tTags map[string]string\n}'],
  ] as const;
  const said = (text: string): readonly string[] =>
    PROGRAMS.map(([language, code]) => wordingOf(language, [{ path: language.entry, text: code }])(text));

  it("have the names of the program's types", () => {
    assert.deepEqual(said(`sell({ productName: "it's null", tags: { a: 'sold-out' } }, 'x') returns [ 1n, null ].`), [
      `sell(Sale(product_name='it\\'s null', tags={'a': 'sold-out'}), 'x') returns [1, None].`,
      `sell(Sale[productName="it's null", tags={a=SOLD_OUT}], "x") returns [1, null].`,
      `sell(Sale{ProductName: "it's null", Tags: map[a:"sold-out"]}, "x") returns [1 nil].`,
    ]);
    assert.deepEqual(said('It sends {"kind":"request-vote","term":2}.'), [
      'It sends RequestVote(term=2).',
      'It sends RequestVote[term=2].',
      'It sends RequestVote{Term: 2}.',
    ]);
  });

  it('may be maps and sets, and may be cut off', () => {
    assert.deepEqual(said("Map(2) { 1 => Set(0) {}, 2 => [ 'a', ... 3 more items ] } and [ [ 1 ], { b: 'lo…"), [
      "{1: set(), 2: ['a', …]} and [[1], {'b': …}]",
      '{1=Set.of(), 2=["a", …]} and [[1], {b=…}]',
      'map[1:[] 2:["a" …]] and [[1] map[b:…]]',
    ]);
  });

  it('leave links, indexes, intervals and apostrophes alone', () => {
    const text =
      "[The paper](raft.pdf) has log[1] in [0, 1), as the clients' and the servers' logs do. It's {not a value";
    assert.deepEqual(said(text), [text, text, text]);
  });
});

describe('wording in Go', () => {
  it('begins names with a capital, and leaves the words of a sentence alone', () => {
    const text =
      '// Add adds a server.\ntype Ring struct{}\nfunc (r *Ring) Add(server string) {}\nfunc (r *Ring) OwnersOf(key string) {}';
    const say = instructionWording(go, 'index.ts', [{ path: 'solution.go', text }]);
    for (const [typescript, inGo] of Object.entries({
      'The tests add servers to a `new Ring(3)` with `add(server)`, and ask ownersOf().':
        'The tests add servers to a `NewRing(3)` with `Add(server)`, and ask OwnersOf().',
      '`await context.store.sync()` waits.': '`context.Store.Sync()` waits.',
      '`send()` rejects when there is no answer.': '`send()` returns an error when there is no answer.',
      'store.get(key), store.set(), await store.sync()': 'store.Get(key, &value), store.Set(), store.Sync()',
      'context.send(), context.peers, context.random()': 'context.Send(), context.Peers, context.Random()',
      'an array, an empty array, outside of the class': 'a slice, an empty slice, outside of the struct',
      'Your class returns its result or throws its error': 'Your code returns its result and its error',
      'or throws the error, throws or rejects, Both reject': 'or the error, returns an error, Both return an error',
      '"await sleep(…)" from "dsim", `sleep` from `dsim`': 'Sleep(…), `Sleep()`',
      '[ Infinity, -Infinity, Set(2) { 1, 2 } ], { add: a }': '[+Inf -Inf [1 2]], map[add:a]',
      'may also throw before it returns a promise': 'may also fail right away',
      'add() throws undefined': 'Add() fails with nil',
      'ring.add(1) returns 2.': 'ring.Add(1) returns 2.',
    }))
      assert.equal(say(typescript), inGo);
  });
});

describe('wording in Java', () => {
  it('has its calls, collections and exceptions', () => {
    for (const [typescript, inJava] of Object.entries({
      'context.id, store.get(key), `Store`': 'context.id(), store.get(key, type), `Dsim.Store`',
      'A Map keeps an array, a sorted array': 'A LinkedHashMap keeps a list, a sorted list',
      'throws or rejects, so it rejects, has to reject': 'throws, so it throws, has to throw',
      'Both reject, `f()` rejects': 'Both throw a `Dsim.RemoteError`, `f()` throws a `Dsim.RemoteError`',
      '"await sleep(…)" from "dsim", `sleep` from `dsim`': 'Dsim.sleep(…), `Dsim.sleep()`',
      'you await f(), you await, console.log': 'you wait for f(), you wait, System.out.println',
    }))
      assert.equal(wordingOf(java, [])(typescript), inJava);
  });
});
