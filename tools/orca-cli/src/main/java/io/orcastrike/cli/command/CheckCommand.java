package io.orcastrike.cli.command;

import static java.util.stream.Collectors.joining;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.ParameterException;
import io.orcastrike.api.ParameterInfo;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Target;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.Workload;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.TextFiles;
import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.Configuration;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.ExitGuard;
import io.orcastrike.cli.process.TestErrorExplainer;
import io.orcastrike.cli.source.SwarmTestArgument;
import io.orcastrike.cli.source.TestArgument;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.cli.terminal.TextChart;
import io.orcastrike.core.DebugRun;
import io.orcastrike.core.Orca;
import io.orcastrike.core.internal.load.PlanPart;
import io.orcastrike.core.internal.load.Preview;
import io.orcastrike.core.internal.load.Preview.WorkloadPreview;
import io.orcastrike.core.internal.loader.TestAddress;
import io.orcastrike.core.internal.secret.SecretMask;
import io.orcastrike.core.internal.settings.TestEnvironment;
import io.orcastrike.core.internal.testcode.Planning;
import io.orcastrike.core.loader.InlineAddress;
import io.orcastrike.importer.TestFromRecording;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.report.internal.text.TextStyle;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orca check}. */
@Command(
    name = "check",
    header = "Shows what a load test would do, without running it.",
    customSynopsis = {
      "",
      "  orca check samples/shop                      chart the load over time",
      "  orca check shop.jar --param rate=500         override a parameter",
      "  orca check ShopTest.java --once              run each scenario once, print every step",
      "  orca check ShopTest.java --from result.json --iteration buyers:48213",
      "                                               run one iteration of an earlier run again",
      "",
      "orca check [OPTIONS] TEST",
    })
public final class CheckCommand implements Callable<Integer> {
  private final Console console;
  private final Configuration configuration;

  @Parameters(paramLabel = "TEST", description = RunCommand.TEST)
  private String test = "";

  @Option(
      names = "--param",
      paramLabel = "NAME=VALUE",
      description = "Set a test parameter; may be repeated.")
  private Map<String, String> parameters = new LinkedHashMap<>();

  @Option(
      names = "--scale",
      paramLabel = "FACTOR",
      description = "Scale every workload by this factor, e.g. 0.1.")
  private double scale = 1;

  @Option(
      names = "--only",
      paramLabel = "NAME",
      description = "Run only this workload or scenario; may be repeated.")
  private List<String> only = new ArrayList<>();

  @Option(
      names = "--once",
      description = "Run each scenario once, with setUp and tearDown, and print every step.")
  private boolean once;

  @Option(
      names = "--from",
      paramLabel = "RESULT",
      description = "The result.json or folder of the run that --iteration refers to.")
  private @Nullable Path from;

  @Option(
      names = "--iteration",
      paramLabel = "WORKLOAD:NUMBER",
      description =
          "Run this iteration again with the run's seed, scale and parameters, and print every"
              + " step. The last request before a failure is printed too, or all with -v.")
  private @Nullable String iteration;

  @Mixin private MavenOptions maven = new MavenOptions();
  @Mixin private CommonOptions common = new CommonOptions();

  public CheckCommand(Console console, Configuration configuration) {
    this.console = console;
    this.configuration = configuration;
  }

