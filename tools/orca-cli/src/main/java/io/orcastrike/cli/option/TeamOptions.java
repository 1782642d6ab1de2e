package io.orcastrike.cli.option;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.cli.terminal.QuorumPrinter;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.result.internal.wording.Commands;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for choosing and leading a team of drones. */
public final class TeamOptions {
  /** The description of {@code --sign-with}. */
  public static final String SIGN_WITH =
      "Sign messages to drones with this private key; see orca keys.";

  @Option(
      names = "--quorum",
      paramLabel = "N",
      description = "Drones needed to start; 1 by default.")
  int quorum = 1;

  @Option(
      names = "--max-drones",
      paramLabel = "N",
      description = "Use up to N drones, if they are ready within 5 s of the quorum.")
  private int maxDrones;

  @Option(
      names = "--quorum-within",
      paramLabel = "TIME",
      description =
          "How long to wait for the server, and then for the quorum; 60s by default. Time in which"
              + " enough drones prepare the test does not count, for up to two attempts.")
  private @Nullable Duration quorumWithin;

  @Option(
      names = "--prepare-within",
      paramLabel = "TIME",
      description = "How long a drone may take to load and prepare the test; 2m by default.")
  private @Nullable Duration prepareWithin;

  @Option(
      names = "--swarm-size",
      paramLabel = "N",
      description =
          "The number of drones started for this run: give up as soon as too many of them have"
              + " refused for a quorum.")
  private int swarmSize;

  @Option(
      names = "--on-loss",
      paramLabel = "POLICY",
      description =
          "When a drone is lost: stop (the default), or carry-on without its load, which"
              + " tolerates losing half the drones, or a share as in carry-on:0.3.")
  private LossPolicy losses = LossPolicy.STOP;

  @Option(names = "--sign-with", paramLabel = "FILE", description = SIGN_WITH)
  @Nullable
  public Path key;

  /** Sets a run's swarm and team options, and prints its drones' refusals. */
  public void applyTo(Orca.Builder builder, Swarm swarm, Console console) throws CliException {
    if (swarmSize != 0 && swarmSize < quorum) {
      throw LoadOptions.invalidOption(
          "--swarm-size must be at least the quorum of %s, was %s".formatted(quorum, swarmSize),
          "orca lead --help");
    }
    try {
      builder.drones(quorum, maxDrones == 0 ? quorum : maxDrones);
    } catch (IllegalArgumentException e) {
      throw LoadOptions.invalidOption(
          "--quorum and --max-drones: " + e.getMessage(), "orca lead --help");
    }
    Swarm sized = swarmSize == 0 ? swarm : swarm.size(swarmSize);
    try {
      sized = prepareWithin == null ? sized : sized.prepareWithin(prepareWithin);
    } catch (IllegalArgumentException e) {
      throw LoadOptions.invalidOption("--prepare-within: " + e.getMessage(), "orca lead --help");
    }
    try {
      builder.on(quorumWithin == null ? sized : sized.quorumWithin(quorumWithin));
    } catch (IllegalArgumentException e) {
      throw LoadOptions.invalidOption("--quorum-within: " + e.getMessage(), "orca lead --help");
    }
    builder.onLoss(losses);
    builder.sink(new QuorumPrinter(console.screen()));
  }

  /** Returns how long to wait for the quorum. */
  public Duration quorumWithin(SwarmOptions swarms) {
    return quorumWithin == null
        ? ProtocolTiming.SWARM.scaled(swarms.timeScale).quorumWithin()
        : quorumWithin;
  }

  /** Prints how many drones are awaited. */
  public void announce(Console console, SwarmOptions swarms) {
    console
        .screen()
        .line(
            "waiting for %s on %s"
                .formatted(
                    Formats.plural(quorum, "drone"), Commands.quote(String.valueOf(swarms.on))));
  }

  /** Returns these options as flags. */
  public String flags() {
    return Flags.of(this, new TeamOptions());
  }
}
