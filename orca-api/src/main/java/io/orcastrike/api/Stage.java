package io.orcastrike.api;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleUnaryOperator;

/**
 * A linear segment of a load profile, from the previous stage's level to a target. A duration of
 * zero is a jump.
 *
 * <p>Immutable.
 *
 * @param target arrivals per second or users, at the end of the stage
 * @param duration how long the stage takes
 */
public record Stage(double target, Duration duration) {
  private static final Duration FOREVER = Duration.ofSeconds(Long.MAX_VALUE);

  /** Creates an instance. Later versions may add components. */
  @Experimental
  public Stage {}

  static List<Stage> append(List<Stage> stages, Stage... more) {
    List<Stage> all = new ArrayList<>(stages);
    all.addAll(List.of(more));
    return List.copyOf(all);
  }

  static List<Stage> map(List<Stage> stages, DoubleUnaryOperator target) {
    return stages.stream()
        .map(each -> new Stage(target.applyAsDouble(each.target()), each.duration()))
        .toList();
  }

  /** Returns the target that the last stage reaches. */
  static double reached(double start, List<Stage> stages) {
    return stages.isEmpty() ? start : stages.get(stages.size() - 1).target();
  }

  static Duration total(List<Stage> stages) {
    return stages.stream().map(Stage::duration).reduce(Duration.ZERO, Stage::plus);
  }

  static Duration duration(List<Stage> stages, Bounds bounds) {
    Duration total = total(stages);
    return bounds.maxDuration().filter(max -> max.compareTo(total) < 0).orElse(total);
  }

  /** Adds durations, saturating on overflow so that validation can report it. */
  private static Duration plus(Duration sum, Duration next) {
    try {
      return sum.plus(next);
    } catch (ArithmeticException _) {
      return FOREVER;
    }
  }
}
