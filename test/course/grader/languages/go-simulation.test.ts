/** Goroutines, channels, clocks and random numbers, as people write them in Go. */
import assert from 'node:assert/strict';
import { explainImport, go } from '#course/grader/languages/language.ts';
import { onLinux } from '#harness/systems.ts';
import { packExercises } from '../pack-exercises.ts';
import { file, request, sourceGrader, withUsualCache } from '../support.ts';
import { writeGo } from './holders.ts';
import { needs } from './needs.ts';
import { outcomeOf } from './outcome.ts';
import { readGoFixture, runInRealGo } from './real-go.ts';

const readFixture = (name) => readGoFixture(name)[0].text;

const CLOCK = `package main
import ("context"; "time")
var now = time.Now
func Times() (seen []int64) {
	start := now()
	note := func() { seen = append(seen, time.Since(start).Microseconds()) }
	time.Sleep(1001 * time.Microsecond)
	note()
	ticker := time.NewTicker(time.Second)
	time.Sleep(3500 * time.Millisecond)
	for i := 0; i < 2; i++ { <-ticker.C; note() }
	ticker.Reset(time.Minute)
	<-ticker.C
	note()
	ctx, cancel := context.WithDeadline(context.Background(), start.Add(90*time.Second+time.Nanosecond))
	defer cancel()
	select { case <-ticker.C: case <-ctx.Done(): }
	ticker.Stop()
	note()
	return append(seen, now().UnixMilli()-Now())
}
func main() { Run(Times) }`;

const SEEDS = `package main
import (secure "crypto/rand"; "math/rand"; "time")
var constant = rand.New(rand.NewSource(42))
var fromClock = rand.New(rand.NewSource(time.Now().Unix()))
func init() { rand.Seed(time.Now().UnixNano()) }
type Node struct{ drawn []int }
func NewNode(*Context) *Node {
	bytes, a, b, choices := make([]byte, 3), make(chan int), make(chan int), 0
	secure.Read(bytes)
	close(a); close(b)
	for i := 0; i < 30; i++ { select { case <-a: choices += 1 << i; case <-b: } }
	return &Node{[]int{constant.Intn(1000), fromClock.Intn(1e9), rand.Intn(1e9), int(bytes[0])<<16 | int(bytes[1])<<8 | int(bytes[2]), choices}}
}
func (n *Node) Inspect() []int { return n.drawn }
func main() { Run(NewNode) }`;

