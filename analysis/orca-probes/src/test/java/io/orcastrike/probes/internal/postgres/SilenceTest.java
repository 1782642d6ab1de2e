package io.orcastrike.probes.internal.postgres;

import static java.time.Instant.ofEpochSecond;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SilenceTest {
  private final List<String> periods = new ArrayList<>();
  private final Silence silence =
      new Silence((from, to) -> periods.add(from.getEpochSecond() + "-" + to.getEpochSecond()));

  @Test
  void lastsFromTheFirstUnansweredReadingUntilTheNextAnswer() {
    silence.timedOut(ofEpochSecond(10), ofEpochSecond(15));
    silence.timedOut(ofEpochSecond(16), ofEpochSecond(21));
    silence.answered(ofEpochSecond(22), ofEpochSecond(22));

    assertThat(periods).containsExactly("10-21", "21-22");
    assertThat(silence.unconfirmed()).isZero();
  }

  @Test
  void isConfirmedByAnAnswerThatTookLong() {
    silence.timedOut(ofEpochSecond(10), ofEpochSecond(15));
    silence.answered(ofEpochSecond(16), ofEpochSecond(18));

    assertThat(periods).containsExactly("10-18");
  }

  @Test
  void doesNotBlameTheDatabaseForPausesOfOrca() {
    silence.timedOut(ofEpochSecond(10), ofEpochSecond(40));
    silence.answered(ofEpochSecond(41), ofEpochSecond(42));
    silence.timedOut(ofEpochSecond(50), ofEpochSecond(80));
    silence.answered(ofEpochSecond(81), ofEpochSecond(81));

    assertThat(periods).isEmpty();
    assertThat(silence.unconfirmed()).isEqualTo(2);
  }

  @Test
  void ignoresASlowAnswerWithoutATimeout() {
    silence.answered(ofEpochSecond(10), ofEpochSecond(14));

    assertThat(periods).isEmpty();
  }
}
