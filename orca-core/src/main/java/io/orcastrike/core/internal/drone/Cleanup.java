package io.orcastrike.core.internal.drone;

import io.orcastrike.api.LoadTest;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.engine.InFlight;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.internal.testcode.OpenResources;
import io.orcastrike.core.internal.testcode.TestCodeRunner;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * Ends a test on a drone, in the order in which things depend on each other: the users' state is
 * closed, then the test's {@code cleanup} is called, and then its resources are closed. Whatever
 * fails or hangs becomes a warning, and the rest goes on.
 *
 * <p>Safe for use by many threads.
 */
public final class Cleanup {
  /**
   * The limit for the users' state, for each resource, and for {@code cleanup} unless the load has
   * ended normally. All of it takes at most five times as long, which is less than a leader waits
   * after an abort.
   */
  public static final Duration LIMIT = Duration.ofSeconds(10);

  private static final int LIMITS_FOR_ALL_RESOURCES = 3;
  private static final int MAX_LISTED = 3;

  /** A test may open a few clients on first use. This many suggest one for each iteration. */
  private static final int MANY_RESOURCES = 10;

  private final LoadTest test;
  private final ClassLoader classLoader;
  private final UnaryOperator<String> mask;
  private final Duration limit;
  private final Duration limitForAll;
  private final Duration limitAfterNormalEnd;
  private final OpenResources resources = new OpenResources();
  private final AtomicInteger calls = new AtomicInteger();
  private volatile List<InFlight> users = List.of();
  private volatile int resourcesBeforeLoad = Integer.MAX_VALUE;
  private volatile boolean normalEnd;
  private boolean done;

  Cleanup(LoadTest test, ClassLoader classLoader, UnaryOperator<String> mask) {
    this(
        test,
        classLoader,
        mask,
        LIMIT,
        LIMIT.multipliedBy(LIMITS_FOR_ALL_RESOURCES),
        ProtocolTiming.MAX_CLEANUP);
  }

  /**
   * Creates an instance with other limits.
   *
   * @param limitForAll the limit for all resources together
   * @param limitAfterNormalEnd the limit for {@code cleanup} after a normal end
   */
  Cleanup(
      LoadTest test,
      ClassLoader classLoader,
      UnaryOperator<String> mask,
      Duration limit,
      Duration limitForAll,
      Duration limitAfterNormalEnd) {
    this.test = test;
    this.classLoader = classLoader;
    this.mask = mask;
    this.limit = limit;
    this.limitForAll = limitForAll;
    this.limitAfterNormalEnd = limitAfterNormalEnd;
  }

  OpenResources resources() {
    return resources;
  }

  /**
   * Names the users to wait for, by workload, before the load starts. Each user closes its state on
   * its own thread.
   */
  void awaits(List<InFlight> ofWorkloads) {
    users = ofWorkloads;
    resourcesBeforeLoad = resources.count();
  }

  /** Gives {@code cleanup} the longer limit. Call before it begins. */
  public void endedNormally() {
    normalEnd = true;
  }

  /** Restores the short limit, even for a {@code cleanup} that has begun. */
  void hurry() {
    normalEnd = false;
  }

  /** Cleans up, and returns the warnings. Later calls wait for the first, and return none. */
  synchronized List<String> run() throws InterruptedException {
    List<String> warnings = new ArrayList<>();
    if (!done) {
      done = true;
      try {
        awaitUsers(warnings);
        callCleanup().ifPresent(text -> warnings.add("cleanup failed: " + text));
      } finally {
        closeResources(warnings);
      }
    }
    return warnings;
  }

  /** Tells whether a user, {@code cleanup} or the closing of a resource is still running. */
  boolean hasThreads() {
    return calls.get() > 0 || users.stream().anyMatch(workload -> workload.users() > 0);
  }

  private Optional<String> callCleanup() throws InterruptedException {
    if (!normalEnd) {
      return call(test::cleanup, limit, () -> false);
    }
    Clock clock = Clock.system();
    long begun = clock.nanos();
    return call(
        test::cleanup,
        limitAfterNormalEnd,
        () -> !normalEnd && clock.nanos() - begun >= limit.toNanos());
  }

  private void awaitUsers(List<String> warnings) throws InterruptedException {
    Clock clock = Clock.system(); // like every limit on the test's code, whatever the run's clock
    long deadline = clock.nanos() + limit.toNanos();
    for (InFlight workload : users) {
      workload.awaitLeaving(clock, deadline);
    }
    long failed = users.stream().mapToLong(InFlight::failedToClose).sum();
    users.stream()
        .flatMap(workload -> workload.closeFailure().stream())
        .findFirst()
        .ifPresent(first -> warnings.add(stateFailed(failed, TestCodeRunner.text(first, mask))));
    long late = users.stream().mapToLong(InFlight::interruptClosing).sum();
    if (late > 0) {
      warnings.add(stateFailed(late, "did not finish within " + Formats.duration(limit)));
    }
  }

  /** Returns the warning that the state of some users could not be closed. */
  public static String stateFailed(long users, String reason) {
    return "closing the state of %s failed: %s".formatted(Formats.plural(users, "user"), reason);
  }

  private void closeResources(List<String> warnings) throws InterruptedException {
    List<AutoCloseable> open = resources.take();
    int late = open.size() - resourcesBeforeLoad;
    if (late >= MANY_RESOURCES) {
      warnings.add(
          "%s were opened during the load, and stayed open until its end; unless each user needs its own, open clients once in prepare"
              .formatted(Formats.plural(late, "resource")));
    }
    Queue<String> failures = new ConcurrentLinkedQueue<>();
    Future<?> closing =
        TestCodeRunner.start(
            "orca-cleanup",
            classLoader,
            () -> {
              counted(() -> closeAll(open, failures));
              return true;
            });
    try {
      closing.get(limitForAll.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException _) {
      warnings.add(
          "resources were not closed within %s; closing continues in the background"
              .formatted(Formats.duration(limitForAll)));
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      warnings.add("closing resources failed: " + TestCodeRunner.text(cause, mask));
    }
    failures.stream().limit(MAX_LISTED).forEach(warnings::add);
    if (failures.size() > MAX_LISTED) {
      warnings.add(
          "closing %s failed"
              .formatted(Formats.plural(failures.size() - MAX_LISTED, "more resource")));
    }
  }

  private void closeAll(List<AutoCloseable> open, Queue<String> failures)
      throws InterruptedException {
    for (AutoCloseable each : open) {
      call(each::close, limit, () -> false)
          .ifPresent(text -> failures.add("closing " + name(each) + " failed: " + text));
    }
  }

  private void counted(TestCodeRunner.Action action) throws Exception {
    calls.incrementAndGet();
    try {
      action.run();
    } finally {
      calls.decrementAndGet();
    }
  }

  /** Returns what went wrong, as text. */
  private Optional<String> call(TestCodeRunner.Action action, Duration max, BooleanSupplier stopped)
      throws InterruptedException {
    return TestCodeRunner.call("orca-cleanup", classLoader, max, stopped, () -> counted(action))
        .map(thrown -> TestCodeRunner.text(thrown, mask));
  }

  /** Names the type only, since {@code toString} may hang or show a password. */
  private static String name(AutoCloseable resource) {
    Class<?> type = resource.getClass();
    return type.isHidden() || type.isAnonymousClass()
        ? "a resource of " + type.getNestHost().getSimpleName()
        : type.getSimpleName();
  }
}
