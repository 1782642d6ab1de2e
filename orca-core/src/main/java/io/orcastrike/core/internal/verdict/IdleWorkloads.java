package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Users;
import io.orcastrike.core.internal.load.Partition;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.Departures;
import io.orcastrike.core.internal.metrics.DroneAggregator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds out whether a run only waits for the end of workloads that all their users have left. A
 * drone cannot know that, since other drones may still have users.
 */
public record IdleWorkloads(RunPlan plan, List<DroneAggregator> drones) {
  /** A run that ends within this time anyway is left to end normally. */
  private static final int MIN_SAVED_SECONDS = 5;

  /** Returns the names of those workloads; empty if any iteration runs, or may still start. */
  public List<String> find() {
    if (drones.stream().anyMatch(drone -> !drone.isFinished() && drone.last().inFlight() > 0)) {
      return List.of();
    }
    long now = drones.stream().mapToLong(DroneAggregator::covered).max().orElse(0);
    List<Schedule> open = plan.schedules().stream().filter(each -> !hasStopped(each)).toList();
    return open.stream().allMatch(this::hasNoUsers)
            && open.stream().anyMatch(each -> each.end() / 1e9 > now + MIN_SAVED_SECONDS)
        ? Selection.names(open)
        : List.of();
  }

  private boolean hasStopped(Schedule workload) {
    String name = workload.name();
    return dronesOf(workload).allMatch(i -> drones.get(i).last().stoppedMicros().containsKey(name));
  }

  private boolean hasNoUsers(Schedule workload) {
    String name = workload.name();
    return workload.profile() instanceof Users
        && dronesOf(workload)
            .allMatch(
                i ->
                    drones.get(i).last().departures().getOrDefault(name, Departures.NONE).users()
                        >= workload.share(new Partition(i, drones.size())).users());
  }

  private IntStream dronesOf(Schedule workload) {
    return IntStream.range(0, drones.size())
        .filter(i -> workload.includes(new Partition(i, drones.size())));
  }
}
