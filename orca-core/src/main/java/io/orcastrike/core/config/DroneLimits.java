package io.orcastrike.core.config;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.NotPermittedException;
import io.orcastrike.api.Target;
import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * Limits on the runs that a drone joins, whatever a leader requests. Rates and users apply to the
 * whole run, not to this drone's share.
 *
 * <p>Immutable. Start with {@link #NONE}:
 *
 * <pre>{@code
 * DroneLimits.NONE.targets(List.of("*.test.acme.com")).maxRate(500)
 * }</pre>
 */
@Experimental
public final class DroneLimits {
  /** No limits. */
  public static final DroneLimits NONE =
      new DroneLimits(List.of(), OptionalDouble.empty(), OptionalInt.empty(), Optional.empty());

  private final List<TargetPattern> targets;
  private final OptionalDouble maxRate;
  private final OptionalInt maxUsers;
  private final Optional<Duration> maxDuration;

  private DroneLimits(
      List<TargetPattern> targets,
      OptionalDouble maxRate,
      OptionalInt maxUsers,
      Optional<Duration> maxDuration) {
    this.targets = targets;
    this.maxRate = maxRate;
    this.maxUsers = maxUsers;
    this.maxDuration = maxDuration;
  }

  /**
   * Returns a copy that allows load only to these targets, or anywhere if there are none.
   *
   * @param patterns each {@code host} or {@code host:port}. The prefix {@code *.} matches
   *     subdomains, and an IPv6 address goes in brackets.
   * @throws IllegalArgumentException if a pattern has another form
   */
  @CheckReturnValue
  public DroneLimits targets(List<String> patterns) {
    List<TargetPattern> parsed = patterns.stream().map(TargetPattern::of).toList();
    return new DroneLimits(parsed, maxRate, maxUsers, maxDuration);
  }

  /** Returns where load may go; empty if anywhere. */
  public List<String> targets() {
    return targets.stream().map(TargetPattern::toString).toList();
  }

  /**
   * Returns a copy that limits the total arrival rate.
   *
   * @throws IllegalArgumentException if the rate is not positive
   */
  @CheckReturnValue
  public DroneLimits maxRate(double perSecond) {
    if (!(perSecond > 0 && perSecond < 1e12)) {
      throw new IllegalArgumentException("maxRate must be positive, was " + perSecond);
    }
    return new DroneLimits(targets, OptionalDouble.of(perSecond), maxUsers, maxDuration);
  }

  /** Returns the maximum total arrival rate per second; empty if unlimited. */
  public OptionalDouble maxRate() {
    return maxRate;
  }

  /**
   * Returns a copy that limits the users across all workloads.
   *
   * @throws IllegalArgumentException if the number is not positive
   */
  @CheckReturnValue
  public DroneLimits maxUsers(int users) {
    if (users < 1) {
      throw new IllegalArgumentException("maxUsers must be >= 1, was " + users);
    }
    return new DroneLimits(targets, maxRate, OptionalInt.of(users), maxDuration);
  }

  /** Returns the maximum users across all workloads; empty if unlimited. */
  public OptionalInt maxUsers() {
    return maxUsers;
  }

  /**
   * Returns a copy that limits the duration of the load. The drone refuses a longer plan, and at
   * the limit cuts off the iterations that are still running, whatever their grace period.
   *
   * @throws IllegalArgumentException if the duration is not positive
   */
  @CheckReturnValue
  public DroneLimits maxDuration(Duration limit) {
    if (!limit.isPositive()) {
      throw new IllegalArgumentException("maxDuration must be positive, was " + limit);
    }
    return new DroneLimits(targets, maxRate, maxUsers, Optional.of(limit));
  }

  /** Returns the maximum duration of the load; empty if unlimited. */
  public Optional<Duration> maxDuration() {
    return maxDuration;
  }

  /** Tells whether load may go to the target. */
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

  private String targetsText() {
    return String.join(", ", targets());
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
