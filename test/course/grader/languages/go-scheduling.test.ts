/** The order of maps, mutexes, and goroutines that never get anywhere. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { go } from '#course/grader/languages/language.ts';
import { packExercises } from '../pack-exercises.ts';
import { file, request, sourceGrader } from '../support.ts';
import { writeGo } from './holders.ts';
import { needs } from './needs.ts';
import { outcomeOf } from './outcome.ts';

const MAPS = `package main
import ("fmt"; "sync")
type peer struct{ id int }
func Orders() []string {
	names, peers, shared := map[string]int{}, map[*peer]bool{}, sync.Map{}
	for id := 0; id < 12; id++ { names[fmt.Sprint(id)] = id; peers[&peer{id}] = true; shared.Store(id, true) }
	links, edges := map[[2]*peer]bool{}, map[struct{ to *peer }]bool{}
	for id := 0; id < 12; id++ { links[[2]*peer{{id}}] = true; edges[struct{ to *peer }{&peer{id}}] = true }
	orders := make([]string, 5)
	for _, id := range names { orders[0] += fmt.Sprint(id, " ") }
	for each := range peers { orders[1] += fmt.Sprint(each.id, " ") }
	shared.Range(func(id, _ any) bool { orders[2] += fmt.Sprint(id, " "); return true })
	for link := range links { orders[3] += fmt.Sprint(link[0].id, " ") }
	for edge := range edges { orders[4] += fmt.Sprint(edge.to.id, " ") }
	return orders
}
func main() { Run(Orders) }`;

/** The two fields differ only while the mutex is locked. */
const PAIR = `package main
import ("sync"; "time")
type State struct{ A, B int }
type Node struct{ mu sync.Mutex; state State }
func NewNode(*Context) *Node { return &Node{} }
func (n *Node) Inspect() State { n.mu.Lock(); defer n.mu.Unlock(); return n.state }
func (n *Node) OnCommand(command string) {
	for more := true; more; more = command == "loop" {
		n.mu.Lock()
		n.state.A++
		time.Sleep(10 * time.Millisecond)
		n.state.B++
		if command == "leak" { return }
		n.mu.Unlock()
	}
}
func main() { Run(NewNode) }`;

/** Its loop stops reading at the first message. */
const LOOP = `package main
type Ping struct{ IsQueued bool }
type Node struct{ c *Context; inbox chan Ping }
func NewNode(c *Context) *Node {
	n := &Node{c, make(chan Ping, 9)}
	go func() {
		<-n.inbox
		make(chan int) <- 1
	}()
	return n
}
func (n *Node) OnCommand(command string) { n.c.Send(1, Ping{command == "queued"}) }
func (n *Node) OnMessage(_ int, message any) { if ping := message.(Ping); ping.IsQueued { n.inbox <- ping } }
func main() { Run(NewNode) }`;

const GATE = `package main
import "sync"
type Gate struct{ mu sync.Mutex; isTaken bool }
func NewGate() *Gate { return &Gate{} }
func (g *Gate) Enter() bool {
	g.mu.Lock(); isFree := !g.isTaken; g.mu.Unlock()
	g.mu.Lock(); g.isTaken = true; g.mu.Unlock()
	return isFree
}
func main() { Run(NewGate) }`;

