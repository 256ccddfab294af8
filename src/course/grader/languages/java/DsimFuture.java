import java.util.concurrent.*;
import java.util.function.Supplier;

/** {@code CompletableFuture} in virtual time. */
public class DsimFuture<T> extends CompletableFuture<T> {
  private static final Executor ASYNC = Dsim::async;

  /** The future whose stage this is, until this one is reported. */
  private DsimFuture<?> source;

  public DsimFuture() {
    DsimSwallowed.watch(this);
  }

  public static <U> CompletableFuture<U> supplyAsync(Supplier<U> work) {
    return supplyAsync(work, ASYNC);
  }

  public static <U> CompletableFuture<U> supplyAsync(Supplier<U> work, Executor executor) {
    return new DsimFuture<U>().completeAsync(work, executor);
  }

  public static CompletableFuture<Void> runAsync(Runnable work) {
    return runAsync(work, ASYNC);
  }

  public static CompletableFuture<Void> runAsync(Runnable work, Executor executor) {
    return completedFuture(null).thenRunAsync(work, executor);
  }

  public static <U> CompletableFuture<U> completedFuture(U value) {
    return follow(CompletableFuture.completedFuture(value));
  }

  public static <U> CompletableFuture<U> failedFuture(Throwable error) {
    return follow(CompletableFuture.failedFuture(error));
  }

  public static CompletableFuture<Void> allOf(CompletableFuture<?>... futures) {
    return follow(CompletableFuture.allOf(futures));
  }

  public static CompletableFuture<Object> anyOf(CompletableFuture<?>... futures) {
    return follow(CompletableFuture.anyOf(futures));
  }

  public static Executor delayedExecutor(long time, TimeUnit unit) {
    return delayedExecutor(time, unit, Runnable::run);
  }

  public static Executor delayedExecutor(long time, TimeUnit unit, Executor executor) {
    return work ->
        Dsim.async(
            () -> {
              Dsim.sleep(DsimThread.millisOf(time, unit));
              executor.execute(work);
            });
  }

  private static <U> CompletableFuture<U> follow(CompletableFuture<U> source) {
    DsimFuture<U> twin = new DsimFuture<>();
    source.handle((value, error) -> error == null ? twin.complete(value) : twin.completeExceptionally(error));
    return twin;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    DsimFuture<U> stage = new DsimFuture<>();
    stage.source = this;
    return stage;
  }

  /** Reports this future's error, and its source's if this stage has handled that. Returns whether it is done. */
  final boolean report() {
    if (!isDone()) return false;
    Throwable error = readError();
    Throwable earlier = source == null ? null : source.readError();
    source = null;
    if (earlier != null && earlier != error) DsimSwallowed.caught(earlier);
    if (error != null) DsimSwallowed.unfetched(error, "in a CompletableFuture whose result nothing fetched");
    return true;
  }

  /** Returns null unless this future has failed. */
  private Throwable readError() {
    try {
      if (isCompletedExceptionally()) super.join();
      return null;
    } catch (CompletionException | CancellationException error) {
      return DsimSwallowed.causeOf(error);
    }
  }

  private void noteFetch() {
    Throwable error = readError();
    if (error != null) DsimSwallowed.caught(error);
  }

  @Override
  public T getNow(T valueIfAbsent) {
    noteFetch();
    return super.getNow(valueIfAbsent);
  }

  @Override
  public Executor defaultExecutor() {
    return ASYNC;
  }

  @Override
  public T join() {
    Dsim.await(this::isDone);
    noteFetch();
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    DsimThread.block(this::isDone);
    noteFetch();
    return super.get();
  }

  @Override
  public T get(long time, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
    if (!DsimThread.block(this::isDone, time, unit)) throw new TimeoutException();
    noteFetch();
    return super.get();
  }

  @Override
  public CompletableFuture<T> orTimeout(long time, TimeUnit unit) {
    return unlessDoneIn(time, unit, () -> completeExceptionally(new TimeoutException()));
  }

  @Override
  public CompletableFuture<T> completeOnTimeout(T value, long time, TimeUnit unit) {
    return unlessDoneIn(time, unit, () -> complete(value));
  }

  private CompletableFuture<T> unlessDoneIn(long time, TimeUnit unit, Runnable end) {
    Dsim.async(
        () -> {
          if (!Dsim.await(this::isDone, DsimThread.millisOf(time, unit))) end.run();
        });
    return this;
  }
}
