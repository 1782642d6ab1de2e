package io.orcastrike.api;

import io.orcastrike.api.AbstractMetric.Definition;
import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Threshold.Comparison;
import io.orcastrike.api.internal.Formats;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses a threshold in the format of {@link Threshold#toString}. Spaces around {@code <}, {@code
 * >} and units are optional, and times may be in seconds. A bound without a unit refers to a custom
 * metric: {@code p95(size) < 800} checks a distribution, {@code p95(step size) < 800 ms} a step.
 */
final class ThresholdParser {
  private static final String TIME = "\\d{1,9}(?:\\.\\d{1,9})? ?(?:ms|s|m|h)";
  private static final Pattern METRIC =
      Pattern.compile(
          "\\s*([A-Za-z]+[0-9.]*)\\s*(?:\\((.*)\\))?(\\s+including failures)?\\s*", Pattern.DOTALL);
  private static final Pattern BOUND =
      Pattern.compile(
          "\\s*(-?\\d{1,400}(?:\\.\\d{1,400})?)\\s*([^\\s\\d\"]*)"
              + ("(\\s+by count)?(?:\\s+from (TIME))?(?:\\s+until (TIME))?"
                      + "(?:\\s+during (\"(?:[^\"]|\"\")*+\"|[^\",]+?))?"
                      + "(?:\\s+over (TIME))?(\\s+or abort)?\\s*")
                  .replace("TIME", TIME));
  private static final Pattern PERCENTILE = Pattern.compile("p(\\d{1,3}(?:\\.\\d{1,9})?)");
  private static final Pattern SELECTOR =
      Pattern.compile(
          "(?:scenario (.+?)(?:, (?=.)|$))?(?:step (.+)|(each request)(?: except"
              + " (.+))?|(iterations))?",
          Pattern.DOTALL);

  private final String text;
  private final String metric;
  private final @Nullable String of;
  private final boolean failuresToo;
  private final Comparison comparison;
  private final Matcher bound;

  private ThresholdParser(String text) {
    this.text = text;
    Matcher read = null;
    int at = 0;
    // A name may contain < or > too: use the last one followed by a bound.
    for (int i = text.length() - 1; i > 0 && read == null; i--) {
      if (text.charAt(i) == '<' || text.charAt(i) == '>') {
        Matcher matcher =
            BOUND.matcher(text.substring(text.startsWith("=", i + 1) ? i + 2 : i + 1));
        read = matcher.matches() ? matcher : null;
        at = i;
      }
    }
    if (read == null) {
      throw wrong("expected a metric, < or >, and a limit, such as p95(step pay) < 800 ms");
    }
    bound = read;
    boolean orEqual = text.startsWith("=", at + 1);
    if (text.charAt(at) == '<') {
      comparison = orEqual ? Comparison.AT_MOST : Comparison.BELOW;
    } else {
      comparison = orEqual ? Comparison.AT_LEAST : Comparison.ABOVE;
    }
    Matcher before = METRIC.matcher(text.substring(0, at));
    if (!before.matches()) {
      throw wrong("expected a metric first, such as p95(step pay), errorRate or throughput");
    }
    metric = before.group(1);
    of = before.group(2);
    failuresToo = before.group(3) != null;
  }

  /**
   * Reads a threshold.
   *
   * @throws IllegalArgumentException saying what is wrong with it
   */
  static Threshold parse(String text) {
    return new ThresholdParser(text).threshold();
  }

  private Threshold threshold() {
    Threshold threshold = compare(metric());
    threshold = bound.group(3) == null ? threshold : threshold.byCount();
    threshold = with(threshold, 4, Threshold::from);
    threshold = with(threshold, 5, Threshold::until);
    threshold = bound.group(6) == null ? threshold : threshold.during(disruption());
    threshold = with(threshold, 7, Threshold::over);
    return bound.group(8) == null ? threshold : threshold.abort();
  }

  private String disruption() {
    return NameList.parse(bound.group(6))
        .orElseThrow(() -> wrong("expected the name of a disruption after \"during\""))
        .getFirst();
  }

  private Threshold with(
      Threshold threshold, int group, BiFunction<Threshold, Duration, Threshold> setting) {
    String time = bound.group(group);
    return time == null ? threshold : setting.apply(threshold, time(time));
  }

  private Threshold compare(Metric parsed) {
    if (failuresToo && !(parsed instanceof Metric.Latency)) {
      throw wrong("\"including failures\" applies only to times");
    }
    if (parsed instanceof Metric.Throughput throughput) {
      return throughput.compare(comparison, rate());
    }
    Threshold.Unit unit = parsed.kind().unit();
    if (unit == Threshold.Unit.MILLISECONDS && !List.of("ms", "s").contains(unit())) {
      throw wrong("expected a limit in ms or s for " + metric);
    }
    if (unit != Threshold.Unit.MILLISECONDS && !unit().equals(unit.symbol())) {
      throw wrong(
          unit == Threshold.Unit.NONE
              ? "expected a limit without a unit for " + metric
              : "expected a limit in %s for %s".formatted(unit.symbol(), metric));
    }
    try {
      return parsed.compare(comparison, value());
    } catch (IllegalArgumentException e) {
      throw wrong(String.valueOf(e.getMessage()));
    }
  }

