package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.load.PlanLine;
import java.time.Duration;
import java.util.List;

/**
 * What the protocol needs to know of a test that a drone has prepared.
 *
 * <p>Immutable.
 *
 * @param canonical the plan, line by line
 * @param duration for how long the load is planned; zero if it ends after a number of iterations
 * @param maxDuration when its last iteration is cut off at the latest
 * @param asked the parameters that its code has asked for so far
 */
public record PreparedTest(
    List<PlanLine> canonical, Duration duration, Duration maxDuration, List<String> asked) {
  /** Copies the lists. */
  public PreparedTest {
    canonical = List.copyOf(canonical);
    asked = List.copyOf(asked);
  }
}
