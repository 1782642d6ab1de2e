package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.core.SimulatedBalance;
import io.orcastrike.core.internal.metrics.CountAggregator;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.result.IterationTotals;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Compares the leader's iteration balance at the end of a run with the true counts. */
final class Accounts {
  private static final String BALANCED = "planned = started + dropped + not reached + undelivered";

  private final Truth truth;
  private final boolean losing;
  private final SimulatedBalance balance;
  private final List<CountAggregator> told;

  Accounts(
      Truth truth,
      Spec spec,
      LeaderStateMachine machine,
      Map<Integer, CountAggregator> merged,
      Map<Integer, Message.FinalReport> lasts) {
    this.truth = truth;
    this.losing = !machine.losses().isEmpty();
    this.told =
        IntStream.range(0, truth.team().size())
            .mapToObj(place -> merged.getOrDefault(place, new CountAggregator()))
            .toList();
    this.balance = SimulatedBalance.of(spec.rate(), spec.seconds(), told, lasts, machine.losses());
  }

  void check(Mistake mistake, boolean complete) {
    long sum = 0;
    for (int place = 0; place < told.size(); place++) {
      IterationTotals totals = balance.drones().get(place);
      String process = truth.process(place);
      long begun = truth.part(process).started();
      truth.check(
          begun <= totals.started() + totals.undelivered(),
          BALANCED,
          "%s began %d, of which there are %s",
          process,
          begun,
          totals);
      truth.check(
          losing || !complete || totals.undelivered() == 0,
          BALANCED,
          "%s was not lost and did not deliver all: %s",
          process,
          totals);
      sum += totals.started() + totals.dropped().total() + totals.notReached();
      sum += totals.undelivered();
      if (mistake == Mistake.TAKES_DUE_FOR_BEGUN) {
        sum -= due(told.get(place)) - totals.started() - totals.dropped().total();
      }
    }
    truth.check(
        sum == balance.planned(),
        BALANCED,
        "%d of %d: %s",
        sum,
        balance.planned(),
        balance.drones());
  }

  private static long due(CountAggregator told) {
    return told.loads().stream().mapToLong(MetricsSnapshot.WorkloadCounts::planned).sum();
  }
}
