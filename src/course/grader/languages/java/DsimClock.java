import java.time.*;

/** The system clock, in virtual time. */
public final class DsimClock extends Clock {
  private final ZoneId zone;

  private DsimClock(ZoneId zone) {
    this.zone = zone;
  }

  public static Clock systemUTC() {
    return system(ZoneOffset.UTC);
  }

  public static Clock system(ZoneId zone) {
    return new DsimClock(zone);
  }

  public static long nanoTime() {
    return Math.round(DsimLife.running().now * 1_000) * 1_000;
  }

  public static Instant now(Object... source) {
    return clockOf(source).instant();
  }

  public static LocalDate nowLocalDate(Object... source) {
    return LocalDate.now(clockOf(source));
  }

  public static LocalTime nowLocalTime(Object... source) {
    return LocalTime.now(clockOf(source));
  }

  public static LocalDateTime nowLocalDateTime(Object... source) {
    return LocalDateTime.now(clockOf(source));
  }

  public static OffsetDateTime nowOffsetDateTime(Object... source) {
    return OffsetDateTime.now(clockOf(source));
  }

  public static ZonedDateTime nowZonedDateTime(Object... source) {
    return ZonedDateTime.now(clockOf(source));
  }

  /** @param source the argument of a {@code now()}: nothing, a zone or a clock */
  private static Clock clockOf(Object[] source) {
    if (source.length == 0) return systemUTC();
    return source[0] instanceof ZoneId zone ? system(zone) : (Clock) source[0];
  }

  @Override
  public Instant instant() {
    return Instant.ofEpochMilli(Dsim.now());
  }

  @Override
  public ZoneId getZone() {
    return zone;
  }

  @Override
  public Clock withZone(ZoneId other) {
    return system(other);
  }
}
