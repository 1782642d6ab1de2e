package io.orcastrike.cli.option;

import io.orcastrike.api.Threshold;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a threshold in its printed form: {@code p95(step pay) < 800 ms}. */
final class ThresholdConverter implements ITypeConverter<Threshold> {
  @Override
  public Threshold convert(String text) {
    try {
      return Threshold.parse(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(String.valueOf(e.getMessage()));
    }
  }
}
