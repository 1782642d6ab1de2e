package io.orcastrike.core.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.metrics.StepOrder.NestedStep;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StepNameLimitTest {
  @Test
  void excludesPhasesFromStepLimit() {
    StepNameLimit names = new StepNameLimit(2, Set.of());

    assertThat(names.phase(0, "a", "first byte")).isEqualTo(new NestedStep("a", "a > first byte"));
    assertThat(names.step(0, "", "a").step()).isEqualTo("a");
    assertThat(names.step(0, "a", "b")).isEqualTo(new NestedStep("a", "b"));
    assertThat(names.merged()).isEmpty();

    assertThat(names.step(0, "", "c").step()).isEqualTo("(other)");
    assertThat(names.phase(0, "c", "first byte").step()).isEqualTo("(other) > first byte");
    assertThat(names.merged()).containsExactly("c");
  }

  @Test
  void limitsPhases() {
    StepNameLimit names = new StepNameLimit(2, Set.of());
    for (int i = 0; i < 32; i++) {
      assertThat(names.phase(0, "a", "" + i).step()).isEqualTo("a > " + i);
    }

    assertThat(names.phase(0, "a", "32").step()).isEqualTo("a > (other)");
    assertThat(names.merged()).containsExactly("32");
  }

  @Test
  void keepsTheNameOfAStepThatIsInTooManyGroups() {
    StepNameLimit names = new StepNameLimit(3, Set.of());
    List<String> all = List.of("a", "b", "c");

    List<NestedStep> places =
        all.stream()
            .flatMap(group -> all.stream().map(step -> names.step(0, group, step)))
            .toList();

    assertThat(places.subList(0, 6)).noneMatch(place -> place.parent().isEmpty());
    assertThat(places.subList(6, 9))
        .containsExactly(new NestedStep("", "a"), new NestedStep("", "b"), new NestedStep("", "c"));
  }

  @Test
  void alwaysKeepsStepsUsedByThresholds() {
    StepNameLimit names = new StepNameLimit(1, Set.of("pay > first byte"));
    names.step(0, "", "a");

    assertThat(names.phase(0, "pay", "first byte").step()).isEqualTo("pay > first byte");
    assertThat(names.phase(0, "pay", "body").step()).isEqualTo("(other) > body");
  }
}
