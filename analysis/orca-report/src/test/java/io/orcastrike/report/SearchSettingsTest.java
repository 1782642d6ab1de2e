package io.orcastrike.report;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SearchSettingsTest {
  @Test
  void holdsEachLoadAsLongAsAskedWhateverTheWindows() {
    assertThat(hold(ofSeconds(10))).hasSeconds(30);
    assertThat(hold(ofSeconds(90))).hasSeconds(30);
  }

  private static Duration hold(Duration window) {
    Plan plan =
        Plan.named("shop")
            .load("shoppers", arrivalRate(perSecond(50)).hold(ofSeconds(300)))
            .scenario("browse", _ -> {})
            .threshold(p95().below(ofSeconds(2)).over(ofSeconds(5)))
            .threshold(p95().eachRequest().below(ofSeconds(1)).over(window))
            .build();
    CapacityFinder.Builder asked =
        CapacityFinder.of(
            () -> {
              throw new AssertionError("no run is needed");
            });
    return SearchSettings.of(asked, plan).hold();
  }
}
