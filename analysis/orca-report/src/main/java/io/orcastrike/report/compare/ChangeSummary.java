package io.orcastrike.report.compare;

import static io.orcastrike.api.internal.Formats.number;
import static io.orcastrike.api.internal.Formats.percent;
import static io.orcastrike.api.internal.Formats.threeDigits;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import io.orcastrike.api.Selector.Scope;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.ThresholdResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the changes in plain words. */
final class ChangeSummary {
  private static final int MAX_SENTENCES = 10;

  /**
   * Worse before better, failures before times, requests before steps before iterations, and the
   * largest first.
   */
  private static final Comparator<Change> ORDER =
      Comparator.comparing((Change change) -> change.outcome() == Outcome.BETTER)
          .thenComparing(ChangeSummary::isTime)
          .thenComparing(change -> change.key().scope())
          .thenComparingDouble(change -> isTime(change) ? -factor(change) : 0);

  private ChangeSummary() {}

  static List<String> of(List<Change> changes) {
    Map<String, String> found =
        changes.stream()
            .filter(change -> change.outcome() != Outcome.NOISE)
            .sorted(ORDER)
            .collect(
                groupingBy(
                    ChangeSummary::subject,
                    LinkedHashMap::new,
                    mapping(ChangeSummary::amount, joining(", "))));
    List<String> sentences = new ArrayList<>();
    found.forEach((subject, amounts) -> sentences.add(subject + ": " + amounts));
    if (sentences.size() > MAX_SENTENCES) {
      int more = sentences.size() - MAX_SENTENCES + 1;
      sentences.subList(MAX_SENTENCES - 1, sentences.size()).clear();
      sentences.add("and %s more changes".formatted(more));
    }
    return sentences;
  }

  private static double factor(Change change) {
    return Math.max(change.after() / change.before(), change.before() / change.after());
  }

  private static boolean isTime(Change change) {
    return change.kind() == Change.Kind.LATENCY;
  }

  private static String subject(Change change) {
    boolean worse = change.outcome() == Outcome.WORSE;
    String name = Subjects.name(change.key());
    String fails = worse ? " fails more often" : " fails less often";
    return switch (change.kind()) {
      case ERRORS -> name + fails;
      case CHECK -> change.figure() + " of " + name + fails;
      case THROUGHPUT ->
          "%s %s of %s succeed"
              .formatted(
                  worse ? "fewer" : "more",
                  change.key().scope() == Scope.ITERATIONS ? "iterations" : "requests",
                  change.key().scenario().orElseThrow());
      case LATENCY -> name + (worse ? " is slower" : " is faster");
      case GROWTH -> name + " keeps getting slower";
    };
  }

  private static String amount(Change change) {
    return switch (change.kind()) {
      case LATENCY ->
          "%s from %s to %s"
              .formatted(change.figure(), time(change.before()), time(change.after()));
      case ERRORS, CHECK ->
          "from %s%% to %s%%"
              .formatted(number(100 * change.before()), number(100 * change.after()));
      case THROUGHPUT ->
          "from %s to %s per second"
              .formatted(threeDigits(change.before()), threeDigits(change.after()));
      case GROWTH ->
          "p50 is %s times as long in the last third of the run as in the first"
              .formatted(threeDigits(change.after()));
    };
  }

  /** Describes a threshold that passed in the earlier run and now fails. */
  static String ofBroken(ThresholdResult was, ThresholdResult is) {
    return "threshold %s now fails: from %s to %s"
        .formatted(is.expression(), was.observedText(), is.observedText());
  }

  /** Returns the smallest changes that would have been seen in every scenario. */
  static String smallest(List<Change> changes) {
    Map<String, Double> smallest = new LinkedHashMap<>();
    for (Change change : changes) {
      if (change.key().step().isEmpty() && !Double.isNaN(change.smallest())) {
        smallest.merge(change.figure(), change.smallest(), Math::max);
      }
    }
    return smallest.entrySet().stream()
        .map(
            each ->
                each.getKey()
                    + " "
                    + (each.getValue().isInfinite() ? "not detectable" : percent(each.getValue())))
        .collect(joining(", "));
  }

  private static String time(double millis) {
    return millis < 1_000 ? threeDigits(millis) + " ms" : threeDigits(millis / 1_000) + " s";
  }
}
