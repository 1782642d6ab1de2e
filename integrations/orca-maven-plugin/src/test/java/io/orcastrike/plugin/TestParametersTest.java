package io.orcastrike.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class TestParametersTest {
  private final Properties ofProject = new Properties();
  private final Properties ofUser = new Properties();
  private final Map<String, String> environment = new HashMap<>();

  @Test
  void overridesOtherSpellings() {
    environment.putAll(Map.of("ORCA_PARAM_BASE_URL", "inherited", "ORCA_PARAM_RATE", "5"));
    ofUser.putAll(Map.of("orca.param.base-url", "given", "orca.param.CITY", ""));

    new TestParameters(Map.of("city", "Bonn"), ofProject, ofUser).addTo(environment);

    assertThat(environment)
        .isEqualTo(
            Map.of(
                "ORCA_PARAM_base-url", "given",
                "ORCA_PARAM_CITY", "",
                "ORCA_PARAM_RATE", "5",
                "ORCA_LAUNCH_PROPERTIES", ""));
  }

  @Test
  void prefersEnvironmentToPom() {
    environment.putAll(Map.of("ORCA_PARAM_TARGET", "staging", "ORCA_PARAM_RATE", "5"));
    ofProject.putAll(Map.of("orca.param.rate", "50", "orca.param.CITY", "Ulm"));

    new TestParameters(Map.of("target", "dev", "city", "Bonn"), ofProject, ofUser)
        .addTo(environment);

    assertThat(environment)
        .isEqualTo(
            Map.of(
                "ORCA_PARAM_TARGET", "staging",
                "ORCA_PARAM_RATE", "5",
                "ORCA_PARAM_CITY", "Ulm",
                "ORCA_LAUNCH_PROPERTIES", ""));
  }

  @Test
  void listsPlainPropertiesThatDoNotReachAParameter() {
    ofUser.putAll(Map.of("target", "staging", "rate", "5", "host", "shop"));

    new TestParameters(Map.of("rate", "50", "host", "shop"), ofProject, ofUser).addTo(environment);

    assertThat(environment).containsEntry("ORCA_LAUNCH_PROPERTIES", "rate\ntarget");
  }
}
