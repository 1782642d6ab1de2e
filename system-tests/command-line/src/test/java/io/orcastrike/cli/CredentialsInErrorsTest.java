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
  private static final String VALID_ADDRESS = "%s://127.0.0.1:1/path?token=KEY";
  private static final String[] ADDRESSES = {
    "%s://ann:KEY@127.0.0.1:1/path",
    "%s://KEY@no_host",
    "%s://ann:KEY/KEY?KEY#KEY@127.0.0.1:1",
    "%s://ann:KEY,KEY=KEY@127.0.0.1:1",
    "%s://ann:KEY KEY%%@127.0.0.1:1",
    VALID_ADDRESS,
    "%s://127.0.0.1:1/a path?token=KEY",
    "%ss2://127.0.0.1:1?token=KEY",
    "ann:KEY@127.0.0.1:1"
  };

  @TempDir Path folder;

  /** The addresses with which a command succeeds. Showing the configuration checks only some. */
  enum Accepted {
    NONE,
    VALID,
    ALL;

    boolean contains(String address) {
      return this == ALL || (this == VALID && address.equals(VALID_ADDRESS));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "run T.java --show-config --metrics %s, http, VALID",
    "run T.java --show-config --otlp %s, http, VALID",
    "run T.java --show-config --sink elasticsearch:%s, http, ALL",
    "run T.java --show-config --repository acme=%s, http, ALL",
    "run T.java --show-config --repository %s, http, NONE",
    "run T.java --show-config --jvm %s, service:jmx, NONE",
    "lead T.java --show-config --on %s, redis, ALL",
    "run T.java --metric=%s, http, NONE",
    "run T.java --drones %s, http, NONE",
    "run T.java %s, http, NONE",
    "run T.java --config config.yaml, http, NONE",
    "doctor -v --sink %s, http, NONE",
    "doctor -v --sink elasticsearch:%s, http, NONE",
    "doctor -v --repository acme=%s, http, NONE",
    "es setup %s, http, NONE",
    "kibana install %s, http, NONE",
    "new shop --repository %s, http, NONE",
    "kubernetes run a:b:1 --metrics %s, http, NONE",
    "kubernetes run a:b:1 --repository acme=%s, http, NONE"
  })
  void printsNoCredential(String command, String scheme, Accepted accepted) throws IOException {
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
      assertThat(exitCode).as(printed).isEqualTo(accepted.contains(template) ? 0 : 2);
    }
  }
}