  private Metric metric() {
    Statistic statistic = statistic();
    if (statistic != null) {
      return statistic(statistic);
    }
    return switch (metric) {
      case "errorRate" -> Metric.errorRate().with(selector(), exempted());
      case "throughput" -> Metric.throughput().with(selector(), exempted());
      case "count" -> Metric.count().with(selector(), exempted());
      case "lostConnections" -> ofScenario(Metric.lostConnections());
      case "interrupted" -> ofScenario(Metric.interrupted());
      case "slowdown" -> ofScenario(Metric.slowdown());
      case "checkRate" -> Metric.checkRate(name());
      case "dropped" -> of == null ? Metric.dropped() : Metric.dropped(of);
      case "failedTime" -> Metric.failedTime(name());
      case "stalledTime" -> Metric.stalledTime(name());
      case "redirected" -> Metric.redirected(name());
      case "counter" -> Metric.counter(name());
      case "share" -> Metric.share(name());
      case "targetMax" -> Metric.targetMax(name());
      case "targetMean" -> Metric.targetMean(name());
      case "perIteration" -> Metric.perIteration(name());
      case "recovery" -> Metric.recovery(name());
      case "lost", "duplicated", "unexpected" ->
          Anomaly.valueOf(metric.toUpperCase(Locale.ROOT)).of(name());
      default ->
          throw wrong(
              "unknown metric; expected p50, p95, p99.9, mean, max, errorRate, throughput, count,"
                  + " checkRate, dropped, interrupted, failedTime, stalledTime, slowdown,"
                  + " counter, share,"
                  + " targetMax, targetMean, perIteration, lostConnections, redirected, lost,"
                  + " duplicated, unexpected or recovery");
    };
  }

  /** Only the unit distinguishes a time from a custom distribution. */
  private Metric statistic(Statistic statistic) {
    if (unit().isEmpty() && of != null && !SELECTOR.matcher(of).matches()) {
      return new Metric.WithBothLimits(
          Definition.of(Threshold.Kind.DISTRIBUTION, statistic).named(of));
    }
    Definition time =
        Definition.of(Threshold.Kind.LATENCY, statistic).with(selector()).except(exempted());
    return new Metric.Latency(failuresToo ? time.includingFailures() : time);
  }

  private @Nullable Statistic statistic() {
    Matcher percentile = PERCENTILE.matcher(metric);
    if (percentile.matches()) {
      return new Statistic.Percentile(Double.parseDouble(percentile.group(1)));
    }
    return switch (metric) {
      case "mean" -> Statistic.Mean.MEAN;
      case "max" -> Statistic.Max.MAX;
      default -> null;
    };
  }

  private String name() {
    if (of == null) {
      throw wrong("missing name, as in %s(name)".formatted(metric));
    }
    return of;
  }

  private Matcher parts() {
    if (of != null && of.startsWith("except ")) {
      throw wrong("\"except\" must follow \"each request\", as in p95(each request except chat)");
    }
    Matcher parts = SELECTOR.matcher(of == null ? "" : of);
    // In the wrong order, the scenario would be taken for a part of the step's name.
    if (!parts.matches() || (of != null && of.startsWith("step ") && of.contains(", scenario "))) {
      throw wrong(
          ("expected \"scenario NAME\", \"step NAME\", \"each request\" or \"iterations\" in the"
                  + " parentheses, as in %s(scenario buy, step pay); without them, it covers all"
                  + " requests")
              .formatted(metric));
    }
    return parts;
  }

  private List<String> exempted() {
    String names = parts().group(4);
    return names == null
        ? List.of()
        : NameList.parse(names)
            .orElseThrow(() -> wrong("expected names separated by commas after \"except\""));
  }

  private Selector selector() {
    Matcher parts = parts();
    Selector named =
        new Selector(Optional.ofNullable(parts.group(1)), Optional.ofNullable(parts.group(2)));
    if (parts.group(3) != null) {
      return named.with(Selector.Scope.EACH_REQUEST, Optional.empty());
    }
    return parts.group(5) == null ? named : named.with(Selector.Scope.ITERATIONS, Optional.empty());
  }

  private Metric ofScenario(Metric.OfScenarios all) {
    Selector selector = selector();
    if (selector.scope() != Selector.Scope.REQUESTS) {
      throw wrong("%s can only be narrowed to a scenario".formatted(metric));
    }
    return selector.scenario().map(all::scenario).orElse(all);
  }

  private String unit() {
    return bound.group(2);
  }

  private Rate rate() {
    return switch (unit()) {
      case "/s" -> Rate.perSecond(value());
      case "/min" -> Rate.perMinute(value());
      case "/h" -> Rate.perHour(value());
      default -> throw wrong("expected a limit in /s, /min or /h for " + metric);
    };
  }

  private double value() {
    BigDecimal value = new BigDecimal(bound.group(1));
    return switch (unit()) {
      case "s" -> value.movePointRight(3).doubleValue();
      case "%" -> share(value.movePointLeft(2).doubleValue());
      default -> value.doubleValue();
    };
  }

  /**
   * A plan rejects {@code below(1)}, which may mean 1%. The text {@code < 100%} leaves no doubt, so
   * it gets the next lower bound, which no measured share can tell from 1.
   */
  private double share(double share) {
    return share == 1 && comparison == Comparison.BELOW ? Math.nextDown(share) : share;
  }

  private Duration time(String time) {
    try {
      return Formats.parseDuration(time);
    } catch (ArithmeticException _) {
      throw wrong(time + " is too long");
    }
  }

  private IllegalArgumentException wrong(String rule) {
    return new IllegalArgumentException("invalid threshold \"%s\": %s".formatted(text, rule));
  }
}
