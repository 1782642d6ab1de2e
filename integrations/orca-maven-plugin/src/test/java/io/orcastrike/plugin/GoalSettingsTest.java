package io.orcastrike.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class GoalSettingsTest {
  private final Properties ofProject = new Properties();
  private final Properties given = new Properties();

  @Test
  void forwardsOnlyOrcasProperties() {
    ofProject.putAll(Map.of("orca.maxLag", "5s", "maven.compiler.release", "21"));
    given.putAll(Map.of("orca.note", "a=ü\nb", "orca.live", "true", "gpg.passphrase", "s3cret"));

    assertThat(new GoalSettings(Map.of("orca.scale", "2"), ofProject, given).variables())
        .isEqualTo(
            Map.of(
                "ORCA_LAUNCH_HANDLED", "orca.scale",
                "ORCA_LAUNCH_DEFAULTS", "orca.maxLag=5s",
                "ORCA_LAUNCH_SETTINGS", "orca.live=true\norca.note=a%3D%C3%BC%0Ab"));
  }

  @Test
  void letsAVariableOverrideOnlyThePomsProperties() {
    ofProject.setProperty("orca.baselineReadOnly", "false");
    given.setProperty("orca.seed", "7");
    Map<String, String> configured =
        Map.of(
            "orca.baselineReadOnly", "${orca.baselineReadOnly}",
            "orca.seed", "${orca.seed}",
            "orca.out", "${orca.out}",
            "orca.jvm", "${orca.jvm}",
            "orca.scale", "10");
    Map<String, String> environment =
        Map.of(
            "ORCA_BASELINE_READ_ONLY", "true",
            "ORCA_SEED", "8",
            "ORCA_OUT", "results",
            "ORCA_JVM", "",
            "ORCA_SCALE", "2");

    assertThat(new GoalSettings(configured, ofProject, given).overridingVariables(environment))
        .containsExactlyInAnyOrder("ORCA_BASELINE_READ_ONLY", "ORCA_OUT");
  }

  @Test
  void warnsOfASettingThatTheConfigurationOverrides() {
    given.putAll(Map.of("orca.scale", "1", "orca.seed", "7", "orca.args", "-v"));
    Map<String, String> configured =
        Map.of(
            "orca.scale", "10",
            "orca.seed", "${orca.seed}",
            "orca.args", "--live -v", // from --live ${orca.args}
            "orca.drones", "2");

    assertThat(
            new GoalSettings(configured, ofProject, given)
                .warnings(Map.of("ORCA_DRONES", "3", "ORCA_SEED", "8")))
        .containsExactlyInAnyOrder(
            "ignoring orca.scale: the plugin's <configuration> overrides it",
            "ignoring ORCA_DRONES: the plugin's <configuration> overrides it");
  }
}
