package io.orcastrike.core.internal.drone;

import io.orcastrike.api.Plan;
import io.orcastrike.api.Target;
import io.orcastrike.core.config.DroneLimits;
import io.orcastrike.core.internal.load.RunPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Checks a run against a drone's {@link DroneLimits}. */
public final class LimitRules {
  /** So that 110/s is not above 100/s times 1.1. */
  private static final double ROUNDING = 1 + 1e-9;

  private static final int MAX_NAMED = 5;

  private LimitRules() {}

  /** Returns all limits that the plan, with its overrides, would violate. */
  static List<String> broken(DroneLimits limits, RunPlan plan) {
    List<String> broken = new ArrayList<>();
    checkTargets(limits, plan.plan(), broken);
    checkRate(limits, plan, broken);
    checkUsers(limits, plan, broken);
    limits
        .maxDuration()
        .filter(longest -> plan.duration().compareTo(longest) > 0)
        .ifPresent(
            longest ->
                broken.add(
                    "a load must last at most %s here (--max-duration of the drone), lasts %s; make it shorter"
                        .formatted(DroneLimits.text(longest), DroneLimits.text(plan.duration()))));
    return broken;
  }

  private static void checkTargets(DroneLimits limits, Plan plan, List<String> broken) {
    if (limits.targets().isEmpty()) {
      return;
    }
    if (plan.targets().isEmpty()) {
      broken.add(
          "a plan must declare its targets where a drone was started with --target, plan \"%s\" declares none; add .target(\"https://…\") to it"
              .formatted(plan.name()));
    }
    List<Target> others =
        plan.targets().stream().filter(target -> !limits.permits(target)).toList();
    if (!others.isEmpty()) {
      String named =
          others.stream().limit(MAX_NAMED).map(Target::toString).collect(Collectors.joining(", "));
      broken.add(
          "load must go to %s here (--target of the drone), would go to %s%s; name that to the drone if it is meant"
              .formatted(limits.targetsText(), named, others.size() > MAX_NAMED ? ", …" : ""));
    }
  }

  private static void checkRate(DroneLimits limits, RunPlan plan, List<String> broken) {
    if (limits.maxRate().isPresent()) {
      double max = limits.maxRate().getAsDouble();
      double rate = plan.highestRate();
      if (rate > max * ROUNDING) {
        broken.add(
            "a run's rate must be at most %s here (--max-rate of the drone), reaches %s; --scale makes it less"
                .formatted(DroneLimits.text(max), DroneLimits.text(rate)));
      }
    } else if (limits.maxUsers().isPresent() && plan.hasArrivals()) {
      broken.add(
          "a rate must have a limit where users have one: the drone has --max-users and no"
              + " --max-rate, and the plan has an arrival rate");
    }
  }

  private static void checkUsers(DroneLimits limits, RunPlan plan, List<String> broken) {
    if (limits.maxUsers().isPresent()) {
      int max = limits.maxUsers().getAsInt();
      if (plan.maxUsers() > max) {
        broken.add(
            String.format(
                Locale.ROOT,
                "a run's users must be at most %,d here (--max-users of the drone), are %,d;"
                    + " --scale makes them fewer",
                max,
                plan.maxUsers()));
      }
    } else if (limits.maxRate().isPresent() && plan.maxUsers() > 0) {
      broken.add(
          "users must have a limit where a rate has one, as nobody knows beforehand how often they"
              + " come: the drone has --max-rate and no --max-users, and the plan has users");
    }
  }

  /** Returns the maximum factor for the plan's rate, or 0 if there is no limit. */
  static double maxFactor(DroneLimits limits, RunPlan plan) {
    double rate = plan.highestRate();
    return limits.maxRate().isEmpty() || rate == 0
        ? 0
        : limits.maxRate().getAsDouble() / rate * ROUNDING;
  }
}
