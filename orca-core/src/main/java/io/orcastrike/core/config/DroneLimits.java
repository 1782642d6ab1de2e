package io.orcastrike.core.config;

import io.orcastrike.api.NotPermittedException;
import io.orcastrike.api.Target;
import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * Limits on the runs that a drone joins, whatever a leader requests. Rates and users apply to the
 * whole run, not to this drone's share.
 *
 * <p>Immutable.
 *
 * @param targets where load may go; empty: anywhere
 * @param maxRate the maximum total arrival rate per second; empty: unlimited
 * @param maxUsers the maximum users across all workloads; empty: unlimited
 * @param maxDuration the maximum load duration; empty: unlimited
 */
public record DroneLimits(
    List<TargetPattern> targets,
    OptionalDouble maxRate,
    OptionalInt maxUsers,
    Optional<Duration> maxDuration) {

  /** No limits. */
  public static final DroneLimits NONE =
      new DroneLimits(List.of(), OptionalDouble.empty(), OptionalInt.empty(), Optional.empty());

  /**
   * Checks the limits, and copies the list.
   *
   * @throws IllegalArgumentException if one is not above 0
   */
  public DroneLimits {
    targets = List.copyOf(targets);
    if (maxRate.isPresent() && !(maxRate.getAsDouble() > 0 && maxRate.getAsDouble() < 1e12)) {
      throw new IllegalArgumentException("maxRate must be positive, was " + maxRate.getAsDouble());
    }
    if (maxUsers.isPresent() && maxUsers.getAsInt() < 1) {
      throw new IllegalArgumentException("maxUsers must be >= 1, was " + maxUsers.getAsInt());
    }
    if (maxDuration.isPresent() && !maxDuration.get().isPositive()) {
      throw new IllegalArgumentException("maxDuration must be positive, was " + maxDuration.get());
    }
  }

  public boolean permits(Target target) {
    return targets.isEmpty() || targets.stream().anyMatch(pattern -> pattern.permits(target));
  }

  /** Throws if the target is not permitted. No lookup or connection happens first. */
  public void requirePermitted(Target target) {
    if (!permits(target)) {
      throw new NotPermittedException(
          "target %s is not allowed; this drone's --target allows only %s"
              .formatted(target, targetsText()));
    }
  }

  public String targetsText() {
    return targets.stream().map(TargetPattern::toString).collect(Collectors.joining(", "));
  }

  /** Describes the limits for the drone's operator. */
  @Override
  public String toString() {
    List<String> parts = new ArrayList<>();
    parts.add(targets.isEmpty() ? "anywhere" : "to " + targetsText());
    maxRate.ifPresent(rate -> parts.add("at most " + Formats.number(rate, 6) + "/s"));
    maxUsers.ifPresent(users -> parts.add(String.format(Locale.ROOT, "at most %,d users", users)));
    maxDuration.ifPresent(time -> parts.add("for at most " + Formats.duration(time)));
    return String.join(", ", parts);
  }
}
