package io.orcastrike.cli.option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for comparing a run with earlier ones. */
public final class BaselineOptions {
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
      description = "Accept this run as the new level of --baseline, even if it is worse.")
  public boolean accept;

  @Option(
      names = "--baseline-ignore",
      paramLabel = "NAME",
      split = ",",
      description = "Parameters that may differ between the runs of --baseline, such as a version.")
  public List<String> ignored = new ArrayList<>();

  @Mixin public CompareOptions compare = new CompareOptions();

  /** Returns these options as flags, except the one that should be given only once. */
  public String flags() {
    return folder == null ? "" : Flags.of(this, new BaselineOptions(), "--baseline-accept");
  }
}
