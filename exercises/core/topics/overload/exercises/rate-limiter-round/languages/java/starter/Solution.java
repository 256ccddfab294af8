import java.util.*;
import java.util.concurrent.*;

class RateLimiter {
  RateLimiter(int limit, long windowMs) {}

  /**
   * Whether this request may pass. {@code System.currentTimeMillis()} is the
   * time.
   */
  boolean allow(String client) {
    throw new UnsupportedOperationException("allow() is yours to write.");
  }
}
