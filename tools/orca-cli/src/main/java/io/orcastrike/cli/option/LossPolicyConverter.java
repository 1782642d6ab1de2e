package io.orcastrike.cli.option;

import io.orcastrike.core.config.LossPolicy;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the policy for lost drones: {@code stop}, {@code carry-on:0.3}. */
public final class LossPolicyConverter implements ITypeConverter<LossPolicy> {
  private static final double TOLERATED = 0.5;
  private static final Pattern FORM = Pattern.compile("carry-on(?::(0?\\.\\d+|0))?");

  @Override
  public LossPolicy convert(String text) {
    if (text.equals("stop")) {
      return LossPolicy.STOP;
    }
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw new TypeConversionException(
          "must be stop or carry-on, optionally with the maximum share of lost drones as in carry-on:0.3, was \"%s\""
              .formatted(text));
    }
    double share = parts.group(1) == null ? TOLERATED : Double.parseDouble(parts.group(1));
    return LossPolicy.carryOn(share);
  }

  static String text(LossPolicy policy) {
    return policy.equals(LossPolicy.STOP) ? "stop" : "carry-on:" + policy.tolerated();
  }
}
