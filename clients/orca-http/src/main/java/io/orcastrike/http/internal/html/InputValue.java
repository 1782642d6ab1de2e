package io.orcastrike.http.internal.html;

import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TWO;
import static java.math.BigDecimal.ZERO;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;

/** The value of an input element, after the HTML standard's value sanitization for its type. */
final class InputValue {
  private static final Pattern NUMBER = Pattern.compile("-?(\\d+|\\d*\\.\\d+)([eE][-+]?\\d+)?");
  private static final Pattern TIME =
      Pattern.compile("([01]\\d|2[0-3]):[0-5]\\d(:[0-5]\\d(\\.\\d{1,3})?)?");

  private InputValue() {}

  static String of(Element input, String type) {
    String value = input.attr("value");
    String line = value.replace("\r", "").replace("\n", "");
    return switch (type) {
      case "hidden" -> value;
      case "checkbox", "radio" -> input.hasAttr("value") ? value : "on";
      case "url" -> line.trim();
      case "email" -> input.hasAttr("multiple") ? addresses(line) : line.trim();
      case "number" -> number(value).isPresent() ? value : "";
      case "range" -> range(input).stripTrailingZeros().toPlainString();
      case "color" -> color(value.trim().toLowerCase(Locale.ROOT));
      case "date" -> isDate(value, DateTimeFormatter.ISO_LOCAL_DATE) ? value : "";
      case "month" -> isDate(value + "-01", DateTimeFormatter.ISO_LOCAL_DATE) ? value : "";
      case "week" -> isDate(value + "-1", DateTimeFormatter.ISO_WEEK_DATE) ? value : "";
      case "time" -> TIME.matcher(value).matches() ? value : "";
      case "datetime-local" -> dateTime(value);
      default -> line;
    };
  }

  private static String addresses(String list) {
    return Stream.of(list.split(",", -1)).map(String::trim).collect(Collectors.joining(","));
  }

  private static Optional<BigDecimal> number(String text) {
    return Optional.of(text)
        .filter(NUMBER.asMatchPredicate())
        .map(Double::valueOf)
        .filter(Double::isFinite)
        .map(BigDecimal::valueOf);
  }

  /** Returns the value, by default the middle, moved to the nearest step within the range. */
  private static BigDecimal range(Element input) {
    BigDecimal min = number(input.attr("min")).orElse(ZERO);
    BigDecimal max = number(input.attr("max")).orElse(BigDecimal.valueOf(100)).max(min);
    Optional<BigDecimal> given = number(input.attr("value"));
    BigDecimal value = given.orElse(min.add(max).divide(TWO)).max(min).min(max);
    if (input.attr("step").equalsIgnoreCase("any")) {
      return value;
    }
    BigDecimal step = number(input.attr("step")).filter(each -> each.signum() > 0).orElse(ONE);
    BigDecimal base = number(input.attr("min")).or(() -> given).orElse(ZERO);
    BigDecimal near =
        base.add(value.subtract(base).divide(step, 0, RoundingMode.HALF_UP).multiply(step));
    return Stream.of(near, near.subtract(step), near.add(step))
        .filter(each -> each.compareTo(min) >= 0 && each.compareTo(max) <= 0)
        .findFirst()
        .orElse(value);
  }

  private static String color(String value) {
    String full = value.replaceFirst("^#(.)(.)(.)$", "#$1$1$2$2$3$3");
    return full.matches("#[0-9a-f]{6}") ? full : "#000000";
  }

  private static boolean isDate(String text, DateTimeFormatter format) {
    try {
      return !text.contains("w") && LocalDate.parse(text, format).getYear() > 0;
    } catch (DateTimeParseException _) {
      return false;
    }
  }

  /** Returns the shortest form, with a T between date and time. */
  private static String dateTime(String value) {
    String[] parts = value.split("[T ]", 2);
    if (parts.length < 2
        || !isDate(parts[0], DateTimeFormatter.ISO_LOCAL_DATE)
        || !TIME.matcher(parts[1]).matches()) {
      return "";
    }
    String time = parts[1].contains(".") ? parts[1].replaceFirst("\\.?0*$", "") : parts[1];
    return parts[0] + "T" + time.replaceFirst("^(..:..):00$", "$1");
  }
}
