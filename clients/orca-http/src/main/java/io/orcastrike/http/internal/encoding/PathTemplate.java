package io.orcastrike.http.internal.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.client.JoinGuard;
import io.orcastrike.api.internal.PercentEncoding;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A path with placeholders, such as {@code /items/{item}?sort={order}}. Braces around anything but
 * a name, as in JSON, are text. In a query, so are {@code {}} and {@code {0}}, unless there are
 * values.
 *
 * <p>Immutable.
 */
public final class PathTemplate {
  /** A UUID in braces is no name. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{(?!\\p{XDigit}{8}-\\p{XDigit}{4}-)[\\p{L}\\p{N}_ .-]*+}");

  private static final Pattern NAMED = Pattern.compile("\\{ *[\\p{L}_]");

  /** The start of a variable of Gatling, k6 or JMeter. */
  private static final Pattern VARIABLE = Pattern.compile("#\\{|\\$\\{ *[\\p{L}\\p{N}_]");

  private final String text;

  /** For messages, since the query may hold a secret. */
  private final String withoutQuery;

  /** The text around the placeholders; one more entry than there are placeholders. */
  private final List<String> literals;

  private final boolean needsValues;

  private PathTemplate(String text) {
    this.text = text;
    this.withoutQuery = RequestAddress.withoutQuery(text);
    this.literals = Stream.of(PLACEHOLDER.split(text, -1)).map(PathTemplate::encoded).toList();
    this.needsValues =
        PLACEHOLDER.matcher(withoutQuery).find()
            || PLACEHOLDER
                .matcher(text)
                .results()
                .anyMatch(each -> NAMED.matcher(each.group()).find());
  }

  /**
   * Reads a template.
   *
   * @throws IllegalArgumentException if it cannot be a path, or has a variable in the syntax of
   *     Gatling, k6 or JMeter
   */
  public static PathTemplate of(String text) {
    if (!text.startsWith("/")) {
      throw invalid("must start with / or be an absolute http(s) URL", text);
    }
    JoinGuard.requireNoOptional(text, RequestAddress.withoutQuery(text));
    Matcher variable = VARIABLE.matcher(text);
    if (variable.find()) {
      char sign = text.charAt(variable.start());
      throw invalid(
          "has %s{...}, which is not replaced by a variable; write {name} and pass its value, as in get(\"/items/{id}\", id), or write %s{} for that character and then a value"
              .formatted(sign, sign == '$' ? "$" : "%23"),
          text);
    }
    if (text.contains("{?") || text.contains("{&")) {
      throw invalid("is a URI template; remove its {?...}, and use query(...)", text);
    }
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c == 0x7f || c == '#') {
        throw invalid(
            String.format(
                Locale.ROOT,
                "must not contain control characters or #, found \\u%04x at index %s",
                (int) c,
                i),
            text);
      }
    }
    return new PathTemplate(text);
  }

  private static String encoded(String literal) {
    return PercentEncoding.encodeIllegal(literal, UTF_8);
  }

  /** Tells whether the path cannot be sent without values. */
  public boolean needsValues() {
    return needsValues;
  }

  /**
   * Returns the path with a value in each placeholder, percent-encoded.
   *
   * @throws IllegalArgumentException if there are not as many values as placeholders
   */
  public String with(Object... values) {
    if (values.length == 0 && !needsValues) {
      return encoded(text);
    }
    if (values.length != literals.size() - 1) {
      throw invalid(
          "needs a value for each of its %s placeholders, got %s%s"
              .formatted(
                  literals.size() - 1,
                  values.length,
                  values.length == 0 ? "; to send braces, write %7B and %7D" : ""),
          text);
    }
    StringBuilder path = new StringBuilder(text.length() + 16).append(literals.get(0));
    for (int i = 0; i < values.length; i++) {
      PercentEncoding.append(path, ValueText.of(values[i], withoutQuery));
      path.append(literals.get(i + 1));
    }
    return path.toString();
  }

  private static IllegalArgumentException invalid(String rule, String text) {
    return new IllegalArgumentException("path %s (%s)".formatted(rule, RequestAddress.shown(text)));
  }
}
