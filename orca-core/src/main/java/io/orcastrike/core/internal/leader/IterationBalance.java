package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.load.Partition;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.CountAggregator;
import io.orcastrike.core.internal.protocol.Loss;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.result.IterationTotals;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.IntPredicate;

/**
 * Accounts for each drone's planned iterations, by workload. All totals in a report are sums of
 * these.
 */
public final class IterationBalance {
  private final List<Map<String, IterationTotals>> drones = new ArrayList<>();

  /**
   * Computes the balance.
   *
   * @param plan the plan with the starts that the leader announced
   * @param received the counts received from each drone, by index
   * @param complete tells whether a drone's data matches its checksum
   * @param lasts the final reports of the drones that sent one
   */
  public IterationBalance(
      RunPlan plan,
      List<CountAggregator> received,
      IntPredicate complete,
      Map<Integer, Message.FinalReport> lasts,
      List<Loss> losses) {
    List<Integer> lost = losses.stream().map(Loss::drone).toList();
    for (int drone = 0; drone < received.size(); drone++) {
      CountAggregator sums = received.get(drone);
      Message.FinalReport last = lasts.get(drone);

      // Iterations a lost drone did not reach were still due.
      Map<String, Long> notReached =
          last == null || lost.contains(drone) ? Map.of() : last.notReached();
      Map<String, IterationTotals> totals = new LinkedHashMap<>();
      for (Schedule schedule : plan.schedules()) {
        String name = schedule.name();
        OptionalLong planned = schedule.planned(new Partition(drone, received.size()));
        totals.put(
            name,
            sums.settled(name, planned, notReached.getOrDefault(name, 0L), complete.test(drone)));
      }
      drones.add(totals);
    }
  }

  /** Returns the totals of each workload, in the order of the plan. */
  Map<String, IterationTotals> workloads() {
    Map<String, IterationTotals> sums = new LinkedHashMap<>();
    drones.forEach(
        drone -> drone.forEach((name, totals) -> sums.merge(name, totals, IterationTotals::plus)));
    return sums;
  }

  /** Returns a drone's totals, by its index in the team. */
  public IterationTotals drone(int number) {
    return drones.get(number).values().stream().reduce(IterationTotals.ZERO, IterationTotals::plus);
  }
}
