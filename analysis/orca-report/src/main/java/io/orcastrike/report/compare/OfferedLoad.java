package io.orcastrike.report.compare;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The mean load that a workload planned in two runs, which does not depend on the target's speed.
 *
 * @param isRate whether it is arrivals per second, and not users
 */
record OfferedLoad(boolean isRate, double before, double after) {
  /** A load below this share of another is less. */
  private static final double SAME = 0.95;

  static OfferedLoad of(String workload, RunReport before, RunReport after) {
    Map<String, Double> was = before.rates().workloadArrivals();
    Map<String, Double> is = after.rates().workloadArrivals();
    boolean isRate = was.containsKey(workload) || is.containsKey(workload);
    return new OfferedLoad(
        isRate,
        (isRate ? was : before.rates().workloadUsers()).getOrDefault(workload, 0.0),
        (isRate ? is : after.rates().workloadUsers()).getOrDefault(workload, 0.0));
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
