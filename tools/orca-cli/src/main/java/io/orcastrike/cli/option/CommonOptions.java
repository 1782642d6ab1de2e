package io.orcastrike.cli.option;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that many commands have. */
public final class CommonOptions {
  @Option(
      names = {"-v", "--verbose"},
      description = "Show more: a result's tables, Orca's log, and full stack traces.")
  public boolean verbose;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "A YAML file of options; flags and ORCA_ variables override it.")
  @Nullable Path config;
}
