package io.orcastrike.cli.option;

import io.orcastrike.core.Orca;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that say when the numbers are to be believed. */
public final class ValidityOptions {
  @Option(
      names = "--max-lag",
      paramLabel = "TIME",
      description =
          "Take times as they were measured although the generator was late, up to that time at the"
              + " 99th percentile; by default what it may have added is taken into account.")
  @Nullable Duration maxLag;

  void applyTo(Orca.Builder builder) {
    Optional.ofNullable(maxLag).ifPresent(builder::maxLag);
  }
}
