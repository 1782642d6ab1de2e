package io.orcastrike.result.internal;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SlowIteration;
import java.time.Duration;

/** The implementation of {@link SlowIteration.Step}. */
public record SlowStepData(
    String name, boolean phase, IterationOutcome outcome, long beganMicros, long tookMicros)
    implements SlowIteration.Step {
  /** Validates the values, which may come from the network. */
  public SlowStepData {
    SlowIterationData.checkLength("name", name);
    SlowIterationData.check("tookMicros", tookMicros);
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
