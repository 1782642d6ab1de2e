package io.orcastrike.result.internal;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SlowIteration;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;

/** The implementation of {@link SlowIteration}. */
@RecordBuilder
public record SlowIterationData(
    String workload,
    String scenario,
    long number,
    long user,
    int drone,
    long beganMicros,
    long tookMicros,
    IterationOutcome outcome,
    String trace,
    List<Step> steps,
    long moreSteps)
    implements SlowIteration {
  /** Copies the steps and validates the values, which may come from the network. */
  public SlowIterationData {
    steps = List.copyOf(steps);
    check("drone", drone);
    check("beganMicros", beganMicros);
    check("tookMicros", tookMicros);
    check("moreSteps", moreSteps);
    checkLength("trace", trace);
    if (steps.size() > MAX_STEPS) {
      throw new IllegalArgumentException(
          "step count of a slow iteration must be at most %s, was %s"
              .formatted(MAX_STEPS, Formats.count(steps.size())));
    }
  }

  /** Returns a builder that begins with the values of another. */
  public static SlowIterationDataBuilder toBuilder(SlowIteration from) {
    return SlowIterationDataBuilder.builder((SlowIterationData) from);
  }

  static void check(String name, long value) {
    if (value < 0) {
      throw new IllegalArgumentException(
          "%s of a slow iteration must be >= 0, was %s".formatted(name, value));
    }
  }

  static void checkLength(String name, String text) {
    if (text.length() > MAX_TEXT_LENGTH) {
      throw new IllegalArgumentException(
          "%s of a slow iteration must be at most %s characters long, was %s"
              .formatted(name, MAX_TEXT_LENGTH, Formats.count(text.length())));
    }
  }

  @Override
  public Duration began() {
    return Durations.ofMicros(beganMicros);
  }

  @Override
  public Duration took() {
    return Durations.ofMicros(tookMicros);
  }
}
