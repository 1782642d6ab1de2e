package io.orcastrike.probes.internal.threads;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Filter;
import io.orcastrike.api.Iteration.Action;
import io.orcastrike.probes.internal.jfr.Totals;
import io.orcastrike.probes.internal.profile.Activity;
import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.ThreadDump;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real dumps of this JVM, whose threads pass through the filter chain of the JDK's server. */
@Timeout(60)
class SamplerTest {
  @TempDir Path folder;
  private final List<Thread> threads = new ArrayList<>();
  private final Totals totals = new Totals();
  private Thread.Builder builder = Thread.ofPlatform().name("request-", 1);

  @AfterEach
  void endThreads() throws InterruptedException {
    threads.forEach(Thread::interrupt);
    for (Thread thread : threads) {
      thread.join();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void namesWhatRequestsWaitFor(boolean virtual) throws Exception {
    builder = virtual ? Thread.ofVirtual() : builder;
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        SocketChannel socket = SocketChannel.open(silent.getLocalSocketAddress())) {
      request(() -> Shop.rest(3));
      request(() -> Shop.query(socket));
      request(() -> new ConnectionPool().getConnection());
      request(() -> new Semaphore(0).acquire());
      request(() -> new SynchronousQueue<>().put(""));
      request(() -> new CountDownLatch(1).await());
      threads.add(builder.start(new FutureTask<>(() -> new SynchronousQueue<>().take())));

      ThreadDump dump = awaitWaiting(6);

      assertThat(dump.threads().keySet())
          .extracting(SampledThread::description)
          .containsExactlyInAnyOrder(
              "sleeping",
              "waiting for the network",
              "waiting for a connection from ConnectionPool",
              "waiting for a Semaphore",
              "waiting for room in a queue",
              "waiting for another thread");
      assertThat(only(dump, Activity.SLEEP).site().label())
          .isEqualTo("SamplerTest.Shop.rest (line %s)", Shop.line);
      assertThat(only(dump, Activity.SLEEP).frames())
          .filteredOn(frame -> frame.method().equals("rest"))
          .hasSize(2);

      assertThat(folder).isEmptyDirectory();
    }
  }

  @Test
  void followsMonitorAndLockToTheirOwners() throws Exception {
    Lock lock = new ReentrantLock();
    Object monitor = new Object();
    request(() -> Shop.holding(lock, () -> Shop.rest(0)));
    awaitWaiting(1);
    request(() -> Shop.within(monitor, () -> Shop.holding(lock, () -> {})));
    awaitWaiting(2);
    request(() -> Shop.within(monitor, () -> {}));

    ThreadDump dump = awaitWaiting(3);

    assertThat(dump.threads().keySet())
        .allMatch(thread -> thread.root().activity() == Activity.SLEEP)
        .extracting(SampledThread::description)
        .containsExactlyInAnyOrder(
            "sleeping", "waiting for a lock (ReentrantLock)", "waiting for a lock (Object)");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void findsPoolWhoseThreadsAreAllBusy(boolean forkJoin) throws Exception {
    ExecutorService pool = forkJoin ? new ForkJoinPool(2) : Executors.newFixedThreadPool(2);
    try {
      for (int i = 0; i < 3; i++) {
        var unused = pool.submit(Shop::render);
      }
      Predicate<ThreadDump.Pool> isFull =
          each ->
              each.workers().values().stream().reduce(0, Integer::sum) == 2
                  && each.workers().keySet().stream()
                      .allMatch(thread -> thread.site().method().endsWith("Shop.rest"));

      assertThat(await(dump -> dump.pools().stream().anyMatch(isFull)).pools())
          .filteredOn(isFull)
          .singleElement()
          .matches(full -> full.name().matches("pool-\\d+-thread|ForkJoinPool-\\d+-worker"));
    } finally {
      pool.shutdownNow();
      pool.close();
    }
  }

  @Test
  void findsDeadlock() throws Exception {
    Lock one = new ReentrantLock();
    Lock other = new ReentrantLock();
    CyclicBarrier both = new CyclicBarrier(2);
    request(() -> Shop.holding(one, () -> Shop.cross(both, other)));
    request(() -> Shop.holding(other, () -> Shop.cross(both, one)));
    await(dump -> count(dump, thread -> thread.activity() == Activity.DEADLOCK) == 2);
    request(() -> Shop.holding(one, () -> {}));

    assertThat(awaitWaiting(3).threads().keySet())
        .allMatch(thread -> thread.root().activity() == Activity.DEADLOCK);
  }

  @Test
  void warnsIfTheJvmCannotWriteItsVirtualThreads() throws Exception {
    builder = Thread.ofVirtual();
    request(() -> Shop.rest(0));
    Sampler sampler = new Sampler("shop", List.of(), totals, folder.resolve("elsewhere"));

    sampler.run(ManagementFactory.getPlatformMBeanServer(), 2, new CountDownLatch(0));
    sampler.finish();

    assertThat(totals.warnings).singleElement().asString().contains("virtual threads are not in");
    assertThat(totals.sums).as("no data, rather than 0").isEmpty();
  }

  @Test
  void recordsDumpForItsInstantUnlessThresholdNeedsEverySecond() throws Exception {
    totals.required = Set.of("threads_sleep");

    await(_ -> true);

    assertThat(totals.lastPeriods.get("threads_running")).isZero();
    assertThat(totals.lastPeriods.get("threads_sleep")).isPositive();
  }

  private void request(Action action) {
    Filter.Chain chain =
        new Filter.Chain(
            List.of(),
            _ -> {
              try {
                action.run();
              } catch (Exception e) {
                throw new IOException(e);
              }
            });
    threads.add(
        builder.start(
            new FutureTask<>(
                () -> {
                  chain.doFilter(null);
                  return true;
                })));
  }

  private ThreadDump awaitWaiting(int count) throws Exception {
    List<Activity> busy = List.of(Activity.RUNNING, Activity.CARRIER, Activity.FILE);
    Predicate<ThreadDump> settled =
        dump -> count(dump, thread -> !busy.contains(thread.activity())) == count;
    await(settled); // threads also wait briefly for a class that is being loaded
    return await(settled);
  }

  private ThreadDump await(Predicate<ThreadDump> wanted) throws Exception {
    Sampler sampler = new Sampler("shop", List.of(), totals, folder);
    do {
      sampler.run(ManagementFactory.getPlatformMBeanServer(), 2, new CountDownLatch(0));
    } while (!wanted.test(totals.dumps.getLast()) && !Thread.currentThread().isInterrupted());
    return totals.dumps.getLast();
  }

  private static int count(ThreadDump dump, Predicate<SampledThread> wanted) {
    return dump.threads().keySet().stream().filter(wanted).mapToInt(dump.threads()::get).sum();
  }

  private static SampledThread only(ThreadDump dump, Activity activity) {
    return dump.threads().keySet().stream()
        .filter(thread -> thread.activity() == activity)
        .findFirst()
        .orElseThrow();
  }

  private static final class ConnectionPool {
    void getConnection() throws InterruptedException {
      new Semaphore(0).acquire();
    }
  }

  private static final class Shop {
    static volatile int line;

    static void rest(int depth) throws InterruptedException {
      if (depth > 0) {
        rest(depth - 1);
      }
      line = new Throwable().getStackTrace()[0].getLineNumber() + 1;
      TimeUnit.DAYS.sleep(1); // until it is interrupted
    }

    static boolean render() throws InterruptedException {
      rest(0);
      return true;
    }

    static void query(SocketChannel socket) throws IOException {
      socket.read(ByteBuffer.allocate(1));
    }

    static void holding(Lock lock, Action action) throws Exception {
      lock.lockInterruptibly();
      try {
        action.run();
      } finally {
        lock.unlock();
      }
    }

    static void within(Object monitor, Action action) throws Exception {
      synchronized (monitor) {
        action.run();
      }
    }

    static void cross(CyclicBarrier both, Lock second) throws Exception {
      both.await();
      holding(second, () -> {});
    }
  }
}
