package io.orcastrike.cli.option;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.internal.plugin.Plugins;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.IntervalSink;
import io.orcastrike.spi.PluginSettings;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that say where results go besides the files of the run. */
public final class SinkOptions {
  @Option(
      names = "--sink",
      paramLabel = "ADDRESS",
      converter = AddressArgument.Converter.class,
      description =
          "Also send results to elasticsearch:https://host:9200,"
              + " elasticsearch:cloud:CLOUD_ID or the address of a plug-in. May be repeated.")
  public List<AddressArgument> addresses = new ArrayList<>();

  @Option(
      names = "--sink-required",
      description =
          "Fail the run if a sink is unavailable or rejects the report. A sink that only posts the"
              + " outcome cannot fail it.")
  boolean required;

  @Option(
      names = "--es-namespace",
      paramLabel = "NAME",
      description = "Suffix of the data stream names; \"default\" by default.")
  String namespace = "default";

  @SuppressWarnings("UnusedVariable") // providers read these options by name
  @Mixin
  private ElasticsearchOptions servers = new ElasticsearchOptions();

  @Mixin public PluginOptions plugins = new PluginOptions();

  /**
   * Makes the sinks for one run, in the order of their addresses.
   *
   * @param folder of a run's files
   */
  public List<ResultSink> sinks(Console console, Function<String, Path> folder)
      throws CliException, InterruptedException {
    return open(console, folder).stream()
        .map(sink -> required ? IntervalSink.required(sink) : sink)
        .toList();
  }

  /** Like {@link #sinks}, but returns them as their providers made them. */
  public List<ResultSink> open(Console console, Function<String, Path> folder)
      throws CliException, InterruptedException {
    if (addresses.isEmpty() && !plugins.isSet()) {
      return List.of();
    }
    Plugins loaded = plugins.load(console);
    PluginSettings settings = PluginOptions.settings(console, this).withRunFolder(folder);
    List<ResultSink> sinks = new ArrayList<>();
    for (AddressArgument address : addresses) {
      try {
        sinks.add(address.lookUp("--sink", loaded::sink).open(settings));
      } catch (IllegalArgumentException e) {
        throw address.rejected("--sink", e);
      } catch (IOException e) {
        throw new CliException(
            Verdict.NO_QUORUM,
            "cannot create the sink %s: %s".formatted(address, e.getMessage()),
            e);
      }
    }
    return List.copyOf(sinks);
  }

  /** Returns these options as flags. */
  public String flags() {
    return addresses.isEmpty() && !plugins.isSet() ? "" : Flags.of(this, new SinkOptions());
  }
}
