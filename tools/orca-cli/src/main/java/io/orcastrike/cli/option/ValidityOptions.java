package io.orcastrike.cli.option;

import io.orcastrike.core.Orca;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for a run's validity check. */
public final class ValidityOptions {
  @Option(
      names = "--max-lag",
      paramLabel = "TIME",
      description =
          "Ignore delays up to this when the machine that generates the load is busy; by default"
              + " every delay is taken into account.")
  @Nullable Duration maxLag;

  void applyTo(Orca.Builder builder) {
    Optional.ofNullable(maxLag).ifPresent(builder::maxLag);
  }
}
