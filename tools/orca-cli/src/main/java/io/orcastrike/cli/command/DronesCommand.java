package io.orcastrike.cli.command;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.api.internal.ErrorMessage;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.PluginOptions;
import io.orcastrike.cli.option.SwarmOptions;
import io.orcastrike.cli.option.TeamOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.DroneInfo;
import io.orcastrike.core.config.SwarmInfo;
import io.orcastrike.core.config.SwarmInfo.SwarmRun;
import io.orcastrike.report.internal.text.TextStyle;
import io.orcastrike.report.internal.text.TextTable;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code orca drones}. */
@Command(
    name = "drones",
    header = "Lists the drones of a swarm, and the runs that hold them or wait for them.",
    customSynopsis = {
      "",
      "  orca drones --on redis://redis:6379",
      "  orca drones --on rediss://redis --namespace shop --sign-with leader.key",
      "",
      "orca drones [OPTIONS]",
    },
    footer = {
      "",
      "It asks as a leader does, so it needs a leader's Redis user and key.",
      "",
      "Exit codes: 3 no drone answered, or the server is unreachable for 10 s."
    })
public final class DronesCommand implements Callable<Integer> {
  private static final int MAX_COLUMN_WIDTH = 64;

  /** How long to retry, since a JVM's first TLS handshake can time out on a busy machine. */
  private static final Duration CONNECT_WITHIN = Duration.ofSeconds(10);

  private final Console console;

  @Option(names = "--sign-with", paramLabel = "FILE", description = TeamOptions.SIGN_WITH)
  private @Nullable Path key;

  @Option(names = "--json", description = "Print the result as a single JSON document.")
  private boolean json;

  @Mixin private SwarmOptions swarms = new SwarmOptions();
  @Mixin private PluginOptions plugins = new PluginOptions();
  @Mixin CommonOptions common = new CommonOptions(); // applied by Cli

  public DronesCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CliException, InterruptedException {
    SwarmConnector connector = new SwarmConnector(console, swarms, plugins);
    SwarmInfo swarm;
    try (Transport transport = connector.connectSigning(key, CONNECT_WITHIN)) {
      swarm = Orca.drones(connector.swarm(transport));
    } catch (IOException e) {
      throw new CliException(
          Verdict.NO_QUORUM,
          ErrorMessage.of(
              String.valueOf(e.getMessage()),
              "the namespace " + swarms.namespace,
              "the connection was lost, or the user is not a leader of this namespace",
              "log in as a leader's user; see orca acl"),
          e);
    }
    if (swarm.drones().isEmpty()) {
      throw new CliException(
          Verdict.NO_QUORUM,
          ErrorMessage.of(
              "no drone answered",
              "the namespace " + swarms.namespace,
              "no drone is running there, or the drones accept only signed messages (--trust)",
              "check --on and --namespace, and pass a key that the drones trust with --sign-with"),
          null);
    }
    console.printSummary((json ? document(swarm) : tables(swarm)) + "\n");
    return 0;
  }

  private String tables(SwarmInfo swarm) {
    TextTable drones = table("name", "version", "state", "since", "run").left(0, 1, 2, 3, 4);
    swarm.drones().forEach(drone -> drones.row(TextStyle.PLAIN, cells(drone)));
    List<String> lines = new ArrayList<>(drones.lines());
    for (DroneInfo drone : swarm.drones()) {
      drone.refusal().ifPresent(why -> lines.add("  %s refused: %s".formatted(drone.name(), why)));
    }
    if (!swarm.runs().isEmpty()) {
      TextTable runs = table("run", "holds", "needs", "waiting for", "test", "owner").left(0, 4, 5);
      swarm.runs().forEach(run -> runs.row(TextStyle.PLAIN, cells(run, swarm.drones())));
      lines.add("");
      lines.addAll(runs.lines());
    }
    return String.join("\n", lines);
  }

  private TextTable table(String... headings) {
    return new TextTable(console.outCapabilities(), headings).maxWidth(MAX_COLUMN_WIDTH);
  }

  private static String[] cells(DroneInfo drone) {
    return new String[] {
      drone.name(),
      drone.version().orElse(Formats.NONE),
      state(drone) + (drone.draining() ? ", draining" : ""),
      since(drone).orElse(Formats.NONE),
      drone.run().orElse(Formats.NONE)
    };
  }

  private static String[] cells(SwarmRun run, List<DroneInfo> drones) {
    long held = drones.stream().filter(drone -> drone.run().equals(Optional.of(run.id()))).count();
    return new String[] {
      run.id(),
      Formats.count(held),
      Formats.count(run.quorum()),
      run.waited()
          .map(time -> Formats.duration(time.truncatedTo(ChronoUnit.SECONDS)))
          .orElse(Formats.NONE),
      run.test(),
      run.owner().orElse(Formats.NONE)
    };
  }

  private static String document(SwarmInfo swarm) {
    ObjectNode document = new ObjectMapper().createObjectNode();
    ArrayNode drones = document.putArray("drones");
    for (DroneInfo drone : swarm.drones()) {
      drones
          .addObject()
          .put("name", drone.name())
          .put("version", drone.version().orElse(null))
          .put("state", state(drone))
          .put("draining", drone.draining())
          .put("since", since(drone).orElse(null))
          .put("run", drone.run().orElse(null))
          .put("refusal", drone.refusal().orElse(null));
    }
    ArrayNode runs = document.putArray("runs");
    for (SwarmRun run : swarm.runs()) {
      runs.addObject()
          .put("id", run.id())
          .put("test", run.test())
          .put("quorum", run.quorum())
          .put("waitedSeconds", run.waited().map(Duration::toSeconds).orElse(null))
          .put("owner", run.owner().orElse(null));
    }
    return document.toPrettyString();
  }

  private static String state(DroneInfo drone) {
    return drone.state().name().toLowerCase(Locale.ROOT);
  }

  private static Optional<String> since(DroneInfo drone) {
    return drone.since().map(at -> at.truncatedTo(ChronoUnit.SECONDS).toString());
  }
}
