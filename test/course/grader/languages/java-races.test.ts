/** `t.interleavings` in Java: right code passes however it synchronizes, and a race gets its two lines. */
import assert from 'node:assert/strict';
import { formatAccount } from '#course/grader/account/text.ts';
import { java } from '#course/grader/languages/language.ts';
import type { CaseResult, GradeRequest } from '#course/grader/verdict.ts';
import { file, request, sourceGrader, timeless } from '../support.ts';
import { needs } from './needs.ts';
import { listMarkedLines, listRacingLines, TAKING, testBonusSteps } from './races.ts';

const TAKE = 'if (taken >= 2) return false; taken++; return true;';

const RIGHT: Readonly<Record<string, string>> = {
  'a monitor': `int taken; synchronized boolean take() { ${TAKE} }`,
  'a fair lock': `int taken; final Lock lock = new ReentrantLock(true);
    boolean take() { lock.lock(); try { ${TAKE} } finally { lock.unlock(); } }`,
  'a read-write lock, with a second check': `int taken; final ReadWriteLock lock = new ReentrantReadWriteLock();
    boolean take() {
      lock.readLock().lock(); try { if (taken >= 2) return false; } finally { lock.readLock().unlock(); }
      lock.writeLock().lock(); try { ${TAKE} } finally { lock.writeLock().unlock(); } }`,
  'an optimistic read of a plain list': `final List<String> taken = new ArrayList<>(); final StampedLock lock = new StampedLock();
    boolean take() {
      long stamp = lock.tryOptimisticRead();
      if (taken.contains("second") && lock.validate(stamp)) return false;
      stamp = lock.writeLock();
      try { return taken.size() < 2 && taken.add(taken.isEmpty() ? "first" : "second"); } finally { lock.unlockWrite(stamp); } }`,
  'a semaphore': `final Semaphore places = new Semaphore(2); boolean take() { return places.tryAcquire(); }`,
  'compare-and-set': `final AtomicInteger taken = new AtomicInteger();
    boolean take() { for (int seen; (seen = taken.get()) < 2; ) if (taken.compareAndSet(seen, seen + 1)) return true; return false; }`,
  'an update with a function': `final AtomicInteger taken = new AtomicInteger(); int limit = 2;
    boolean take() { return taken.getAndUpdate(seen -> Math.min(limit, seen + 1)) < limit; }`,
  'a spin lock': `int taken; final AtomicBoolean held = new AtomicBoolean();
    boolean take() { while (!held.compareAndSet(false, true)) {} try { ${TAKE} } finally { held.set(false); } }`,
  'a spin lock that yields': `int taken; final AtomicBoolean held = new AtomicBoolean();
    boolean take() { while (held.getAndSet(true)) Thread.onSpinWait(); try { ${TAKE} } finally { held.set(false); } }`,
  'compute() of a concurrent map': `int taken; final Map<String, Boolean> map = new ConcurrentHashMap<>();
    boolean take() { return map.compute("key", (key, old) -> { ${TAKE} }); }`,
  'a monitor inside of compute()': `int taken, reads; final Map<String, Boolean> map = new ConcurrentHashMap<>();
    boolean take() {
      synchronized (this) { reads++; }
      boolean result = map.compute("key", (key, old) -> { synchronized (this) { ${TAKE} } });
      synchronized (this) { reads++; }
      return result; }`,
  'a view of a synchronized map': `final Map<Integer, Integer> map = Collections.synchronizedMap(new HashMap<>(Map.of(1, 0, 2, 0, 3, 0)));
    final Set<Integer> keys = map.keySet(); final AtomicInteger next = new AtomicInteger();
    boolean take() {
      int own = next.incrementAndGet(), sum = 0;
      keys.remove(own);
      synchronized (map) { for (int key : keys) sum += key; }
      return own <= 2; }`,
  'a removeIf() that removes nothing': `int taken; final List<String> names = new ArrayList<>(List.of("ann"));
    boolean take() { names.removeIf(String::isEmpty); synchronized (this) { ${TAKE} } }`,
  'a collection with synchronized methods of its own': `
    static class Places extends ArrayList<String> {
      @Override public synchronized boolean add(String name) { return size() < 2 && super.add(name); } }
    final List<String> places = new Places(); boolean take() { return places.add("ann"); }`,
  'a static initializer': `static class Holder { static int limit; static { limit++; limit++; } static final Semaphore PLACES = new Semaphore(limit); }
    boolean take() { return Holder.PLACES.tryAcquire(); }`,
  'a single thread': `int taken; final ExecutorService thread = Executors.newSingleThreadExecutor();
    boolean take() throws Exception { return thread.submit(() -> { ${TAKE} }).get(); }`,
  'wait() and notifyAll()': `int taken; boolean isBusy;
    boolean take() throws Exception {
      synchronized (this) { while (isBusy) wait(); isBusy = true; }
      try { ${TAKE} } finally { synchronized (this) { isBusy = false; notifyAll(); } } }`,
  'a long loop': `int taken; final long[] slots = new long[5000];
    synchronized boolean take() { for (int slot = 0; slot < slots.length; slot++) slots[slot]++; ${TAKE} }`,
  'instructions that move when hooks come between them': `int taken; long wide = 1L << 40; double[] halves = {0.5}; static char[] letters = {'a'};
    enum Side { LEFT, RIGHT } record Pair(long one, String other) {}
    class Inner { int seen = taken; Inner() { seen += wide > 0 ? 0 : 1; } }
    synchronized boolean take() {
      Pair pair = new Pair(taken > 0 ? wide++ : wide--, switch (taken) { case 0 -> "none"; case 1 -> "one"; case 2 -> "two"; default -> "?"; });
      switch (pair.other()) { case "none": halves[0] *= 2; case "one": letters[0]++; break; default: return false; }
      try { if (new TreeMap<>(Map.of(1L, 2.0)).merge(1L, halves[0], Double::sum) > 0) throw new IllegalStateException(); }
      catch (IllegalStateException expected) { switch (Side.values()[new Inner().seen]) { case LEFT -> taken = 1; case RIGHT -> taken = 2; } }
      finally { wide ^= 1; }
      return true; }`,
};

