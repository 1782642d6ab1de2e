package io.orcastrike.report.compare;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The mean load that a workload planned in two runs, which does not depend on the target's speed.
 *
 * @param isRate whether it is arrivals per second, and not users
 */
record OfferedLoad(boolean isRate, double before, double after) {
  /** A load below this share of another is less. */
  private static final double SAME = 0.95;

  static OfferedLoad of(String workload, RunReport before, RunReport after) {
    boolean isRate =
        Stream.of(before, after).anyMatch(run -> load(run, workload, true).isPresent());
    return new OfferedLoad(
        isRate, load(before, workload, isRate).orElse(0), load(after, workload, isRate).orElse(0));
  }

  private static OptionalDouble load(RunReport run, String workload, boolean isRate) {
    return Optional.ofNullable(run.workloads().get(workload))
        .map(its -> isRate ? its.plannedArrivalRate() : its.plannedUsers())
        .orElse(OptionalDouble.empty());
  }

  /** Says in plain words which workloads are new in the later run, or have more load. */
  static List<String> rises(RunReport before, RunReport after) {
    List<String> rises = new ArrayList<>();
    for (String workload : after.workloads().keySet()) {
      OfferedLoad load = of(workload, before, after);
      if (!before.workloads().containsKey(workload)) {
        rises.add("workload %s is new".formatted(workload));
      } else if (load.before < SAME * load.after) {
        rises.add("workload %s rose %s".formatted(workload, load.text("users")));
      }
    }
    return rises;
  }

  boolean hasFallen() {
    return after < SAME * before;
  }

  /** Returns both loads with their unit, given that of users. */
  String text(String users) {
    return "from %s to %s %s"
        .formatted(
            Formats.threeDigits(before),
            Formats.threeDigits(after),
            isRate ? "iterations per second" : users);
  }
}
