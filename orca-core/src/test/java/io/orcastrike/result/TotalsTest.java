package io.orcastrike.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.internal.TotalsBuilder;
import org.junit.jupiter.api.Test;

class TotalsTest {
  private static final Totals SOME =
      TotalsBuilder.builder()
          .planned(20)
          .started(10)
          .succeeded(6)
          .failed(3)
          .interrupted(1)
          .dropped(new Totals.Dropped(1, 2, 3))
          .notReached(3)
          .undelivered(1)
          .build();

  @Test
  void balancesWhenEveryIterationIsAccountedFor() {
    assertThat(SOME.balanced()).isTrue();
    assertThat(SOME.plus(SOME).balanced()).isTrue();
    assertThat(Totals.ZERO.balanced()).isTrue();
    assertThat(TotalsBuilder.builder().planned(1).dropped(Totals.Dropped.ZERO).build().balanced())
        .isFalse();
    assertThat(
            TotalsBuilder.builder()
                .planned(1)
                .started(1)
                .dropped(Totals.Dropped.ZERO)
                .build()
                .balanced())
        .isFalse();
  }

  @Test
  void addsTotals() {
    assertThat(SOME.plus(Totals.ZERO)).isEqualTo(SOME);
    assertThat(SOME.plus(SOME))
        .isEqualTo(
            TotalsBuilder.builder()
                .planned(40)
                .started(20)
                .succeeded(12)
                .failed(6)
                .interrupted(2)
                .dropped(new Totals.Dropped(2, 4, 6))
                .notReached(6)
                .undelivered(2)
                .build());
    assertThat(SOME.ended()).isEqualTo(10);
    assertThat(SOME.dropped().total()).isEqualTo(6);
  }
}
