package io.orcastrike.core.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StepOrderTest {
  private final StepOrder order = new StepOrder();

  @Test
  void placesStepsThatTheFirstVisitorsSkipped() {
    order.addAll(places("home", "pay"));
    order.addAll(places("log in", "home", "search", "refine", "pay", "home"));

    assertThat(order.cut()).isEqualTo(places("log in", "home", "search", "refine", "pay"));
  }

  @Test
  void sendsTheOrderAgainOnlyAfterAChange() {
    order.addAll(places("home"));
    order.cut();

    order.addAll(places("home"));
    assertThat(order.cut()).isEmpty();

    order.addAll(places("home", "pay"));
    assertThat(order.cut()).isEqualTo(places("home", "pay"));
  }

  private static List<StepOrder.NestedStep> places(String... steps) {
    return Stream.of(steps).map(step -> new StepOrder.NestedStep("", step)).toList();
  }
}
