package io.orcastrike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.TestConsole;
import io.orcastrike.cli.option.BaselineOptions;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.report.compare.CompareSettings;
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

  private record Ending(int exitCode, String text, String lastParagraph) {}

  @Test
  void endsOnTheComparisonIfARunThatPassedIsWorse() {
    Ending first = check(run(0, Verdict.PASSED));
    Ending worse = check(run(200, Verdict.PASSED));

    assertThat(first.exitCode()).isZero();
    assertThat(first.lastParagraph()).contains("run stored");
    assertThat(worse.exitCode()).isNotZero();
    assertThat(worse.text()).startsWith("WORSE").doesNotContain("PASSED").hasSizeLessThan(800);
    assertThat(worse.lastParagraph()).contains("--baseline-accept");
  }

  @Test
  void saysThatTheVerdictChangedIfTheRunFailed() {
    check(run(0, Verdict.PASSED));

    assertThat(check(run(200, Verdict.FAILED)).text()).contains("PASSED before, FAILED now");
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

  private Ending check(RunReport report) {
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
    int exitCode =
        new BaselineCheck(
                console,
                new OutputOptions(),
                Path.of("baseline"),
                new BaselineOptions(),
                CompareSettings.DEFAULT)
            .exitCode(report, Deliveries.NONE, folder);
    String[] paragraphs = streams.out().strip().split("\\R{2}", -1);
    return new Ending(exitCode, streams.out().strip(), paragraphs[paragraphs.length - 1]);
  }
}
