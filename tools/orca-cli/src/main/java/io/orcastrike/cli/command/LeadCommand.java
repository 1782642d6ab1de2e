package io.orcastrike.cli.command;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.cli.option.BaselineOptions;
import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.Configuration;
import io.orcastrike.cli.option.LaunchOptions;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.option.ProbeOptions;
import io.orcastrike.cli.option.SwarmOptions;
import io.orcastrike.cli.option.TeamOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.TestErrorExplainer;
import io.orcastrike.cli.source.BuildAge;
import io.orcastrike.cli.source.SwarmTestArgument;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.maven.Coordinates;
import io.orcastrike.maven.PublishedBuild;
import io.orcastrike.spi.TestNotFoundException;
import io.orcastrike.spi.Transport;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orca lead}. */
@Command(
    name = "lead",
    header = "Leads a load test on a swarm of drones, connected through Redis or a plug-in.",
    customSynopsis = {
      "",
      "  orca lead com.acme:shop-test:1.2 --on redis://redis:6379 --quorum 3",
      "  orca lead ShopTest.java --on redis://redis:6379 --quorum 3 --on-loss carry-on",
      "",
      "orca lead [OPTIONS] TEST",
    },
    footer = {
      "",
      "Each drone loads the test from a Maven repository or the same path, if its --allow permits;",
      "a .java file is sent to drones started with --accept-inline. See orca drone.",
      "",
      "Exit codes: as for orca run, and 3 if the quorum is not reached or the server is"
          + " unreachable."
    })
public final class LeadCommand implements Callable<Integer> {
  private final Console console;
  private final Configuration configuration;

  @Parameters(
      paramLabel = "TEST",
      description =
          "group:artifact:version, a .java file, or a jar; append #CLASS if it contains several"
              + " tests.")
  private String test = "";

  @Option(
      names = "--fetch-within",
      paramLabel = "TIME",
      description =
          "After the run, wait up to this long for the files in --out to be fetched (in a"
              + " container, by /opt/orca/results).")
  private @Nullable Duration fetchWithin;

  @Option(
      names = "--sources",
      paramLabel = "PATH",
      description =
          "With coordinates: name the build and its age, and warn if this file or folder is newer."
              + " May be repeated.")
  private List<Path> sources = new ArrayList<>();

  @Mixin private TeamOptions team = new TeamOptions();
  @Mixin private SwarmOptions swarms = new SwarmOptions();
  @Mixin private MavenOptions maven = new MavenOptions();
  @Mixin private LoadOptions load = new LoadOptions();
  @Mixin private ProbeOptions probes = new ProbeOptions();
  @Mixin private BaselineOptions baseline = new BaselineOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private LaunchOptions launch = new LaunchOptions();
  @Mixin private CommonOptions common = new CommonOptions();

  public LeadCommand(Console console, Configuration configuration) {
    this.console = console;
    this.configuration = configuration;
  }

  @Override
  public Integer call() throws CliException, InterruptedException {
    if (fetchWithin != null && output.out == null) {
      throw LoadOptions.invalidOption("--fetch-within requires --out", "--out results");
    }
    load.addFrom(configuration);
    baseline.addFrom(configuration);
    SwarmConnector found = new SwarmConnector(console, swarms, output.sinks.plugins);
    try (Transport transport = found.connectToLead(team)) {
      Swarm swarm = found.swarm(transport);
      if (!sources.isEmpty() && Coordinates.isCoordinates(test)) {
        return leadBuild(test, swarm);
      }
      return lead(SwarmTestArgument.of(test, console, maven), swarm, List.of());
    }
  }

  /** Leads exactly the build that it names, even if another is deployed meanwhile. */
  private int leadBuild(String coordinates, Swarm swarm) throws CliException, InterruptedException {
    PublishedBuild build;
    try {
      build = maven.loader(console).allowAll().build().findBuild(coordinates);
    } catch (TestNotFoundException e) {
      throw TestErrorExplainer.of(e);
    }
    console.screen().line(BuildAge.describe(build, Instant.now()));
    Optional<String> outdated =
        BuildAge.warning(build, sources.stream().map(console.directory()::resolve).toList());
    outdated.ifPresent(text -> console.screen().line("warning: " + text)); // in time to stop
    SwarmTestArgument led = SwarmTestArgument.of(build.coordinates().toString(), console, maven);
    return lead(led, swarm, outdated.stream().toList());
  }

  private int lead(SwarmTestArgument led, Swarm swarm, List<String> warnings)
      throws CliException, InterruptedException {
    Orca.Builder builder = led.run();
    load.applyTo(builder, test);
    probes.applyTo(builder, console);
    team.applyTo(builder, swarm, console);
    led.inline().ifPresent(jar -> SwarmTestArgument.listFiles(jar, console));
    team.announce(console, swarms);
    String drones = swarms.flags() + team.flags();
    builder.launch(launch.of("lead", test, drones, maven, load, probes, baseline, output));
    if (fetchWithin != null) { // said now, so that the answer is the last output
      String time = Formats.argument(fetchWithin);
      console.screen().line("the results will wait up to %s to be fetched".formatted(time));
    }
    int exitCode =
        new Runner(console, output, baseline, common.verbose)
            .run(builder, test, (_, summary) -> summary.warnings(warnings));
    if (fetchWithin != null && output.out != null) {
      ResultsPickup.await(console.directory().resolve(output.out), fetchWithin);
    }
    return exitCode;
  }
}
