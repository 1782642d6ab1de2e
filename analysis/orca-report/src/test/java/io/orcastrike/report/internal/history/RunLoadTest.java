package io.orcastrike.report.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.internal.ParameterNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunLoadTest {
  /** Any change to this text would start a new history for every user. */
  @Test
  void keepsTheTextThatNamesAHistory() {
    RunLoad load =
        new RunLoad(
            Map.of("rate", "20"), Duration.ofSeconds(90), 0.5, 1, List.of("buy"), List.of("shop"));

    assertThat(load.canonical()).isEqualTo("[{rate=20}, PT1M30S, 0.5, 1.0, [buy]]");
  }

  @Test
  void hasOneTextForAllSpellingsOfItsParameters() {
    assertThat(ParameterNames.normalized(Map.of("RATE", "20", "BASE_URL", "a")))
        .isEqualTo(ParameterNames.normalized(Map.of("rate", "20", "baseUrl", "a")))
        .hasToString("{baseurl=a, rate=20}");
  }
}
