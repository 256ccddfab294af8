/** Which package-level names and variables a Go solution may have. `state.test.ts` checks that a crash resets them. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { inProject } from '../../../../scripts/lib/project.ts';
import { go } from '../../../../src/course/grader/languages/language.ts';
import { findVariables, readUnit } from '../../../../src/course/grader/languages/projects/go-unit.ts';
import { file, request, sourceGrader } from '../support.ts';
import { writeGo } from './holders.ts';
import { needs } from './needs.ts';
import { outcomeOf } from './outcome.ts';

const COUNTER = 'func counter() func() int {\n\tn := 0\n\treturn func() int { n++; return n }\n}';
const OWN_ERROR =
  'type OwnError struct{ text string }\nfunc (e *OwnError) Error() string { return e.text }\nvar ErrOwn = &OwnError{}';

/** Each program's `Count` returns 1 if this condition holds. */
const ACCEPTED = {
  'a logger': ['var logger = log.New(os.Stderr, "a", 0)\nvar say = logger.Printf', 'logger.Prefix() == "a"'],
  'values of the standard library': [
    'var (\n\tout = os.Stdout\n\tday = time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)\n\tkey = regexp.MustCompile("a")\n\tkind = reflect.TypeOf(0)\n\tupper = strings.ToUpper\n)',
    'out == os.Stdout && day.Location() == time.UTC && key.MatchString("a") && kind.Name() == "int" && upper("a") == "A"',
  ],
  'a pool, a generic function or a method expression': [
    'func same[T any](value T) T { return value }\nvar f = same[int]\nvar size = (*strings.Builder).Len\nvar pool = sync.Pool{New: func() any { return new(strings.Builder) }}',
    'f(1) == 1 && size(pool.Get().(*strings.Builder)) == 0',
  ],
  'a computed table of functions that read the virtual clock': [
    'var table = build()\nfunc build() []func() int64 {\n\treturn []func() int64{Now, func() int64 {\n\t\tn := Now()\n\t\treturn n\n\t}}\n}',
    'table[0]() == table[1]()',
  ],
  'an error inside a library’s wrapper': [
    `${OWN_ERROR}\nvar ErrWrapped = fmt.Errorf("%w", ErrOwn)\nvar ErrPath = &os.PathError{Err: ErrWrapped}\nvar ErrEnd = fmt.Errorf("%w", io.EOF)`,
    'errors.Is(ErrWrapped, ErrOwn) && errors.Is(ErrPath, ErrWrapped) && errors.Is(ErrEnd, io.EOF)',
  ],
  'an error inside a table’s closure': [
    `${OWN_ERROR}\nfunc is(known error) func(error) bool { return func(err error) bool { return err == known } }\nvar checks = []func(error) bool{is(ErrOwn)}`,
    'checks[0](ErrOwn)',
  ],
  'a table that is written out, whatever it holds': [
    'var table = map[int]any{0: rand.Int(), 1: make(chan int)}',
    'len(table) == 2',
  ],
  'a declaration that gofmt would indent otherwise': [`var (\n    next = counter()\n)\n${COUNTER}`, 'next() > 0'],
  'a variable that random code at startup only reads': [
    'var limit = 3\nfunc init() { log.Print(rand.Intn(limit)) }',
    'limit == 3',
  ],
};

/** The variable `x` is in the first line of each. */
const REFUSED = {
  'a closure': [`var x = counter()\n${COUNTER}`, 'holds a closure'],
  'a library’s closure': ['var x = struct{ f func(int, int) }{reflect.Swapper([]int{1, 2})}', 'holds a closure'],
  'a method value': ['var x = (&strings.Builder{}).Len', 'holds a closure'],
  'a channel': ['var x = make(chan int, 1)', 'holds a channel'],
  'a sync.Map with entries': ['var x sync.Map\nfunc init() { x.Store(1, 1) }', "holds a library's internal state"],
  'a random number': ['var x = rand.Int()', 'depends on'],
  'a random number from a method': [
    'var x = newID()\nfunc newID() int { return source{}.next() }\ntype source struct{}\nfunc (source) next() int { return rand.Int() }',
    'depends on',
  ],
  'the real clock': ['var x = time.Now', 'depends on'],
  'a random number that init assigns': ['var x int\nfunc init() { n := rand.Int(); x = n }', 'depends on'],
  'random bytes that init reads': ['var x = make([]byte, 8)\nfunc init() { rand.Read(x) }', 'depends on'],
};

const CASES = `holds: (t) => {
  for (let life = 0; life < 3; life++) { t.expect.equal(t.learner.call('count'), 1, 'It holds.'); t.crash(); }
},`;

