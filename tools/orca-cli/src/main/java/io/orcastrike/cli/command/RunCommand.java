package io.orcastrike.cli.command;

import io.orcastrike.cli.option.BaselineOptions;
import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.Configuration;
import io.orcastrike.cli.option.DronesOption;
import io.orcastrike.cli.option.LaunchOptions;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.option.ProbeOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.HttpLog;
import io.orcastrike.cli.source.TestArgument;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.Orca;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orca run}. */
@Command(
    name = "run",
    header = "Runs a load test on this machine, and writes a report.",
    customSynopsis = {
      "",
      "  orca run samples/shop                     a Maven or Gradle project",
      "  orca run ShopTest.java --param rate=200   a source file, with a parameter",
      "  orca run shop.jar --jvm http://localhost  find out why the target is slow",
      "  orca run shop.jar#shop.CartTest           one test of several",
      "  orca run com.acme:shop-test:1.2           a test from a Maven repository",
      "  orca run shop.jar --scale 0.1 --json      a tenth of the load, the result as JSON",
      "  orca run shop.jar --baseline kept         fail if worse than the baseline",
      "  orca run shop.jar --against url=OLD_URL   fail if worse than the old build",
      "",
      "orca run [OPTIONS] TEST",
    },
    footer = {
      "",
      "Options are read from flags, then ORCA_<OPTION> (ORCA_DRONES=3, ORCA_PARAM_rate=200), then",
      "the --config file. Secrets come from ORCA_SECRET_<NAME>, _FILE or ORCA_SECRETS_FOLDER.",
      "",
      "Exit codes: 0 passed, 99 a threshold failed, 98 invalid or inconclusive, 5 not",
      "completed, 4 the test could not be prepared, 2 usage error, 130 and 143 stopped early.",
      "A passed run exits with 99 if it is worse than its baseline or the old build, or 98 if it",
      "cannot be compared."
    })
public final class RunCommand implements Callable<Integer> {
  static final String TEST =
      "A jar, a Maven or Gradle project, a .java file, or group:artifact:version; append #CLASS"
          + " if it contains several tests.";

  static final String REQUEST_LOG =
      "Write every request to a CSV file in this folder, in JMeter's columns and with secrets"
          + " masked.";

  private final Console console;
  private final Configuration configuration;

  @Parameters(paramLabel = "TEST", description = TEST)
  private String test = "";

  @Option(
      names = "--http-log",
      paramLabel = "FILE",
      description =
          "Write the requests and responses of each workload's first 10 iterations, and each"
              + " drone's first 10 failures, to a file, with secrets masked.")
  private @Nullable Path httpLog;

  @Option(names = "--request-log", paramLabel = "DIR", description = REQUEST_LOG)
  private @Nullable Path requestLog;

  @Mixin private LoadOptions load = new LoadOptions();
  @Mixin private ProbeOptions probes = new ProbeOptions();
  @Mixin private BaselineOptions baseline = new BaselineOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private DronesOption drones = new DronesOption();
  @Mixin private MavenOptions maven = new MavenOptions();
  @Mixin private LaunchOptions launch = new LaunchOptions();
  @Mixin private CommonOptions common = new CommonOptions();

  public RunCommand(Console console, Configuration configuration) {
    this.console = console;
    this.configuration = configuration;
  }

  @Override
  public Integer call() throws CliException, InterruptedException {
    load.addFrom(configuration);
    baseline.addFrom(configuration);
    Orca.Builder builder = Orca.test(new TestArgument(console, maven).loader(test), test);
    load.applyTo(builder, test);
    LoadOptions.checkNames("--against", baseline.against, test);
    drones.applyTo(builder, test);
    probes.applyTo(builder, console);
    builder.launch(launch.of("run", test, drones.flags(), maven, load, probes, baseline, output));
    if (requestLog != null) {
      builder.requestLog(console.directory().resolve(requestLog));
    }
    try (HttpLog _ = httpLog == null ? null : HttpLog.open(console.directory().resolve(httpLog))) {
      return new Runner(console, output, baseline, common.verbose).run(builder, test);
    }
  }
}
