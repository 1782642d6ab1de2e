package io.orcastrike.result.internal.period;

import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.RunReport;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The excused periods of a run's disruptions. All times are in seconds of the run.
 *
 * @param spans the earliest first; they do not overlap
 */
public record ExcusedPeriods(List<Span> spans) {
  public static final ExcusedPeriods NONE = new ExcusedPeriods(List.of());

  /** The time from the start of a disruption to the limit on its recovery. */
  public record Span(int from, int until) {}

  public static ExcusedPeriods of(RunReport report) {
    return new ExcusedPeriods(
        report.disruptions().stream()
            .filter(DisruptionResult::hasBegun)
            .map(it -> new Span((int) it.start().toSeconds(), (int) it.excusedUntil().toSeconds()))
            .toList());
  }

  /** Returns the periods that leave only one span of a run. */
  public static ExcusedPeriods around(Span left) {
    return new ExcusedPeriods(
        List.of(new Span(0, left.from), new Span(left.until, Integer.MAX_VALUE)));
  }

  /** Returns the index of the first span that overlaps a time, or -1. */
  public int indexOf(long from, long until) {
    return IntStream.range(0, spans.size())
        .filter(i -> Math.min(until, spans.get(i).until) > Math.max(from, spans.get(i).from))
        .findFirst()
        .orElse(-1);
  }

  /** Returns the first second, from a given one on, that is not excused. */
  public long firstOutside(long from) {
    long second = from;
    for (Span each : spans) {
      if (second >= each.from) {
        second = Math.max(second, each.until);
      }
    }
    return second;
  }

  /** Returns how much of the time between two instants is excused. */
  public double seconds(double from, double until) {
    double seconds = 0;
    for (Span each : spans) {
      seconds += Math.max(0, Math.min(until, each.until) - Math.max(from, each.from));
    }
    return seconds;
  }

  public boolean overlap(double from, double until) {
    return seconds(from, until) > 0;
  }
}
