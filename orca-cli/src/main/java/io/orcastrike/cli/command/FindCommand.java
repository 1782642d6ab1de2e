package io.orcastrike.cli.command;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Workload;
import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.Configuration;
import io.orcastrike.cli.option.ConfigurationPrinter;
import io.orcastrike.cli.option.DronesOption;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.option.SearchOptions;
import io.orcastrike.cli.option.SwarmOptions;
import io.orcastrike.cli.option.TeamOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.ExitGuard;
import io.orcastrike.cli.process.LogbackSetup;
import io.orcastrike.cli.process.ShellQuoting;
import io.orcastrike.cli.process.TestErrorExplainer;
import io.orcastrike.cli.source.BundleSaver;
import io.orcastrike.cli.source.SwarmTestArgument;
import io.orcastrike.cli.source.TestArgument;
import io.orcastrike.cli.terminal.CapacityText;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.Orca;
import io.orcastrike.core.TestEnvironment;
import io.orcastrike.core.config.SteadyLoad;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.report.capacity.CapacitySearch;
import io.orcastrike.report.capacity.CapacitySearchResult;
import io.orcastrike.report.capacity.SearchOutcome;
import io.orcastrike.report.capacity.TrialEvaluator;
import io.orcastrike.report.file.CapacityJson;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import io.orcastrike.spi.Transport;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code orca find}. */
@Command(
    name = "find",
    mixinStandardHelpOptions = true,
    header = "Finds the highest rate at which a load test passes its thresholds.",
    customSynopsis = {
      "",
      "  orca find shop.jar --threshold \"p95(checkout) < 800 ms\"",
      "  orca find shop.jar --from 50 --to 5000      the plan's own thresholds, from 50 to 5000/s",
      "  orca find com.acme:shop-test:1.2 --on redis://redis:6379 --quorum 3",
      "",
      "orca find [OPTIONS] TEST",
    },
    synopsisHeading = "Examples:%n",
    footer = {
      "",
      "Each trial is a separate run at a constant total arrival rate, split among the workloads",
      "in the same proportions as in the plan. See docs/capacity.md.",
      "",
      "Exit codes: 0 found, 99 no rate passed, 98 inconclusive (limited by the drones, or out of",
      "trials), otherwise as for orca run and orca lead."
    })
