package io.orcastrike.core.internal.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orcastrike.spi.PluginSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PluginSettingsTest {
  @Test
  void treatsEmptyTextAsUnset() {
    assertThat(PluginSettings.of(Map.of("ORCA_CHANNEL", "")).text("channel")).isEmpty();
  }

  @Test
  void rejectsEmptySecretOrFile() {
    for (String variable : List.of("ORCA_KEY", "ORCA_KEY_FILE")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> PluginSettings.of(Map.of(variable, "")).secret("key"))
          .withMessageContaining(variable + " is empty");
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PluginSettings.of(Map.of("ORCA_KEY", "")).file("key"));
  }

  @Test
  void readsSecretBesideEmptyFileVariable() {
    assertThat(PluginSettings.of(Map.of("ORCA_KEY", "k", "ORCA_KEY_FILE", "")).secret("key"))
        .contains("k");
  }
}
