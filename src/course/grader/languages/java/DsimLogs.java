import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;

/** Configures {@code java.util.logging}, which creates an instance of this class when a solution first uses it. */
public final class DsimLogs {
  /** The JDK's defaults, but without the real time, which says nothing about a run in virtual time. */
  private static final String CONFIGURATION =
      """
      handlers = java.util.logging.ConsoleHandler
      java.util.logging.SimpleFormatter.format = %4$s: %5$s%6$s%n
      """;

  public DsimLogs() throws IOException {
    LogManager.getLogManager().readConfiguration(new ByteArrayInputStream(CONFIGURATION.getBytes()));
    DsimOutput.hasLoggers = true;
  }

  /** Loggers outlast a crash here, so the handler that each life adds would print every line once more. */
  static void removeRepeatedHandlers() {
    LogManager manager = LogManager.getLogManager();
    for (String name : Collections.list(manager.getLoggerNames())) {
      Logger logger = manager.getLogger(name);
      if (logger == null) continue;
      Set<String> kinds = new HashSet<>();
      for (Handler handler : logger.getHandlers()) {
        if (kinds.add(handler.getClass().getName() + " " + handler.getLevel())) continue;
        logger.removeHandler(handler);
        // The record that is being published would still reach it.
        handler.setLevel(Level.OFF);
      }
    }
  }
}
