package io.orcastrike.cli.option;

import io.orcastrike.api.internal.Addresses;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.elasticsearch.ElasticsearchSink;
import io.orcastrike.spi.IntervalSink;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that say where results go besides the files of the run. */
public final class SinkOptions {
  private static final String ELASTICSEARCH = "elasticsearch:";

  @Option(
      names = "--sink",
      paramLabel = "ADDRESS",
      description =
          "Also send results to elasticsearch:https://host:9200 or"
              + " elasticsearch:cloud:CLOUD_ID. May be repeated.")
  public List<String> addresses = new ArrayList<>();

  @Option(
      names = "--sink-required",
      description = "Fail the run if a sink is unavailable or rejects the results.")
  boolean required;

  @Option(
      names = "--es-namespace",
      paramLabel = "NAME",
      description = "Suffix of the data stream names; \"default\" by default.")
  String namespace = "default";

  @Option(
      names = "--es-own-templates",
      description = "Use your own index templates, not those of orca es setup.")
  boolean ownTemplates;

  @Option(
      names = "--service",
      paramLabel = "NAME",
      description = "The system under test, as service.name; the plan's name by default.")
  String service = "";

  @Option(
      names = "--service-version",
      paramLabel = "VERSION",
      description = "Its version, as service.version.")
  String serviceVersion = "";

  @Option(
      names = "--environment",
      paramLabel = "NAME",
      description = "Where it runs, as service.environment, e.g. staging.")
  String environment = "";

  @Mixin private ElasticsearchOptions servers = new ElasticsearchOptions();

  /**
   * Makes the sinks, for one run.
   *
   * @param folder of a run's files
   */
  public List<IntervalSink> sinks(Console console, Function<String, Path> folder)
      throws CliException {
    List<IntervalSink> sinks = new ArrayList<>();
    for (String address : addresses) {
      sinks.add(sink(address, console, folder));
    }
    return sinks;
  }

  private IntervalSink sink(String address, Console console, Function<String, Path> folder)
      throws CliException {
    if (!address.startsWith(ELASTICSEARCH)) {
      throw LoadOptions.slip(
          "--sink must start with elasticsearch:, was \"%s\""
              .formatted(Addresses.rejected(address)),
          "--sink elasticsearch:https://localhost:9200");
    }
    String server = address.substring(ELASTICSEARCH.length());
    try {
      ElasticsearchSink.Builder sink =
          ElasticsearchSink.to(servers.server(server, console))
              .namespace(namespace)
              .service(service, serviceVersion, environment)
              .required(required)
              .folder(folder);
      return (ownTemplates ? sink.ownTemplates() : sink).build();
    } catch (IllegalArgumentException e) {
      throw LoadOptions.slip("--es-namespace: " + e.getMessage(), "--es-namespace staging");
    }
  }

  /** Returns these options as flags. */
  public String flags() {
    return addresses.isEmpty() ? "" : Flags.of(this, new SinkOptions());
  }
}
