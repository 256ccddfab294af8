package com.example.shop;

import static java.lang.Thread.sleep;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.*;
import java.util.function.LongSupplier;
import java.util.logging.Logger;

/** Ordinary Java. Most methods return what has happened, with the milliseconds since the start. */
public class Everyday {
  private static final Logger LOG = Logger.getLogger("shop");
  private static final Clock CLOCK = Clock.systemUTC();

  private final List<String> events = new ArrayList<>();
  private final ExecutorService pool = Executors.newCachedThreadPool(work -> new Thread(work, "worker"));
  private final long start = now();
  private final Dsim.Store store;

  public Everyday(Dsim.Store store) {
    this.store = store;
  }

  private static synchronized long now() {
    return System.currentTimeMillis();
  }

  private String note(String event) {
    events.add(event + " " + (now() - start));
    return event;
  }

  private String after(long milliseconds, String event) {
    Dsim.sleep(milliseconds);
    return note(event);
  }

  List<Number> clocks() throws Exception {
    LongSupplier nanos = System::nanoTime;
    Instant before = Instant.now();
    LOG.info("waiting");
    sleep(500);
    TimeUnit.SECONDS.sleep(1);
    long between = Duration.between(before, java.time.Instant.now(CLOCK)).toMillis();
    return List.of(CLOCK.millis() - start, between, nanos.getAsLong() / 1_000_000, new Date().getTime() - start, LocalDate.now().getYear());
  }

  private synchronized <T extends String> String inTurn(T event) {
    return after(10, event);
  }

  List<String> monitors() throws Exception {
    pool.invokeAll(List.of(() -> inTurn("a"), () -> inTurn("b")));
    synchronized (events) {
      pool.execute(() -> { Dsim.sleep(5); synchronized (events) { events.notifyAll(); } });
      events.wait();
    }
    note("woken");
    return events;
  }

  private String holding(Lock lock, Callable<String> work) throws Exception {
    lock.lock();
    try {
      return work.call();
    } finally {
      lock.unlock();
    }
  }

  List<String> locks() throws Exception {
    ReentrantLock lock = new ReentrantLock(true);
    Condition ready = lock.newCondition();
    lock.lock();
    pool.submit(() -> note(lock.tryLock(5, MILLISECONDS) ? "free" : "busy")).get();
    pool.submit(() -> holding(lock, () -> { ready.signal(); sleep(15); return ""; }));
    note(ready.await(1, TimeUnit.HOURS) ? "signaled" : "timeout");
    var shared = new ReentrantReadWriteLock();
    Callable<String> read = () -> holding(shared.readLock(), () -> after(10, "read"));
    pool.invokeAll(List.of(read, read, () -> holding(shared.writeLock(), () -> after(10, "written"))));
    return events;
  }

  List<String> pools() throws Exception {
    ExecutorService two = Executors.newFixedThreadPool(2);
    for (int job = 0; job < 3; job++) two.submit(() -> after(10, "job"));
    two.shutdown();
    two.awaitTermination(1, TimeUnit.MINUTES);
    CountDownLatch ticks = new CountDownLatch(3);
    var ticking = Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(() -> { note("tick"); ticks.countDown(); }, 0, 30, MILLISECONDS);
    ticks.await();
    ticking.cancel(false);
    sleep(100);
    return events;
  }

  List<String> futures() throws Exception {
    var both = List.of(CompletableFuture.runAsync(() -> Dsim.sleep(20)), CompletableFuture.runAsync(() -> Dsim.sleep(20), pool));
    CompletableFuture.allOf(both.toArray(new CompletableFuture[0])).thenRunAsync(() -> note("both")).join();
    note(new CompletableFuture<String>().completeOnTimeout("late", 5, MILLISECONDS).get());
    try {
      new CompletableFuture<>().get(5, MILLISECONDS);
    } catch (TimeoutException expected) {
      note("timeout");
    }
    return events;
  }

  List<String> threads() throws Exception {
    BlockingQueue<String> queue = new LinkedBlockingQueue<>();
    Semaphore permits = new Semaphore(0);
    Thread consumer = new Thread(() -> {
      try {
        while (!Thread.currentThread().isInterrupted()) note(queue.take());
      } catch (InterruptedException stop) {
        note("interrupted");
        Dsim.sleep(5);
        permits.release();
      }
    });
    consumer.setDaemon(true);
    consumer.start();
    sleep(10);
    queue.put("item");
    consumer.join(5);
    consumer.interrupt();
    permits.acquire();
    note("permit");
    return events;
  }

  sealed interface Status {}

  record Paid(int cents) implements Status {}

  static class Account {
    final long id;
    final double[] rates = {1.5};
    Instant since = Instant.now();
    Status status = new Paid(3);

    Account(long id) {
      this.id = id;
    }
  }

  List<String> stores() {
    store.set("account", new Account(7));
    store.set("map", Map.of(1, new Paid(4)));
    store.set("set", Set.of("a"));
    Account read = store.get("account", Account.class);
    Set<?> set = store.get("set", Set.class);
    return List.of(read.id + " " + Arrays.toString(read.rates) + " " + read.since + " " + read.status, store.getMap("map", Integer.class, Paid.class).toString(), set.toString());
  }

  List<Object> chance() {
    return List.of(UUID.randomUUID().version(), Math.random() + new Random().nextDouble() + ThreadLocalRandom.current().nextLong(5, 6) >= 5);
  }
}
