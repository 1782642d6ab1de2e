package io.orcastrike.core.internal.recorder;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.internal.CustomValuesData;
import java.time.Duration;

/** Checks what a test passes to be recorded. Throws {@link IllegalArgumentException}. */
public final class Arguments {
  private Arguments() {}

  /** Checks the name of a step, check, counter or distribution. */
  public static void checkName(String what, String name) {
    if (name.isBlank()) {
      throw new IllegalArgumentException(
          "%s name must not be blank, was \"%s\"".formatted(what, name));
    }
  }

  /** Checks a step that was timed elsewhere. */
  public static void checkStep(String name, long tookNanos) {
    checkName("step", name);
    if (tookNanos < 0) {
      throw new IllegalArgumentException(
          "step duration must be >= 0, was %s (step \"%s\")"
              .formatted(Duration.ofNanos(tookNanos), name));
    }
  }

  /** Checks a phase of a request. */
  public static void checkPhase(String request, String phase, long tookNanos) {
    checkName("step", request);
    checkStep(phase, tookNanos);
  }

  /** Checks a value of a custom distribution. */
  public static void checkValue(String distribution, double value) {
    checkName("distribution", distribution);
    if (!(value >= 0 && value <= CustomValuesData.MAX_VALUE)) {
      throw new IllegalArgumentException(
          "value must be between 0 and 4 trillion, was %s (distribution \"%s\")"
              .formatted(Double.isFinite(value) ? Formats.exact(value) : value, distribution));
    }
  }
}
