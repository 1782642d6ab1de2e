package io.orcastrike.cli.option;

import io.orcastrike.api.ParameterException;
import io.orcastrike.api.Parameters;
import io.orcastrike.report.internal.text.TerminalText;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses and formats durations like test parameters: 250ms, 2s, 1.5m, 1h, PT2S. */
public final class DurationConverter implements ITypeConverter<Duration> {
  /** Formats a duration in parsable form. */
  public static String text(Duration time) {
    return TerminalText.duration(time);
  }

  @Override
  public Duration convert(String text) {
    try {
      return Parameters.of(Map.of("time", text)).duration("time", Duration.ZERO);
    } catch (ParameterException e) {
      throw new TypeConversionException(
          "must be a duration such as 250ms, 2s, 1.5m or 1h, was \"%s\"".formatted(text));
    }
  }
}
