package io.orcastrike.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(OS.WINDOWS)
class MavenCommandsTest {
  @Test
  void repeatsWhatTheUserGave() {
    Map<String, String> given =
        Map.of("orca.param.q", "a b", "orca.drones", "2", "orca.test", "com.acme.Shop");
    MavenCommands commands =
        new MavenCommands("./mvnw", List.of("-pl", "load"), new TreeMap<>(given));

    assertThat(commands.run("run"))
        .isEqualTo(
            "./mvnw orca:run -pl load -Dorca.drones=2 '-Dorca.param.q=a b'"
                + " -Dorca.test=com.acme.Shop");
    assertThat(commands.check())
        .isEqualTo("./mvnw orca:check -pl load '-Dorca.param.q=a b' -Dorca.test=com.acme.Shop");
  }

  @Test
  void leavesOutWhatAnAnswerAppends() {
    assertThat(run(Map.of("orca.scale", "2", "orca.seed", "7", "orca.on", "redis://redis:6379")))
        .isEqualTo("mvn orca:run -Dorca.on=redis://redis:6379");
  }

  @Test
  void doesNotAcceptAWorseRunAgain() {
    assertThat(run(Map.of("orca.baseline", "kept", "orca.baselineAccept", "true")))
        .isEqualTo("mvn orca:run -Dorca.baseline=kept");
  }

  @Test
  void leavesOutEveryPropertyOfTheBaseline() {
    Map<String, String> given =
        Map.of("orca.baseline", "a b", "orca.baselineReadOnly", "true", "orca.drones", "2");

    assertThat(new MavenCommands("mvn", List.of("-o"), given).runWithoutBaseline("run"))
        .isEqualTo("mvn orca:run -o -Dorca.drones=2");
  }

  @ParameterizedTest
  @CsvSource({
    "orca.sink, chat:https://hooks.example/s3cret",
    "orca.args, --metrics http://shop/m?t=s3cret",
    "orca.jvmArgs, -Ddb.pwd=s3cret",
    "orca.on, jms:https://broker.example/s3cret",
    "orca.on, redis://:s3cret@redis"
  })
  void masksAnOptionThatCouldHoldASecret(String name, String value) {
    assertThat(run(Map.of(name, value))).isEqualTo("mvn orca:run '-D" + name + "=***'");
  }

  @Test
  void leavesOutThePropertiesOfOtherPlugins() {
    assertThat(run(Map.of("gpg.passphrase", "s3cret"))).isEqualTo("mvn orca:run");
  }

  private static String run(Map<String, String> properties) {
    return new MavenCommands("mvn", List.of(), properties).run("run");
  }
}
