package io.orcastrike.result.internal.wording;

import static io.orcastrike.result.internal.wording.FaultWording.quote;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Names what a threshold measures in words, such as {@code failed iterations of "buy"}. */
public final class MetricWords {
  private static final int MAX_EXEMPTED = 3;

  private MetricWords() {}

  /**
   * Returns the words for a threshold's metric and period.
   *
   * @param of its selector or, for a threshold on each request, one request
   */
  public static String of(Threshold threshold, Selector of) {
    return of(threshold.metric(), of) + period(threshold);
  }

  /** Returns the words for a threshold on failed requests that has counted only other failures. */
  public static String betweenRequests(Threshold threshold, Selector of) {
    return "failures between requests"
        + of.scenario().map(name -> " of " + quote(name)).orElse("")
        + period(threshold);
  }

  private static String period(Threshold threshold) {
    return (threshold.from().isZero() ? "" : " from " + Formats.clock(threshold.from().toSeconds()))
        + threshold.until().map(time -> " until " + Formats.clock(time.toSeconds())).orElse("")
        + threshold.during().map(name -> " during " + quote(name)).orElse("");
  }

  /** Returns the words that follow a default's, if the plan lifts it for some steps or a time. */
  public static String withoutLifted(List<String> steps, boolean forATime) {
    return (steps.isEmpty() ? "" : except(steps))
        + (forATime ? " outside your limit's period" : "");
  }

  /** Returns the words that leave some steps out of a metric, with a space before them. */
  private static String except(List<String> steps) {
    return " except "
        + Formats.list(steps.stream().map(FaultWording::quote).toList(), ", ", MAX_EXEMPTED);
  }

  /** Returns the words for a final check. */
  public static String ofFinalCheck(String name) {
    return "final check " + quote(name);
  }

  private static String of(Metric metric, Selector of) {
    String name = quote(metric.subject().orElse(""));
    String statistic = metric.statistic().map(Object::toString).orElse("");
    boolean isWhole = of.scope() == Selector.Scope.ITERATIONS;
    String noun = isWhole ? "iterations" : "requests";
    String where = where(metric, of);
    String calls = isWhole ? " of iterations" + where : where;
    return switch (metric.kind()) {
      case LATENCY ->
          statistic
              + (calls.isEmpty() ? " of all requests" : calls)
              + (((Metric.Latency) metric).includesFailures() ? " with failures" : "");
      case THROUGHPUT -> "throughput" + calls;
      case COUNT -> "number of " + noun + where;
      case ERROR_RATE -> "failed " + noun + where;
      case SLOWDOWN -> "slowdown factor" + where;
      case INTERRUPTED -> "cut-off share" + where;
      case LOST_CONNECTIONS -> "lost connections" + where;
      case REDIRECTED -> "redirected calls of " + name;
      case DROPPED -> "dropped arrivals" + (metric.subject().isEmpty() ? "" : " of " + name);
      case FAILED_TIME -> "time that " + name + " lost to errors";
      case STALLED_TIME -> "time that " + name + " lost to stalls";
      case CHECK_RATE -> "pass rate of " + name;
      case COUNTER -> "count of " + name;
      case SHARE -> "share of " + name;
      case DISTRIBUTION, TARGET -> statistic + " of " + name;
      case COST -> name + " per iteration";
      case LEDGER ->
          ((Metric.OfLedger) metric).anomaly().name().toLowerCase(Locale.ROOT)
              + " writes of "
              + name;
      case RECOVERY -> "time to recover from " + name;
      case FINAL_CHECK -> metric.toString();
    };
  }

  /** Returns the words that say which calls count, with a space before them; empty if all do. */
  private static String where(Metric metric, Selector of) {
    Optional<String> scenario = of.scenario().map(FaultWording::quote);
    String inScenario = scenario.map(" in "::concat).orElse("");
    if (of.step().isPresent()) {
      return " of " + quote(of.step().get()) + inScenario;
    }
    List<String> exempted = Inspection.exempted(metric);
    String except = exempted.isEmpty() ? "" : except(exempted);
    return switch (of.scope()) {
          case EACH_REQUEST -> " of each request" + inScenario;
          case ITERATIONS -> scenario.map(" of "::concat).orElse("");
          default -> scenario.map(" of scenario "::concat).orElse("");
        }
        + except;
  }
}
