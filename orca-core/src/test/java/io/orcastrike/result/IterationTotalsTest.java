package io.orcastrike.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.internal.IterationTotalsBuilder;
import org.junit.jupiter.api.Test;

class IterationTotalsTest {
  private static final IterationTotals SOME =
      IterationTotalsBuilder.builder()
          .planned(20)
          .started(10)
          .succeeded(6)
          .failed(3)
          .interrupted(1)
          .dropped(new IterationTotals.Dropped(1, 2, 3))
          .notReached(3)
          .undelivered(1)
          .build();

  @Test
  void balancesWhenEveryIterationIsAccountedFor() {
    assertThat(SOME.balanced()).isTrue();
    assertThat(SOME.plus(SOME).balanced()).isTrue();
    assertThat(IterationTotals.ZERO.balanced()).isTrue();
    assertThat(
            IterationTotalsBuilder.builder()
                .planned(1)
                .dropped(IterationTotals.Dropped.ZERO)
                .build()
                .balanced())
        .isFalse();
    assertThat(
            IterationTotalsBuilder.builder()
                .planned(1)
                .started(1)
                .dropped(IterationTotals.Dropped.ZERO)
                .build()
                .balanced())
        .isFalse();
  }

  @Test
  void addsTotals() {
    assertThat(SOME.plus(IterationTotals.ZERO)).isEqualTo(SOME);
    assertThat(SOME.plus(SOME))
        .isEqualTo(
            IterationTotalsBuilder.builder()
                .planned(40)
                .started(20)
                .succeeded(12)
                .failed(6)
                .interrupted(2)
                .dropped(new IterationTotals.Dropped(2, 4, 6))
                .notReached(6)
                .undelivered(2)
                .build());
    assertThat(SOME.ended()).isEqualTo(10);
    assertThat(SOME.dropped().total()).isEqualTo(6);
  }
}
