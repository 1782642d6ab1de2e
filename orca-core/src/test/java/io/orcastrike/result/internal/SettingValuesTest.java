package io.orcastrike.result.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SettingValuesTest {
  @Test
  void theTableHasEverySetting() {
    assertThat(Stream.of(Setting.class.getFields()).filter(it -> it.getType() == Setting.class))
        .hasSameSizeAs(Setting.ALL);
  }

  @Test
  void keepsValuesExactly() {
    List<String> names = List.of("a,b", " ", "\"");
    SettingValues settings =
        SettingValues.USUAL.with(Setting.SCALE, 1 / 3.0).with(Setting.ONLY, names);

    SettingValues sent = new SettingValues(settings.given());

    assertThat(sent.get(Setting.SCALE)).isEqualTo(1 / 3.0);
    assertThat(sent.get(Setting.ONLY)).isEqualTo(names);
    assertThat(sent.get(Setting.PAUSE_SCALE)).isOne();
  }

  @Test
  void aUsualValueIsTheSameAsNone() {
    assertThat(SettingValues.USUAL.with(Setting.SCALE, 2.0).with(Setting.SCALE, 1.0))
        .isEqualTo(SettingValues.USUAL);
  }

  @Test
  void rejectsAMalformedValue() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new SettingValues(Map.of("scale", List.of("half"))));
  }
}
