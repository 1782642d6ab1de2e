package io.orcastrike.core.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.IterationTotals.Dropped;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class CountAggregatorTest {
  private final CountAggregator sums = new CountAggregator();

  @Test
  void countsDueButNotStartedAsUndelivered() {
    sums.add(Slices.second(0).load(10, 7, 1).succeeded(7, 5).build());
    assertThat(settled(30, 4))
        .isEqualTo(
            IterationTotalsBuilder.builder()
                .planned(30)
                .started(7)
                .succeeded(7)
                .dropped(new Dropped(1, 0, 0))
                .notReached(4)
                .undelivered(18)
                .build());
  }

  @Test
  void countsStartedWithoutEndAsInterrupted() {
    sums.add(Slices.second(0).load(10, 10, 0).succeeded(6, 5).failed(1, 5).build());
    assertThat(settled(10, 0))
        .isEqualTo(
            IterationTotalsBuilder.builder()
                .planned(10)
                .started(10)
                .succeeded(6)
                .failed(1)
                .interrupted(3)
                .dropped(Dropped.ZERO)
                .build());
  }

  @Test
  void infersMissingStartFromEnd() {
    sums.add(Slices.second(1).load(2, 2, 0).succeeded(5, 5).build());
    assertThat(settled(10, 0))
        .isEqualTo(
            IterationTotalsBuilder.builder()
                .planned(10)
                .started(5)
                .succeeded(5)
                .dropped(Dropped.ZERO)
                .undelivered(5)
                .build());
  }

  @Test
  void raisesPlannedCountToMatchStarted() {
    sums.add(Slices.second(0).load(10, 10, 0).succeeded(10, 5).build());
    assertThat(settled(8, 0))
        .isEqualTo(
            IterationTotalsBuilder.builder()
                .planned(10)
                .started(10)
                .succeeded(10)
                .dropped(Dropped.ZERO)
                .build());
  }

  @Test
  void countsNothingAsUndeliveredForUsers() {
    sums.add(Slices.second(0).load(10, 9, 0).succeeded(9, 5).build());
    assertThat(sums.settled("load", OptionalLong.empty(), 0, false))
        .isEqualTo(
            IterationTotalsBuilder.builder()
                .planned(9)
                .started(9)
                .succeeded(9)
                .dropped(Dropped.ZERO)
                .build());
  }

  @Test
  void exposesImbalanceInCompleteData() {
    sums.add(Slices.second(0).load(10, 10, 0).succeeded(9, 5).build());
    assertThat(sums.settled("load", OptionalLong.of(10), 0, true).balanced()).isFalse();
  }

  private IterationTotals settled(long planned, long notReached) {
    IterationTotals totals = sums.settled("load", OptionalLong.of(planned), notReached, false);
    assertThat(totals.balanced()).isTrue();
    return totals;
  }
}
