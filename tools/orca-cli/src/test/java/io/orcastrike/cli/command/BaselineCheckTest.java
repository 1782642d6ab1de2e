package io.orcastrike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.TestConsole;
import io.orcastrike.cli.option.BaselineOptions;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.testkit.SampleReports;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BaselineCheckTest {
  @TempDir Path folder;

  private record Ending(int exitCode, String text) {}

  @Test
  void endsOnTheComparisonIfARunThatPassedIsWorse() throws Exception {
    Ending first = check(run(0, Verdict.PASSED));
    Ending worse = check(run(200, Verdict.PASSED));

    assertThat(first.exitCode()).isZero();
    assertThat(first.text()).contains("This run was stored");
    assertThat(worse.exitCode()).isNotZero();
    assertThat(worse.text()).startsWith("WORSE").doesNotContain("PASSED").containsOnlyOnce("Next");
    assertThat(worse.text()).contains("accept it");
  }

  @Test
  void saysThatTheVerdictChangedIfTheRunFailed() throws Exception {
    check(run(0, Verdict.PASSED));

    assertThat(check(run(200, Verdict.FAILED)).text()).contains("now fails");
  }

  private static RunReport run(long failures, Verdict verdict) {
    RunReport report =
        SampleReports.builder("shop")
            .succeeded("buy", 1_000 - failures, Duration.ofMillis(10))
            .failed("buy", failures, "status 503")
            .verdict(verdict)
            .build();
    return RunReportData.toBuilder(report)
        .info(RunInfoData.toBuilder(report.info()).runId("run-" + failures).build())
        .build();
  }

  private Ending check(RunReport report) throws CliException {
    TestConsole streams = new TestConsole();
    Console plain = streams.console();
    TerminalCapabilities terminal = new TerminalCapabilities(true, false, false);
    Console console =
        new Console(
            plain.out(),
            plain.screen(),
            plain.environment(),
            folder,
            plain.clock(),
            terminal,
            terminal);
    BaselineOptions options = new BaselineOptions();
    options.folder = Path.of("baseline");
    Runner runner = new Runner(console, new OutputOptions(), options, false);
    RunFiles files = runner.newFiles();
    files.store().conclude(report, Deliveries.NONE);
    int exitCode =
        runner.finish(files.store().conclusion(report, Deliveries.NONE), files, (_, _) -> {});
    return new Ending(exitCode, streams.out().strip());
  }
}
