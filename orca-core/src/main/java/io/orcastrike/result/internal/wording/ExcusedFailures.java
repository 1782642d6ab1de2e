package io.orcastrike.result.internal.wording;

import static io.orcastrike.result.internal.wording.FaultWording.quote;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.ThresholdResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** All that failed in the excused periods of some disruptions, which come the earliest first. */
public record ExcusedFailures(List<DisruptionResult> disruptions) {
  public Stream<CheckResult> checks() {
    return disruptions.stream().flatMap(each -> each.excusedChecks().stream());
  }

  public Stream<ConnectionResult> connections() {
    return disruptions.stream().flatMap(each -> each.excusedConnections().stream());
  }

  /** Returns how many of these failures the figure of a threshold would otherwise include. */
  public long leftOutBy(ThresholdResult threshold) {
    if (!ThresholdResults.ignoresExcused(threshold)) {
      return 0;
    }
    return switch (threshold.kind()) {
      case ERROR_RATE -> sum(each -> ThresholdResults.select(threshold, each.excused()).failed());
      case CHECK_RATE ->
          checks()
              .filter(each -> threshold.subject().equals(Optional.of(each.name())))
              .mapToLong(CheckResult::failed)
              .sum();
      case LOST_CONNECTIONS ->
          connections()
              .filter(each -> threshold.scenario().stream().allMatch(each.scenario()::equals))
              .mapToLong(ConnectionResult::lost)
              .sum();
      case COUNTER ->
          threshold.comparison().isMinimum()
              ? 0
              : sum(
                  each -> each.excusedCounters().getOrDefault(threshold.subject().orElse(""), 0L));
      default -> 0;
    };
  }

  /**
   * Returns a clause for each kind of failure that occurred.
   *
   * @param thresholds those of the run; a counter counts failures if it has a maximum
   */
  List<String> clauses(List<ThresholdResult> thresholds) {
    Stream<String> counted =
        thresholds.stream()
            .filter(it -> it.kind() == Threshold.Kind.COUNTER && leftOutBy(it) > 0)
            .map(
                it ->
                    "the counter %s rose by %s"
                        .formatted(quote(it.subject().orElse("")), Formats.count(leftOutBy(it))));
    return Stream.of(ofRequests().stream(), besideRequests().stream(), counted.distinct())
        .flatMap(clauses -> clauses)
        .toList();
  }

  /** Names the time of those that delayed a recovery, which may go on after an excused period. */
  Optional<String> ofRequests() {
    List<DisruptionResult> failed =
        disruptions.stream().filter(each -> each.failedRequests() > 0).toList();
    long others = sum(each -> Math.max(0, requests(each) - each.failedRequests()));
    if (failed.isEmpty()) {
      return others == 0
          ? Optional.empty()
          : Optional.of(Formats.plural(others, "request") + " failed");
    }
    FailedRequests requests =
        new FailedRequests(
            sum(DisruptionResult::failedRequests),
            failed.getFirst().failedFrom().orElseThrow(),
            failed.getLast().failedUntil().orElseThrow());
    return Optional.of(requests.text(others));
  }

  /** Returns the clauses for all but failed requests. */
  public List<String> besideRequests() {
    List<String> clauses = new ArrayList<>();
    long between = sum(each -> each.excused().failed() - requests(each));
    if (between > 0) {
      clauses.add(Formats.plural(between, "iteration") + " failed between requests");
    }
    ofChecks().ifPresent(clauses::add);
    long lost = connections().mapToLong(ConnectionResult::lost).sum();
    if (lost > 0) {
      clauses.add(Formats.plural(lost, "connection") + (lost == 1 ? " was lost" : " were lost"));
    }
    return clauses;
  }

  /** Leaves out the checks that only ever failed with their requests, which are named anyway. */
  private Optional<String> ofChecks() {
    List<CheckResult> failed =
        checks().filter(it -> it.failed() > it.failedWithRequest().orElse(0)).toList();
    List<String> names = failed.stream().map(CheckResult::name).distinct().toList();
    if (names.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s failed %s"
            .formatted(
                names.size() == 1
                    ? "the check " + quote(names.getFirst())
                    : Formats.plural(names.size(), "check"),
                Formats.plural(failed.stream().mapToLong(CheckResult::failed).sum(), "time")));
  }

  private static long requests(DisruptionResult disruption) {
    return RequestTotals.of(disruption.excused()).failed();
  }

  private long sum(ToLongFunction<DisruptionResult> count) {
    return disruptions.stream().mapToLong(count).sum();
  }
}
