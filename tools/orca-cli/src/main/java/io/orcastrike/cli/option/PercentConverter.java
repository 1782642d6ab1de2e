package io.orcastrike.cli.option;

import io.orcastrike.api.internal.Formats;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses and formats shares: 5% or 0.05. A plain 5 is rejected as ambiguous. */
public final class PercentConverter implements ITypeConverter<Double> {
  private static final Pattern PERCENT = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,6})?) ?%");
  private static final Pattern SHARE = Pattern.compile("0?\\.\\d{1,8}|0");

  /** Formats a share in parsable form. */
  static String text(double share) {
    return Formats.exact(share * 100) + "%";
  }

  @Override
  public Double convert(String text) {
    if (SHARE.matcher(text).matches()) {
      return Double.valueOf(text);
    }
    Matcher percent = PERCENT.matcher(text);
    if (!percent.matches()) {
      throw new TypeConversionException(
          "must be a percentage or fraction such as 5%% or 0.05, was \"%s\"".formatted(text));
    }
    return Double.parseDouble(percent.group(1)) / 100;
  }
}
