package io.orcastrike.cli.command;

import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.Configuration;
import io.orcastrike.cli.option.DronesOption;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.option.ProbeOptions;
import io.orcastrike.cli.option.SearchOptions;
import io.orcastrike.cli.option.SwarmOptions;
import io.orcastrike.cli.option.TeamOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.ExitGuard;
import io.orcastrike.cli.process.SignalHandler;
import io.orcastrike.cli.process.SuspensionWatch;
import io.orcastrike.cli.process.TestErrorExplainer;
import io.orcastrike.cli.source.SwarmTestArgument;
import io.orcastrike.cli.source.TestArgument;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.cli.terminal.LiveTerminal;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.settings.TestEnvironment;
import io.orcastrike.otlp.OtlpSink;
import io.orcastrike.report.CapacityFinder;
import io.orcastrike.report.InvalidSearchException;
import io.orcastrike.report.ProgressLog;
import io.orcastrike.report.ResultFormats;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.CapacityResult;
import io.orcastrike.report.internal.text.CapacityText;
import io.orcastrike.result.Launch;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.Commands;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import io.orcastrike.spi.Transport;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code orca find}. */
@Command(
    name = "find",
    header = "Finds the highest rate or number of users that passes the thresholds.",
    customSynopsis = {
      "",
      "  orca find shop.jar --threshold \"p95(step pay) < 800 ms\"",
      "  orca find shop.jar --from 50 --to 5000      the plan's own thresholds, from 50 to 5000",
      "  orca find com.acme:shop-test:1.2 --on redis://redis:6379 --quorum 3",
      "",
      "orca find [OPTIONS] TEST",
    },
    footer = {
      "",
      "Each trial is a separate run at a constant load: the total arrival rate or, in a plan",
      "without one, the total number of users. It is split among those workloads in the same",
      "proportions as in the plan. If journeys are long, the load builds up for one journey",
      "before it is measured. See docs/guides/capacity.md.",
      "",
      "Exit codes: 0 found, 99 no load passed, 98 inconclusive (limited by Orca, or out of",
      "trials), otherwise as for orca run and orca lead."
    })
public final class FindCommand implements Callable<Integer> {
  private final Console console;
  private final Configuration configuration;

  @Parameters(paramLabel = "TEST", description = RunCommand.TEST)
  private String test = "";

  @Mixin private SearchOptions options = new SearchOptions();
  @Mixin private DronesOption drones = new DronesOption();
  @Mixin private SwarmOptions swarms = new SwarmOptions();
  @Mixin private TeamOptions team = new TeamOptions();
  @Mixin private LoadOptions load = new LoadOptions();
  @Mixin private ProbeOptions probes = new ProbeOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private MavenOptions maven = new MavenOptions();
  @Mixin private CommonOptions common = new CommonOptions();

  public FindCommand(Console console, Configuration configuration) {
    this.console = console;
    this.configuration = configuration;
  }

  @Override
  public Integer call() throws CliException, InterruptedException {
    if (output.prometheus != null) {
      throw LoadOptions.invalidOption(
          "--prometheus is not supported by orca find, which starts many runs",
          "orca run, at the load found");
    }
    if (load.scale != 1 || load.maxDuration != null) {
      throw LoadOptions.invalidOption(
          "--scale and --max-duration are not supported by orca find, which sets the load itself",
          "--from, --to and --hold");
    }
    load.addFrom(configuration);
    return swarms.on == null ? here() : onSwarm();
  }

  private int here() throws CliException, InterruptedException {
    TestLoader loader = new TestArgument(console, maven).loader(test);
    return find(
        () -> {
          Orca.Builder builder = Orca.test(loader, test);
          drones.applyTo(builder, test);
          return builder;
        });
  }

  private int onSwarm() throws CliException, InterruptedException {
    SwarmConnector found = new SwarmConnector(console, swarms, output.sinks.plugins);
    try (Transport transport = found.connectToLead(team)) {
      Swarm swarm = found.swarm(transport);
      SwarmTestArgument led = SwarmTestArgument.of(test, console, maven);
      led.inline().ifPresent(jar -> SwarmTestArgument.listFiles(jar, console));
      team.announce(console, swarms);
      return find(
          () -> {
            Orca.Builder builder = led.run();
            team.applyTo(builder, swarm, console);
            return builder;
          });
    }
  }

  /** Creates a run, locally or on a swarm. */
  private interface RunFactory {
    Orca.Builder run() throws CliException;
  }

