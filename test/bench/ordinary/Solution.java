import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;

// The saga's orchestrator as people write Java at work: with a logger, futures and tables.

enum Action { CHARGE, REFUND, RESERVE, RELEASE, SHIP, DEDUCT }

enum Reply { DONE, REFUSED }

enum Outcome { COMPLETED, CANCELLED }

interface Call {
  Reply send(Action action, String order, String key);
}

class Orchestrator {
  private static final Logger LOG = Logger.getLogger(Orchestrator.class.getName());
  private static final List<Action> ACTIONS = List.of(Action.CHARGE, Action.RESERVE, Action.SHIP, Action.DEDUCT);
  private static final Map<Action, Action> COMPENSATIONS =
      Map.of(Action.CHARGE, Action.REFUND, Action.RESERVE, Action.RELEASE);

  record Order(int done, boolean undoing) {}

  private final Call call;
  private final Dsim.Store store;
  private final Map<String, CompletableFuture<Outcome>> running = new ConcurrentHashMap<>();

  Orchestrator(Call call, Dsim.Store store) {
    this.call = call;
    this.store = store;
  }

  Outcome place(String name) {
    return start(name).join();
  }

  void recover() {
    pending().stream().map(this::start).toList().forEach(CompletableFuture::join);
  }

  private CompletableFuture<Outcome> start(String name) {
    return running.computeIfAbsent(name, key -> CompletableFuture.supplyAsync(() -> process(name)));
  }

  private Outcome process(String name) {
    Order order = store.get("orders/" + name, Order.class);
    if (order == null) {
      List<String> names = pending();
      names.add(name);
      store.set("pending", names);
      order = save(name, new Order(0, false));
    }
    while (!order.undoing() && order.done() < ACTIONS.size()) {
      boolean isRefused = send(ACTIONS.get(order.done()), name) == Reply.REFUSED;
      order = save(name, new Order(order.done() + (isRefused ? 0 : 1), isRefused));
    }
    while (order.undoing() && order.done() > 0) {
      send(COMPENSATIONS.get(ACTIONS.get(order.done() - 1)), name);
      order = save(name, new Order(order.done() - 1, true));
    }
    store.set("pending", pending().stream().filter(each -> !each.equals(name)).toList());
    return order.undoing() ? Outcome.CANCELLED : Outcome.COMPLETED;
  }

  private List<String> pending() {
    List<String> names = store.getList("pending", String.class);
    return names == null ? new ArrayList<>() : names;
  }

  private Order save(String name, Order order) {
    store.set("orders/" + name, order);
    store.sync();
    return order;
  }

  private Reply send(Action action, String name) {
    for (long delay = 20; ; delay = Math.min(2 * delay, 2_000)) {
      try {
        return call.send(action, name, String.format("%s:%s", name, action));
      } catch (Dsim.RemoteError error) {
        LOG.fine(() -> action + " for " + name + " failed: " + error.getMessage());
        Dsim.sleep(delay);
      }
    }
  }
}
