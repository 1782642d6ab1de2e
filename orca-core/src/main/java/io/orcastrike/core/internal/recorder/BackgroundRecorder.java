package io.orcastrike.core.internal.recorder;

import io.orcastrike.spi.Clock;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Records the custom metrics that a test reports outside its iterations, once measuring has begun.
 *
 * <p>Safe for use by many threads.
 */
public final class BackgroundRecorder {
  private volatile @Nullable Run run;

  private record Run(MetricsRecorder recorder, Clock clock, LongPredicate isMeasured) {}

  /** Starts recording at the instants that are measured, in nanoseconds of the clock. */
  public void start(MetricsRecorder recorder, Clock clock, LongPredicate isMeasured) {
    run = new Run(recorder, clock, isMeasured);
  }

  /** Adds to a custom counter. */
  public void count(String counter, long amount) {
    Arguments.checkName("counter", counter);
    Run current = run;
    if (current != null) {
      long now = current.clock.nanos();
      if (current.isMeasured.test(now)) {
        current.recorder.count(counter, now, amount);
      }
    }
  }

  /** Records a value in a custom distribution. */
  public void record(String distribution, double value) {
    Arguments.checkValue(distribution, value);
    Run current = run;
    if (current != null) {
      long now = current.clock.nanos();
      if (current.isMeasured.test(now)) {
        current.recorder.value(distribution, now, value, false);
      }
    }
  }
}
