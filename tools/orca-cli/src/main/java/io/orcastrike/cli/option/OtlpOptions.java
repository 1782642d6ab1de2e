package io.orcastrike.cli.option;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.otlp.OtlpSink;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The export to an OpenTelemetry collector. */
public final class OtlpOptions {
  @Option(
      names = "--otlp",
      paramLabel = "URL",
      converter = UrlConverter.class,
      description =
          "Push the run's metrics every 10 s to an OpenTelemetry collector, e.g."
              + " http://localhost:4318. The OTEL_ variables apply too.")
  @Nullable String url;

  /**
   * Returns a builder of sinks, if the option or the variables ask for an export. Without the
   * option, unusable variables only cost a warning: they may be meant for another program.
   */
  public Optional<OtlpSink.Builder> builder(Console console) throws CliException {
    Map<String, String> variables = console.environment();
    try {
      return url == null
          ? OtlpSink.fromEnvironment(variables)
          : Optional.of(OtlpSink.to(url).environment(variables));
    } catch (IllegalArgumentException e) {
      if (url != null) {
        throw LoadOptions.invalidOption(
            "--otlp: " + e.getMessage(), "correct the variable, or unset it");
      }
      console.screen().line("warning: metrics will not be exported: " + e.getMessage());
      return Optional.empty();
    }
  }

  static final class UrlConverter extends CheckedText {
    UrlConverter() {
      super(OtlpSink::to);
    }
  }
}
