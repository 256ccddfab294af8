/** A crash erases all memory, wherever a solution keeps it. Each holder is a program of its own, with `count()`. */
import assert from 'node:assert/strict';
import { go, java, python } from '../../../../src/course/grader/languages/language.ts';
import { gradeIn } from './round-trip.ts';

const TYPESCRIPT = {
  variable: ['let n = 0;', '++n'],
  'static field': ['class A { static n = 0; }', '++A.n'],
  enum: ['enum A { n }', '++(A as any).n'],
  closure: ['const next = ((n) => () => ++n)(0);', 'next()'],
  'function property': ['const f = () => 0;', '((f as any).n = ((f as any).n ?? 0) + 1)'],
};

const PYTHON = {
  global: ['n = 0\ndef bump():\n    global n\n    n += 1\n    return n', 'bump()'],
  table: ['T = {"n": []}', 'push(T["n"])'],
  'class attribute': ['class A: n = 0', 'raise_n(A)'],
  'function attribute': ['def f(): pass', 'raise_n(f)'],
  'module object': ['import types\nM = types.ModuleType("m")', 'raise_n(M)'],
  object: ['class A: pass\na = A()', 'raise_n(a)'],
  default: ['def f(seen=[] * 1): return push(seen)', 'f()'],
  'lambda’s default': ['f = lambda seen=[]: push(seen)', 'f()'],
  'constructor’s default': ['class A:\n    def __init__(self, *, seen=[] * 1): self.n = push(seen)', 'A().n'],
  closure: ['f = (lambda seen: lambda: push(seen))([])', 'f()'],
  generator: ['numbers = (n for n in range(1, 9))', 'next(numbers)'],
  'bound method': ['pop = [2, 1].pop', 'pop()'],
  'enum’s value': ['class A(enum.Enum): ONE = []', 'push(A.ONE.value)'],
  'enum’s list': ['class A(enum.Enum):\n    ONE = 1\n    def __init__(self, _): self.seen = []', 'push(A.ONE.seen)'],
  'enum’s counter': [
    'class A(enum.Enum):\n    ONE = 1\n    def bump(self):\n        self.n = getattr(self, "n", 0) + 1\n        return self.n',
    'A.ONE.bump()',
  ],
  'enum’s attribute': ['class A(enum.Enum):\n    ONE = 1\n    def __init__(self, _): self.n = 0', 'raise_n(A.ONE)'],
  'named tuple’s default': ['class A(typing.NamedTuple):\n    seen: list = []', 'push(A().seen)'],
  'subclass of tuple': ['class A(tuple): seen = []', 'push(A.seen)'],
  'subclass of str': ['class A(str):\n    def __init__(self): self.seen = []\na = A()', 'push(a.seen)'],
  'name with underscores': ['__seen__ = []', 'push(__seen__)'],
};

const JAVA = {
  'static field': ['static int n;', '++n'],
  array: ['static final int[] N = {0};', '++N[0]'],
  'interface’s field': ['interface A { int[] N = {0}; }', '++A.N[0]'],
  record: ['record A(int[] n) {}\nstatic final A ONE = new A(new int[1]);', '++ONE.n[0]'],
  'enum’s field': ['enum A { ONE; int n; }', '++A.ONE.n'],
  'enum’s list': [
    'enum A { ONE; final List<Integer> seen = new ArrayList<>(); }',
    'A.ONE.seen.add(0) ? A.ONE.seen.size() : 0',
  ],
  'enum’s body': ['enum A { ONE { int n; int bump() { return ++n; } }; abstract int bump(); }', 'A.ONE.bump()'],
  lambda: [
    'static Comparator<Object> make(int[] n) { return (a, b) -> ++n[0]; }\nstatic final Comparator<Object> F = make(new int[1]);',
    'F.compare(0, 0)',
  ],
  matcher: [
    'static final java.util.regex.Matcher M = java.util.regex.Pattern.compile(".").matcher("abc");',
    'M.find() ? M.end() : 0',
  ],
};

