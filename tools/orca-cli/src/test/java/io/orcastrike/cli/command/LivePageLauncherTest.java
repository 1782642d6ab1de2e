package io.orcastrike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.Sources;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.result.Verdict;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
@Tag("slow")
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

  @ParameterizedTest
  @CsvSource({"stop, INTERRUPTED", "abort, NOT_COMPLETED"})
  void buttonEndsTheRun(String button, Verdict expected, @TempDir Path folder) throws Exception {
    FutureTask<Integer> exitCode =
        new FutureTask<>(() -> console.in(folder).run("run", "Waiting.java", "--live", "--quiet"));

    try (ServerSocket target = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      Files.writeString(
          folder.resolve("Waiting.java"), Sources.waiting("Waiting", target.getLocalPort()));
      target.setSoTimeout(50_000);
      Thread.ofPlatform().start(exitCode);
      try (Socket _ = target.accept()) {
        assertThat(press(button)).isEqualTo(202);
      }
    }

    assertThat(exitCode.get()).isEqualTo(expected.exitCode());
  }

  /** Presses a button of the page, and returns the status of the answer. */
  private int press(String button) throws Exception {
    Matcher address = ADDRESS.matcher(console.err());
    assertThat(address.find()).isTrue();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address.group(1) + button))
            .header("X-Orca-Token", address.group(2))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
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
