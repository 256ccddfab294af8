import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Messages from the tests, and replies to them. A line is a batch, whose parts are separated by tabs. */
final class DsimWire {
  private static final InputStream in = new FileInputStream(FileDescriptor.in);
  private static final OutputStream out = new FileOutputStream(FileDescriptor.out);
  /** The JDK allocates native memory for each read of more than this. */
  private static final int CHUNK = 8192;

  private static byte[] bytes = new byte[CHUNK];
  private static String line = "";
  /** Where the line's next message begins; negative after its last one. */
  private static int next = -1;

  /** The replies to the line's messages so far. */
  private static final StringBuilder replies = new StringBuilder();

  /** Returns the next message. The program ends when the tests have ended. */
  static String read() {
    if (next < 0) line = readLine();
    int start = Math.max(next, 0);
    int tab = line.indexOf('\t', start);
    next = tab < 0 ? -1 : tab + 1;
    return line.substring(start, tab < 0 ? line.length() : tab);
  }

  /** Replies with an object. Its fields and its effects are JSON without brackets, and may be empty. */
  static void write(String fields, StringBuilder effects) {
    replies.append('{').append(fields);
    if (effects.length() > 0) replies.append(fields.isEmpty() ? "\"did\":[" : ",\"did\":[").append(effects).append(']');
    replies.append(next < 0 ? "}\n" : "}\t");
    if (next >= 0) return;
    DsimOutput.markSent();
    try {
      out.write(replies.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException error) {
      Runtime.getRuntime().halt(1);
    }
    replies.setLength(0);
  }

  /** The tests wait for the replies before they send another line, so a newline can only be at the end of a read. */
  private static String readLine() {
    try {
      for (int size = 0, count; (count = in.read(bytes, size, CHUNK)) > 0; ) {
        size += count;
        if (bytes[size - 1] == '\n') return new String(bytes, 0, size - 1, StandardCharsets.UTF_8);
        if (size + CHUNK > bytes.length) bytes = Arrays.copyOf(bytes, 2 * bytes.length);
      }
    } catch (IOException error) {
      // The tests have ended.
    }
    Runtime.getRuntime().halt(0);
    return null;
  }

  private DsimWire() {}
}
