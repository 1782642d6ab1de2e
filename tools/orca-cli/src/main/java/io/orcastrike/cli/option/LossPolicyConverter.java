package io.orcastrike.cli.option;

import io.orcastrike.core.config.LossPolicy;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the policy for lost drones: {@code stop}, {@code respread:0.3}. */
public final class LossPolicyConverter implements ITypeConverter<LossPolicy> {
  private static final double TOLERATED = 0.5;
  private static final Pattern FORM = Pattern.compile("(carry-on|respread)(?::(0?\\.\\d+|0))?");

  @Override
  public LossPolicy convert(String text) {
    if (text.equals("stop")) {
      return LossPolicy.STOP;
    }
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw new TypeConversionException(
          "must be stop, carry-on or respread, optionally with the maximum share of lost drones as in respread:0.3, was \"%s\""
              .formatted(text));
    }
    double share = parts.group(2) == null ? TOLERATED : Double.parseDouble(parts.group(2));
    return parts.group(1).equals("respread")
        ? LossPolicy.respread(share)
        : LossPolicy.carryOn(share);
  }

  static String text(LossPolicy policy) {
    return switch (policy.kind()) {
      case STOP -> "stop";
      case CARRY_ON -> "carry-on:" + policy.tolerated();
      case RESPREAD -> "respread:" + policy.tolerated();
    };
  }
}
