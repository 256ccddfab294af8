import java.util.Random;
import java.util.UUID;

/** The JDK's sources of randomness, drawn from the seed of the run. */
public final class DsimRandom extends Random {
  public static DsimRandom current() {
    return new DsimRandom();
  }

  public static double random() {
    return Dsim.random().nextDouble();
  }

  public static UUID randomUUID() {
    long withVersion = Dsim.random().nextLong() & ~0xF000L | 0x4000L;
    long withVariant = Dsim.random().nextLong() >>> 2 | Long.MIN_VALUE;
    return new UUID(withVersion, withVariant);
  }

  @Override
  protected int next(int bits) {
    return Dsim.random().nextInt() >>> (32 - bits);
  }
}
