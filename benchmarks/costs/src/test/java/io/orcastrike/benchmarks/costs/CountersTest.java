package io.orcastrike.benchmarks.costs;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.orcastrike.api.Cost;
import io.orcastrike.benchmarks.costs.app.Change;
import io.orcastrike.junit.LoadTestRunner;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.RunReport;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Spring Boot's real counters have the names and labels that Orca knows. */
@Tag("machine")
@Timeout(300)
class CountersTest {
  @Test
  void countsWhatAnIterationDoes() throws Exception {
    try (Carrier carrier = Carrier.start();
        StoreProcess store = StoreProcess.start(Change.NONE, carrier)) {
      // A run of its own warms the store up, so that no iteration is counted only in part.
      LoadTestRunner.run(store.test(ZERO, ofSeconds(6)));
      RunReport report = LoadTestRunner.run(store.test(ZERO, ofSeconds(8)));

      // From the store's source. A busy machine may miss a reading, hence the tolerance.
      Map.of(
              Cost.SQL_STATEMENTS, 5.0,
              Cost.REPOSITORY_CALLS, 4.0,
              Cost.BORROWED_CONNECTIONS, 3.0,
              Cost.HTTP_CALLS, 1.0)
          .forEach(
              (cost, expected) ->
                  assertThat(report.cost(cost.id()).orElseThrow().perIteration().orElseThrow())
                      .as(cost.id())
                      .isCloseTo(expected, withinPercentage(15)));
      assertThat(report.cost(Cost.ALLOCATED_BYTES.id()).orElseThrow().methods())
          .extracting(CostResult.Method::label)
          .contains("Catalog.page");
    }
  }
}