describe('a package-level variable in Go', () => {
  const grader = sourceGrader({ reuse: true });
  after(() => grader.dispose());
  before(needs(go));

  async function grade(text, others = {}, cases = CASES) {
    const sources = Object.entries({ 'solution.go': text, ...others }).map(([path, code]) => file(path, code));
    const verdict = await grader.grade(request('', cases, { language: go, sources }));
    return verdict.outcome.kind === 'completed' ? verdict.cases[0].message || 'passed' : outcomeOf(verdict);
  }

  for (const [what, [declarations, condition]] of Object.entries(ACCEPTED))
    it(`may be ${what}`, async () =>
      assert.equal(await grade(writeGo(declarations, `if ${condition} { return 1 }\nreturn 0`)), 'passed'));

  for (const [what, [declarations, reason]] of Object.entries(REFUSED))
    it(`is refused at its line if it has ${what}`, async () =>
      assert.match(
        await grade(writeGo(declarations)),
        new RegExp(`^solution.go:2:\\d+: compile-error: The package-level variable x ${reason}`),
      ));

  it('is refused if it reads crypto/rand under another name, in another package', async () => {
    const ids =
      'package ids\nimport secure "crypto/rand"\nvar Boot = draw()\nfunc draw() (id [8]byte) { secure.Read(id[:]); return }';
    const main = writeGo('import "shop/ids"', 'return len(ids.Boot)');
    assert.match(
      await grade(main, { 'go.mod': 'module shop', 'ids/ids.go': ids }),
      /^ids\/ids.go:3:\d+: .* Boot depends on/,
    );
  });

  for (const call of ['Now()', 'Random().Int63()'])
    it(`is refused at its line if it leads to ${call}`, async () =>
      assert.match(
        await grade(writeGo(`var x = read()\nfunc read() int64 { return ${call} }`)),
        /^solution.go:2:\d+: compile-error: This line leads to Now\(\) or Random\(\)/,
      ));

  it('is listed with all others that are refused', async () =>
    assert.match(
      await grade(writeGo('var a = rand.Int()\nvar b = 1\nvar c chan int = make(chan int)')),
      /have to change:\n- solution.go:2: .* a .*\n- solution.go:4: .* c .*$/,
    ));

  it("isn't refused in a file that the solution doesn't need", async () =>
    assert.equal(
      await grade(writeGo('', 'return 1'), { 'draft.go': 'package main\nvar done = make(chan int)' }),
      'passed',
    ));

  it('is reset in a file for some systems', async () => {
    const files = {
      'here.go': '//go:build !plan9\n\npackage main\nvar n int',
      'other_freebsd.go': 'package main\nvar onlyThere int',
    };
    assert.equal(await grade(writeGo('', 'n++\nreturn n'), files), 'passed');
  });

  it('belongs to one node', async () => {
    const code = `package main
var seen = map[int]int{}
var total = []int{0}
type Node struct{ context *Context }
func NewNode(context *Context) *Node { return &Node{context} }
func (n *Node) OnCommand(string) { seen[n.context.ID]++; total[0]++ }
func (n *Node) Inspect() []int { return []int{len(seen), total[0]} }
func main() { Run(NewNode) }`;
    const cases = `own: (t) => {
      let seen;
      const faults = [0, 1, 0].map((node, at) => ({ kind: 'command', at: at + 1, node, command: 'add' }));
      t.simulate({ nodes: 2, process: 'Node', until: 9, faults, check: ({ inspect }) => void (seen = [inspect(0), inspect(1)]) });
      t.expect.equal(seen, [[1, 2], [1, 1]], 'Each node counts for itself.');
    },`;
    assert.equal(await grade(code, {}, cases), 'passed');
  });

  it('may have the name of any package that the driver imports', async () => {
    const driver = globSync(inProject('src/course/grader/languages/go/*.go')).map((path) =>
      readUnit(file(path, readFileSync(path, 'utf8'))),
    );
    const names = new Set([
      'unsafe',
      ...driver.flatMap(({ imports }) => imports.map(({ path }) => path.split('/').at(-1))),
    ]);
    assert.equal(await grade(writeGo(`var ${[...names].join(', ')} int`, 'return 1')), 'passed');
  });
});

describe("the names of Go's driver", () => {
  it('begin with dsim, except for those that solutions call', () => {
    const declared = go.beside.flatMap(
      (name) =>
        readUnit(file(name, readFileSync(inProject(`src/course/grader/languages/go/${name}`), 'utf8'))).declared,
    );
    const others = declared.filter((name) => !/^init$|(?:^|\.)dsim|^(?:Store|Context|RemoteError)\.[A-Z]/.test(name));
    assert.deepEqual(others.sort(), [
      'Await',
      'AwaitFor',
      'Context',
      'Go',
      'Now',
      'Random',
      'RemoteError',
      'Run',
      'Sleep',
      'Store',
    ]);
  });
});

describe("a Go file's variables", () => {
  it('are found in groups whose declarations span lines', () => {
    const text =
      'package main\nvar a, _ int\nvar (\r\n\tb = f(\n\t\tx, y,\n\t) // z\r\n\tc = 1 +\n\t\tx\n\td, e []T; g = `\nx`\n\th struct {\n\t\tx int\n\t}\n\ti = x.\n\t\ty()\n)\nfunc f() { var x int }';
    assert.deepEqual(findVariables(readUnit(file('a.go', text))), [...'abcdeghi']);
  });
});