describe('ordinary Go', function () {
  this.timeout(300_000);
  const grader = sourceGrader({ reuse: true });
  after(() => grader.dispose());
  before(needs(go));

  async function grade(text, cases, others = {}) {
    const sources = Object.entries({ 'solution.go': text, ...others }).map(([name, code]) => file(name, code));
    const verdict = await grader.grade(
      request('', `run: (t) => { ${cases} },`, { language: withUsualCache(go), sources }),
    );
    const [{ message, actual, location }] = verdict.cases;
    if (verdict.outcome.kind !== 'completed') return outcomeOf(verdict);
    return message === '' ? 'passed' : `${location?.line}: ${message} ${actual ?? ''}`.trim();
  }
  const returns = (name, expected) => `t.expect.equal(t.learner.call('${name}'), ${expected}, 'It differs.')`;

  it('gives the same results as in real Go, for every form of go, select and channels', async () => {
    const sources = readGoFixture('forms');
    const cases = `t.seeds(20, (t) => ${returns('forms', runInRealGo(sources))})`;
    const files = Object.fromEntries(sources.map(({ path, text }) => [path, text]));
    assert.equal(await grade(files['solution.go'], cases, files), 'passed');
  });

  it('may have a receive right after a keyword, without a space', async () =>
    assert.equal(await grade(writeGo('', 'c := make(chan int, 1)\nc <- 7\nreturn<-c'), returns('count', 7)), 'passed'));

  it('spreads a slice over the arguments of a generic function that go starts', async () => {
    const size = 'func size[T any](out chan int, values ...T) { out <- len(values) }';
    const text = writeGo(size, 'c := make(chan int)\ngo size(c, []int{4, 5, 6}...)\nreturn <-c');
    assert.equal(await grade(text, returns('count', 3)), 'passed');
  });

  it('has its clock, tickers and deadlines in virtual time', async () =>
    assert.equal(await grade(CLOCK, returns('times', '[1001, 3501001, 4001001, 64001001, 90000001, 0]')), 'passed'));

  it('may forget to stop a ticker', async () =>
    assert.equal(
      await grade(writeGo('', '<-time.Tick(time.Millisecond)\nreturn 1'), `${returns('count', 1)}; t.advance(1e10)`),
      'passed',
    ));

  it('draws other numbers on each node and in each life, unless its seed is a constant', async () => {
    const cases = `const seen = [];
      t.simulate({ nodes: 3, process: 'Node', until: 1, check: ({ inspect }) => [0, 1, 2].forEach((node) => (seen[node] = inspect(node))) });
      for (const _ of [0, 1]) { seen.push(t.learner.create('Node', null).call('inspect')); t.crash(); }
      t.expect.equal([seen[0][0], ...seen[0].map((_, index) => new Set(seen.map((each) => each[index])).size)], [305, 1, 5, 5, 5, 5], 'They differ.');`;
    assert.equal(await grade(SEEDS, cases), 'passed');
  });

  it("passes Raft's election with a ticker goroutine, a mutex and channels", async () => {
    const exercise = packExercises.find(({ id }) => id === 'raft-election');
    const { cases } = await exercise.gradeIn(grader, go, [
      file('solution.go', readFixture('raft-election.goroutines')),
    ]);
    assert.deepEqual(
      cases.map(({ message }) => message),
      exercise.cases.map(() => ''),
    );
  });

  it("passes Raft's election with a state that is half changed under its mutex, and nanoseconds in its messages", async () => {
    const exercise = packExercises.find(({ id }) => id === 'raft-election');
    const text = readFixture('raft-election.goroutines')
      .replace(
        'rf.role, rf.term, rf.votedFor = "follower", term, -1',
        'rf.term, rf.votedFor = term, -1\nrf.persist()\nrf.role = "follower"',
      )
      .replace('rf.term++\n\trf.persist()', 'rf.term++\ndefer rf.persist()')
      .replace('Heartbeat struct{ Term int }', 'Heartbeat struct{ Term int; Sent int64 }')
      .replace('Heartbeat{term}', 'Heartbeat{term, time.Now().UnixNano()}');
    const ids = ['replaces-a-leader', 'one-leader-per-term'];
    const { cases } = await exercise.gradeIn(grader, go, [file('solution.go', text)], ids);
    assert.deepEqual(
      cases.map(({ message }) => message),
      ['', ''],
    );
  });

  describe('in a failing election', () => {
    /** The failure of the first case, after some replacements in a right solution. */
    async function failureWith(...edits) {
      const exercise = packExercises.find(({ id }) => id === 'raft-election');
      const text = edits.reduce((code, edit) => code.replace(...edit), readFixture('raft-election.goroutines'));
      const { cases } = await exercise.gradeIn(grader, go, [file('solution.go', text)], ['elects-a-leader']);
      assert.equal(cases[0].state, 'failed');
      return cases[0].message;
    }

    it('is told where a handler locks a mutex twice', async () =>
      assert.match(
        await failureWith(['func (rf *RaftServer) observe(term int) {', '$&\nrf.mu.Lock()']),
        /^Server \d is stuck\. The goroutine that locked the mutex at solution.go:141, at [\d.]+ ms, waits at solution.go:134\.\n\nThen/,
      ));

    it('is told where OnStart waits for a channel', async () =>
      assert.match(
        await failureWith(['go rf.ticker()', ''], ['func main', 'func (rf *RaftServer) OnStart() { <-rf.votes }\n$&']),
        /^Server (\d) [^]*OnStart\(\) on server \1 was called at the start .* solution.go:174\./,
      ));

    const NEVER_WINS = ['2*len(voters)', '0'];

    it('hears where idle goroutines wait, which is no reason to call them stuck', async () => {
      const message = await failureWith(NEVER_WINS);
      assert.match(
        message,
        /\n\nAt that moment, the goroutines of server \d wait at solution.go:105 and solution.go:62\.$/,
      );
      assert.doesNotMatch(message, /stuck/);
    });

    it('hears nothing of a ticker loop in OnStart', async () =>
      assert.doesNotMatch(
        await failureWith(NEVER_WINS, ['go rf.ticker()', ''], ['ticker() {', 'OnStart() {']),
        /waits at/,
      ));
  });

  it('passes a timer between its packages', async () => {
    const clock = 'package clock\nimport . "time"\nvar Short = NewTimer(Second)';
    const main = writeGo('import "shop/clock"', 'var timer *time.Timer = clock.Short\nreturn (<-timer.C).Second()');
    assert.equal(await grade(main, returns('count', 1), { 'go.mod': 'module shop', 'clock/a.go': clock }), 'passed');
  });

  it('may have an import comment, which modules ignore', async () => {
    const clock = 'package clock // import "example.com/clock"\nconst Hours = 12';
    const main = writeGo('import "shop/clock"', 'return clock.Hours');
    assert.equal(await grade(main, returns('count', 12), { 'go.mod': 'module shop', 'clock/a.go': clock }), 'passed');
  });

  for (const [what, code, line] of [
    ['a send', 'make(chan int) <- 1', 4],
    ['a range', 'for range make(chan int) {\n}', 4],
    ['a select', 'c := make(chan int)\nselect {\ncase <-c:\nprint(1)\n}', 5],
  ])
    it(`is told that it waits in ${what}`, async () =>
      assert.match(
        await grade(writeGo('', `${code}\nreturn 0`), returns('count', 0)),
        new RegExp(`^${line}: Count\\(\\) never returns[^]* waits at solution.go:${line}\\.`),
      ));

  it('has the line of a panic after a rewritten statement', async () =>
    assert.match(
      await grade(
        writeGo('', 'c := make(chan int, 1)\nc <-\n0\nselect {\ncase n := <-c:\nreturn 1 / n\n}'),
        returns('count', 0),
      ),
      /^9: panic: runtime error: integer divide by zero/,
    ));

  it("gets the compiler's message about its own text", async () =>
    assert.match(
      await grade(writeGo('', 'var n int = <-time.After(1)\nreturn n'), ''),
      /^solution.go:4:13: compile-error: cannot use <-time.After\(1\) \(/,
    ));

  it("can't wait for time to pass before Run", async () =>
    assert.match(
      await grade(writeGo('func init() { <-time.After(time.Second) }'), returns('count', 0)),
      /^2: panic: the code that runs before Run can't wait/,
    ));

  it('overflows its stack in an infinite recursion', async () =>
    assert.match(
      await grade(
        writeGo('func init() { for i := 0; i < 99; i++ { go time.Sleep(time.Hour) } }', 'return 1 + Count()'),
        returns('count', 0),
      ),
      /stack overflow/,
    ));

  onLinux.it('is refused where it reaches the real clock', async () =>
    assert.match(
      await grade(writeGo('import "syscall"', 'syscall.Time(nil)\nreturn 0'), returns('count', 0)),
      /^4: panic: syscall.Time uses real time/,
    ),
  );
});

describe('a missing package of a newer Go', () => {
  it('says which version it needs', () =>
    assert.match(
      explainImport(go, 'cannot find package "math/rand/v2" in any of:'),
      /^cannot find package "math\/rand\/v2". It needs Go 1.22 or newer/,
    ));
});
