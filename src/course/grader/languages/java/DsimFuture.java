import java.util.concurrent.*;
import java.util.function.Supplier;

/** {@code CompletableFuture} in virtual time. */
public class DsimFuture<T> extends CompletableFuture<T> {
  private static final Executor ASYNC = Dsim::async;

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
    return new DsimFuture<>();
  }

  @Override
  public Executor defaultExecutor() {
    return ASYNC;
  }

  @Override
  public T join() {
    Dsim.await(this::isDone);
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    DsimThread.block(this::isDone);
    return super.get();
  }

  @Override
  public T get(long time, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
    if (!DsimThread.block(this::isDone, time, unit)) throw new TimeoutException();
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
