package io.orcastrike.core.internal.loader;

import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Threads that a test's libraries end only some time after the test has closed them, as gRPC and
 * Netty do. They still load classes while they shut down, and would never end if that failed.
 */
final class LingeringThreads {
  private static final Logger LOG = LoggerFactory.getLogger(LingeringThreads.class);
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  /** For a last thread that has no context class loader, such as Netty's global executor. */
  private static final Duration MARGIN = Duration.ofSeconds(2);

  private LingeringThreads() {}

  /** Runs an action now if the test has no threads, or else in the background once they end. */
  static void afterEnd(ClassLoader test, Runnable action) {
    if (of(test).isEmpty()) {
      action.run();
      return;
    }
    Thread waiter =
        Thread.ofVirtual().name("orca-test-closer").unstarted(() -> awaitThenRun(test, action));
    waiter.setContextClassLoader(LingeringThreads.class.getClassLoader());
    waiter.start();
  }

  private static void awaitThenRun(ClassLoader test, Runnable action) {
    Clock clock = Clock.system();
    long end = clock.nanos() + MAX_WAIT.toNanos();
    try {
      for (Thread each : of(test)) {
        each.join(Duration.ofNanos(end - clock.nanos()));
      }
      clock.sleepUntil(clock.nanos() + MARGIN.toNanos());
      int left = of(test).size(); // their names may hold secrets
      if (left > 0) {
        LOG.info("threads still running after the test ended: {}", left);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      action.run();
    }
  }

  /** Returns the other platform threads whose context class loader is the test's. */
  private static List<Thread> of(ClassLoader test) {
    return others().filter(thread -> test.equals(thread.getContextClassLoader())).toList();
  }

  /** Returns the context class loaders of the other platform threads. */
  static Set<ClassLoader> contextLoaders() {
    return others()
        .map(Thread::getContextClassLoader)
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }

  private static Stream<Thread> others() {
    ThreadGroup root = Thread.currentThread().getThreadGroup();
    while (root.getParent() != null) {
      root = root.getParent();
    }
    Thread[] all = new Thread[2 * root.activeCount()];
    return Arrays.stream(all, 0, root.enumerate(all))
        .filter(thread -> !thread.equals(Thread.currentThread()));
  }
}
