package io.orcastrike.result.internal.wording;

import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorGroup.Span;
import io.orcastrike.result.ErrorGroup.Variant;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.period.ExcusedPeriods;
import io.orcastrike.result.internal.period.Spans;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The seconds in which a threshold failed, from its first burst on. They tell the errors that
 * mattered from the others.
 *
 * @param excused the periods, in order, whose errors the threshold did not judge
 */
record FailingSeconds(long from, long to, List<ExcusedPeriods.Span> excused) {
  private static final long END = Long.MAX_VALUE;

  /** Returns all seconds that the thresholds on errors judge. */
  static FailingSeconds all(RunReport report) {
    return new FailingSeconds(0, END, ExcusedPeriods.of(report).spans());
  }

  /** Returns the excused period of a disruption. */
  static FailingSeconds of(DisruptionResult disruption) {
    return since(disruption.start(), disruption);
  }

  private static FailingSeconds since(Duration from, DisruptionResult disruption) {
    return new FailingSeconds(from.toSeconds(), disruption.excusedUntil().toSeconds(), List.of());
  }

  static FailingSeconds of(RunReport report, ThresholdResult result) {
    Optional<DisruptionResult> disruption = ThresholdResults.disruption(result, report);
    if (disruption.isPresent()) {
      Duration from = ThresholdResults.failingSince(result).orElse(disruption.get().start());
      return since(from, disruption.get());
    }
    FailingSeconds all = all(report);
    return result.period().map(all::within).orElse(all);
  }

  private FailingSeconds within(FailurePeriod period) {
    return period.bursts().isEmpty()
        ? new FailingSeconds(
            period.from().toSeconds(), period.until().map(Duration::toSeconds).orElse(END), excused)
        : new FailingSeconds(period.bursts().getFirst().toSeconds(), END, excused);
  }

  /** Estimates how many errors of a group occurred in these seconds. */
  double count(ErrorGroup error) {
    return count(spans(error), from, to);
  }

  /** Tells whether any error of a group was judged, in these seconds or in others. */
  boolean judges(ErrorGroup error) {
    return count(spans(error), 0, END) > 0;
  }

  /** Tells whether a variant occurred in these seconds. */
  boolean has(Variant variant) {
    return count(variant.estimatedSpans(), from, to) > 0;
  }

  /** Returns the commonest variant of these seconds, or else of all that were judged. */
  Optional<Variant> commonest(ErrorGroup error) {
    return error.variants().stream()
        .max(
            Comparator.comparingDouble((Variant it) -> count(it.estimatedSpans(), from, to))
                .thenComparingDouble(it -> count(it.estimatedSpans(), 0, END)));
  }

  /** Returns the first second, from the start of these on, with a judged error of a group. */
  Optional<Duration> first(ErrorGroup error) {
    for (Span span : spans(error)) {
      long second = new ExcusedPeriods(excused).firstOutside(Math.max(from, span.fromSecond()));
      if (second < span.toSecond()) {
        return Optional.of(Duration.ofSeconds(second));
      }
    }
    return Optional.empty();
  }

  /** Returns them for a sentence, such as {@code from 00:09 to 00:14}. */
  String text() {
    String end = to == END ? "on" : "to " + Period.clock(Duration.ofSeconds(to));
    return "from %s %s".formatted(Period.clock(Duration.ofSeconds(from)), end);
  }

  private double count(List<Span> spans, long start, long end) {
    double count = 0;
    long next = start;
    for (ExcusedPeriods.Span each : excused) {
      count += Spans.count(spans, next, Math.min(end, each.from()));
      next = Math.max(next, each.until());
    }
    return count + Spans.count(spans, next, end);
  }

  /** A result that was stored without spans and variants knows only the first and last error. */
  private static List<Span> spans(ErrorGroup error) {
    return error.spans().isEmpty() && error.variants().isEmpty()
        ? List.of(
            new Span(error.firstAt().toSeconds(), error.lastAt().toSeconds() + 1, error.count()))
        : error.spans();
  }
}
