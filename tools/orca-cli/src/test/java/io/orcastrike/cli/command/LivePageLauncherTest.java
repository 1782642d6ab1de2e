package io.orcastrike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.Sources;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.cli.option.OutputOptions;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LivePageLauncherTest {
  private static final Pattern ADDRESS =
      Pattern.compile("live page: (http://127\\.0\\.0\\.1:[0-9]+/)#([\\w-]+)");

  private final TestConsole console = new TestConsole().toleratingLag();

  @Test
  void isDisabledByDefault() throws Exception {
    assertThat(LivePageLauncher.open(console.console(), new OutputOptions()))
        .isEqualTo(Optional.empty());
    assertThat(console.err()).isEmpty();
  }

  @Test
  void reportsPortInUse(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("Small.java"), Sources.once("Small"));
    try (ServerSocket taken = new ServerSocket(0)) {
      String port = Integer.toString(taken.getLocalPort());
      assertThat(console.in(folder).run("run", "Small.java", "--live-port", port)).isEqualTo(2);
      assertThat(console.err())
          .contains("cannot start the live page")
          .contains("where: port " + port);
    }
  }

  @Test
  void finishesRunNormallyWithLivePage(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("Small.java"), Sources.once("Small"));
    assertThat(console.in(folder).run("run", "Small.java", "--live", "--quiet")).isZero();
    Matcher address = ADDRESS.matcher(console.err());
    assertThat(address.find()).isTrue();
    int port = URI.create(address.group(1)).getPort();
    try (ServerSocket free = new ServerSocket(port)) {
      assertThat(free.isBound()).as("the page's server is gone").isTrue();
    }
  }
}
