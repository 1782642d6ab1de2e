package io.orcastrike.core.internal.leader;

import static io.orcastrike.api.LoadProfile.users;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.IterationOutcome;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanOrderTest {
  private static final PlanOrder ORDER =
      PlanOrder.of(
          Plan.named("shop")
              .load("shoppers", users(1).hold(ofSeconds(1)))
              .scenario("pay", _ -> {})
              .scenario("browse", _ -> {})
              .load("back office", users(1).hold(ofSeconds(1)))
              .scenario("export", _ -> {})
              .build(),
          Comparator.comparing(SeriesKey::step));

  @Test
  void sortsScenariosByPlanAndKeepsStepOrder() {
    List<SeriesStats> series =
        List.of(
            series("back office", "export", ""),
            series("shoppers", "browse", ""),
            series("shoppers", "browse", "a"),
            series("shoppers", "browse", "b"),
            series("shoppers", "pay", ""));
    assertThat(ORDER.series(series))
        .containsExactly(series.get(4), series.get(1), series.get(2), series.get(3), series.get(0));
  }

  @Test
  void sortsChecksByScenario() {
    CheckResult export = new CheckResult("export", "x", 1, 0, 0);
    CheckResult pay = new CheckResult("pay", "y", 1, 0, 0);
    assertThat(ORDER.checks(List.of(export, pay))).containsExactly(pay, export);
  }

  private static SeriesStats series(String workload, String scenario, String step) {
    SeriesKey key = new SeriesKey(workload, scenario, step, IterationOutcome.SUCCEEDED, false);
    return new SeriesStats(key, Distribution.EMPTY);
  }
}
