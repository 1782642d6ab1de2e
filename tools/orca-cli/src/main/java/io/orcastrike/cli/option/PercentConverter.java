package io.orcastrike.cli.option;

import io.orcastrike.api.internal.Formats;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses and formats shares: 5% or 0.05. A plain 5 is rejected as ambiguous. */
public final class PercentConverter implements ITypeConverter<Double> {

  /** Formats a share in parsable form. */
  static String text(double share) {
    return Formats.exact(share * 100) + "%";
  }

  @Override
  public Double convert(String text) {
    try {
      return Formats.parseShare(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