  /** Carries an option's error through the search, whose callbacks throw no checked exceptions. */
  private static final class OptionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final CliException error;

    OptionException(CliException error) {
      super(error);
      this.error = error;
    }
  }

  private int find(RunFactory where) throws CliException, InterruptedException {
    CapacityFinder.Builder search =
        CapacityFinder.of(() -> newRun(where).jvmWarmUp(JvmWarmUp.CODE_AND_HEAP));
    options.applyTo(search);
    if (output.out == null) {
      search.folderUnder(console.directory().resolve("orca-out"));
    } else {
      search.folder(console.directory().resolve(output.out));
    }
    CapacityFinder finder;
    CapacityResult result;
    try (ExitGuard guard = ExitGuard.begin(console.screen())) {
      finder = search.build();
      Trials trials = new Trials(finder, guard);
      var target = new SignalHandler.Target(finder::stop, finder::terminate, finder::abort);
      try (SignalHandler _ = SignalHandler.end(target, console.screen());
          SuspensionWatch _ = SuspensionWatch.start(console.clock(), console.screen()::progress)) {
        result = finder.find(trials);
      }
    } catch (OptionException e) {
      throw e.error;
    } catch (InvalidSearchException e) {
      throw SearchOptions.explain(e);
    } catch (TestNotFoundException | RuntimeException | Error e) {
      throw TestErrorExplainer.of(test, e);
    }
    printResult(result);
    return result.verdict().exitCode();
  }

  private Orca.Builder newRun(RunFactory where) {
    try {
      Orca.Builder builder = where.run();
      load.applyTo(builder, test);
      probes.applyTo(builder, console);
      return builder
          .launch(
              new Launch(
                  Launch.Tool.COMMAND_LINE,
                  command(options.flags()),
                  command(options.fixedFlags()),
                  "",
                  ""))
          .secrets(new TestEnvironment(console.environment()))
          .clock(console.clock());
    } catch (CliException e) {
      throw new OptionException(e);
    }
  }

  /** Connects the trials to the sinks, the terminal and signals. */
  private final class Trials implements CapacityFinder.Listener {
    private final CapacityFinder finder;
    private final ExitGuard guard;
    private final Optional<OtlpSink.Builder> otlp;
    private final Set<String> warned = new HashSet<>();

    Trials(CapacityFinder finder, ExitGuard guard) throws CliException {
      this.finder = finder;
      this.guard = guard;
      this.otlp = output.otlp.builder(console);
    }

    @Override
    public void planned(String trialTime) {
      console.screen().line(trialTime);
      // The summary repeats these, but a search can take an hour.
      for (String text : finder.warnings()) {
        if (warned.add(text)) {
          console.screen().line("warning: " + text);
        }
      }
    }

    @Override
    public void starting(Orca.Builder run) {
      otlp.ifPresent(builder -> run.sink(builder.build()));
      try {
        output.sinks.sinks(console, finder::trialFolder).forEach(run::sink);
      } catch (CliException e) {
        throw new OptionException(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new OptionException(new CliException(Verdict.NOT_COMPLETED, "interrupted", e));
      }
      if (!output.quiet && console.screenCapabilities().terminal()) {
        run.sink(LiveTerminal.open(console.screen(), console.screenCapabilities()));
      }
    }

    @Override
    public void started(Run run) {
      guard.guard(run);
    }

    @Override
    public void finished(int number, Capacity.Trial trial) {
      console.screen().line(ProgressLog.line(number, trial));
    }
  }

  private void printResult(CapacityResult found) {
    TextSummary summary =
        TextSummary.of(found).files(found.files().stream().map(this::shown).toList());
    if (output.json) {
      console.print(ResultFormats.json(found));
      found.earlyEnd().map(CapacityText::endedBy).ifPresent(console.screen()::line);
      found.warnings().forEach(trouble -> console.screen().line("warning: " + trouble));
    } else {
      console.printAnswer(summary, common.verbose);
    }
  }

  /** Returns a file's path, starting with its folder as the user named it. */
  private Path shown(Path file) {
    return output.out == null
        ? console.directory().relativize(file)
        : output.out.resolve(file.getFileName());
  }

  private String command(String searchFlags) {
    return "orca find "
        + Commands.quote(test)
        + (swarms.on == null ? drones.flags() : swarms.flags() + team.flags())
        + maven.flags()
        + probes.flags()
        + output.sinks.flags()
        + searchFlags
        + load.flags();
  }
}
