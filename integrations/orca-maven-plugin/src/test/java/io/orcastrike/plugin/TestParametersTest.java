package io.orcastrike.plugin;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class TestParametersTest {
  private final Properties ofProject = new Properties();
  private final Properties ofSystem = new Properties();
  private final Properties ofUser = new Properties();
  private final Map<String, String> environment = new HashMap<>();

  @Test
  void overridesOtherSpellings() {
    environment.putAll(Map.of("ORCA_PARAM_BASE_URL", "inherited", "ORCA_PARAM_RATE", "5"));
    ofUser.putAll(Map.of("orca.param.base-url", "given", "orca.param.CITY", ""));

    new TestParameters(Map.of("city", "Bonn"), ofProject, ofSystem, ofUser).addTo(environment);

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

    new TestParameters(Map.of("target", "dev", "city", "Bonn"), ofProject, ofSystem, ofUser)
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

    new TestParameters(Map.of("rate", "50", "host", "shop"), ofProject, ofSystem, ofUser)
        .addTo(environment);

    assertThat(environment).containsEntry("ORCA_LAUNCH_PROPERTIES", "rate\ntarget");
  }

  @Test
  void takesParametersFromTheOptionsOfMavensJvm() {
    ofSystem.putAll(Map.of("orca.param.target", "staging", "orca.param.rate", "5"));
    ofUser.put("orca.param.rate", "6");

    new TestParameters(Map.of("target", "dev"), ofProject, ofSystem, ofUser).addTo(environment);

    assertThat(environment)
        .containsEntry("ORCA_PARAM_target", "staging")
        .containsEntry("ORCA_PARAM_rate", "6");
  }

  @Test
  void rejectsValueThatTheLocaleCannotEncode() throws Exception {
    environment.put("ORCA_PARAM_name", "Müller");

    TestParameters.requireEncodable(environment, UTF_8);
    assertThatThrownBy(() -> TestParameters.requireEncodable(environment, US_ASCII))
        .hasMessageContainingAll("parameter name", "LC_ALL");
  }
}
