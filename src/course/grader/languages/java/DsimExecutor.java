import java.util.*;
import java.util.concurrent.*;

/** The thread pools of {@code Executors}, in virtual time. They have no use for a thread factory. */
public final class DsimExecutor extends AbstractExecutorService implements ScheduledExecutorService {
  private final Deque<Runnable> queue = new ArrayDeque<>();
  private final List<DsimThread> running = new ArrayList<>();
  private final int size;
  private boolean isShutdown;

  private DsimExecutor(int size) {
    this.size = size;
  }

  public static ScheduledExecutorService newScheduledThreadPool(int size, DsimThread.Factory... factory) {
    return new DsimExecutor(Math.max(1, size));
  }

  public static ScheduledExecutorService newSingleThreadScheduledExecutor(DsimThread.Factory... factory) {
    return new DsimExecutor(1);
  }

  public static ExecutorService newFixedThreadPool(int size, DsimThread.Factory... factory) {
    return new DsimExecutor(size);
  }

  public static ExecutorService newSingleThreadExecutor(DsimThread.Factory... factory) {
    return new DsimExecutor(1);
  }

  public static ExecutorService newCachedThreadPool(DsimThread.Factory... factory) {
    return new DsimExecutor(Integer.MAX_VALUE);
  }

  public static ExecutorService newVirtualThreadPerTaskExecutor() {
    return newCachedThreadPool();
  }

  @Override
  public void execute(Runnable work) {
    if (isShutdown) throw new RejectedExecutionException("The executor is shut down.");
    enqueue(work);
  }

  private void enqueue(Runnable work) {
    queue.add(work);
    startNext();
  }

  private void startNext() {
    if (queue.isEmpty() || running.size() >= size) return;
    Runnable work = queue.poll();
    running.add(
        DsimThread.startVirtualThread(
            () -> {
              try {
                work.run();
              } finally {
                running.remove(DsimThread.currentThread());
                startNext();
              }
            }));
  }

  @Override
  protected <T> RunnableFuture<T> newTaskFor(Callable<T> work) {
    return new Task<>(work);
  }

  @Override
  protected <T> RunnableFuture<T> newTaskFor(Runnable work, T value) {
    return new Task<>(Executors.callable(work, value));
  }

  @Override
  public <T> ScheduledFuture<T> schedule(Callable<T> work, long delay, TimeUnit unit) {
    return new Task<>(work).runAt(Dsim.now() + DsimThread.millisOf(delay, unit));
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable work, long delay, TimeUnit unit) {
    return schedule(Executors.callable(work), delay, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable work, long delay, long period, TimeUnit unit) {
    Task<?> task = (Task<?>) schedule(work, delay, unit);
    task.repeat = () -> task.runAt(task.due + DsimThread.millisOf(period, unit));
    return task;
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable work, long delay, long pause, TimeUnit unit) {
    Task<?> task = (Task<?>) schedule(work, delay, unit);
    task.repeat = () -> task.runAt(Dsim.now() + DsimThread.millisOf(pause, unit));
    return task;
  }

  @Override
  public void shutdown() {
    isShutdown = true;
  }

  @Override
  public List<Runnable> shutdownNow() {
    shutdown();
    List<Runnable> dropped = List.copyOf(queue);
    queue.clear();
    running.forEach(DsimThread::interrupt);
    return dropped;
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminated() {
    return isShutdown && running.isEmpty();
  }

  @Override
  public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
    return DsimThread.block(this::isTerminated, time, unit);
  }

  private final class Task<T> extends DsimFuture<T> implements RunnableFuture<T>, ScheduledFuture<T> {
    private final Callable<T> work;
    /** Schedules the next run; null if there is only one. */
    private Runnable repeat;

    private DsimThread runner;
    private long due;

    Task(Callable<T> work) {
      this.work = work;
    }

    Task<T> runAt(long time) {
      due = time;
      Dsim.async(
          () -> {
            if (!Dsim.await(this::isDone, time - Dsim.now())) enqueue(this);
          });
      return this;
    }

    @Override
    public void run() {
      if (repeat != null && isShutdown) cancel(false);
      if (isDone()) return;
      runner = DsimThread.currentThread();
      try {
        T value = work.call();
        if (repeat == null) complete(value);
        else repeat.run();
      } catch (Exception error) {
        if (repeat != null) DsimLife.running().warn("a scheduled task threw " + error + ", so it never ran again");
        completeExceptionally(error);
      }
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
      if (mayInterrupt && runner != null) runner.interrupt();
      return super.cancel(mayInterrupt);
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(due - Dsim.now(), TimeUnit.MILLISECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.MILLISECONDS), other.getDelay(TimeUnit.MILLISECONDS));
    }
  }
}
