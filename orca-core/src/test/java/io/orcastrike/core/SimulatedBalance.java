package io.orcastrike.core;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.core.internal.leader.IterationBalance;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.CountAggregator;
import io.orcastrike.core.internal.protocol.Loss;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.result.IterationTotals;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The iteration balance of a simulated run with one workload, "load", at a steady rate.
 *
 * <p>Immutable.
 *
 * @param planned the planned iterations of all drones
 * @param drones the totals of each drone, in team order
 */
public record SimulatedBalance(long planned, List<IterationTotals> drones) {

  /** Draws the balance as a report does. */
  public static SimulatedBalance of(
      double rate,
      int seconds,
      List<CountAggregator> told,
      Map<Integer, Message.FinalReport> lasts,
      List<Loss> losses) {
    LoadProfile load =
        LoadProfile.arrivalRate(Rate.perSecond(rate)).hold(Duration.ofSeconds(seconds));
    Plan plan = Plan.named("simulated").load("load", load).scenario("nothing", _ -> {}).build();
    PlanOverrides shape = new PlanOverrides(0, 1, Optional.empty());
    RunPlan planned = RunPlan.of(plan, shape, SimulatedBalance.class.getClassLoader());
    IterationBalance balance =
        new IterationBalance(
            planned,
            told,
            i -> lasts.containsKey(i) && lasts.get(i).sums().equals(told.get(i).build()),
            lasts,
            losses);
    return new SimulatedBalance(
        planned.schedules().getFirst().planned().orElseThrow(),
        IntStream.range(0, told.size()).mapToObj(balance::drone).toList());
  }
}
