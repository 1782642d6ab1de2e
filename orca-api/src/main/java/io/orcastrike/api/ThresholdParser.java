package io.orcastrike.api;

import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Threshold.Comparison;
import io.orcastrike.api.internal.Formats;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses a threshold in the format of {@link Threshold#toString}. Spaces around {@code <}, {@code
 * >} and units are optional, and times may be in seconds. A bound without a unit refers to a custom
 * metric: {@code p95(size) < 800} checks a distribution, {@code p95(size) < 800 ms} a scenario.
 */
final class ThresholdParser {
  private static final String TIME = "\\d{1,9}(?:\\.\\d{1,9})? ?(?:ms|s|m|h)";
  private static final Pattern METRIC =
      Pattern.compile(
          "\\s*([A-Za-z]+[0-9.]*)\\s*(?:\\((.*)\\))?(\\s+including failures)?\\s*", Pattern.DOTALL);
  private static final Pattern BOUND =
      Pattern.compile(
          "\\s*(-?\\d{1,400}(?:\\.\\d{1,400})?)\\s*([^\\s\\d]*)"
              + "(?:\\s+over (TIME))?(?:\\s+holding for (TIME))?(\\s+or abort)?\\s*"
                  .replace("TIME", TIME));
  private static final Pattern PERCENTILE = Pattern.compile("p(\\d{1,3}(?:\\.\\d{1,9})?)");
  private static final String STEP = "step ";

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
      throw wrong("expected a metric, < or >, and a limit, such as p95(checkout) < 800 ms");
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
      throw wrong("expected a metric first, such as p95(checkout), errorRate or throughput");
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
    Metric parsed = metric();
    if (failuresToo && !(parsed instanceof Metric.Latency)) {
      throw wrong("\"including failures\" applies only to response times");
    }
    return new Threshold(
        parsed,
        comparison,
        value(),
        Optional.ofNullable(bound.group(3)).map(this::time),
        Optional.ofNullable(bound.group(4)).map(this::time).orElse(Duration.ZERO),
        bound.group(5) != null);
  }

  private Metric metric() {
    Statistic statistic = statistic();
    if (statistic != null) {
      return statistic(statistic);
    }
    return switch (metric) {
      case "errorRate" -> {
        check("%", Comparison.BELOW);
        yield new Metric.ErrorRate(selector());
      }
      case "lostConnections" -> {
        check("%", Comparison.BELOW);
        yield new Metric.LostConnections(selector());
      }
      case "interrupted" -> {
        check("%", Comparison.BELOW);
        yield new Metric.Interrupted(selector());
      }
      case "checkRate" -> {
        check("%", Comparison.ABOVE);
        yield new Metric.CheckRate(name());
      }
      case "dropped" -> {
        check("%", Comparison.BELOW);
        yield new Metric.Dropped(Optional.ofNullable(of));
      }
      case "failedTime" -> {
        check("%", Comparison.BELOW);
        yield new Metric.FailedTime(name());
      }
      case "slowdown" -> {
        check("", Comparison.BELOW);
        yield new Metric.Slowdown(selector());
      }
      case "throughput" -> {
        check("/s", comparison);
        yield new Metric.Throughput(selector());
      }
      case "counter" -> {
        check("", comparison);
        yield new Metric.Counter(name());
      }
      case "targetMax", "targetMean" -> {
        check("", comparison);
        yield new Metric.OfTarget(metric.equals("targetMax"), name());
      }
      case "perIteration" -> {
        check("", Comparison.AT_MOST);
        yield new Metric.PerIteration(name());
      }
      case "lost", "duplicated", "unexpected" -> {
        check("", Comparison.AT_MOST);
        yield new Metric.OfLedger(Anomaly.valueOf(metric.toUpperCase(Locale.ROOT)), name());
      }
      default ->
          throw wrong(
              "unknown metric; expected p50, p95, p99.9, mean, max, errorRate, checkRate,"
                  + " throughput, dropped, interrupted, failedTime, slowdown, counter, targetMax,"
                  + " targetMean, perIteration,"
                  + " lostConnections, lost, duplicated or unexpected");
    };
  }

  /** Only the unit distinguishes a latency from a custom distribution. */
  private Metric statistic(Statistic statistic) {
    if (unit().isEmpty() && of != null) {
      return new Metric.Distribution(statistic, of);
    }
    if (!List.of("ms", "s").contains(unit())) {
      throw wrong("expected a limit in ms or s for " + metric);
    }
    check(unit(), Comparison.BELOW);
    return new Metric.Latency(statistic, selector(), failuresToo);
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

  private void check(String unit, Comparison only) {
    if (!unit().equals(unit)) {
      throw wrong(
          unit.isEmpty()
              ? "expected a limit without a unit for " + metric
              : "expected a limit in %s for %s".formatted(unit, metric));
    }
    if (comparison.isMinimum() != only.isMinimum()) {
      throw wrong("%s must be compared with %s".formatted(metric, only.symbol()));
    }
  }

  private String name() {
    if (of == null) {
      throw wrong("missing name, as in %s(name)".formatted(metric));
    }
    return of;
  }

  private Selector selector() {
    if (of == null) {
      return Selector.ALL;
    }
    for (Selector.Scope scope : List.of(Selector.Scope.ALL_REQUESTS, Selector.Scope.EACH_REQUEST)) {
      Selector overall = Selector.ALL.with(scope);
      Selector ofScenario =
          Selector.scenario(of.substring(0, Math.max(0, of.lastIndexOf(", ")))).with(scope);
      for (Selector candidate : List.of(overall, ofScenario)) {
        if (candidate.toString().equals("(" + of + ")")) {
          return candidate;
        }
      }
    }
    int step = of.startsWith(STEP) ? 0 : of.indexOf(", " + STEP) + 2;
    boolean ofStep = of.startsWith(STEP) || step >= 2;
    String scenario = ofStep ? of.substring(0, Math.max(0, step - 2)) : of;
    return new Selector(
        scenario.isEmpty() && ofStep ? Optional.empty() : Optional.of(scenario),
        ofStep ? Optional.of(of.substring(step + STEP.length())) : Optional.empty());
  }

  private String unit() {
    return bound.group(2);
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
    } catch (ArithmeticException e) {
      throw wrong(time + " is too long");
    }
  }

  private IllegalArgumentException wrong(String rule) {
    return new IllegalArgumentException("invalid threshold \"%s\": %s".formatted(text, rule));
  }
}