const TWO_SECTIONS = (lock: string): string => `int taken; final Lock lock = ${lock};
    boolean take() {
      lock.lock();
      try { if (taken >= 2) return false; } // first
      finally { lock.unlock(); }
      lock.lock();
      try { taken++; } // second
      finally { lock.unlock(); }
      return true; }`;

const WRONG: Readonly<Record<string, string>> = {
  'a volatile counter': `volatile int taken;
    boolean take() { return taken++ < 2; } // both`,
  'an element of an array': `final int[] taken = {0};
    boolean take() { return taken[0]++ < 2; } // both`,
  'a static field': `static int taken;
    boolean take() { return taken++ < 2; } // both`,
  'a check and an update of an atomic': `final AtomicInteger taken = new AtomicInteger(), calls = new AtomicInteger();
    boolean take() {
      calls.incrementAndGet();
      if (taken.get() >= 2) return false; // first
      taken.incrementAndGet(); // second
      calls.decrementAndGet();
      return true; }`,
  'two critical sections': TWO_SECTIONS('new ReentrantLock()'),
  'a write under a read lock': `int taken; final Lock lock = new ReentrantReadWriteLock().readLock();
    boolean take() { lock.lock(); try { return taken++ < 2; } finally { lock.unlock(); } } // both`,
  'a token bucket in a concurrent map': `final Map<String, Integer> buckets = new ConcurrentHashMap<>(); long time;
    boolean take() {
      time = Math.max(time, Dsim.now());
      buckets.values().removeIf(tokens -> tokens == 2);
      int tokens = buckets.getOrDefault("ann", 2); // first
      if (tokens < 1) return false;
      buckets.remove("ann");
      buckets.put("ann", tokens - 1); // second
      return true; }`,
  'a stage of a future': `int taken;
    boolean take() { return CompletableFuture.supplyAsync(() -> taken++ < 2).join(); } // both`,
  'a plain deque beside an atomic': `final AtomicInteger taken = new AtomicInteger(); final Deque<Long> times = new ArrayDeque<>();
    boolean take() {
      times.addLast(Dsim.now()); // both
      return taken.getAndIncrement() < 2; }`,
  'get() of a map in access order': `final AtomicInteger taken = new AtomicInteger(); final Map<Integer, Integer> map = new LinkedHashMap<>(4, 1, true);
    { map.put(0, 0); map.put(1, 1); }
    boolean take() {
      int own = taken.getAndIncrement();
      map.get(own % 2); // both
      return own < 2; }`,
};

function write(members: string): string {
  const imports = ['', 'concurrent.', 'concurrent.atomic.', 'concurrent.locks.'].map(
    (name) => `import java.util.${name}*;`,
  );
  return `${imports.join(' ')}\nclass Gate { ${members}\n}`;
}

