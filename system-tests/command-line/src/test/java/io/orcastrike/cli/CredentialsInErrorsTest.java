package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A credential in an address is not printed, whatever is wrong with the address or its command. */
@Tag("machine")
class CredentialsInErrorsTest {
  private static final String[] ADDRESSES = {
    "%s://ann:KEY@127.0.0.1:1/path",
    "%s://KEY@no_host",
    "%s://ann:KEY/KEY?KEY#KEY@127.0.0.1:1",
    "%s://ann:KEY,KEY=KEY@127.0.0.1:1",
    "%s://ann:KEY KEY%%@127.0.0.1:1",
    "%s://127.0.0.1:1/path?token=KEY",
    "%s://127.0.0.1:1/a path?token=KEY",
    "%ss2://127.0.0.1:1?token=KEY",
    "ann:KEY@127.0.0.1:1"
  };

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "run T.java --show-config --metrics %s, http",
    "run T.java --show-config --otlp %s, http",
    "run T.java --show-config --sink elasticsearch:%s, http",
    "run T.java --show-config --repository acme=%s, http",
    "run T.java --show-config --repository %s, http",
    "run T.java --show-config --jvm %s, service:jmx",
    "lead T.java --show-config --on %s, redis",
    "run T.java --metric=%s, http",
    "run T.java --drones %s, http",
    "run T.java %s, http",
    "run T.java --config config.yaml, http",
    "doctor -v --sink %s, http",
    "doctor -v --sink elasticsearch:%s, http",
    "doctor -v --repository acme=%s, http",
    "es setup %s, http",
    "kibana install %s, http",
    "new shop --repository %s, http",
    "kubernetes run a:b:1 --metrics %s, http",
    "kubernetes run a:b:1 --repository acme=%s, http"
  })
  void printsNoCredential(String command, String scheme) throws IOException {
    for (String template : ADDRESSES) {
      String address = template.formatted(scheme).replace("KEY", Markers.of("address"));
      Files.writeString(folder.resolve("config.yaml"), "metrics: \"" + address);
      String[] arguments = command.split(" ");
      arguments[arguments.length - 1] = arguments[arguments.length - 1].formatted(address);
      TestConsole console = new TestConsole().in(folder);

      int exitCode = console.run(arguments);

      String printed = console.out() + console.err();
      assertThat(Markers.in(printed)).as(printed).isEmpty();
      assertThat(printed).as(address).isNotEmpty().doesNotContain("kubectl");
      assertThat(exitCode).as(printed).isIn(0, 2);
    }
  }
}
