package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.MetricsSnapshotBuilder;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Fault;
import java.util.List;
import org.junit.jupiter.api.Test;

class MistakeFinderTest {
  private final MistakeFinder finder =
      new MistakeFinder(
          Plan.named("shop")
              .load("buyers", iterations(9))
              .scenario("buy", _ -> {})
              .scenario("browse", _ -> {})
              .build());

  /** Reports a success of one scenario, and an error of "buy". */
  private void report(String succeeded, Class<?> error) {
    ErrorKey key = new ErrorKey("buy", "", error.getName(), 0, "Shop.java:31");
    finder.add(
        MetricsSnapshotBuilder.builder()
            .longest(List.of(new MetricsSnapshot.LongestSuccess("buyers", succeeded, 1)))
            .errors(List.of(new MetricsSnapshot.Failures(key, 1, List.of("wrong"))))
            .drone(MetricsSnapshot.DroneStats.UNKNOWN)
            .build());
  }

  @Test
  void findsInvalidArgumentIfOnlyAnotherScenarioHasSucceeded() {
    report("browse", InvalidArgumentException.class);
    report("buy", IllegalStateException.class);

    assertThat(finder.mistake().map(StopReason::fault))
        .contains(new Fault.Mistake("Shop.java:31", "wrong"));
  }

  @Test
  void toleratesInvalidArgumentFromTheFirstSuccessOn() {
    report("buy", InvalidArgumentException.class);
    report("browse", InvalidArgumentException.class);

    assertThat(finder.mistake()).isEmpty();
  }

  @Test
  void findsUsageExceptionDespiteSuccesses() {
    report("buy", UsageException.class);

    assertThat(finder.mistake()).isPresent();
  }

  @Test
  void toleratesOtherExceptionsWithoutAnySuccess() {
    report("browse", IllegalArgumentException.class);

    assertThat(finder.mistake()).isEmpty();
  }
}