describe('the schedule of a Go solution', function () {
  this.timeout(300_000);
  const grader = sourceGrader({ reuse: true });
  after(() => grader.dispose());
  before(needs(go));

  async function grade(text, body, { exports = '', seconds = 100 } = {}) {
    const asked = request('', `run: (t) => { ${body} },`, { language: go, sources: [file('solution.go', text)] });
    const tests = asked.tests.map((test) => ({ ...test, text: test.text + exports }));
    const verdict = await grader.grade({ ...asked, tests, limits: { ...asked.limits, seconds } });
    return verdict.outcome.kind === 'completed' ? verdict.cases[0].message || 'passed' : outcomeOf(verdict);
  }
  const COUNT = `t.learner.call('count')`;

  // The grader runs a first case twice, and fails code that behaves differently.
  it('orders maps by the seed, whatever their keys are', async () => {
    const body = `const seen = [];
      t.seeds(4, (t) => void seen.push(t.learner.call('orders')));
      for (const index of [0, 1, 2, 3, 4]) t.expect.equal(new Set(seen.map((each) => each[index])).size, seen.length, 'Same order.');`;
    assert.equal(await grade(MAPS, body), 'passed');
  });

  for (const [kind, lock] of [
    ['Mutex', 'Lock'],
    ['RWMutex', 'RLock'],
  ])
    it(`hands a ${kind} to a waiter that was passed over`, async () => {
      const hog = 'go func() { for { mu.Lock(); time.Sleep(2 * time.Millisecond); mu.Unlock() } }()';
      const text = writeGo(`var mu sync.${kind}`, `${hog}\ntime.Sleep(time.Millisecond)\nmu.${lock}()\nreturn 1`);
      assert.equal(await grade(text, `${COUNT}; t.expect.equal(t.now, 4, 'Late.')`), 'passed');
    });

  for (const [kind, declaration] of [
    ['Once', 'var once sync.Once\nfunc load() { once.Do(work) }'],
    ['OnceFunc', 'var load = sync.OnceFunc(work)'],
  ])
    it(`finishes the work of a ${kind} that a condition had to abandon at a mutex`, async () => {
      const text = writeGo(
        `var mu sync.Mutex\nvar done int\nfunc work() { mu.Lock(); done++; mu.Unlock() }\n${declaration}`,
        `hasBegun := false
        go func() { mu.Lock(); hasBegun = true; time.Sleep(time.Millisecond); mu.Unlock() }()
        Await(func() bool { if hasBegun { load() }; return hasBegun })
        load()
        return done`,
      );
      assert.equal(await grade(text, `t.expect.equal(${COUNT}, 1, 'Not once.')`), 'passed');
    });

  describe('with a mutex that Inspect needs', () => {
    const watch = (command, expected) => `const seen = new Set();
      t.simulate({ nodes: 1, process: 'Node', until: 995, faults: [{ at: 960, kind: 'command', node: 0, command: '${command}' }],
        check: ({ inspect }) => { const { a, b } = inspect(0); seen.add(a + ' ' + b); } });
      t.expect.ok([...seen].join() === '${expected}', [...seen].join());`;

    it('shows the previous state until the unlock', async () =>
      assert.equal(await grade(PAIR, watch('once', '0 0,1 1')), 'passed'));

    it('shows the state at each unlock, although the mutex is never free between events', async () =>
      assert.equal(await grade(PAIR, watch('loop', '0 0,1 1,2 2,3 3')), 'passed'));

    it('fails with the line of a lock that is never released', async () =>
      assert.equal(
        await grade(PAIR, watch('leak', '0 0').replace('960', '5')),
        'Node 0 never unlocks a mutex. The goroutine that locked the mutex at solution.go:9, at 5 ms, has ended without unlocking it.',
      ));
  });

  it('calls a node stuck, without the hint of a later check, only if its latest message is unread', async () => {
    const failureAfter = async (...commands) => {
      const faults = commands.map((command, index) => ({ at: 20 * index, kind: 'command', node: 0, command }));
      const body = `let got = 0;
        t.simulate({ nodes: 2, process: 'Node', until: 500, faults: ${JSON.stringify(faults)},
          check: ({ events }) => (got += events[0]?.kind === 'deliver') });
        t.expect.ok(got < ${commands.length}, 'No answer.', { hint: 'Answer.' });`;
      const sources = [file('solution.go', LOOP)];
      const [{ message, hint }] = (
        await grader.grade(request('', `run: (t) => { ${body} },`, { language: go, sources }))
      ).cases;
      return `${message} [${hint}]`;
    };
    assert.match(
      await failureAfter('queued', 'queued'),
      /^Node 1 is stuck\. A goroutine began to wait at solution.go:8 .*\n\nThen a check failed: No answer\. \[\]$/,
    );
    assert.equal(await failureAfter('queued', 'queued', 'direct'), 'No answer. [Answer.]');
  });

  it('switches at an unlock only if the tests ask for it', async () => {
    const body = `t.seeds(10, (t) => {
      const calls = t.learner.create('Gate').startTogether('enter', [[], [], []]);
      t.expect.equal(calls.filter(({ value }) => value).length, 1, 'Several have entered.');
    })`;
    assert.equal(await grade(GATE, body), 'passed');
    assert.equal(
      await grade(GATE, body, { exports: 'export const switchesAtUnlock = true;' }),
      'Several have entered.',
    );
  });

  it('names the line that has locked the mutex for which a call waits', async () =>
    assert.match(
      await grade(writeGo('var mu sync.Mutex', 'mu.Lock()\nreturn 0'), `${COUNT}; ${COUNT}`),
      /The goroutine that locked the mutex at solution.go:4, at the start, has ended without unlocking it\.$/,
    ));

  for (const [what, code] of [
    ['a select that polls', 'for {\nselect {\ndefault:\n}\n}'],
    ['a loop around one that ends', 'for n := 0; n >= 0; {\nfor i := 0; i < 9; i++ {\n}\n}'],
    ['a loop with goto', 'again: goto again'],
  ])
    it(`names the line of ${what}`, async () =>
      assert.match(
        await grade(writeGo('', `go func() { ${code} }()\nreturn 0`), COUNT, { seconds: 2 }),
        /^solution.go:4:1: timed-out: .* A goroutine spins at solution.go:4\./,
      ));

  it('names a ticker without a unit', async () =>
    assert.match(
      await grade(writeGo('', 'ticker := time.NewTicker(50)\nfor {\n<-ticker.C\n}'), COUNT),
      /^solution.go:4:1: timed-out: The timer at solution.go:4 keeps firing, every microsecond\./,
    ));

  for (const name of ['solution.go', 'data.txt'])
    it(`calls the embedding of ${name} unsupported`, async () =>
      assert.match(
        await grade(writeGo(`import _ "embed"\n//go:embed ${name}\nvar text string`), COUNT),
        /^ungraded: .* unsupported form of Go\. .* at solution.go:3: \/\/go:embed /,
      ));

  it('calls a link to a name of the runtime unsupported', async () =>
    assert.match(
      await grade(writeGo('import _ "unsafe"\n//go:linkname now runtime.nanotime\nfunc now() int64'), COUNT),
      /^ungraded: .* unsupported form of Go\. .* at solution.go:3: \/\/go:linkname /,
    ));
});

describe('the built-in exercises that offer Go', () => {
  it('let goroutines switch at an unlock', () => {
    const isMissing = ({ folder }) =>
      existsSync(`${folder}/languages/go`) &&
      !readFileSync(`${folder}/tests/index.ts`, 'utf8').includes('export const switchesAtUnlock = true');
    assert.deepEqual(
      packExercises.filter(isMissing).map(({ id }) => id),
      [],
    );
  });
});