/** Go refuses every other package-level variable. */
const GO = {
  slice: ['var n = []int{0}', 'n[0]++\nreturn n[0]'],
  array: ['var (\n\tn = [1]int{0}\n)', 'n[0]++\nreturn n[0]'],
  map: ['var n = map[string][]int{"a": {0}}', 'n["a"][0]++\nreturn n["a"][0]'],
  'growing table': ['var n = []int{0}', 'n = append(n, 0)\nreturn len(n) - 1'],
  pointer: ['type A struct{ n int }\nvar all = []*A{{0}}\nvar same = []*A{all[0]}', 'all[0].n++\nreturn same[0].n'],
  error: [
    'type FullError struct{ n int }\nfunc (*FullError) Error() string { return "" }\nvar ErrFull error = &FullError{}',
    'ErrFull.(*FullError).n++\nreturn ErrFull.(*FullError).n',
  ],
};

const PYTHON_HELPERS = {
  push: 'def push(seen):\n    seen.append(0)\n    return len(seen)\n',
  raise_n: 'def raise_n(holder):\n    holder.n = getattr(holder, "n", 0) + 1\n    return holder.n\n',
};

const LANGUAGES = [
  [undefined, TYPESCRIPT, (holder, count) => `${holder}\nexport function count() { return ${count}; }`],
  [
    python,
    PYTHON,
    (holder, count) => {
      const helpers = Object.entries(PYTHON_HELPERS).filter(([name]) => (holder + count).includes(name));
      return `import enum, typing\n${helpers.map(([, text]) => text).join('')}${holder}\ndef count(): return ${count}\n`;
    },
  ],
  [
    java,
    JAVA,
    (holder, count) => `import java.util.*;\nclass Solution {\n${holder}\nstatic int count() { return ${count}; }\n}`,
  ],
  [go, GO, (holder, count) => `package main\n${holder}\nfunc Count() int {\n${count}\n}\nfunc main() { Run(Count) }\n`],
];

const CASES = `counts: (t) => {
  const seen = [];
  t.seeds(2, (t) => {
    seen.push(t.learner.call('count'), t.learner.call('count'));
    t.crash();
    seen.push(t.learner.call('count'));
  });
  t.expect.equal(seen, [1, 2, 1, 1, 2, 1], 'A crash and a new run reset the counter.');
},`;

for (const [language, holders, write] of LANGUAGES)
  describe(`a crash and a new run in ${language?.title ?? 'TypeScript'} reset a counter in`, () => {
    const grade = gradeIn(language);
    for (const [kind, [holder, count]] of Object.entries(holders))
      it(kind, async () => assert.deepEqual(await grade(write(holder, count), CASES), { counts: 'passed' }));
  });

describe('what never changes', () => {
  const [inJava, inGo] = [gradeIn(java), gradeIn(go)];

  it('is loaded once in Java, such as an enum of plain constants', async () => {
    const code = `class Solution {
      enum Step { PAY("pay", null, (n) -> n), SHIP("ship", PAY, (n) -> -n);
        final String label; final Step after; final java.util.function.IntUnaryOperator sign;
        Step(String label, Step after, java.util.function.IntUnaryOperator sign) { this.label = label; this.after = after; this.sign = sign; } }
      static int loader() { return System.identityHashCode(Solution.class); }
    }`;
    const same = `same: (t) => { const first = t.learner.call('loader'); t.crash(); t.expect.equal(t.learner.call('loader'), first, 'It is shared.'); },`;
    assert.deepEqual(await inJava(code, same), { same: 'passed' });
  });

  it('keeps its identity in Go, such as an error of the standard library in a table', async () => {
    const code = `package main
import ("errors"; "io")
var ErrFull = errors.New("full")
var known = map[error]int{io.EOF: 1, ErrFull: 2}
func Sum() int { return known[io.EOF] + known[ErrFull] }
func main() { Run(Sum) }`;
    assert.deepEqual(await inGo(code, `sum: (t) => t.expect.equal(t.learner.call('sum'), 3, 'It finds both.'),`), {
      sum: 'passed',
    });
  });
});
