import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Turns what the solution writes to its standard output and standard error into the effects of the running event. */
final class DsimOutput extends OutputStream {
  /** The real standard error, in which the grader looks for the reason of a crash. */
  static final PrintStream ERRORS = System.err;

  /** How many bytes of an unfinished event's output the grader shows. */
  private static final int MAX_UNSENT = 10_000;

  /** Whether the solution has used {@code java.util.logging}, which is slow to load. */
  static boolean hasLoggers;

  private static final ByteArrayOutputStream line = new ByteArrayOutputStream();
  /** Where that line was begun. */
  private static List<Object> places;

  private static RandomAccessFile unsent;
  private static int unsentSize;

  static void capture() {
    System.setOut(new PrintStream(new DsimOutput(), true, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(new DsimOutput(), true, StandardCharsets.UTF_8));
    System.setProperty("java.util.logging.config.class", DsimLogs.class.getName());
    Thread.setDefaultUncaughtExceptionHandler(new CrashReporter());
    try {
      if (System.getenv("DSIM_UNSENT") != null) unsent = new RandomAccessFile(System.getenv("DSIM_UNSENT"), "rw");
    } catch (IOException error) {
      // Only the output before a crash is lost.
    }
  }

  /** Shows text without a line end, which would otherwise turn up in a later call. */
  static void endLine() {
    if (line.size() > 0) noteLine();
  }

  static void markSent() {
    if (unsentSize == 0) return;
    unsentSize = 0;
    try {
      unsent.setLength(0);
    } catch (IOException error) {
      unsent = null;
    }
  }

  @Override
  public void write(int letter) {
    write(new byte[] {(byte) letter}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int start, int length) {
    if (Dsim.driver instanceof DsimTrial trial) {
      // Throwing the error would leave the text in the stream's buffer.
      trial.fail();
      return;
    }
    // A life that ends may still print in a `finally`.
    if (DsimLife.running().isOver) return;
    if (hasLoggers) DsimLogs.removeRepeatedHandlers();
    keepUnsent(bytes, start, length);
    if (line.size() == 0) places = DsimModules.callers();
    for (int index = start; index < start + length; index++) {
      if (bytes[index] == '\n') noteLine();
      else line.write(bytes[index]);
    }
  }

  private static void noteLine() {
    DsimLife.running().did("print", line.toString(StandardCharsets.UTF_8), places);
    line.reset();
  }

  private static void keepUnsent(byte[] bytes, int start, int length) {
    if (unsent == null || unsentSize >= MAX_UNSENT) return;
    try {
      unsent.write(bytes, start, length);
      unsentSize += length;
    } catch (IOException error) {
      // A full disk mustn't fail the solution.
    }
  }

  private static final class CrashReporter implements Thread.UncaughtExceptionHandler {
    @Override
    public void uncaughtException(Thread thread, Throwable error) {
      error.printStackTrace(ERRORS);
    }
  }
}
