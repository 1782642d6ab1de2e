package io.orcastrike.cli.option;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that have a run compared with earlier ones. */
public final class BaselineOptions {
  @Option(
      names = "--baseline",
      paramLabel = "DIR",
      description =
          "Compare with the good runs kept there, end with 99 when worse, and keep this one when"
              + " not.")
  @Nullable
  public Path folder;

  @Mixin public CompareOptions compare = new CompareOptions();

  /** Returns the flags that do the same. */
  public String flags() {
    return folder == null ? "" : Flags.of(this, new BaselineOptions());
  }
}
