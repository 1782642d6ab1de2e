package io.orcastrike.cli.option;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.report.compare.CompareSettings;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for the smallest change that counts. */
public final class CompareOptions {
  @Option(
      names = "--min-change",
      paramLabel = "SHARE",
      converter = PercentConverter.class,
      description =
          "Smallest allowance for times, CPU time and throughput; 20%% by default, and 0 for the"
              + " typical times of a pair.")
  @Nullable Double minChange;

  @Option(
      names = "--min-difference",
      paramLabel = "TIME",
      description =
          "Minimum latency change to report; 5ms by default, and 0.2ms for the typical times of a"
              + " pair.")
  @Nullable Duration minDifference;

  public CompareSettings settings() throws CliException {
    try {
      CompareSettings settings =
          minChange == null
              ? CompareSettings.DEFAULT
              : CompareSettings.DEFAULT.minChange(minChange);
      return minDifference == null ? settings : settings.minDifference(minDifference);
    } catch (IllegalArgumentException e) {
      throw LoadOptions.invalidOption("--" + e.getMessage(), "orca compare --help");
    }
  }
}
