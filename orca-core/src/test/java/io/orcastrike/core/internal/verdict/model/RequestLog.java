package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Compares a report's counts and rates of requests with the log of the modelled target. */
final class RequestLog {
  private static final String ALL = "all requests";

  /** By request, how many succeeded and failed, and the successes on which its rate is based. */
  private final Map<String, Long> counts = new TreeMap<>();

  private RequestLog() {}

  static Optional<String> check(ModelRun run, RunReport report) {
    if (run.family() == ModelRun.Family.DISTURBED) {
      return Optional.empty(); // its history is that of an idle generator
    }
    Map<String, Long> logged = of(run.history());
    Map<String, Long> reported = of(report);
    if (!logged.equals(reported)) {
      return Optional.of("the requests were %s, not %s".formatted(logged, reported));
    }
    double rate =
        logged.getOrDefault(ALL + " served", 0L)
            / run.history().seconds(run.design().loads().getFirst());
    return run.design().loads().size() == 1
            && Math.abs(report.rates().requests().orElse(0) - rate) > 1e-4 * rate
        ? Optional.of(
            "the rate of requests was %s, not %s"
                .formatted(rate, report.rates().requests().orElse(0)))
        : Optional.empty();
  }

  private static Map<String, Long> of(History history) {
    RequestLog log = new RequestLog();
    for (History.Trip trip : history.trips()) {
      trip.calls.forEach(call -> log.add(call.step().name(), call, trip.load, history));
      trip.polls.stream()
          .filter(poll -> !poll.answered())
          .forEach(poll -> log.add(poll.step().poll(), poll, trip.load, history));
    }
    return log.counts;
  }

  private static Map<String, Long> of(RunReport report) {
    RequestLog log = new RequestLog();
    for (SeriesStats series : report.series()) {
      SeriesKey key = series.key();
      if (key.kind() == SeriesKey.Kind.REQUEST || key.kind() == SeriesKey.Kind.ALL_REQUESTS) {
        log.add(
            key.isRequestOrGroup() ? key.step() : ALL,
            key.outcome(),
            key.warmUp() ? 0 : series.count(),
            series.duringLoad());
      }
    }
    return log.counts;
  }

  private void add(String name, History.Call call, Design.Load load, History history) {
    long measured = History.isWarmUp(load, call.begin()) ? 0 : 1;
    long duringLoad = history.isDuringLoad(load, call.end()) ? 1 : 0;
    add(name, call.outcome(), measured, duringLoad);
    add(ALL, call.outcome(), measured, duringLoad);
  }

  private void add(String name, IterationOutcome outcome, long measured, long duringLoad) {
    if (outcome != IterationOutcome.INTERRUPTED) {
      counts.merge(name + " " + outcome, measured, Long::sum);
    }
    if (outcome == IterationOutcome.SUCCEEDED) {
      counts.merge(name + " served", duringLoad, Long::sum);
    }
  }
}