describe('races in Java', () => {
  const grader = sourceGrader({ warm: true });
  after(() => grader.dispose());
  before(needs(java));

  async function grade(members: string, more: Partial<GradeRequest> = {}, cases = TAKING): Promise<CaseResult> {
    const sources = [file(java.entry, write(members))];
    return (await grader.grade(request('', cases, { language: java, sources, ...more }))).cases[0]!;
  }

  for (const [name, members] of Object.entries(RIGHT))
    it(`passes ${name}`, async () => assert.match((await grade(members)).message, /^No race found in \d+ runs/));

  for (const [name, members] of Object.entries(WRONG))
    it(`fails ${name}, and marks its two lines`, async () => {
      const result = await grade(members);
      assert.deepEqual([result.state, listMarkedLines(result)], ['failed', listRacingLines(write(members))]);
    });

  it('tells the run by its threads, and repeats it from its seed', async () => {
    const members = WRONG['a check and an update of an atomic']!;
    const result = await grade(members);
    assert.equal(
      formatAccount(result.account!),
      [
        '   Thread 1 begins take().',
        '1. Thread 1 calls AtomicInteger.get(). [before the switch] (Solution.java:5)',
        '   Thread 1 is paused.',
        '   Thread 2 begins take().',
        '   Thread 2 returns true.',
        '   Thread 3 begins take().',
        '2. Thread 3 calls AtomicInteger.incrementAndGet(). [in between] (Solution.java:6)',
        '   Thread 3 returns true.',
        '   Thread 1 resumes.',
        '3. Thread 1 calls AtomicInteger.incrementAndGet(). [after the switch] (Solution.java:6)',
        '   Thread 1 returns true.',
      ].join('\n'),
    );
    assert.deepEqual(timeless((await grade(members, { seed: result.seed })).account), timeless(result.account));
  });

  it('marks the sections of a fair lock with two calls, but not with three, which race wherever one is paused', async () => {
    const members = TWO_SECTIONS('new ReentrantLock(true)');
    const two = await grade(
      members.replace('int taken;', 'int taken = 1;'),
      {},
      TAKING.replace('1, 2, 3', '1, 2').replace('=== 2', '=== 1'),
    );
    const three = await grade(members);
    assert.deepEqual(
      [listMarkedLines(two), three.state, listMarkedLines(three)],
      [listRacingLines(write(members)), 'failed', []],
    );
  });

  it('marks no line if the code is wrong without any switch', async () => {
    const result = await grade('int taken; boolean take() { return taken++ < 3; }');
    assert.deepEqual([result.message, result.seed, listMarkedLines(result)], ['3 of 2 places are taken.', 1, []]);
  });

  it('names the line at which a deadlocked call waits, and marks none', async () => {
    const result =
      await grade(`int taken; final Object[] locks = {new Object(), new Object()}; final AtomicInteger calls = new AtomicInteger();
      boolean take() { int first = calls.getAndIncrement() % 2;
        synchronized (locks[first]) {
          synchronized (locks[1 - first]) { ${TAKE} } } }`);
    assert.deepEqual([result.cause, result.location?.line, listMarkedLines(result)], ['hang', 5, []]);
  });

  it('pauses no thread in a later test of the same program', async () => {
    const cases = `later: (t) => { t.interleavings((t, concurrently) => concurrently(() => [t.learner.create('Gate').start('take')]));
      const gate = t.learner.create('Gate');
      t.expect.equal([1, 2, 3].map(() => gate.start('take').state), ['returned', 'returned', 'returned'], 'take'); }`;
    assert.equal((await grade(WRONG['a volatile counter']!, {}, cases)).state, 'passed');
  });

  testBonusSteps(java, grader, {
    'no-locks': ['++halfOpen.admitted', '++halfOpen.admitted'],
    'two-critical-sections': ['halfOpen.admitted >=', 'halfOpen.admitted++'],
    'records-without-lock': ['closed.finished.add(', 'closed.finished.add('],
    'overwrites-an-admission': ['admitted = begunIn', 'halfOpen.admitted = admitted'],
    'reads-the-state-again': ['}', 'synchronized (this)'],
    'checks-lateness-apart': ['begunIn != state', 'state = new Open('],
    'retries-claim-apart': ['busy.contains(key)', 'if (known != null) busy.add(key)'],
    'reads-before-the-claim': ['store.get("payment "', 'synchronized (this)'],
    'reconciles-a-stale-record': ['store.get("payment "', 'synchronized (this)'],
    'claims-outside-the-lock': ['busy.contains(key)', 'busy.add(key)'],
    'saves-without-lock': ['store.getList("open"', 'store.set("open"'],
    'misses-outside-the-lock': ['}', 'synchronized (this)'],
    'stores-outside-the-lock': ['loads.get(key)', 'synchronized void put('],
    'reads-without-lock': ['entries.get(key)', 'entries.get(key)'],
    'only-a-concurrent-map': ['log.size() >= limit', 'log.addLast(now)'],
    'sweeps-past-the-lock': ['logs.computeIfAbsent', 'synchronized (log)'],
  });
});
