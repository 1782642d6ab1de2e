package io.orcastrike.cli.terminal;

import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.spi.ResultSink;

/** Prints why a run has no quorum yet: which drones refuse it, and which are busy. */
public record QuorumPrinter(Screen screen) implements ResultSink {
  @Override
  public String name() {
    return "quorum";
  }

  @Override
  public void refused(String runId, String drone, String reason) {
    String oneLine = reason.replaceAll("\\R *", "; ");
    screen.line(TerminalText.harmless("drone %s refused: %s".formatted(drone, oneLine)));
  }

  @Override
  public void waiting(String runId, String reason) {
    screen.line(TerminalText.harmless("still waiting: " + reason));
  }
}