  @Override
  public Integer call() throws CliException, InterruptedException {
    configuration
        .map("param", parameters.keySet())
        .forEach((name, value) -> parameters.put(name, value.text()));
    if (!(scale > 0) || Double.isInfinite(scale)) {
      throw LoadOptions.wrong("scale must be positive, was " + scale, test);
    }
    LoadOptions.checkNames("--param", parameters, test);
    TestEnvironment secrets = new TestEnvironment(console.environment());
    if ((from == null) != (iteration == null)) {
      throw CliException.of(
          from == null ? "--iteration requires --from" : "--from requires --iteration",
          "the options",
          "an iteration is identified by its run, workload and number",
          "--from orca-out/RUN --iteration WORKLOAD:NUMBER");
    }
    RunReport earlier = from == null ? null : StoredResult.read(console, from).report();
    if (earlier != null && scale != 1 && scale != earlier.info().scale()) {
      throw LoadOptions.invalidOption(
          "--scale differs from the scale of the run in --from", "omit --scale");
    }
    if (earlier != null
        && !only.isEmpty()
        && !Set.copyOf(only).equals(Set.copyOf(earlier.info().only()))) {
      throw LoadOptions.invalidOption(
          "--only differs from that of the run in --from", "omit --only");
    }
    // The files of a test that was packed for its run can only be compared in that form.
    SwarmTestArgument packed =
        earlier != null && InlineAddress.parse(earlier.info().test()).isPresent()
            ? SwarmTestArgument.of(test, console, maven)
            : null;
    List<String> files = new ArrayList<>();
    TestLoader loader =
        packed == null
            ? new TestArgument(console, maven).loader(test, files::addAll)
            : packed.loader();
    PropertyHints hints = new PropertyHints(console);
    try (ExitGuard _ = ExitGuard.begin(console.screen())) {
      if (earlier != null && iteration != null) {
        Orca.Builder asked = Orca.test(loader, packed == null ? test : packed.name());
        return DebugRunPrinter.ofRepeat(console, common.verbose)
            .repeat(
                asked.parameters(parameters).onParametersAsked(hints::print).secrets(secrets),
                earlier,
                iteration);
      }
      if (once) {
        int exitCode =
            new DebugRunPrinter(console, common.verbose)
                .run(
                    Orca.test(loader, test)
                        .only(only.toArray(String[]::new))
                        .parameters(parameters)
                        .onParametersAsked(hints::print)
                        .secrets(secrets));
        printRecordedValues();
        return exitCode;
      }
      var given = io.orcastrike.api.Parameters.of(parameters, secrets);
      describe(loader, given, files);
      hints.print(given.asked());
      return Verdict.PASSED.exitCode();
    } catch (DebugRun.NoSuchIterationException e) {
      throw CliException.of(
          String.valueOf(e.getMessage()),
          String.valueOf(from),
          "a typo, or the result of another run",
          "an iteration from the run's report, under Errors or Slowest iterations");
    } catch (TestNotFoundException | RuntimeException | Error e) {
      throw TestErrorExplainer.of(test, e);
    }
  }

  /** Prints the plan, or else what to choose from: the tests, or the parameters so far. */
  private void describe(TestLoader loader, io.orcastrike.api.Parameters given, List<String> files)
      throws TestNotFoundException {
    List<String> lines = new ArrayList<>();
    try (TestBundle found = loader.find(test)) {
      List<String> tests = found.tests();
      if (tests.size() > 1) {
        addList(lines, "tests", tests);
      }
      try (LoadedBundle loaded = found.open()) {
        lines.addAll(
            Planning.plan(
                loaded, given, plan -> lines(new PlanPart(plan, only), loaded, given, files)));
      }
    } catch (ParameterException e) {
      if (e.missing().isPresent() || e.missingSecret().isPresent()) {
        addList(lines, "parameters so far", asked(given));
      }
      throw e;
    } finally {
      console.print(lines.stream().map(line -> line + System.lineSeparator()).collect(joining()));
    }
  }

  private static List<String> asked(io.orcastrike.api.Parameters given) {
    List<ParameterInfo> asked = Planning.asked(given);
    int width = asked.stream().mapToInt(each -> each.name().length()).max().orElse(0);
    return asked.stream()
        .map(
            each ->
                "%s  %-8s  %s"
                    .formatted(
                        each.name() + " ".repeat(width - each.name().length()),
                        each.type().name().toLowerCase(Locale.ROOT),
                        ifOmitted(each)))
        .toList();
  }

  private static String ifOmitted(ParameterInfo parameter) {
    return parameter
        .defaultValue()
        .filter(value -> !value.isEmpty())
        .map(value -> "default " + value)
        .orElse(parameter.required() ? "required" : "optional");
  }

  /**
   * Prints an imported test's unchecked writes, and its hard-coded values, which may fail on
   * replay.
   */
  private void printRecordedValues() {
    Path file = console.directory().resolve(TestAddress.parse(test).file());
    if (!file.toString().endsWith(".java")) {
      return;
    }
    try {
      String name = String.valueOf(file.getFileName());
      List<String> lines = TestFromRecording.describeRecordedValues(name, TextFiles.read(file));
      if (!lines.isEmpty()) {
        console.print(String.join("%n".formatted(), lines) + "%n%n".formatted());
      }
    } catch (IOException e) {
      console.screen().line("warning: cannot reread %s: %s".formatted(file, e));
    }
  }

