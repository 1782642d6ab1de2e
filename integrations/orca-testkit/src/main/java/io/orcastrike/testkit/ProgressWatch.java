package io.orcastrike.testkit;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultSink;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A sink that lets a test wait until a run reaches a given state.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class ProgressWatch implements ResultSink {
  private static final long MAX_WAITING_SECONDS = 60;

  private @Nullable Progress latest;
  private boolean ended;

  /** Creates a watch for one run. */
  public ProgressWatch() {}

  /**
   * Waits until the run's progress, reported once a second, matches a condition.
   *
   * @throws AssertionError if it does not within 60 s, or the run ends first
   */
  public synchronized Progress await(Predicate<Progress> rule) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_WAITING_SECONDS);
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    while (latest == null || !rule.test(latest)) {
      long nanos = deadline - System.nanoTime();
      if (ended || nanos <= 0) {
        throw new AssertionError(
            "condition not met within %s s (%s); last progress: %s"
                .formatted(
                    MAX_WAITING_SECONDS, ended ? "the run ended first" : "timed out", latest));
      }
      TimeUnit.NANOSECONDS.timedWait(this, nanos);
    }
    return latest;
  }

  @Override
  public String name() {
    return "progress watch";
  }

  @Override
  public synchronized void progressed(Progress progress) {
    latest = progress;
    notifyAll();
  }

  @Override
  public synchronized void ended(RunReport report) {
    ended = true;
    notifyAll();
  }
}
