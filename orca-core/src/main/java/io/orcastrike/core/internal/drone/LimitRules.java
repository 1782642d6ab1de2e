package io.orcastrike.core.internal.drone;

import io.orcastrike.api.Iterations;
import io.orcastrike.api.Target;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.config.DroneLimits;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.protocol.Demand;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.PreparedTest;
import io.orcastrike.core.internal.testcode.TestCodeRunner;
import io.orcastrike.core.loader.InlineAddress;
import io.orcastrike.core.loader.InlineBundleLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks a run against a drone's {@link DroneLimits}, and the tests that it may run. */
public final class LimitRules {
  /** So that 110/s is not above 100/s times 1.1. */
  private static final double ROUNDING = 1 + 1e-9;

  private static final int MAX_NAMED = 5;

  private LimitRules() {}

  /** Returns all limits that the plan, with its overrides, would violate. */
  static List<String> violations(DroneLimits limits, RunPlan plan) {
    return violations(limits, Demand.of(plan), plan.plan().targets().stream());
  }

  /** Returns why a drone refuses an offer: it may not run the test, or the load is too much. */
  static List<String> violations(DroneSettings drone, Message.Offer offer) {
    return refusal(drone, offer.test())
        .map(List::of)
        .orElseGet(() -> violations(drone.limits(), offer.demand()));
  }

  private static Optional<String> refusal(DroneSettings drone, String test) {
    boolean isInline = InlineAddress.parse(test).isPresent();
    if (isInline && (drone.inline().isPresent() || drone.loader() instanceof InlineBundleLoader)) {
      return Optional.empty();
    }
    try {
      drone.loader().precheck(test);
    } catch (TestNotFoundException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) { // a loader's mistake must not end the drone
      return Optional.of(TestCodeRunner.text(e, text -> text));
    }
    return isInline
        ? Optional.of("this drone does not accept tests sent by a leader without acceptInline()")
        : Optional.empty();
  }

  /** Returns the limits that a run would violate. */
  static List<String> violations(DroneLimits limits, Demand demand) {
    return violations(limits, demand, demand.targets().stream().map(Target::of));
  }

  private static List<String> violations(
      DroneLimits limits, Demand demand, Stream<Target> targets) {
    List<String> violations = new ArrayList<>();
    checkTargets(limits, demand, targets, violations);
    checkRate(limits, demand, violations);
    checkUsers(limits, demand, violations);
    Duration duration = Duration.ofNanos(demand.durationNanos());
    limits
        .maxDuration()
        .filter(longest -> duration.compareTo(longest) > 0)
        .ifPresent(
            longest ->
                violations.add(
                    "the plan lasts %s, which exceeds the drone's --max-duration of %s; shorten the plan"
                        .formatted(Formats.duration(duration), Formats.duration(longest))));
    return violations;
  }

  private static void checkTargets(
      DroneLimits limits, Demand demand, Stream<Target> targets, List<String> violations) {
    if (limits.targets().isEmpty()) {
      return;
    }
    if (demand.lacksTargets()) {
      violations.add(
          "the plan declares no targets, but the drone restricts them; add .target(\"https://…\")"
              + " to the plan");
    }
    List<Target> others = targets.filter(target -> !limits.permits(target)).toList();
    if (!others.isEmpty()) {
      String named =
          others.stream().limit(MAX_NAMED).map(Target::toString).collect(Collectors.joining(", "));
      violations.add(
          "the drone allows only %s, but the plan targets %s%s; add the target to the drone to allow it"
              .formatted(
                  String.join(", ", limits.targets()),
                  named,
                  others.size() > MAX_NAMED ? ", …" : ""));
    }
  }

  private static void checkRate(DroneLimits limits, Demand demand, List<String> violations) {
    if (limits.maxRate().isPresent()) {
      double max = limits.maxRate().getAsDouble();
      double rate = demand.rate();
      if (rate > max * ROUNDING) {
        violations.add(
            "the drone's rate limit is %s, but the plan reaches %s; reduce the scale"
                .formatted(Formats.number(max, 6) + "/s", Formats.number(rate, 6) + "/s"));
      }
    } else if (limits.maxUsers().isPresent() && demand.hasArrivals()) {
      violations.add(
          "the plan has an arrival rate, but the drone limits only users; give it a rate limit as"
              + " well");
    }
  }

  private static void checkUsers(DroneLimits limits, Demand demand, List<String> violations) {
    if (limits.maxUsers().isPresent()) {
      int max = limits.maxUsers().getAsInt();
      if (demand.users() > max) {
        violations.add(
            "the drone's user limit is %s, but the plan has %s users; reduce the scale"
                .formatted(Formats.count(max), Formats.count(demand.users())));
      }
    } else if (limits.maxRate().isPresent() && demand.users() > 0) {
      violations.add(
          "the plan has users, whose rate is not known in advance, but the drone limits only the"
              + " rate; give it a user limit as well");
    }
  }

  /**
   * Returns what the limits leave of a plan that does not violate them.
   *
   * @param asked the parameters that the test has asked for
   */
  static PreparedTest applied(DroneLimits limits, RunPlan plan, List<String> asked) {
    Duration longest = plan.latestEnd();
    boolean isTimed =
        plan.schedules().stream().noneMatch(each -> each.profile() instanceof Iterations);
    return new PreparedTest(
        plan.canonical(),
        isTimed ? plan.duration() : Duration.ZERO,
        limits.maxDuration().filter(max -> max.compareTo(longest) < 0).orElse(longest),
        asked);
  }
}