  private List<String> lines(
      PlanPart part, LoadedBundle loaded, io.orcastrike.api.Parameters given, List<String> files) {
    Plan plan = part.plan();
    Preview preview = Preview.of(plan, scale, TextChart.WIDTH, loaded.classLoader());
    TerminalCapabilities capabilities = console.outCapabilities();
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s  %s, %s"
            .formatted(
                TextStyle.BOLD.on(TerminalText.harmless(plan.name()), capabilities),
                loaded.test().getClass().getName(),
                Formats.clock(plan.duration().toSeconds())));
    preview.load().forEach(load -> lines.add("  " + TerminalText.harmless(load)));
    if (!plan.targets().isEmpty()) {
      String targets = plan.targets().stream().map(Target::toString).collect(joining(", "));
      lines.add("  to " + new SecretMask(given).apply(targets));
    }
    for (int i = 0; i < preview.workloads().size(); i++) {
      WorkloadPreview workload = preview.workloads().get(i);
      lines.add("");
      lines.add(
          "%s  in %s, expected %s"
              .formatted(
                  TextStyle.BOLD.on(TerminalText.harmless(workload.name()), capabilities),
                  workload.unit(),
                  workload.planned().isPresent()
                      ? Formats.count(workload.planned().getAsLong()) + " iterations"
                      : "as many iterations as the users can run"));
      Workload planned = Inspection.workloads(plan).get(i);
      lines.add("  " + mix(planned));
      if (planned.startsLater()) {
        lines.add("  " + TerminalText.harmless(start(planned)));
      }
      lines.addAll(TextChart.lines(workload, capabilities));
      workload
          .tooFewRows()
          .forEach(
              text ->
                  lines.add("  " + TextStyle.BAD.on(TerminalText.harmless(text), capabilities)));
    }
    addList(lines, "parameters", asked(given));
    addList(lines, "thresholds", plan.thresholds().stream().map(Object::toString).toList());
    addList(
        lines,
        "thresholds left out",
        part.omittedThresholds().stream().map(Object::toString).toList());
    addList(
        lines,
        "disruptions, which a check skips",
        Inspection.disruptions(plan).stream()
            .map(
                each -> "%s  at %s".formatted(each.name(), Formats.clock(each.start().toSeconds())))
            .toList());
    addList(
        lines, "ledgers", Inspection.verifications(plan).stream().map(CheckCommand::text).toList());
    addList(
        lines,
        "final checks",
        Inspection.finalChecks(plan).stream().map(Inspection.NamedCheck::name).toList());
    addList(lines, "files that travel with the test", files);
    return lines;
  }

  private static String start(Workload workload) {
    return "starts %safter %s"
        .formatted(
            workload.delay().isZero() ? "" : Formats.duration(workload.delay()) + " ",
            workload.after().map("\"%s\" has finished"::formatted).orElse("the run has started"));
  }

  private void addList(List<String> lines, String title, List<String> items) {
    if (!items.isEmpty()) {
      lines.add("");
      lines.add(TextStyle.BOLD.on(title, console.outCapabilities()));
      items.forEach(item -> lines.add("  " + TerminalText.harmless(item)));
    }
  }

  private static String text(Inspection.Verification verification) {
    Ledger ledger = verification.ledger();
    return "%s  %s%s%s%s"
        .formatted(
            ledger.name(),
            verification.deadline().isZero()
                ? "read once"
                : "writes must appear within " + Formats.argument(verification.deadline()),
            ledger.settlingTime().isZero()
                ? ""
                : ", a run reads again after " + Formats.argument(ledger.settlingTime()),
            ledger.allowsDuplicates() ? ", duplicates allowed" : "",
            ledger.usesUuids() ? ", ids are UUIDs" : "");
  }

  private static String mix(Workload workload) {
    int all = workload.scenarios().stream().mapToInt(WeightedScenario::weight).sum();
    return workload.scenarios().stream()
        .map(
            scenario ->
                TerminalText.harmless(scenario.name())
                    + " "
                    + Formats.percent((double) scenario.weight() / all))
        .collect(joining(", "));
  }
}
