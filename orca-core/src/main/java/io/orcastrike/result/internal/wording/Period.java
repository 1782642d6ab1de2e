package io.orcastrike.result.internal.wording;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Interval;
import io.orcastrike.result.Load;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * When a threshold failed, as the first line and the table of thresholds both say it.
 *
 * @param from empty if it failed from the start of the measured load
 * @param until empty if it failed to the end
 * @param load what the plan asked for when it began
 * @param stall a stall that explains the whole period
 * @param bursts when each began, if the failure recurred. The texts then name them instead
 */
public record Period(
    Optional<Duration> from,
    Optional<Duration> until,
    boolean recovered,
    Load load,
    Optional<Fault.Stall> stall,
    List<Duration> bursts) {

  static final String RECOVERED = ", and then recovered";

  private static final int NAMED_BURSTS = 3;

  /** Periods have whole seconds, and few requests end in the first and last ones. */
  private static final Duration SLACK = Duration.ofSeconds(3);

  /** Returns the period of a threshold that failed, if it has one that began under load. */
  public static Optional<Period> of(RunReport report, ThresholdResult result) {
    if (result.state() != State.FAILED) {
      return Optional.empty();
    }
    return result
        .period()
        .flatMap(it -> of(report, it, result))
        .filter(it -> it.until.isEmpty() || !onlySeemsOver(report, ThresholdResults.worst(result)));
  }

  /** Errors are not over if nothing ever succeeded, or if the users who got them have left. */
  private static boolean onlySeemsOver(RunReport report, ThresholdResult result) {
    if (result.kind() != Threshold.Kind.ERROR_RATE) {
      return false;
    }
    Stats judged = ThresholdResults.select(result, report.measured());
    long ofLeavers = 0;
    for (Fault each : report.faults()) {
      Fault fault = each instanceof Fault.WorkloadAbandoned it ? it.users() : each;
      if (fault instanceof Fault.UsersLeft users) {
        Stats workload = report.measured().workload(users.workload());
        ofLeavers += Math.min(users.left(), ThresholdResults.select(result, workload).failed());
      }
    }
    return judged.succeeded() == 0 || 2 * ofLeavers > judged.failed();
  }

  private static Optional<Period> of(
      RunReport report, FailurePeriod failed, ThresholdResult result) {
    Duration end = loadEnd(report);
    Duration from = failed.from();
    Optional<Fault.Stall> stall =
        report.faults(Fault.Stall.class).stream().filter(it -> it.since().equals(from)).findFirst();
    boolean wasOnce = failed.bursts().isEmpty();
    if (wasOnce && from.compareTo(end) >= 0) {
      return Optional.empty();
    }
    Duration slack = Collections.min(List.of(SLACK, failed.until().orElse(end).minus(from)));
    boolean isInHeadline =
        result.kind() == Threshold.Kind.REDIRECTED
            || result.during().isPresent()
            || report.thresholds().stream()
                .anyMatch(it -> ThresholdResults.failingSince(it).isPresent());
    boolean namesItsStart = isInHeadline && from.isPositive();
    return Optional.of(
        new Period(
            namesItsStart || !beganAtStart(report, result, from, slack)
                ? Optional.of(from)
                : Optional.empty(),
            failed.until().flatMap(it -> withExcused(it, report)).filter(it -> !isNear(it, end)),
            wasOnce && failed.recovered(),
            report.info().peak().with(failed.arrivalRate(), failed.users()),
            stall.filter(it -> wasOnce && isNear(end(it), failed.until().orElse(end))),
            failed.bursts()));
  }

  /** A failure that seems to end as a disruption begins goes on until the service recovers. */
  private static Optional<Duration> withExcused(Duration until, RunReport report) {
    return report.disruptions().stream()
        .filter(each -> each.hasBegun() && each.start().equals(until))
        .findFirst()
        .map(DisruptionResult::recoveredAt)
        .orElse(Optional.of(until));
  }

  /**
   * A request counts when it ends. So no failure can show before the fastest request has ended, and
   * a failure that slow requests show began when they did.
   */
  private static boolean beganAtStart(
      RunReport report, ThresholdResult result, Duration from, Duration slack) {
    Stats requests = result.step().map(report.measured()::step).orElse(report.measured());
    Duration shown = from.minus(loadStart(report));
    Duration fastest = requests.includingFailures().min().orElse(Duration.ZERO);
    // The timeline has the times of all names together.
    Duration slowest =
        Collections.min(List.of(slowestAt(report, from), requests.max().orElse(Duration.ZERO)));
    return shown.compareTo(
            (result.kind() == Threshold.Kind.LATENCY
                    ? Collections.max(List.of(fastest, slowest))
                    : fastest)
                .plus(slack))
        <= 0;
  }

  private static Duration slowestAt(RunReport report, Duration time) {
    return report.timeline().stream()
        .filter(each -> each.toSecond() > time.toSeconds())
        .findFirst()
        .map(each -> Duration.of(each.requestTimesMicros().max().orElse(0), ChronoUnit.MICROS))
        .orElse(Duration.ZERO);
  }

  /** Returns when the measured load began. */
  public static Duration loadStart(RunReport report) {
    return report.rates().warmUpEnd().orElse(Duration.ZERO);
  }

  public static Duration loadEnd(RunReport report) {
    return loadStart(report).plus(report.rates().loadTime());
  }

  private static Duration end(Fault.Stall stall) {
    return stall.since().plus(stall.length());
  }

  private static boolean isNear(Duration one, Duration other) {
    return one.minus(other).abs().compareTo(SLACK) <= 0;
  }

  boolean isWholeRun() {
    return from.isEmpty() && until.isEmpty() && bursts.isEmpty();
  }

  /**
   * Returns the second after which every request failed, if that is what this period was. The load
   * must have gone on after it, since the last requests to end are timeouts in any case.
   */
  Optional<Duration> outage(RunReport report) {
    if (from.isEmpty() || until.isPresent()) {
      return Optional.empty();
    }
    long failed = 0;
    for (Interval each : report.timeline().reversed()) {
      if (each.succeededRequests() > 0 || !each.requestTimesMicros().isEmpty()) {
        Duration since = Duration.ofSeconds(Math.max(from.get().toSeconds(), each.toSecond() - 1));
        return failed > 0
                && each.fromSecond() <= from.get().plus(SLACK).toSeconds()
                && since.plus(SLACK).compareTo(loadEnd(report)) < 0
            ? Optional.of(since)
            : Optional.empty();
      }
      failed += each.failedRequests();
    }
    return Optional.empty();
  }

  /** Returns it for a table, such as {@code from 00:14 to the end}. */
  public String text() {
    return bursts.isEmpty() ? text("", "the end") : times() + " from " + clock(bursts.getFirst());
  }

  /**
   * Returns it for a sentence, such as {@code from 00:10 (20 users) to 00:14, and then recovered}.
   * The run's highest load is named first, since it does not belong to the start alone.
   */
  public String textWithLoad(Load peak) {
    if (!bursts.isEmpty()) {
      List<String> starts =
          new ArrayList<>(bursts.stream().limit(NAMED_BURSTS).map(Period::clock).toList());
      String last = bursts.size() > NAMED_BURSTS ? "later" : starts.removeLast();
      return "%s, at %s and %s".formatted(times(), String.join(", ", starts), last);
    }
    return load.toString().equals(peak.toString())
        ? "at %s %s%s".formatted(peak, text(), recovery())
        : textWithLoad("the end");
  }

  private String times() {
    return (bursts.size() < FailurePeriod.MAX_BURSTS ? "" : "at least ") + bursts.size() + " times";
  }

  private String recovery() {
    return recovered ? RECOVERED : "";
  }

  public String textWithLoad(String openEnd) {
    return text(load.equals(Load.NONE) ? "" : " (" + load + ")", openEnd) + recovery();
  }

  /** Returns a period of a run that is still in progress. */
  public static Period soFar(FailurePeriod failed) {
    Load load = Load.NONE.with(failed.arrivalRate(), failed.users());
    return new Period(
        Optional.of(failed.from()),
        failed.until(),
        failed.recovered(),
        load,
        Optional.empty(),
        List.of());
  }

  private String text(String atStart, String openEnd) {
    String end = until.map(Period::clock).orElse(openEnd);
    return from.map(it -> "from %s%s to %s".formatted(clock(it), atStart, end))
        .orElse(isWholeRun() ? "all through the run" : "until " + end);
  }

  public static String clock(Duration sinceStart) {
    return Formats.clock(sinceStart.toSeconds());
  }
}
