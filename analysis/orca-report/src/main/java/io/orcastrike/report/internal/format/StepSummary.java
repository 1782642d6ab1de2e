package io.orcastrike.report.internal.format;

import io.orcastrike.api.client.Phase;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Rates;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesKey.Kind;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.internal.RequestSeries;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The statistics of a scenario, a step or all requests across all outcomes, excluding warm-up.
 *
 * @param depth 0 for a scenario and for the run's requests, 1 for a step outside of groups
 * @param count how many ended, with any outcome
 * @param failed how many of them failed
 * @param perSecond the successes per second of measured load; NaN if there is no rate
 * @param response of those that succeeded; empty for steps
 * @param service of those that succeeded
 * @param totalResponseMicros summed over all but the interrupted
 * @param totalServiceMicros summed over all but the interrupted
 */
@RecordBuilder
public record StepSummary(
    Key key,
    int depth,
    long count,
    long failed,
    double perSecond,
    Distribution response,
    Distribution service,
    double totalResponseMicros,
    double totalServiceMicros) {

  /**
   * Identifies a row, as {@link SeriesKey} does a series. A group has the kind {@code REQUEST}
   * here, since one step can be recorded as both.
   */
  public record Key(String workload, String scenario, Kind kind, String parent, String step) {
    /** The requests of all scenarios. */
    public static final Key ALL_REQUESTS = new Key("", "", Kind.ALL_REQUESTS, "", "");

    public static Key of(SeriesKey key) {
      Kind kind = key.isRequestOrGroup() ? Kind.REQUEST : key.kind();
      return new Key(key.workload(), key.scenario(), kind, key.parent(), key.step());
    }

    /** Returns the key of its scenario's iterations. */
    public Key iterations() {
      return new Key(workload, scenario, Kind.ITERATION, "", "");
    }

    /** Returns its name within its scenario; empty for iterations. */
    public String name() {
      return kind == Kind.ALL_REQUESTS ? "all requests" : step;
    }

    /** Returns its name below its parent. */
    public String label() {
      return new SeriesKey(
              workload, scenario, kind, parent, name(), IterationOutcome.SUCCEEDED, false)
          .label();
    }
  }

  /**
   * Returns the rows of a run: all requests, then each scenario followed by its steps. Steps are in
   * the order of the journey, each followed by those inside it.
   */
  public static List<StepSummary> of(List<SeriesStats> all, Rates rates) {
    return new StepTree(all, rates).rows();
  }

  /** Returns the run's requests; empty if it made none after the warm-up. */
  static Optional<StepSummary> allRequests(List<SeriesStats> all, Rates rates) {
    List<SeriesStats> requests =
        all.stream().filter(series -> series.key().kind() == Kind.ALL_REQUESTS).toList();
    return Optional.of(sum(Key.ALL_REQUESTS, 0, requests, rates)).filter(row -> row.count > 0);
  }

  /** Returns the run's requests, counting each iteration of a scenario without steps as one. */
  public static StepSummary requestsOrIterations(List<SeriesStats> all, Rates rates) {
    Predicate<SeriesKey> isRequests =
        RequestSeries.among(all.stream().map(SeriesStats::key).toList());
    return sum(
        Key.ALL_REQUESTS,
        0,
        all.stream().filter(series -> isRequests.test(series.key())).toList(),
        rates);
  }

  /** Returns {@link #requestsOrIterations} for a headline; empty if no scenario has steps. */
  public static Optional<StepSummary> total(List<SeriesStats> all, Rates rates) {
    return allRequests(all, rates).map(any -> requestsOrIterations(all, rates));
  }

  /** Adds up series. Those of the warm-up count only towards the rate. */
  static StepSummary sum(Key key, int depth, List<SeriesStats> all, Rates rates) {
    DistributionBuilder response = new DistributionBuilder();
    DistributionBuilder service = new DistributionBuilder();
    long count = 0;
    long failed = 0;
    double responseMicros = 0;
    double serviceMicros = 0;
    for (SeriesStats series : all) {
      if (series.key().warmUp()) {
        continue;
      }
      count += series.count();
      switch (series.key().outcome()) {
        case SUCCEEDED -> {
          response.add(series.response());
          service.add(series.service());
        }
        case FAILED -> failed += series.count();
        case INTERRUPTED -> {
          continue;
        }
      }
      responseMicros += series.response().sum();
      serviceMicros += series.service().sum();
    }
    return StepSummaryBuilder.builder()
        .key(key)
        .depth(depth)
        .count(count)
        .failed(failed)
        .perSecond(perSecond(all, rates))
        .response(response.build())
        .service(service.build())
        .totalResponseMicros(responseMicros)
        .totalServiceMicros(serviceMicros)
        .build();
  }

  /** Returns the throughput of series, as thresholds define it; NaN if they have none. */
  public static double perSecond(List<SeriesStats> all, Rates rates) {
    double perSecond = 0;
    double requests = 0;
    boolean hasRate = false;
    // The rates of workloads that ran at different times do not add up.
    boolean isCombined = all.stream().map(each -> each.key().workload()).distinct().count() > 1;
    for (SeriesStats series : all) {
      SeriesKey key = series.key();
      long ofIterations = key.warmUp() ? 0 : series.count();
      long count = key.isIteration() ? ofIterations : series.duringLoad();
      double rate = rates.perSecond(key.workload(), count).orElse(0);
      if (rate > 0) {
        hasRate = true;
        if (isCombined && key.kind() == Kind.ALL_REQUESTS) {
          requests = rates.requests().orElse(0);
        } else if (key.outcome() == IterationOutcome.SUCCEEDED) {
          perSecond += isCombined ? count / rates.seconds() : rate;
        }
      }
    }
    return hasRate ? perSecond + requests : Double.NaN;
  }

  public boolean isIteration() {
    return key.kind == Kind.ITERATION;
  }

  /** Tells whether thresholds apply to its response time: for iterations and all requests. */
  public boolean hasResponseTimes() {
    return isIteration() || key.kind == Kind.ALL_REQUESTS;
  }

  /** Tells whether this is a step that the test made: a request or a group. */
  public boolean isStep() {
    return key.kind == Kind.REQUEST;
  }

  /** Tells whether this is one of the usual phases of a call, and not, say, a stream's gaps. */
  public boolean isCallPhase() {
    return key.kind == Kind.PHASE && Phase.of(key.label()).isPresent();
  }

  /** Tells whether this is the time spent waiting for the in-flight limit. */
  public boolean isWaiting() {
    return key.kind == Kind.WAITING;
  }

  /** Returns the share that failed, 0 to 1; NaN if none ended. */
  public double errorRate() {
    return (double) failed / count;
  }

  /** Returns the display name of a scenario, of all its requests or of a step. */
  public static String nameOf(SeriesKey key) {
    return key.isIteration() ? key.scenario() : key.scenario() + " / " + Key.of(key).name();
  }
}
