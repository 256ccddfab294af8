/** `t.interleavings` in Go: right code passes however it synchronizes, and a race gets its two lines. */
import assert from 'node:assert/strict';
import { go } from '#course/grader/languages/language.ts';
import type { CaseResult } from '#course/grader/verdict.ts';
import { file, request, sourceGrader } from '../support.ts';
import { needs } from './needs.ts';
import { listMarkedLines, listRacingLines, TAKING, testBonusSteps } from './races.ts';

const TAKE = 'if g.taken >= 2 { return false }; g.taken++; return true';

const RIGHT: Readonly<Record<string, string>> = {
  'a read-write lock, with a second check': `g.mu.RLock(); isFull := g.taken >= 2; g.mu.RUnlock()
    if isFull { return false }
    g.mu.Lock(); defer g.mu.Unlock(); ${TAKE}`,
  'a loop around TryLock': `for !g.mu.TryLock() {}; defer g.mu.Unlock(); ${TAKE}`,
  'compare-and-swap': `for { seen := g.count.Load(); if seen >= 2 { return false }; if g.count.CompareAndSwap(seen, seen+1) { return true } }`,
  'a spin lock': `for !atomic.CompareAndSwapInt32(&g.held, 0, 1) {}; defer atomic.StoreInt32(&g.held, 0); ${TAKE}`,
  'a channel as a lock': `g.token <- true; defer func() { <-g.token }(); ${TAKE}`,
  'a sync.Map': `for place := 0; place < 2; place++ { if _, isTaken := g.places.LoadOrStore(place, true); !isTaken { return true } }; return false`,
  'a goroutine that writes a captured variable': `var isTaken bool; var done sync.WaitGroup; done.Add(1)
    go func() { defer done.Done(); g.once.Do(func() { g.taken = 2 }); isTaken = int(g.count.Add(1)) <= g.taken }()
    done.Wait(); return isTaken`,
  'a map whose key is computed under the lock that guards it': `g.names[func() string { g.mu.Lock(); return "ann" }()]++
    defer g.mu.Unlock(); return g.names["ann"] <= 2`,
  'a statement that relies on the compiler’s order': `g.mu.Lock(); defer g.mu.Unlock()
    seen, _ := g.taken, func() int { g.taken++; return 0 }(); return seen <= 2`,
  'neighboring fields under different locks': `g.mu.Lock(); g.stats.calls++; g.mu.Unlock()
    g.token <- true; defer func() { <-g.token }(); g.stats.taken++; return g.stats.taken <= 2`,
  'a copy of a struct that is swapped in': `for { seen := g.latest.Load(); next := stats{}; if seen != nil { next = *seen }
    next.taken++; if g.latest.CompareAndSwap(seen, &next) { return !next.isOver() } }`,
  'a deferred deletion that runs before the deferred unlock': `g.mu.Lock(); defer g.mu.Unlock()
    g.names["ann"] = 1; defer delete(g.names, "ann"); ${TAKE}`,
  'a map whose value is computed under the lock that guards it': `g.names["ann"] = func() int { g.mu.Lock(); return g.names["ann"] + 1 }()
    defer g.mu.Unlock(); return g.names["ann"] <= 2`,
};

const WRONG: Readonly<Record<string, string>> = {
  'a counter without a lock': `g.taken++ // both
    return g.count.Add(1) <= 2`,
  'a check and an update of an atomic': `
    if g.count.Load() >= 2 { return false } // first
    g.count.Add(1) // second
    return true`,
  'an atomic that is loaded and stored': `seen := int32(0)
    atomic.StoreInt32(&g.held, func() int32 { seen = atomic.LoadInt32(&g.held); return seen + 1 }()) // both
    return seen < 2`,
  'two critical sections': `g.mu.Lock()
    isFull := g.taken >= 2 // first
    g.mu.Unlock()
    if isFull { return false }
    g.mu.Lock(); defer g.mu.Unlock()
    g.taken++ // second
    return true`,
  'a write under a read lock': `g.mu.RLock(); defer g.mu.RUnlock()
    g.names["ann"] = 1 // both
    return g.count.Add(1) <= 2`,
  'a deferred deletion that runs after the unlock': `
    defer delete(g.names, "ann") // both
    return g.count.Add(1) <= 2`,
  'a read without the lock': `
    if g.taken >= 2 { return false } // second
    g.mu.Lock(); defer g.mu.Unlock()
    ${TAKE} // first`,
  'a read of a field whose struct is overwritten through a pointer': `
    if g.stats.taken > 9 { return false } // second
    g.mu.Lock(); defer g.mu.Unlock()
    *g.stats = stats{taken: g.stats.taken + 1} // first
    return g.stats.taken <= 2`,
  'a copy of a struct for a method': `
    if g.stats.isOver() { return false } // second
    g.mu.Lock(); defer g.mu.Unlock()
    g.stats.taken++ // first
    return g.stats.taken <= 2`,
  'a copy of an array': `
    _ = g.slots // second
    g.mu.Lock(); defer g.mu.Unlock()
    g.slots[1]++ // first
    return g.slots[1] <= 2`,
  'a copy of a struct that is written back': `g.mu.Lock()
    next := *g.stats // first
    g.mu.Unlock(); next.taken++; g.mu.Lock(); defer g.mu.Unlock()
    g.stats.taken = next.taken // second
    return next.taken <= 2`,
  'a read of a map whose new value comes from a call': `
    if g.names["ann"] > 9 { return false } // second
    g.mu.Lock(); defer g.mu.Unlock()
    g.names["ann"] = func() int { return 1 }() // first
    ${TAKE}`,
  'a read in a statement that also reads the clock': `
    if int64(g.taken) > Now() { return false } // second
    g.mu.Lock(); defer g.mu.Unlock()
    ${TAKE} // first`,
  'a plain read of an atomic': `
    if g.held > 9 { return false } // second
    return atomic.AddInt32(&g.held, 1) <= 2 // first`,
  'two critical sections, of which the first reads two things': `g.mu.Lock()
    isFull := g.taken >= 2
    isFull = isFull || g.held > 9
    g.mu.Unlock() // first
    if isFull { return false }
    g.mu.Lock(); defer g.mu.Unlock() // second
    g.held++; g.taken++; return true`,
};

