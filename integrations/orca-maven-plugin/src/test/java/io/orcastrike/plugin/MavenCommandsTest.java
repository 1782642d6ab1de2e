package io.orcastrike.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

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
    assertThat(run(Map.of("orca.scale", "2", "orca.args", "--seed 7 --live --scale=2")))
        .isEqualTo("mvn orca:run -Dorca.args=--live");
  }

  @Test
  void doesNotAcceptAWorseRunAgain() {
    assertThat(run(Map.of("orca.baseline", "kept", "orca.baselineAccept", "true")))
        .isEqualTo("mvn orca:run -Dorca.baseline=kept");
  }

  @Test
  void showsNoSecrets() {
    assertThat(
            run(
                Map.of(
                    "gpg.passphrase", "s3cret",
                    "orca.sink", "chat:https://hooks.example/s3cret",
                    "orca.args",
                        "--sink chat:https://hooks.example/s3cret --metrics http://shop/m?t=s3cret",
                    "orca.jvmArgs", "-Xmx2g -Djavax.net.ssl.trustStorePassword=s3cret")))
        .contains("--metrics http://shop/m", "-Xmx2g")
        .doesNotContain("s3cret");
  }

  private static String run(Map<String, String> properties) {
    return new MavenCommands("mvn", List.of(), properties).run("run");
  }
}
