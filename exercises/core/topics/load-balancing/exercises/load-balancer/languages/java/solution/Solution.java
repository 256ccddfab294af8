import java.util.*;

interface Call {
  /**
   * Sends a request to a server, and returns its answer.
   *
   * @throws Dsim.RemoteError if the server answers with an error
   */
  String send(String server, String request);
}

/** Spreads requests over servers. */
class Balancer {
  private static final int ERRORS_IN_A_ROW = 3;
  private static final long TIME_OUT = 10_000;

  private static final class Server {
    final String name;
    /** The number of requests in flight. */
    int open;
    /** The number of errors since the server's last success. */
    int errors;
    /** When the server's ejection ends. */
    long backAt;

    Server(String name) {
      this.name = name;
    }

    boolean isOut() {
      return System.currentTimeMillis() < backAt;
    }
  }

  private final Call call;
  private Map<String, Server> servers = Map.of();

  Balancer(List<String> servers, Call call) {
    this.call = call;
    update(servers);
  }

  /** Replaces the list of servers. */
  synchronized void update(List<String> names) {
    Map<String, Server> next = new LinkedHashMap<>();
    for (String name : names) next.put(name, servers.getOrDefault(name, new Server(name)));
    servers = next;
  }

  /** Returns one server's answer. No lock is held while the request is in flight. */
  String send(String request) {
    Server server = choose();
    boolean hasFailed = true;
    try {
      String answer = call.send(server.name, request);
      hasFailed = false;
      return answer;
    } finally {
      learn(server, hasFailed);
    }
  }

  private synchronized Server choose() {
    List<Server> healthy = servers.values().stream().filter(server -> !server.isOut()).toList();
    // If most servers look unhealthy, the cause is probably elsewhere, so use them all.
    Collection<Server> candidates = 2 * healthy.size() >= servers.size() ? healthy : servers.values();
    if (candidates.isEmpty()) throw new IllegalStateException("There is no server.");
    Server chosen = Collections.min(candidates, Comparator.comparingInt(server -> server.open));
    chosen.open++;
    return chosen;
  }

  private synchronized void learn(Server server, boolean hasFailed) {
    server.open--;
    if (server.isOut()) return;
    // A server keeps its error count when its ejection ends, so one more error ejects it again.
    server.errors = hasFailed ? server.errors + 1 : 0;
    if (server.errors >= ERRORS_IN_A_ROW) server.backAt = System.currentTimeMillis() + TIME_OUT;
  }
}
