package io.orcastrike.cli.command;

import io.orcastrike.api.Parameters;
import io.orcastrike.cli.option.BaselineOptions;
import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.option.ValidityOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.cli.terminal.LatencyExplanation;
import io.orcastrike.core.Orca;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.probes.PrometheusProbe;
import io.orcastrike.report.TextSummary;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Launch;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.Commands;
import io.orcastrike.samples.shop.Behaviour;
import io.orcastrike.samples.shop.ShopTarget;
import io.orcastrike.samples.shop.ShopTest;
import io.orcastrike.spi.Probe;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code orca demo}. */
@Command(
    name = "demo",
    header = "Starts a demo shop and load tests it with three drones for 20 s.",
    customSynopsis = {
      "",
      "  orca demo                  a healthy shop",
      "  orca demo --stall 2s       a shop that stalls once, to show the effect on latency",
      "  orca demo --pool 2         a shop with too few connections, to show a finding",
      "",
      "orca demo [OPTIONS]",
    })
public final class DemoCommand implements Callable<Integer> {
  private static final Next STALL =
      new Next("See what a stall does to the times:", "orca demo --stall 2s");
  private static final Next LARGER_POOL =
      new Next("Give the shop more connections:", "orca demo --pool 10");
  private static final Next OWN_TEST =
      new Next("Write a test for your own service:", "orca new my-load");

  private record Next(String advice, String command) {}

  private final Console console;

  @Option(names = "--stall", paramLabel = "TIME", description = "How long the shop stalls, once.")
  private @Nullable String stall;

  @Option(
      names = "--pool",
      paramLabel = "SIZE",
      description =
          "Database connections of the shop, whose metrics are then scraped. The load rises for"
              + " most of the run.")
  private @Nullable Integer pool;

  @Option(names = "--rate", paramLabel = "PER-SECOND", description = "Shoppers; 20 by default.")
  private @Nullable String rate;

  @Option(names = "--duration", paramLabel = "TIME", description = "Load duration; default 20s.")
  private @Nullable String duration;

  @Mixin private ValidityOptions validity = new ValidityOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private CommonOptions common = new CommonOptions();

  public DemoCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CliException, InterruptedException, IOException {
    LoadOptions load = new LoadOptions();
    load.validity = validity;
    setParameter(load.parameters, "rate", rate);
    setParameter(load.parameters, "duration", duration);
    Map<String, String> behaviour = new LinkedHashMap<>();
    setParameter(behaviour, "stall", stall);
    if (pool != null || !behaviour.isEmpty()) {
      // Its users would fall behind their pace, which would look like a second fault.
      load.parameters.put("backOffice", "false");
    }
    if (pool != null) {
      return runWithPool(pool, load, behaviour);
    }
    load.parameters.putAll(behaviour);
    return run(load, List.of(), stall == null ? STALL : OWN_TEST);
  }

  /** Starts the shop before the run, because the probe needs its address. */
  private int runWithPool(int size, LoadOptions load, Map<String, String> behaviour)
      throws CliException, InterruptedException, IOException {
    if (size < 1) {
      throw LoadOptions.invalidOption(
          "--pool must be at least 1, was " + size, "orca demo --pool 2");
    }
    behaviour.put("pool", Integer.toString(size));
    // Two connections then serve about 14 of the 20 shoppers per second.
    behaviour.put("latency", "60ms");
    Behaviour limited;
    try {
      limited = Behaviour.of(Parameters.of(behaviour));
      Duration length = Parameters.of(load.parameters).duration("duration", Duration.ofSeconds(20));
      load.parameters.put("ramp", length.toMillis() * 3 / 4 + "ms");
    } catch (IllegalArgumentException e) {
      throw LoadOptions.invalidOption(String.valueOf(e.getMessage()), "orca demo --help");
    }
    load.parameters.put("maxInFlight", "2000"); // shoppers wait in the shop, not in the drones
    try (ShopTarget shop = ShopTarget.start(0, limited)) {
      load.parameters.put("target", shop.address());
      Probe metrics = PrometheusProbe.of(shop.address() + ShopTarget.METRICS);
      return run(load, List.of(metrics), size < 10 ? LARGER_POOL : OWN_TEST);
    }
  }

  private int run(LoadOptions load, List<Probe> probes, Next next)
      throws CliException, InterruptedException {
    ClassPathLoader loader = new ClassPathLoader(ShopTest::new);
    Orca.Builder builder =
        Orca.test(loader, loader.name()).drones(3).launch(Launch.by(Launch.Tool.COMMAND_LINE));
    probes.forEach(builder::probe);
    load.applyTo(builder, loader.name());
    return new Runner(console, output, new BaselineOptions(), common.verbose)
        .run(builder, loader.name(), (report, summary) -> guide(report, summary, next));
  }

  /** Suggests the next demo, unless this run went wrong and the answer must explain why. */
  private void guide(RunReport report, TextSummary summary, Next next) {
    if (report.verdict().judgesService()) {
      summary.nextStep(next.advice(), next.command());
    } else if (report.verdict() == Verdict.INVALID
        && rate == null
        && report.faults(Fault.DroneShortage.class).isEmpty()) {
      // The demo's own load is light, so something else kept the machine busy.
      summary.nextStep(
          "Run the demo again, when the machine is less busy:",
          "orca demo"
              + option("--stall", stall)
              + option("--pool", pool)
              + option("--duration", duration));
    }
    String explanation = stall == null ? "" : LatencyExplanation.text(report);
    if (!explanation.isEmpty()) {
      console.printSummary(explanation + System.lineSeparator());
    }
  }

  private static String option(String name, @Nullable Object value) {
    return value == null ? "" : " " + name + " " + Commands.quote(value.toString());
  }

  private static void setParameter(
      Map<String, String> parameters, String name, @Nullable String value) {
    if (value != null) {
      parameters.put(name, value);
    }
  }
}
