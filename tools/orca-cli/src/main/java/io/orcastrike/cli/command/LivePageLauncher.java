package io.orcastrike.cli.command;

import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.Run;
import io.orcastrike.core.config.SteeringCommand;
import io.orcastrike.core.config.SteeringResponse;
import io.orcastrike.report.html.LivePage;
import io.orcastrike.report.html.LivePage.Answer;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Serves the web page that shows and steers a run. Starts before the run. */
final class LivePageLauncher implements AutoCloseable {
  private final AtomicReference<@Nullable Run> run = new AtomicReference<>();
  private final LivePage page;

  private LivePageLauncher(int port) throws IOException {
    page = LivePage.open(port, this::steer);
  }

  /** Opens the page if requested, and prints its URL. */
  static Optional<LivePageLauncher> open(Console console, OutputOptions output)
      throws CliException {
    if (!output.live && output.livePort == null) {
      return Optional.empty();
    }
    int port = output.livePort == null ? 0 : output.livePort;
    try {
      LivePageLauncher view = new LivePageLauncher(port);
      console.screen().line("live page: " + view.page.address());
      return Optional.of(view);
    } catch (IOException | IllegalArgumentException e) {
      throw CliException.of(
          "cannot start the live page: " + e.getMessage(),
          "port " + port,
          "the port is in use",
          "--live, which picks a free port");
    }
  }

  LivePage page() {
    return page;
  }

  /** Connects the page to the started run. */
  void steers(Run begun) {
    run.set(begun);
  }

  private Answer steer(String command) throws InterruptedException {
    Run steered = run.get();
    if (steered == null) {
      return new Answer(false, "the run has not started yet");
    }
    try {
      SteeringResponse answer = steered.steer(SteeringCommand.parse(command), "live page");
      return new Answer(answer.accepted(), answer.text());
    } catch (IllegalArgumentException e) {
      return new Answer(false, String.valueOf(e.getMessage()));
    }
  }

  @Override
  public void close() throws InterruptedException {
    page.close();
  }
}
