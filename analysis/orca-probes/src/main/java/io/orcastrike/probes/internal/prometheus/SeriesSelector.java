package io.orcastrike.probes.internal.prometheus;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A metric's name with optional conditions on its labels, in the syntax of PromQL.
 *
 * @param text the selector as the author wrote it
 */
public record SeriesSelector(String text, String metric, List<Predicate<SeriesName>> conditions) {

  /**
   * Parses a selector.
   *
   * @throws IllegalArgumentException with the position of the error
   */
  public static SeriesSelector of(String text) {
    try {
      LineScanner scanner = new LineScanner(text);
      String metric = scanner.name();
      if (metric.isEmpty()) {
        throw new IllegalArgumentException("expected a name");
      }
      var conditions = scanner.labels().stream().map(SeriesSelector::condition).toList();
      scanner.end();
      return new SeriesSelector(text, metric, conditions);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          ("invalid series %s: %s; write it as on the metrics page, such as"
                  + " http_server_requests_seconds_count{status=\"500\"}")
              .formatted(text, String.valueOf(e.getMessage()).lines().findFirst().orElse("")),
          e);
    }
  }

  private static Predicate<SeriesName> condition(LineScanner.Label label) {
    Predicate<String> matches =
        label.operator().endsWith("~")
            ? Pattern.compile(label.value()).asMatchPredicate()
            : label.value()::equals;
    Predicate<String> wanted = label.operator().startsWith("!") ? matches.negate() : matches;
    return series -> wanted.test(series.label(label.name()));
  }

  /** Tells whether the series it selects are combined into one. */
  boolean combines() {
    return text.contains("{");
  }

  boolean matches(SeriesName series) {
    return series.metric().equals(metric)
        && conditions.stream().allMatch(condition -> condition.test(series));
  }
}
