package io.orcastrike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.Sources;
import io.orcastrike.cli.SteeredRun;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.cli.option.OutputOptions;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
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
  private final SteeredRun run = new SteeredRun();

  @Test
  void forwardsCommandsToRun() throws Exception {
    OutputOptions output = new OutputOptions();
    output.live = true;
    try (LivePageLauncher view = LivePageLauncher.open(console.console(), output).orElseThrow()) {
      assertThat(post("stop").body()).isEqualTo("the run has not started yet");
      view.steers(run);
      HttpResponse<String> answer = post("rate 1.5");
      assertThat(answer.statusCode()).isEqualTo(200);
      assertThat(answer.body()).isEqualTo("doing so at 00:47");
      assertThat(post("rate 3").statusCode()).isEqualTo(409);
      assertThat(post("pause").body())
          .isEqualTo("unknown command \"pause\"; expected rate FACTOR, stop or abort");
    }
    assertThat(run.asked()).containsExactly("rate 1.5 by live page", "rate 3.0 by live page");
  }

  private HttpResponse<String> post(String command) throws Exception {
    Matcher address = ADDRESS.matcher(console.err());
    assertThat(address.find()).as(console.err()).isTrue();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(URI.create(address.group(1) + "steer"))
              .header("X-Orca-Token", address.group(2))
              .POST(HttpRequest.BodyPublishers.ofString(command))
              .build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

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
