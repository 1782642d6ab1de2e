package io.orcastrike.cli.command;

import io.orcastrike.cli.terminal.Console;
import io.orcastrike.otlp.OtlpSink;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code orca grafana}. */
@Command(
    name = "grafana",
    header = "Prints a Grafana dashboard for Prometheus.",
    description = "It shows the metrics that --otlp pushes, not those that --prometheus serves.",
    customSynopsis = {"", "  orca grafana > orca.json", "", "orca grafana"})
public final class GrafanaCommand implements Callable<Integer> {
  private final Console console;

  public GrafanaCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    console.print(OtlpSink.grafanaDashboard());
    return 0;
  }
}
