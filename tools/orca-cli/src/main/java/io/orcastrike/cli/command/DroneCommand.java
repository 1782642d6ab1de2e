package io.orcastrike.cli.command;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.Configuration;
import io.orcastrike.cli.option.LimitOptions;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.option.PluginOptions;
import io.orcastrike.cli.option.SwarmOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.DroneGuard;
import io.orcastrike.cli.process.HeartbeatFile;
import io.orcastrike.cli.process.LivenessMonitor;
import io.orcastrike.cli.process.LogbackSetup;
import io.orcastrike.cli.source.AllowedSources;
import io.orcastrike.cli.source.TestArgument;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.DroneBuilder;
import io.orcastrike.core.Orca;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.config.DroneLimits;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.settings.TestEnvironment;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.Commands;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code orca drone}. */
@Command(
    name = "drone",
    header = "Joins runs and generates its share of their load, until it is stopped.",
    customSynopsis = {
      "",
      "  orca drone --on redis://redis:6379 --allow com.acme",
      "  orca drone --on redis://redis:6379 --allow /tests",
      "  orca drone --on redis://redis:6379 --allow /tests/shop.jar --name d1",
      "  orca drone --on redis://redis:6379 --allow com.acme --target *.test.acme.com"
          + " --max-rate 500",
      "",
      "orca drone [OPTIONS]",
    },
    footer = {
      "",
      "Test secrets are read from this drone's ORCA_SECRET_<NAME>, _FILE or ORCA_SECRETS_FOLDER.",
      "",
      "Exit codes: 3 the server rejected the drone's user; 5 the drone must be restarted, as when",
      "a test ran out of memory or called System.exit, or a leader waits for it after its last"
          + " run;",
      "130 and 143 stopped by a signal."
    })
public final class DroneCommand implements Callable<Integer> {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

  private final Console console;
  private final Configuration configuration;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "The drone's name in reports; by default derived from its process.")
  private @Nullable String name;

  @Option(
      names = "--allow",
      paramLabel = "GROUP|PATH",
      description =
          "Allow tests from this Maven group id and its subgroups, or from this file or"
              + " folder. May be repeated. None are allowed by default.")
  private List<String> allowed = new ArrayList<>();

  @Option(
      names = "--accept-inline",
      description =
          "Run any test that a leader sends, and fetch its //DEPS if they are too large to send."
              + " See docs/operating/security.md.")
  private boolean acceptInline;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "Exit after N runs, to be restarted; no limit by default. A run counts even if it was"
              + " only prepared.")
  private int runs;

  @Option(
      names = "--run-within",
      paramLabel = "TIME",
      description = "Exit if no run reserves the drone within this time; by default wait forever.")
  private @Nullable Duration runWithin;

  @Option(
      names = "--finish-within",
      paramLabel = "TIME",
      description =
          "On a signal, wait up to this long for the current run to finish; by default"
              + " leave the run at once.")
  private Duration finishWithin = Duration.ZERO;

  @Option(names = "--request-log", paramLabel = "DIR", description = RunCommand.REQUEST_LOG)
  private @Nullable Path requestLog;

  @Option(
      names = "--trust",
      paramLabel = "FILE",
      description = "Accept only leaders with this public key; may be repeated.")
  private List<Path> trusted = new ArrayList<>();

  @Option(
      names = "--alive",
      paramLabel = "FILE",
      description =
          "For health checks: write the time to this file each second while connected and"
              + " responsive.")
  private @Nullable Path alive;

  @Mixin private LimitOptions limiting = new LimitOptions();
  @Mixin private SwarmOptions swarms = new SwarmOptions();
  @Mixin private PluginOptions plugins = new PluginOptions();
  @Mixin private MavenOptions maven = new MavenOptions();
  @Mixin private CommonOptions common = new CommonOptions();

  public DroneCommand(Console console, Configuration configuration) {
    this.console = console;
    this.configuration = configuration;
  }

  @Override
  public Integer call() throws CliException, InterruptedException {
    LogbackSetup.ofService(common.verbose);
    SwarmConnector found = new SwarmConnector(console, swarms, plugins);
    DroneLimits limits = limiting.limits();
    if (limits.maxDuration().isEmpty()) {
      configuration.find("max-duration").ifPresent(this::warnOfNoLimit);
    }
    AllowedSources places = AllowedSources.of(allowed, console.directory());
    LivenessMonitor heartbeat = new LivenessMonitor(console.clock());
    Path file = alive == null ? null : console.directory().resolve(alive);
    try (Transport transport = found.connectToServe(trusted, heartbeat::of, runWithin);
        HeartbeatFile _ = HeartbeatFile.start(file, heartbeat::heartbeats)) {
      DroneBuilder builder =
          Orca.drone(tests(places), found.swarm(transport))
              .secrets(new TestEnvironment(console.environment()))
              .clock(console.clock())
              .limits(limits)
              .jvmWarmUp(JvmWarmUp.CODE_AND_HEAP);
      if (name != null) {
        builder.name(name);
      }
      if (requestLog != null) {
        builder.requestLog(console.directory().resolve(requestLog));
      }
      if (acceptInline) {
        builder.acceptInline(maven.loader(console).build()::libraries);
      }
      if (runs != 0) {
        try {
          builder.maxRuns(runs);
        } catch (IllegalArgumentException e) {
          throw LoadOptions.invalidOption("--runs: " + e.getMessage(), "orca drone --help");
        }
      }
      console.screen().line("may run " + places.describe(acceptInline));
      console.screen().line("may send load " + limits);
      return serve(builder, heartbeat);
    }
  }

  /** It is no error, since a leader may share the drone's environment or file. */
  private void warnOfNoLimit(Configuration.Value ofRuns) {
    String problem = "max-duration (from %s) does not limit a drone".formatted(ofRuns.origin());
    String remedy = "set ORCA_DRONE_MAX_DURATION or the key drone-max-duration";
    console.screen().line("warning: " + problem + "; " + remedy);
  }

  private int serve(DroneBuilder builder, LivenessMonitor heartbeat)
      throws CliException, InterruptedException {
    SwarmDrone drone;
    try {
      drone = builder.start();
    } catch (IOException e) {
      throw new CliException(
          Verdict.NO_QUORUM, "cannot subscribe to the swarm: " + e.getMessage(), e);
    }
    try (DroneGuard guard =
        DroneGuard.begin(drone, heartbeat::heartbeats, finishWithin, console.screen())) {
      console.screen().line("waiting for runs on " + Commands.quote(String.valueOf(swarms.on)));
      Duration max = runWithin;
      if (max != null) {
        Thread.ofVirtual().start(() -> endWithoutRun(drone, max));
      }
      return guard.await();
    }
  }

  private void endWithoutRun(SwarmDrone drone, Duration max) {
    long end = System.nanoTime() + max.toNanos();
    try {
      while (!drone.isBusy()) {
        if (System.nanoTime() >= end && !drone.isReserved()) {
          console.screen().line("no run started within " + Formats.argument(max));
          drone.close();
          return;
        }
        Thread.sleep(BETWEEN_LOOKS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private TestLoader tests(AllowedSources places) throws CliException {
    MavenLoader.Builder coordinates = maven.loader(console);
    places.groups().forEach(coordinates::allow);
    return places.loader(new TestArgument(console, maven).any(), coordinates.build());
  }
}
