import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the points at which a life's threads could be preempted, and pauses one at the point that the tests have named.
 * A pause is a sleep, usually of no time, so everything else that is due at this instant goes first.
 */
final class DsimPoints {
  /** A thread's later visits of one instruction are no points, or a loop would use up all runs. */
  private static final int MAX_VISITS = 8;
  /** After this many visits, a thread may be spinning until the paused one goes on. */
  private static final int SPINS_IN_PAUSE = 1_000;
  /** After this many, it may be spinning until time passes. */
  private static final int SPINS = 100_000;

  private static final class Runner {
    /** From 1 for the tests' calls, and from -1 down for the solution's own threads. */
    final int number;

    final Map<Integer, Integer> visits = new HashMap<>();
    /** Whether it's in an optimistic read of a {@code StampedLock}, which it will repeat if a writer has interfered. */
    boolean isOptimistic;

    Runner(int number) {
      this.number = number;
    }
  }

  final DsimRealLocks locks;

  private final DsimLife life;
  private final Map<DsimThread, Runner> runners = new IdentityHashMap<>();
  /** The collection behind each iterator and view. */
  private final Map<Object, Object> collections = new IdentityHashMap<>();

  private final Map<Object, Integer> objectNumbers = new IdentityHashMap<>();
  /** The point to pause at, from 1. It's 0 for none, and negative while points aren't counted. */
  private int pauseAt = -1;

  private int pauseFor;
  private int calls;
  private int ownThreads;
  private int points;
  private int steps;
  private boolean isPaused;
  private DsimSharedCollection watched;
  /** Looking at the solution's subclass of a collection may run its code. */
  private boolean isLooking;

  DsimPoints(DsimLife life) {
    this.life = life;
    locks = new DsimRealLocks(life);
  }

  void beginEvent(Map<String, Object> event) {
    List<?> pause = (List<?>) event.getOrDefault("pause", List.of(-1, 0));
    pauseAt = DsimDriver.number(pause.get(0));
    pauseFor = DsimDriver.number(pause.get(1));
  }

  /** Called on the thread of a call of the tests. */
  void beginCall() {
    if (pauseAt >= 0) runners.put(DsimTasks.thread(), new Runner(++calls));
  }

  void endEvent() {
    checkWatched(true);
  }

  void addView(Object view, Object collection, DsimHooks.Site site) {
    if (view != null && DsimStep.isStep(site, collection)) collections.put(view, collectionOf(collection));
  }

  /** Called before each instruction with a hook. */
  void reach(DsimHooks.Site site, Object object, int index) {
    if (isLooking || life.isExemptFromLocks() || !DsimStep.isStep(site, object)) return;
    boolean isCall = site.kind() == DsimHooks.Kind.CALL || site.kind() == DsimHooks.Kind.SUPER_CALL;
    String method = isCall ? site.member().name() : null;
    Object target = isCall ? collectionOf(object) : object;
    Runner runner = pauseAt < 0 ? null : runners.computeIfAbsent(DsimTasks.thread(), key -> new Runner(-++ownThreads));
    int visits = runner == null ? 0 : runner.visits.merge(site.number(), 1, Integer::sum);
    boolean isCounted = runner != null && visits <= MAX_VISITS;
    boolean isPoint = isCounted && DsimRealLocks.canPause();
    // Reading the size is the one call that can't go wrong inside.
    boolean isExposed = isCounted && isCall && !runner.isOptimistic && !method.equals("size") && !method.equals("isEmpty");
    checkWatched(isPoint);
    int point = isPoint ? ++points : 0;
    if (isPoint && point == pauseAt) pause(runner, isExposed ? target : null);
    else if (visits > 0 && isPaused && visits % SPINS_IN_PAUSE == 0) life.await(() -> !isPaused, DsimLife.FOREVER);
    else if (visits > 0 && visits % SPINS == 0) life.sleep(1);
    if (!isCall && !isCounted) return;
    DsimStep step = DsimStep.of(site, target, index);
    if (isCall) locks.enter(target, step.kind().equals("read"));
    if (!isCounted) return;
    if (isExposed && isPaused && watched != null && watched.is(target)) watched.visit = steps;
    if (target instanceof DsimBlocking.Stamps) runner.isOptimistic = "tryOptimisticRead".equals(method);
    report(runner, step, point);
  }

  private Object collectionOf(Object object) {
    return collections.getOrDefault(object, object);
  }

  private void pause(Runner runner, Object called) {
    isLooking = true;
    watched = DsimSharedCollection.watch(called);
    isLooking = false;
    life.did("paused", runner.number);
    isPaused = true;
    life.sleep(pauseFor);
    isPaused = false;
    life.did("resumed");
  }

  /** @param isBetweenSteps whether the last step has ended. After the pause, that is the one that was watched */
  private void checkWatched(boolean isBetweenSteps) {
    if (watched == null) return;
    isLooking = true;
    boolean hasRace = watched.hasRace();
    isLooking = false;
    if (hasRace) life.did("race", watched.describeRace(), watched.visit);
    if (hasRace || isBetweenSteps && !isPaused) watched = null;
  }

  private void report(Runner runner, DsimStep step, int point) {
    steps++;
    if (!DsimDriver.isTracing) return;
    String cell = objectNumbers.computeIfAbsent(step.target(), key -> objectNumbers.size()) + step.part();
    life.did("step", runner.number, step.kind(), List.of(cell), step.label(), point, DsimModules.callers());
  }
}
