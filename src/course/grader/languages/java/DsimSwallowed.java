import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Reports the errors that end a life's futures. They fail no test, but the tests name them if one fails anyway. */
final class DsimSwallowed {
  private static final int MAX_ERRORS = 100;
  private static final int MAX_FUTURES = 200;

  private final DsimLife life;
  /** For each error that was reported, whether the solution has fetched it. */
  private final Map<Throwable, Boolean> isCaught = new IdentityHashMap<>(2);
  /** The latest futures that weren't done. The JDK completes a stage without calling any method that a twin could see. */
  private final Deque<DsimFuture<?>> open = new ArrayDeque<>(2);

  DsimSwallowed(DsimLife life) {
    this.life = life;
  }

  static void watch(DsimFuture<?> future) {
    if (!(Dsim.driver instanceof DsimLife life)) return;
    Deque<DsimFuture<?>> open = life.swallowed.open;
    if (open.size() == MAX_FUTURES) open.poll().report();
    open.add(future);
  }

  /** Called at the end of an event. */
  void reportFutures() {
    if (!open.isEmpty()) open.removeIf(DsimFuture::report);
  }

  /** @param where the circumstances, as in "in a periodic task" */
  static void unfetched(Throwable error, String where) {
    if (Dsim.driver instanceof DsimLife life) life.swallowed.report(causeOf(error), where);
  }

  static void caught(Throwable error) {
    if (Dsim.driver instanceof DsimLife life) life.swallowed.report(causeOf(error), null);
  }

  /** The error without the wrappers that futures put around it. */
  static Throwable causeOf(Throwable error) {
    boolean isWrapper = error instanceof CompletionException || error instanceof ExecutionException;
    return isWrapper && error.getCause() != null ? causeOf(error.getCause()) : error;
  }

  /** @param where null if the solution has fetched the error */
  private void report(Throwable error, String where) {
    if (life.isOver || !isOwn(error)) return;
    Boolean wasCaught = isCaught.get(error);
    if (wasCaught == null ? isCaught.size() == MAX_ERRORS : wasCaught || where != null) return;
    isCaught.put(error, where == null);
    if (where == null) life.did("caught", DsimModules.describe(error));
    else life.did("unfetched", DsimModules.describe(error), where);
  }

  /** The tests inject a RemoteError, and the next two end work on purpose. Describing the last would end the program. */
  static boolean isOwn(Throwable error) {
    return !(error instanceof Dsim.RemoteError
        || error.getCause() instanceof Dsim.RemoteError
        || error instanceof InterruptedException
        || error instanceof CancellationException
        || error instanceof OutOfMemoryError);
  }
}
