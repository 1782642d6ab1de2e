package io.orcastrike.cli.command;

import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.option.SinkOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.report.file.Replay;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.IntervalSink;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code orca sink}: exports the results of a finished run. */
@Command(
    name = "sink",
    header = "Sends the results of a finished run to a sink.",
    customSynopsis = {
      "",
      "  orca sink replay orca-out/20261122-180000-7f3a --sink elasticsearch:https://es:9200",
      "",
      "orca sink COMMAND [OPTIONS]"
    })
public final class SinkCommand {

  /** {@code orca sink replay}. */
  @Command(
      name = "replay",
      header = "Sends a finished run to a sink; existing data is kept.",
      customSynopsis = {
        "",
        "  orca sink replay orca-out/20261122-180000-7f3a --sink elasticsearch:https://es:9200",
        "",
        "orca sink replay [OPTIONS] DIR",
      },
      footer = {"", "Exit codes: 0 delivered, 3 the sink is unreachable or rejected the data."})
  public static final class ReplayCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "DIR", description = "The run's output folder.")
    private Path folder = Path.of("");

    @Mixin private SinkOptions sinks = new SinkOptions();
    @Mixin CommonOptions common = new CommonOptions(); // applied by Cli

    public ReplayCommand(Console console) {
      this.console = console;
    }

    @Override
    public Integer call() throws CliException, InterruptedException {
      Path place = console.directory().resolve(folder);
      if (sinks.addresses.isEmpty()) {
        throw LoadOptions.invalidOption(
            "missing required option --sink", "--sink elasticsearch:https://localhost:9200");
      }
      boolean isComplete = true;
      for (ResultSink sink : sinks.sinks(console, _ -> place)) {
        Delivery delivery = deliver(place, IntervalSink.required(sink));
        console.printSummary("%s: %s%n".formatted(delivery.sink(), delivery.text()));
        isComplete &= delivery.complete();
      }
      return isComplete ? 0 : Verdict.NO_QUORUM.exitCode();
    }

    private static Delivery deliver(Path place, IntervalSink sink)
        throws CliException, InterruptedException {
      Replay replay;
      try {
        replay = Replay.of(place);
      } catch (IOException e) {
        throw CliException.of(
            String.valueOf(e.getMessage()),
            place,
            "not a run's output folder",
            (StoredResult.isPending(place) ? "orca report " : "ls ") + place);
      }
      try {
        sink.check();
        return replay.into(sink);
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        throw new CliException(
            Verdict.NO_QUORUM,
            "delivery failed: " + e.getMessage() + "; the local results are intact",
            e);
      }
    }
  }
}
