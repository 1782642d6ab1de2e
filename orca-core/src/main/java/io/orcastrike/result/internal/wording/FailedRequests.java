package io.orcastrike.result.internal.wording;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Interval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.period.ExcusedPeriods;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The requests that failed in a part of a run, as the first line of a pass names them. A request
 * counts when it ends.
 *
 * @param from the start of the first second with a failure
 * @param until the end of the last one
 */
public record FailedRequests(long count, Duration from, Duration until) {
  /** In a burst, more than this share of the requests fail, which is the default limit. */
  private static final double USUAL_SHARE = 0.05;

  /** A smaller excess over that share may be chance. */
  private static final int MIN_EXCESS = 3;

  private static final int RECOVERY_SECONDS = 5;

  private static Optional<FailedRequests> in(List<Interval> intervals) {
    List<Interval> failing = intervals.stream().filter(it -> it.failedRequests() > 0).toList();
    return failing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new FailedRequests(
                failing.stream().mapToLong(Interval::failedRequests).sum(),
                Duration.ofSeconds(failing.getFirst().fromSecond()),
                Duration.ofSeconds(failing.getLast().toSecond())));
  }

  /** Returns the requests that failed from a time of a run on, in excused periods too. */
  static Optional<FailedRequests> from(Duration time, RunReport report) {
    return in(report.timeline().stream().filter(it -> it.toSecond() > time.toSeconds()).toList());
  }

  /**
   * Returns a clause such as {@code 78 requests failed from 00:30 to 00:44}.
   *
   * @param others how many more failed at other times
   */
  public String text(long others) {
    return "%s failed from %s to %s%s"
        .formatted(
            Formats.plural(count, "request"),
            Period.clock(from),
            Period.clock(until),
            others > 0 ? " (and %s at other times)".formatted(Formats.count(others)) : "");
  }

  /** Returns the clause for a pass whose thresholds tolerated a burst of failures. */
  public static Optional<String> ofPass(RunReport report) {
    long failed = report.measured().failed();
    if (report.verdict() != Verdict.PASSED
        || failed == 0
        || AnswerWording.unjudgedFailures(report)
            .isPresent()) { // the first line already names them
      return Optional.empty();
    }
    Optional<FailedRequests> burst = in(worstBurst(since(Period.loadStart(report), report)));
    boolean recovered = burst.filter(it -> it.areOver(report)).isPresent();
    return burst

        // The timeline also has the requests of the warm-up that ended after it.
        .map(it -> new FailedRequests(Math.min(it.count, failed), it.from, it.until))
        .map(it -> it.text(failed - it.count) + (recovered ? ", and then it recovered" : ""));
  }

  /** Leaves out the excused periods, which are named with their disruptions. */
  private static List<Interval> since(Duration time, RunReport report) {
    ExcusedPeriods excused = ExcusedPeriods.of(report);
    return report.timeline().stream()
        .filter(it -> it.toSecond() > time.toSeconds())
        .filter(it -> !excused.overlap(it.fromSecond(), it.toSecond()))
        .toList();
  }

  /** Returns the consecutive intervals with the largest excess of failures (Kadane's algorithm). */
  private static List<Interval> worstBurst(List<Interval> intervals) {
    List<Interval> worst = List.of();
    double most = MIN_EXCESS;
    double sum = 0;
    for (int from = 0, i = 0; i < intervals.size(); i++) {
      sum += excess(intervals.get(i));
      if (sum <= 0) {
        from = i + 1;
        sum = 0;
      } else if (sum > most) {
        most = sum;
        worst = intervals.subList(from, i + 1);
      }
    }
    return worst;
  }

  private static double excess(Interval interval) {
    long failed = interval.failedRequests();
    return failed - USUAL_SHARE * (failed + interval.succeededRequests());
  }

  /** Errors also end if the users who got them leave, or if their workload ends. */
  private boolean areOver(RunReport report) {
    Duration last = Period.loadEnd(report).minusSeconds(RECOVERY_SECONDS);
    Failures failures = new Failures(report);
    return until.compareTo(last) <= 0
        && since(last, report).stream().mapToDouble(FailedRequests::excess).sum() < 0
        && report.faults(Fault.UsersLeft.class).isEmpty()
        && failures
            .measured()
            .map(failures::requestOf)
            .allMatch(
                it -> it.succeeded() > 0 && it.loadTime().equals(report.measured().loadTime()));
  }
}
