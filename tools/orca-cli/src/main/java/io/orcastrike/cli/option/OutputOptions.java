package io.orcastrike.cli.option;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for a run's output. */
public final class OutputOptions {
  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Folder for the run's files; orca-out/<run>/ by default. The previous run is moved to"
              + " DIR/.orca-previous, and the one before it is deleted. Orca refuses the folder if"
              + " another file is in its way.")
  @Nullable
  public Path out;

  @Option(names = "--json", description = "Print the result as a single JSON document.")
  public boolean json;

  @Option(
      names = {"-q", "--quiet"},
      description = "Show no progress, only the result.")
  public boolean quiet;

  @Option(names = "--live", description = "Watch the run in a browser on this machine.")
  public boolean live;

  @Option(
      names = "--live-port",
      paramLabel = "PORT",
      description = "Like --live, on this port; by default any free port.")
  @Nullable
  public Integer livePort;

  @Option(
      names = "--prometheus",
      paramLabel = "[HOST:]PORT",
      converter = ListenAddressConverter.class,
      description =
          "Serve Prometheus metrics at /metrics on this port; on loopback only unless a"
              + " host is given.")
  @Nullable
  public InetSocketAddress prometheus;

  @Mixin public OtlpOptions otlp = new OtlpOptions();

  @Mixin public SinkOptions sinks = new SinkOptions();

  @Option(names = "--show-config", description = "Print each option's value and source, then exit.")
  public boolean showConfig;
}