public final class FindCommand implements Callable<Integer> {
  private final Console console;
  private final Configuration configuration;

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "TEST", description = RunCommand.TEST)
  private String test = "";

  @Mixin private SearchOptions options = new SearchOptions();
  @Mixin private DronesOption drones = new DronesOption();
  @Mixin private SwarmOptions swarms = new SwarmOptions();
  @Mixin private TeamOptions team = new TeamOptions();
  @Mixin private LoadOptions load = new LoadOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private MavenOptions maven = new MavenOptions();
  @Mixin private CommonOptions common = new CommonOptions();

  @SuppressWarnings("NullAway.Init") // picocli sets the spec
  public FindCommand(Console console, Configuration configuration) {
    this.console = console;
    this.configuration = configuration;
  }

  @Override
  public Integer call() throws CliException, InterruptedException {
    if (output.showConfig) {
      console.print(ConfigurationPrinter.text(spec.commandLine().getParseResult(), configuration));
      return 0;
    }
    if (output.prometheus != null) {
      throw LoadOptions.slip(
          "--prometheus is not supported by orca find, which starts many runs",
          "orca run, at the rate found");
    }
    if (load.scale != 1 || load.maxDuration != null) {
      throw LoadOptions.slip(
          "--scale and --max-duration are not supported by orca find, which sets the rate itself",
          "--from, --to and --hold");
    }
    load.addFrom(configuration);
    LogbackSetup.verbose(common.verbose);
    return swarms.on == null ? here() : onSwarm();
  }

  private int here() throws CliException, InterruptedException {
    TestLoader loader = new TestArgument(console, maven).loader(test);
    return find(
        loader,
        test,
        files -> {
          Orca.Builder builder = Orca.test(loader, test);
          drones.applyTo(builder, test);
          return builder;
        });
  }

  private int onSwarm() throws CliException, InterruptedException {
    SwarmConnector found = new SwarmConnector(console, swarms);
    try (Transport transport = found.connectToLead(team.key)) {
      Swarm swarm = found.swarm(transport);
      SwarmTestArgument led = SwarmTestArgument.of(test, console, maven);
      team.announce(console, swarms);
      return find(
          led.loader(),
          led.name(),
          files -> {
            Orca.Builder builder = led.run();
            led.inline().ifPresent(jar -> builder.sink(new BundleSaver(jar, files::folder)));
            team.applyTo(builder, swarm);
            return builder;
          });
    }
  }

  /** Creates a run, locally or on a swarm. */
  private interface RunFactory {
    Orca.Builder run(CapacityFiles files) throws CliException;
  }

  private int find(TestLoader loader, String name, RunFactory where)
      throws CliException, InterruptedException {
    Plan plan = plan(loader, name);
    List<Threshold> thresholds = options.thresholds(plan);
    CapacitySearch search = options.search(plan);
    SteadyLoad first = options.load(search.from());
    Optional<String> warning = options.warning(plan);
    warning.ifPresent(text -> console.screen().line("warning: " + text));
    CapacityFiles files = new CapacityFiles(console, output.out);
    try {
      files.begin();
    } catch (UncheckedIOException e) {
      throw TestErrorExplainer.of(test, e);
    }
    TrialRunner trials =
        new TrialRunner(console, output, new TrialEvaluator(arrivals(plan)), first.settle(), files);
    trials.run(
        search,
        (rate, to) -> {
          Orca.Builder builder = where.run(to);
          load.applyTo(builder, test);
          return builder
              .steady(Rate.perSecond(rate), first.settle(), first.hold())
              .thresholds(thresholds)
              .secrets(new TestEnvironment(console.environment()))
              .folder(to::folder);
        },
        test);
    CapacitySearchResult result =
        new CapacitySearchResult(
            plan.name(),
            name,
            search,
            first.settle(),
            first.hold(),
            search.ending(trials.trials()),
            search.conclude(
                thresholds.stream().map(Threshold::toString).toList(), trials.trials()));
    files.write(result, trials.best());
    printResult(result, trials, files, warning);
    return exitCode(result.outcome(), trials);
  }

  private Plan plan(TestLoader loader, String name) throws CliException {
    var given =
        io.orcastrike.api.Parameters.of(
            load.parameters, new TestEnvironment(console.environment()));
    try (ExitGuard guard = ExitGuard.begin(console.screen());
        LoadedBundle loaded = loader.load(name)) {
      return loaded.test().plan(given);
    } catch (TestNotFoundException e) {
      throw TestErrorExplainer.of(e);
    } catch (RuntimeException e) {
      throw TestErrorExplainer.of(test, e);
    } catch (Error e) {
      throw TestErrorExplainer.of(e);
    }
  }

  private static Set<String> arrivals(Plan plan) {
    return plan.workloads().stream()
        .filter(workload -> workload.profile() instanceof ArrivalRate)
        .map(Workload::name)
        .collect(Collectors.toSet());
  }

  private void printResult(
      CapacitySearchResult result,
      TrialRunner trials,
      CapacityFiles files,
      Optional<String> warning) {
    Optional<String> ended = trials.failed().map(FindCommand::text);
    if (output.json) {
      console.print(CapacityJson.text(result));
      ended.ifPresent(console.screen()::line);
      files.troubles().forEach(trouble -> console.screen().line("warning: " + trouble));
    } else if (output.quiet) {
      console.print(CapacityText.brief(result, console.outCapabilities(), ended, files.written()));
    } else {
      List<String> warnings = new ArrayList<>(files.troubles());
      warning.ifPresent(warnings::add);
      console.print(
          CapacityText.whole(
              result, console.outCapabilities(), ended, warnings, files.written(), next()));
    }
  }

  /** Says which run ended the search. */
  private static String text(RunReport report) {
    return "run %s ended the search: %s%s"
        .formatted(
            report.info().runId(),
            report.verdict().name().replace('_', ' '),
            report.reasons().isEmpty() ? "" : ", " + report.reasons().get(0));
  }

  private String next() {
    return "orca find "
        + ShellQuoting.quote(test)
        + (swarms.on == null ? drones.flags() : swarms.flags() + team.flags())
        + maven.flags()
        + output.sinks.flags()
        + options.flags()
        + load.flags();
  }

  private static int exitCode(SearchOutcome ending, TrialRunner trials) {
    Optional<Verdict> ended = trials.ended().or(() -> trials.failed().map(RunReport::verdict));
    Verdict verdict =
        ended.orElse(
            switch (ending) {
              case FOUND, NEVER_BROKEN -> Verdict.PASSED;
              case NEVER_KEPT -> Verdict.FAILED;
              case OUT_OF_REACH, UNFINISHED -> Verdict.INCONCLUSIVE;
            });
    return verdict.exitCode();
  }
}
