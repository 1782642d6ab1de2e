package io.orcastrike.core.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThresholdPartsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "p95(step pay) < 800 ms",
        "throughput > 5/s",
        "slowdown < 2",
        "dropped < 5%",
        "failedTime(load) < 20%"
      })
  void countsFailedTimesAndRatesAsSlowness(String rule) {
    assertThat(failed(rule, State.FAILED)).isNotEmpty();
    assertThat(failed(rule, State.UNDECIDED)).isEqualTo(failed(rule, State.FAILED));
    assertThat(failed(rule, State.PASSED)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "p95(size) < 800",
        "max(size) < 800",
        "counter(bytes) < 5",
        "errorRate < 5%",
        "checkRate(ok) > 5%",
        "targetMax(heap) < 5",
        "lost(orders) <= 0"
      })
  void doesNotCountSizesOrCountsAsSlowness(String rule) {
    assertThat(failed(rule, State.FAILED)).isEmpty();
  }

  @Test
  void tellsStepsAndScenariosFromTheWholeRun() {
    assertThat(failed("p95(scenario shop, step pay) < 1 s", State.FAILED))
        .containsExactly(new Selector(Optional.of("shop"), Optional.of("pay")));
    assertThat(failed("p95(scenario shop) < 1 s", State.FAILED))
        .containsExactly(new Selector(Optional.of("shop"), Optional.empty()));
    assertThat(failed("p95 < 1 s", State.FAILED)).containsExactly(Selector.ALL);
  }

  @Test
  void givesEachRequestThatFailedItsLimit() {
    assertThat(failedOf200Pages(1))
        .containsExactly(
            Map.entry(
                new Selector(Optional.empty(), Selector.Scope.EACH_REQUEST, Optional.of("page 0")),
                0.3));
    assertThat(failedOf200Pages(21)).containsExactly(Map.entry(Selector.ALL, 0.3));
  }

  private static Map<Selector, Double> failedOf200Pages(int failed) {
    Threshold threshold = Threshold.parse("p95(each request) < 300 ms");
    List<ThresholdResult> pages = new ArrayList<>();
    for (int page = 0; page < 200; page++) {
      pages.add(
          ThresholdResultData.builder(
                  threshold, Origin.PLAN, page < failed ? State.FAILED : State.PASSED)
              .step(Optional.of("page " + page))
              .build());
    }
    return new ThresholdParts(List.of(threshold))
        .failed(List.of(ThresholdResultData.toBuilder(pages.getFirst()).requests(pages).build()));
  }

  private static Set<Selector> failed(String rule, State state) {
    Threshold threshold = Threshold.parse(rule);
    ThresholdResult result = ThresholdResultData.builder(threshold, Origin.PLAN, state).build();
    return new ThresholdParts(List.of(threshold)).failed(List.of(result)).keySet();
  }
}
