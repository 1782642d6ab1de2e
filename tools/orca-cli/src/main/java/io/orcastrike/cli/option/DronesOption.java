package io.orcastrike.cli.option;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.core.Orca;
import picocli.CommandLine.Option;

/** The option for the number of drones in this process. */
public final class DronesOption {
  @Option(
      names = "--drones",
      paramLabel = "N",
      description = "Divide the load among N drones, which generate it; 1 by default.")
  private int drones = 1;

  public void applyTo(Orca.Builder builder, String test) throws CliException {
    try {
      builder.drones(drones);
    } catch (IllegalArgumentException e) {
      throw LoadOptions.wrong(String.valueOf(e.getMessage()), test);
    }
  }

  /** Returns these options as flags. */
  public String flags() {
    return Flags.of(this, new DronesOption());
  }
}