function write(body: string): string {
  return `package main
import ("sync"; "sync/atomic")
type Gate struct { mu sync.RWMutex; once sync.Once; places sync.Map; count atomic.Int32; held int32; taken int; token chan bool; names map[string]int
  stats *stats; latest atomic.Pointer[stats]; slots [2]int }
type stats struct { calls, taken int8 }
func (s stats) isOver() bool { return s.taken > 2 }
func NewGate() *Gate { return &Gate{stats: &stats{}, token: make(chan bool, 1), names: map[string]int{}} }
func main() { Run(NewGate) }
func (g *Gate) Take() bool { ${body}
}`;
}

describe('races in Go', () => {
  const grader = sourceGrader({ warm: true });
  after(() => grader.dispose());
  before(needs(go));

  async function grade(body: string): Promise<CaseResult> {
    return (await grader.grade(request('', TAKING, { language: go, sources: [file(go.entry, write(body))] })))
      .cases[0]!;
  }

  for (const [name, body] of Object.entries(RIGHT))
    it(`passes ${name}`, async () => assert.match((await grade(body)).message, /^No race found in \d+ runs/));

  for (const [name, body] of Object.entries(WRONG))
    it(`fails ${name}, and marks its two lines`, async () => {
      const result = await grade(body);
      assert.deepEqual(
        [result.state, listMarkedLines(result)],
        ['failed', listRacingLines(write(body))],
        result.message,
      );
    });

  it('grades all other cases of code that compiles only without hooks', async () => {
    // This variable hides the package of the hooks.
    const sources = [file(go.entry, write(`dsim_simulation := 2; g.taken++; return g.taken <= dsim_simulation`))];
    const cases = `plain: (t) => t.expect.ok(t.learner.create('Gate').call('take'), 'take'),\n${TAKING}`;
    const verdict = await grader.grade(request('', cases, { language: go, sources }));
    assert.equal(verdict.cases[0]!.state, 'passed');
    assert.ok(!['passed', 'failed'].includes(verdict.cases[1]?.state), JSON.stringify(verdict));
    assert.match(JSON.stringify(verdict), /The tests can't preempt the goroutines of this code\./);
  });

  testBonusSteps(go, grader, {
    'no-locks': ['b.admitted++', 'b.admitted++'],
    'two-critical-sections': ['b.admitted >=', 'b.admitted++'],
    'records-without-lock': ['b.finished = append(', 'b.finished = append('],
    'overwrites-an-admission': ['admitted, succeeded := b.admitted', 'b.admitted, b.succeeded = admitted'],
    'reads-the-state-again': ['return b.generation, true', 'b.mu.Lock()'],
    'checks-lateness-apart': ['generation != b.generation', 'b.mu.Lock()'],
    'retries-claim-apart': ['if p.busy[key]', 'p.busy[key] = true'],
    'reads-before-the-claim': ['p.store.Get("payment "', 'p.mu.Lock()'],
    'reconciles-a-stale-record': ['p.store.Get("payment "', 'p.mu.Lock()'],
    'claims-outside-the-lock': ['if p.busy[key]', 'p.busy[key] = true'],
    'saves-without-lock': ['p.store.Get("open"', 'p.store.Set("open"'],
  });
});
