package io.orcastrike.cli.option;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.ShellQuoting;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.LossPolicy;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Swarm;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that say which drones of a swarm make a team, and how they are led. */
public final class TeamOptions {
  @Option(
      names = "--quorum",
      paramLabel = "N",
      description = "Begin with so many drones; 1 by default.")
  int quorum = 1;

  @Option(
      names = "--max-drones",
      paramLabel = "N",
      description = "Take up to so many, if they are ready when there is a quorum.")
  private int maxDrones;

  @Option(
      names = "--quorum-within",
      paramLabel = "TIME",
      description = "Give up without a quorum after that time; 60s by default.")
  private @Nullable Duration quorumWithin;

  @Option(
      names = "--on-loss",
      paramLabel = "POLICY",
      description =
          "When a drone is lost: stop (the default), carry-on or respread its load, as long as at"
              + " most half of them are lost, or another share as in respread:0.3.")
  private LossPolicy losses = LossPolicy.STOP;

  @Option(
      names = "--sign-with",
      paramLabel = "FILE",
      description = "Sign what drones are told with this private key: see orca keys.")
  @Nullable
  public Path key;

  /** Has a run led on a swarm, with such a team. */
  public void applyTo(Orca.Builder builder, Swarm swarm) throws CliException {
    try {
      builder.drones(quorum).maxDrones(maxDrones);
    } catch (IllegalArgumentException e) {
      throw LoadOptions.slip("--quorum and --max-drones: " + e.getMessage(), "orca lead --help");
    }
    builder.onLoss(losses).on(patient(swarm));
  }

  private Swarm patient(Swarm swarm) {
    return quorumWithin == null
        ? swarm
        : swarm.timing(swarm.timing().withQuorumWithin(quorumWithin));
  }

  /** Says on the screen for whom is waited. */
  public void announce(Console console, SwarmOptions swarms) {
    console
        .screen()
        .line(
            "waiting for %s drones on %s"
                .formatted(quorum, ShellQuoting.quote(String.valueOf(swarms.on))));
  }

  /** Returns the flags that make the same team. */
  public String flags() {
    return Flags.of(this, new TeamOptions());
  }
}
