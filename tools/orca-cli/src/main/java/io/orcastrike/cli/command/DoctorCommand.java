package io.orcastrike.cli.command;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.cli.doctor.CheckList;
import io.orcastrike.cli.doctor.CheckOutcome;
import io.orcastrike.cli.option.AddressArgument;
import io.orcastrike.cli.option.CommonOptions;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.option.SinkOptions;
import io.orcastrike.cli.option.SwarmOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.source.AllowedSources;
import io.orcastrike.cli.terminal.CheckOutcomeText;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.plugin.Endpoint;
import io.orcastrike.redis.RedisAddress;
import io.orcastrike.redis.internal.RedisTransportProvider;
import io.orcastrike.spi.PluginSettings;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.Transport;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code orca doctor}. */
@Command(
    name = "doctor",
    header = "Checks that this machine and a swarm's servers are ready for a run.",
    customSynopsis = {
      "",
      "  orca doctor                                           this machine",
      "  orca doctor --on redis://redis:6379 --role leader     also check Redis, as the leader's"
          + " user",
      "  orca doctor --on redis://redis:6379 --allow /tests --trust leader.pub",
      "  orca doctor --sink elasticsearch:https://es:9200 --json",
      "",
      "orca doctor [OPTIONS]",
    },
    footer = {
      "",
      "Accepts the options of a drone or leader, but starts and changes nothing.",
      "",
      "Exit codes: 0 passed, possibly with warnings, 2 usage error, 3 a check failed."
    })
public final class DoctorCommand implements Callable<Integer> {
  /** The exit code if a check failed. */
  private static final int CHECK_FAILED = 3;

  private final Console console;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      description = "As in orca acl: one of ${COMPLETION-CANDIDATES}; drone by default.")
  private AclCommand.Role role = AclCommand.Role.drone;

  @Option(
      names = "--allow",
      paramLabel = "GROUP|PATH",
      description = "As in orca drone; may be repeated.")
  private List<String> allowed = new ArrayList<>();

  @Option(
      names = "--trust",
      paramLabel = "FILE",
      description = "As in orca drone: a leader's public key; may be repeated.")
  private List<Path> trusted = new ArrayList<>();

  @Option(
      names = "--sign-with",
      paramLabel = "FILE",
      description = "As in orca lead: the private key.")
  private @Nullable Path key;

  @Option(names = "--json", description = "Print the result as a single JSON document.")
  private boolean json;

  @Mixin private SwarmOptions swarms = new SwarmOptions();
  @Mixin private MavenOptions maven = new MavenOptions();
  @Mixin private SinkOptions sinks = new SinkOptions();
  @Mixin CommonOptions common = new CommonOptions(); // applied by Cli

  public DoctorCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws CliException, InterruptedException {
    List<CheckOutcome> found = checks().run();
    boolean trouble =
        found.stream().anyMatch(outcome -> outcome.level() == CheckOutcome.Level.TROUBLE);
    console.printSummary(
        json
            ? document(found, trouble) + System.lineSeparator()
            : String.join(
                    System.lineSeparator(),
                    CheckOutcomeText.lines(found, console.outCapabilities()))
                + System.lineSeparator());
    return trouble ? CHECK_FAILED : 0;
  }

  private CheckList checks() throws CliException, InterruptedException {
    CheckList checks = new CheckList();
    if (swarms.on != null) {
      addTransport(checks, swarms.on);
    }
    AllowedSources.of(allowed, console.directory()).paths().forEach(checks::allowed);
    maven.loader(console); // rejects invalid repositories
    maven.repositories().forEach((id, url) -> checks.repository(id, URI.create(url)));
    trusted.forEach(file -> checks.key(console.directory().resolve(file), false));
    if (key != null) {
      checks.key(console.directory().resolve(key), true);
    }
    List<ResultSink> made = sinks.open(console, run -> console.directory().resolve(run));
    for (int i = 0; i < made.size(); i++) {
      checks.sink(sinks.addresses.get(i).toString(), made.get(i));
    }
    return checks;
  }

  /** Adds a connection test or, for Redis, checks of the server itself. */
  private void addTransport(CheckList checks, AddressArgument address)
      throws CliException, InterruptedException {
    Endpoint<Transport> endpoint = swarms.endpoint(console, sinks.plugins);
    PluginSettings settings = swarms.settings(console);
    String namespace = namespace();
    if (!new RedisTransportProvider().schemes().contains(address.reveal().split(":", 2)[0])) {
      checks.transport(endpoint, settings);
      return;
    }
    try {
      checks.redis(RedisAddress.of(address.reveal()).with(settings), role.onRedis(), namespace);
    } catch (IllegalArgumentException e) {
      throw address.rejected("--on", e);
    }
  }

  private String namespace() throws CliException {
    try {
      return Swarm.requireNamespace(swarms.namespace);
    } catch (IllegalArgumentException e) {
      throw LoadOptions.invalidOption(String.valueOf(e.getMessage()), "--namespace shop");
    }
  }

  private static String document(List<CheckOutcome> found, boolean trouble) {
    ObjectNode document = new ObjectMapper().createObjectNode().put("ok", !trouble);
    ArrayNode checks = document.putArray("checks");
    for (CheckOutcome outcome : found) {
      checks
          .addObject()
          .put("check", outcome.check())
          .put("level", outcome.level().name().toLowerCase(Locale.ROOT))
          .put("figure", outcome.figure())
          .put("remedy", outcome.remedy());
    }
    return document.toPrettyString();
  }
}
