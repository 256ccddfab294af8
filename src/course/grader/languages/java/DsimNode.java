import java.util.ArrayList;
import java.util.List;

/** The operations of a process on its node, and on the network. */
record DsimNode(DsimLife life, int id, List<Integer> peers, Dsim.Store store) implements Dsim.Context {
  static DsimNode of(DsimLife life, int id, int nodes, Dsim.Store store) {
    List<Integer> peers = new ArrayList<>();
    for (int node = 0; node < nodes; node++) if (node != id) peers.add(node);
    return new DsimNode(life, id, List.copyOf(peers), store);
  }

  @Override
  public double now() {
    return life.now;
  }

  @Override
  public void send(int to, Object message) {
    if (to != id && !peers.contains(to)) throw new IllegalArgumentException("There is no node " + to + ".");
    life.did("send", to, new DsimWriter.Written(DsimWriter.message(message)), life.places());
  }

  @Override
  public void setTimer(double milliseconds, String tag) {
    if (!(milliseconds >= 0) || Double.isInfinite(milliseconds))
      throw new IllegalArgumentException("The timer " + tag + " can't be set to " + milliseconds + " ms.");
    life.did("alarm", tag, milliseconds);
  }

  @Override
  public void cancelTimer(String tag) {
    life.did("disarm", tag);
  }

  @Override
  public double random() {
    return life.random.nextDouble();
  }
}
