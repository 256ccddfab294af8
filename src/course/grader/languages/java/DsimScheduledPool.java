import java.util.*;
import java.util.concurrent.*;
import java.util.function.LongUnaryOperator;

/** {@code ScheduledThreadPoolExecutor} in virtual time. Its queue has all tasks, and hands out those that are due. */
public class DsimScheduledPool extends DsimPool implements ScheduledExecutorService {
  private long scheduled;
  private boolean removesOnCancel;
  private boolean keepsDelayed = true;
  private boolean keepsPeriodic;

  public DsimScheduledPool(int size) {
    this(size, DsimThread::new, new AbortPolicy());
  }

  public DsimScheduledPool(int size, DsimThread.Factory factory) {
    this(size, factory, new AbortPolicy());
  }

  public DsimScheduledPool(int size, Handler handler) {
    this(size, DsimThread::new, handler);
  }

  @SuppressWarnings({"unchecked", "rawtypes"})
  public DsimScheduledPool(int size, DsimThread.Factory factory, Handler handler) {
    super(size, Integer.MAX_VALUE, 10, TimeUnit.MILLISECONDS, (BlockingQueue) new DsimBlocking.Delays<>(), factory, handler);
  }

  @Override
  public void execute(Runnable work) {
    schedule(work, 0, TimeUnit.MILLISECONDS);
  }

  @Override
  public <T> ScheduledFuture<T> schedule(Callable<T> work, long delay, TimeUnit unit) {
    return accept(new Task<>(work, null), delay, unit);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable work, long delay, TimeUnit unit) {
    return schedule(Executors.callable(work), delay, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable work, long delay, long period, TimeUnit unit) {
    if (period <= 0) throw new IllegalArgumentException("The period must be positive.");
    return accept(new Task<>(Executors.callable(work), due -> due + DsimThread.millisOf(period, unit)), delay, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable work, long delay, long pause, TimeUnit unit) {
    if (pause <= 0) throw new IllegalArgumentException("The delay must be positive.");
    return accept(new Task<>(Executors.callable(work), due -> Dsim.now() + DsimThread.millisOf(pause, unit)), delay, unit);
  }

  private <T> Task<T> accept(Task<T> task, long delay, TimeUnit unit) {
    if (isShutdown()) getRejectedExecutionHandler().rejectedExecution(task, this);
    else task.enqueue(Dsim.now() + Math.max(0, DsimThread.millisOf(delay, unit)));
    return task;
  }

  @Override
  public void shutdown() {
    super.shutdown();
    for (Runnable each : List.copyOf(getQueue())) {
      Task<?> task = (Task<?>) each;
      boolean isKept = task.isPeriodic() ? keepsPeriodic : keepsDelayed || task.due <= Dsim.now();
      if (!isKept) task.cancel(false);
    }
    purge();
  }

  public void setRemoveOnCancelPolicy(boolean removes) {
    removesOnCancel = removes;
  }

  public void setExecuteExistingDelayedTasksAfterShutdownPolicy(boolean keeps) {
    keepsDelayed = keeps;
  }

  public void setContinueExistingPeriodicTasksAfterShutdownPolicy(boolean keeps) {
    keepsPeriodic = keeps;
  }

  private final class Task<T> extends DsimFutureTask<T> implements RunnableScheduledFuture<T> {
    /** Gives the time of the next run from that of the last; null if there is only one. */
    private final LongUnaryOperator next;
    /** Tasks that are due together run in the order in which they were scheduled. */
    private final long number = scheduled++;

    private long due;
    private Runnable cancelTimer = () -> {};

    Task(Callable<T> work, LongUnaryOperator next) {
      super(work);
      this.next = next;
    }

    void enqueue(long time) {
      due = time;
      getQueue().add(this);
      if (due <= Dsim.now()) dispatch();
      else cancelTimer = DsimLife.running().startAfter(due - Dsim.now(), () -> dispatch());
    }

    @Override
    public void run() {
      if (next == null) super.run();
      else if (!runAndReset()) return;
      else if (isShutdown() && !keepsPeriodic) cancel(false);
      else enqueue(next.applyAsLong(due));
    }

    @Override
    protected void setException(Throwable error) {
      // An error that the tests have injected is no mistake, but it ends the repetition all the same.
      if (next != null && !DsimSwallowed.isOwn(error))
        DsimLife.running().warn("a scheduled task threw " + error + ", so it never ran again");
      super.setException(error);
    }

    @Override
    String describeTask() {
      return next == null ? super.describeTask() : "in a scheduled task, which then never ran again";
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
      if (!super.cancel(mayInterrupt)) return false;
      cancelTimer.run();
      if (removesOnCancel || isShutdown()) remove(this);
      return true;
    }

    @Override
    public boolean isPeriodic() {
      return next != null;
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(due - Dsim.now(), TimeUnit.MILLISECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      int order = Long.compare(getDelay(TimeUnit.MILLISECONDS), other.getDelay(TimeUnit.MILLISECONDS));
      return order == 0 && other instanceof Task<?> task ? Long.compare(number, task.number) : order;
    }
  }
}
