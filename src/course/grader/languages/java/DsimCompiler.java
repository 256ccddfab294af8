import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * Runs javac again and again in one JVM, because a warm compiler is several times as fast. Each line of input has the
 * arguments, separated by tabs. Each line of output has the exit code, a space, and the messages in Base64.
 */
final class DsimCompiler {
  public static void main(String[] args) throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line; (line = in.readLine()) != null; ) {
      StringWriter messages = new StringWriter();
      int code = com.sun.tools.javac.Main.compile(line.split("\t"), new PrintWriter(messages));
      byte[] bytes = messages.toString().getBytes(StandardCharsets.UTF_8);
      System.out.println(code + " " + Base64.getEncoder().encodeToString(bytes));
    }
  }

  private DsimCompiler() {}
}
