import java.util.concurrent.*;

/** {@code FutureTask} in virtual time. */
public class DsimFutureTask<T> extends FutureTask<T> {
  /** The thread that is running it, or null. */
  private DsimThread runner;

  public DsimFutureTask(Callable<T> work) {
    super(work);
  }

  public DsimFutureTask(Runnable work, T result) {
    super(work, result);
  }

  @Override
  public void run() {
    if (runner != null) return;
    runner = DsimThread.currentThread();
    super.run();
    runner = null;
  }

  @Override
  protected boolean runAndReset() {
    if (runner != null) return false;
    runner = DsimThread.currentThread();
    boolean isReset = super.runAndReset();
    runner = null;
    return isReset;
  }

  @Override
  protected void setException(Throwable error) {
    if (!isCancelled()) DsimSwallowed.unfetched(error, describeTask());
    super.setException(error);
  }

  /** Says where an error was thrown that nothing has fetched. */
  String describeTask() {
    return "in a task whose result nothing fetched";
  }

  /** The JDK would interrupt the real thread, which other work shares. */
  @Override
  public boolean cancel(boolean mayInterrupt) {
    boolean isCanceled = super.cancel(false);
    if (isCanceled && mayInterrupt && runner != null) runner.interrupt();
    return isCanceled;
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    if (!isDone()) DsimThread.block(this::isDone);
    return fetch();
  }

  @Override
  public T get(long time, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
    if (!isDone() && !DsimThread.block(this::isDone, time, unit)) throw new TimeoutException();
    return fetch();
  }

  private T fetch() throws InterruptedException, ExecutionException {
    try {
      return super.get();
    } catch (ExecutionException error) {
      DsimSwallowed.caught(error);
      throw error;
    }
  }
}
