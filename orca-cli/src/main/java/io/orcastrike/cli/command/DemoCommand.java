package io.orcastrike.cli.command;

import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.Configuration;
import io.orcastrike.cli.option.ConfigurationPrinter;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.option.PercentConverter;
import io.orcastrike.cli.option.ValidityOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.LogbackSetup;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.cli.terminal.LatencyExplanation;
import io.orcastrike.core.Orca;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.samples.shop.ShopTest;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code orca demo}. */
@Command(
    name = "demo",
    mixinStandardHelpOptions = true,
    header = "Starts a demo shop and load tests it with three drones for 20 s.",
    synopsisHeading = "Examples:%n",
    customSynopsis = {
      "",
      "  orca demo                  a healthy shop",
      "  orca demo --stall 2s       a shop that stalls once, to show the effect on latency",
      "  orca demo --errors 10%%     a shop that fails one request in ten",
      "",
      "orca demo [OPTIONS]",
    })
public final class DemoCommand implements Callable<Integer> {
  private final Console console;
  private final Configuration configuration;

  @Spec private CommandSpec spec;

  @Option(names = "--stall", paramLabel = "TIME", description = "How long the shop stalls, once.")
  private @Nullable String stall;

  @Option(names = "--latency", paramLabel = "TIME", description = "How long each request takes.")
  private @Nullable String latency;

  @Option(
      names = "--errors",
      paramLabel = "SHARE",
      converter = PercentConverter.class,
      description = "Share of requests that fail, such as 10%%.")
  private @Nullable Double errors;

  @Option(names = "--rate", paramLabel = "PER-SECOND", description = "Shoppers; 100 by default.")
  private @Nullable String rate;

  @Option(names = "--duration", paramLabel = "TIME", description = "Load duration; default 20s.")
  private @Nullable String duration;

  @Mixin private ValidityOptions validity = new ValidityOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private CommonOptions common = new CommonOptions();

  @SuppressWarnings("NullAway.Init") // picocli sets the spec
  public DemoCommand(Console console, Configuration configuration) {
    this.console = console;
    this.configuration = configuration;
  }

  @Override
  public Integer call() throws CliException, InterruptedException {
    if (output.showConfig) {
      console.print(ConfigurationPrinter.text(spec.commandLine().getParseResult(), configuration));
      return 0;
    }
    LogbackSetup.verbose(common.verbose);
    LoadOptions load = new LoadOptions();
    load.validity = validity;
    setParameter(load, "stall", stall);
    setParameter(load, "latency", latency);
    setParameter(load, "errors", errors == null ? null : errors.toString());
    setParameter(load, "rate", rate);
    setParameter(load, "duration", duration);
    ClassPathLoader loader = new ClassPathLoader(ShopTest::new);
    String next = stall == null ? "orca demo --stall 2s" : "orca new my-load";
    Orca.Builder builder = Orca.test(loader, loader.name()).drones(3);
    load.applyTo(builder, loader.name());
    return new Runner(console.whole(common.verbose), output)
        .run(
            builder,
            loader.name(),
            report -> next,
            report -> stall == null ? "" : LatencyExplanation.text(report));
  }

  private static void setParameter(LoadOptions load, String name, @Nullable String value) {
    if (value != null) {
      load.parameters.put(name, value);
    }
  }
}
