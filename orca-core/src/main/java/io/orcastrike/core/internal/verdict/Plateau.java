package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Stage;
import io.orcastrike.api.Users;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * A period in which no workload changes its number of users. Times are in seconds.
 *
 * @param users by workload, for those that have users at that time
 */
record Plateau(double from, double to, Map<String, Integer> users) {
  /** The start of a call is known only to the second, so calls this near a change are left out. */
  private static final double MARGIN = 1;

  private static final double INSTANT = 1e-6;

  /** Returns the plateaus of a plan, in order. */
  static List<Plateau> of(RunPlan plan) {
    List<Plateau> all = new ArrayList<>();
    NavigableSet<Double> corners = corners(plan);
    double from = 0;
    for (double to : corners) {
      Map<String, Integer> users = users(plan, from + INSTANT);
      if (users.equals(users(plan, to - INSTANT))) {
        boolean continues =
            !all.isEmpty() && all.getLast().to == from && all.getLast().users.equals(users);
        all.add(new Plateau(continues ? all.removeLast().from : from, to, users));
      }
      from = to;
    }
    return all.stream().map(each -> each.withoutMargins(corners.getLast())).toList();
  }

  private Plateau withoutMargins(double end) {
    return new Plateau(from == 0 ? 0 : from + MARGIN, to == end ? to : to - MARGIN, users);
  }

  /** Returns the ends of all stages. Between two of them, each number of users moves one way. */
  private static NavigableSet<Double> corners(RunPlan plan) {
    NavigableSet<Double> corners = new TreeSet<>();
    for (Schedule workload : plan.schedules()) {
      if (workload.starts() && workload.profile() instanceof Users users) {
        Duration end = Duration.ofNanos(workload.start());
        corners.add(end.toNanos() / 1e9);
        for (Stage stage : users.stages()) {
          end = end.plus(stage.duration());
          corners.add(Math.min(end.toNanos(), workload.start() + users.duration().toNanos()) / 1e9);
        }
      }
    }
    return corners.tailSet(0.0, false);
  }

  private static Map<String, Integer> users(RunPlan plan, double time) {
    Map<String, Integer> users = new HashMap<>();
    for (Schedule workload : plan.schedules()) {
      if (workload.profile() instanceof Users && workload.target(time) > 0) {
        users.put(workload.workload().name(), (int) workload.target(time));
      }
    }
    return users;
  }
}
