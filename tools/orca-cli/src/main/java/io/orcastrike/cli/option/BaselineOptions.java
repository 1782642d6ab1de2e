package io.orcastrike.cli.option;

import io.orcastrike.cli.process.CliException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for comparing a run with earlier ones, or with the old build of a pair. */
public final class BaselineOptions {
  @Option(
      names = "--against",
      paramLabel = "NAME=VALUE",
      description =
          "Also load the old build, which this parameter selects, and exit with 99 if the new one"
              + " is worse; may be repeated. Not on a swarm.")
  public Map<String, String> against = new LinkedHashMap<>();

  @Option(
      names = "--baseline",
      paramLabel = "DIR",
      description =
          "Compare with the baseline runs in DIR. Exit with 99 if worse; otherwise store this run"
              + " there.")
  @Nullable
  public Path folder;

  @Option(
      names = "--baseline-read-only",
      description = "Compare with --baseline, but do not store this run, as for a pull request.")
  public boolean readOnly;

  @Option(
      names = "--baseline-accept",
      description =
          "Accept this run even if it is worse than --against or --baseline, whose new level it"
              + " sets.")
  public boolean accept;

  @Option(
      names = "--baseline-ignore",
      paramLabel = "NAME",
      split = ",",
      description = "Parameters that may differ between the runs of --baseline, such as a version.")
  public List<String> ignored = new ArrayList<>();

  @Mixin public CompareOptions compare = new CompareOptions();

  /** Adds the old build's parameters of environment and file that no flag gave. */
  public void addFrom(Configuration configuration) throws CliException {
    configuration
        .map("against", against.keySet())
        .forEach((name, value) -> against.put(name, value.text()));
  }

  /** Returns these options as flags, except the one that should be given only once. */
  public String flags() {
    return folder == null && against.isEmpty()
        ? ""
        : Flags.of(this, new BaselineOptions(), "--baseline-accept");
  }
}
