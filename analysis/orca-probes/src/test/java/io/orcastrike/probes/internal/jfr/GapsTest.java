package io.orcastrike.probes.internal.jfr;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class GapsTest {
  private final Totals totals = new Totals();
  private final Gaps gaps = new Gaps(totals);

  @Test
  void leavesCostsUnknownAfterARestart() {
    gaps.add(at(19.4), at(203.1), true);
    gaps.warn();

    assertThat(totals.misses)
        .containsExactly(
            "the JVM restarted, and was not watched from 00:20 to 03:24, so costs per iteration are"
                + " unknown");
  }

  @Test
  void namesOnlyTheFirstOfManyRestarts() {
    for (int second = 10; second <= 50; second += 10) {
      gaps.add(at(second), at(second + 2), true);
    }
    gaps.warn();

    assertThat(totals.warnings)
        .singleElement()
        .asString()
        .contains("restarted 5 times", "from 00:30 to 00:32 and later")
        .doesNotContain("00:40");
  }

  @Test
  void keepsTheCostsIfTheSameProcessAnswersAgain() {
    gaps.add(at(10), at(12), false);
    gaps.warn();

    assertThat(totals.misses).isEmpty();
    assertThat(totals.warnings).singleElement().asString().contains("lost its connection");
  }

  @Test
  void keepsTheCostsAfterARestartInTheWarmUp() {
    totals.measuredFrom = 30;
    gaps.add(at(10), at(29), true);
    gaps.warn();

    assertThat(totals.misses).isEmpty();
    assertThat(totals.warnings).singleElement().asString().contains("restarted");
  }

  @Test
  void ignoresARestartBeforeTheLoad() {
    gaps.add(at(-5), at(-1), true);
    gaps.warn();

    assertThat(totals.warnings).isEmpty();
  }

  private Instant at(double second) {
    return totals.start.plusMillis(Math.round(second * 1_000));
  }
}
