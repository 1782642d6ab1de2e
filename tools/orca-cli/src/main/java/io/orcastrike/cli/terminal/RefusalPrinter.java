package io.orcastrike.cli.terminal;

import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultSink;

/** Prints a line for each drone that refuses a run. */
public record RefusalPrinter(Screen screen) implements ResultSink {
  @Override
  public String name() {
    return "refusals";
  }

  @Override
  public void refused(String drone, String reason) {
    String oneLine = reason.replaceAll("\\R *", "; ");
    screen.line(TerminalText.harmless("drone %s refused: %s".formatted(drone, oneLine)));
  }

  @Override
  public void ended(RunReport report) {}
}
