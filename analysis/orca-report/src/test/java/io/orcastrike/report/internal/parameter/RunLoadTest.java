package io.orcastrike.report.internal.parameter;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunLoadTest {
  /** Any change to this text would start a new history for every user. */
  @Test
  void keepsTheTextThatNamesAHistory() {
    SettingValues settings =
        SettingValues.USUAL.with(Setting.SCALE, 0.5).with(Setting.ONLY, List.of("buy"));

    assertThat(load(settings).canonical()).isEqualTo("[{rate=20}, PT1M30S, 0.5, 1.0, [buy]]");
  }

  @Test
  void keepsARunWithALaterSettingApart() {
    SettingValues later = new SettingValues(Map.of("latency", List.of("20")));

    assertThat(load(later).canonical()).isNotEqualTo(load(SettingValues.USUAL).canonical());
    assertThat(load(SettingValues.USUAL).changesFrom(load(later)))
        .containsExactly("the latency setting changed from 20 to unset");
  }

  private static RunLoad load(SettingValues settings) {
    return new RunLoad(Map.of("rate", "20"), Duration.ofSeconds(90), settings, List.of("shop"));
  }

  @Test
  void hasOneTextForAllSpellingsOfItsParameters() {
    assertThat(ParameterNames.normalized(Map.of("RATE", "20", "BASE_URL", "a")))
        .isEqualTo(ParameterNames.normalized(Map.of("rate", "20", "baseUrl", "a")))
        .hasToString("{baseurl=a, rate=20}");
  }
}
