package io.orcastrike.cli.command;

import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.report.LivePage;
import java.io.IOException;
import java.util.Optional;

/** Opens the web page that shows a run, before the run starts. */
final class LivePageLauncher {
  private LivePageLauncher() {}

  /** Opens the page if requested, and prints its URL. */
  static Optional<LivePage> open(Console console, OutputOptions output) throws CliException {
    if (!output.live && output.livePort == null) {
      return Optional.empty();
    }
    int port = output.livePort == null ? 0 : output.livePort;
    try {
      LivePage page = LivePage.open(port);
      console.screen().line("live page: " + page.address());
      return Optional.of(page);
    } catch (IOException | IllegalArgumentException e) {
      throw CliException.of(
          "cannot start the live page: " + e.getMessage(),
          "port " + port,
          "the port is in use",
          "--live, which picks a free port");
    }
  }
}
