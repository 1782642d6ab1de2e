package io.orcastrike.cli.option;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.report.compare.CompareSettings;
import java.time.Duration;
import picocli.CommandLine.Option;

/** Options for the smallest change that counts. */
public final class CompareOptions {
  @Option(
      names = "--min-change",
      paramLabel = "SHARE",
      converter = PercentConverter.class,
      description = "Smallest allowance for times, CPU time and throughput; 20%% by default.")
  double minChange = CompareSettings.DEFAULT.minChange();

  @Option(
      names = "--min-difference",
      paramLabel = "TIME",
      description = "Minimum latency change to report; 5ms by default.")
  Duration minDifference = CompareSettings.DEFAULT.minDifference();

  public CompareSettings settings() throws CliException {
    try {
      return CompareSettings.DEFAULT.minChange(minChange).minDifference(minDifference);
    } catch (IllegalArgumentException e) {
      throw LoadOptions.invalidOption("--" + e.getMessage(), "orca compare --help");
    }
  }
}
