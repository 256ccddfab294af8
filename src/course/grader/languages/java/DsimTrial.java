import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Takes a life's place while static initializers run on trial. It stops one that reads the clock or a random number,
 * prints, waits or starts work, because each life has to do that for itself.
 */
final class DsimTrial implements Dsim.Driver {
  private boolean needsLife;

  /** Whether a check holds, and has run without an error and without needing a life. */
  static boolean passes(Callable<Boolean> check) {
    Dsim.Driver life = Dsim.driver;
    DsimTrial trial = new DsimTrial();
    Dsim.driver = trial;
    try {
      return check.call() && !trial.needsLife;
    } catch (Throwable error) {
      // A life that uses the class gets the same error, and reports it.
      return false;
    } finally {
      Dsim.driver = life;
    }
  }

  /** Fails the trial, even if the solution catches the error that this returns. */
  Error fail() {
    needsLife = true;
    return new Error("The trial has no life.");
  }

  @Override
  public void sleep(long milliseconds) {
    throw fail();
  }

  @Override
  public boolean await(BooleanSupplier condition, long milliseconds) {
    throw fail();
  }

  @Override
  public <T> Dsim.Pending<T> async(Callable<T> work) {
    throw fail();
  }

  @Override
  public long now() {
    throw fail();
  }

  @Override
  public RandomGenerator random() {
    throw fail();
  }

  @Override
  public String toJson(Object value) {
    throw fail();
  }

  @Override
  public <T> T fromJson(String json, Class<T> type) {
    throw fail();
  }
}
