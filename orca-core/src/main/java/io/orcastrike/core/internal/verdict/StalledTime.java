package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.client.Phase;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Remark;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a threshold on {@link Metric#stalledTime}. A stall shows as whole seconds in which no
 * request of the workload finished. The requests that finish next tell how long they waited.
 *
 * <p>Used by one thread at a time. Times are seconds of the run.
 */
final class StalledTime implements ThresholdEvaluator {
  private static final long MIN_STALL_MICROS = 2_000_000;

  /** A stall is this many times longer than p5 of its step; otherwise the call is just slow. */
  private static final int UNUSUAL = 10;

  /** In a short run, one hiccup would exceed the default's share. */
  private static final int MIN_SECONDS_OF_DEFAULT = 5;

  /** Stands in if the plan has no limit on time. */
  private static final Threshold NO_WAIT = Metric.max().atMost(Duration.ZERO);

  private final Threshold threshold;
  private final Origin origin;
  private final Plan plan;
  private final String workload;
  private final List<Threshold> limits;

  /** For each request, the second of its first success. Until then, the service may be cold. */
  private final Map<Name, Integer> warmSince = new HashMap<>();

  private final List<Duration> starts = new ArrayList<>();
  private int lastFinished;
  private @Nullable Silence silence;
  private double stalledSeconds;
  private int lastStallEnd;

  private record Name(String scenario, String step) {}

  /** Whole seconds in which nothing finished, and what is known of the waits that spanned them. */
  private static final class Silence {
    final int from;
    final int until;

    /** The unusual waits, by the time in which the limit that they exceeded applies. */
    final Map<JudgedTime, DistributionBuilder> waits = new LinkedHashMap<>();

    /** If all only waited for a connection of the test, the service did not keep them waiting. */
    boolean hasReachedService;

    double counted;

    Silence(int from, int until) {
      this.from = from;
      this.until = until;
    }

    /** Allows for the silent parts of the seconds around it. */
    long longestMicros() {
      return (until - from + 1) * 1_000_000L;
    }
  }

  StalledTime(Threshold threshold, Origin origin, Plan plan) {
    this.threshold = threshold;
    this.origin = origin;
    this.plan = plan;
    this.workload = threshold.metric().subject().orElseThrow();
    List<Threshold> onTime =
        plan.thresholds().stream().filter(each -> each.metric().kind() == Kind.LATENCY).toList();
    this.limits = onTime.isEmpty() ? List.of(NO_WAIT) : onTime;
  }

  @Override
  public void add(LoadPeriods periods, GeneratorLag lag) {
    Second second = lag.second();
    List<SeriesCount> finished =
        second.counts().counts().stream()
            .filter(it -> it.key().kind() == SeriesKey.Kind.REQUEST)
            .filter(it -> it.key().workload().equals(workload))
            .toList();
    if (finished.isEmpty()) {
      return;
    }
    if (second.number() > lastFinished && !lag.all().explainsSilenceSince(lastFinished)) {
      silence = new Silence(lastFinished, second.number());
    }
    Silence last = silence;
    // The responses that end a stall may fall into two seconds.
    if (last != null && second.number() <= last.until + 1) {
      finished.forEach(series -> addWaits(last, series, second));
      count(last, periods);
    }
    for (SeriesCount series : finished) {
      if (series.key().outcome() == IterationOutcome.SUCCEEDED) {
        warmSince.putIfAbsent(name(series.key()), second.number());
      }
    }
    lastFinished = second.end();
  }

  private static Name name(SeriesKey key) {
    return new Name(key.scenario(), key.step());
  }

  private void addWaits(Silence silence, SeriesCount series, Second second) {
    SeriesKey key = series.key();
    Stats scenario = second.measured().scenario(key.scenario());
    if (series.maxMicros() < MIN_STALL_MICROS
        || warmSince.getOrDefault(name(key), Integer.MAX_VALUE) >= silence.from
        || (key.outcome() != IterationOutcome.SUCCEEDED && mayFail(key, scenario, silence))) {
      return;
    }
    Map<JudgedTime, Long> allowedMicros = new LinkedHashMap<>();
    List<Threshold> covering = limits.stream().filter(it -> covers(it, key, scenario)).toList();
    boolean hasOwn = covering.stream().anyMatch(limit -> names(limit, key));
    for (Threshold limit : covering) {
      if (!hasOwn || names(limit, key)) {
        allowedMicros.merge(JudgedTime.of(limit), Math.round(limit.bound() * 1e3), Math::min);
      }
    }
    Distribution times = second.counts().timesOf(key);
    long usual = longestUsualMicros(key, second.whole());
    allowedMicros.forEach(
        (time, allowed) -> {
          DistributionBuilder waits =
              silence.waits.computeIfAbsent(time, _ -> new DistributionBuilder());
          for (Distribution.Bucket bucket : times.buckets()) {
            long wait = Math.min(bucket.upTo(), silence.longestMicros());
            if (wait >= MIN_STALL_MICROS && wait > Math.max(allowed, usual)) {
              waits.record(wait, bucket.count());
              silence.hasReachedService |= !wereQueued(key, times, second);
            }
          }
        });
  }

  /** Returns the time up to which a call of a request is just slow. */
  static long longestUsualMicros(SeriesKey request, MetricsAggregator whole) {
    Distribution times =
        whole.times(
            key ->
                key.outcome() == IterationOutcome.SUCCEEDED
                    && key.isRequest()
                    && key.scenario().equals(request.scenario())
                    && key.step().equals(request.step()));
    return UNUSUAL * times.percentile(5).orElse(0);
  }

  /** A request's own limit says how long it may take, whatever the limits on all requests are. */
  private static boolean names(Threshold limit, SeriesKey request) {
    return Inspection.selector(limit.metric()).step().equals(Optional.of(request.step()));
  }

  private static boolean covers(Threshold limit, SeriesKey request, Stats scenario) {
    return Inspection.selector(limit.metric()).covers(request.scenario())
        && Selection.names(limit.metric(), scenario).test(request.step());
  }

  /** Tells whether the plan allows a request to time out, at least during a silence. */
  private boolean mayFail(SeriesKey request, Stats scenario, Silence silence) {
    List<Threshold> onErrors =
        plan.thresholds().stream()
            .filter(it -> it.metric().kind() == Kind.ERROR_RATE && covers(it, request, scenario))
            .toList();
    Duration from = Duration.ofSeconds(silence.from);
    return onErrors.stream().anyMatch(each -> each.bound() > ErrorLimits.MAX_ERRORS)
        || JudgedTime.of(onErrors.stream()).stream()
            .noneMatch(time -> time.overlaps(from, Duration.ofSeconds(silence.until)))
        || plan.thresholds().stream()
            .filter(each -> each.metric().equals(Metric.failedTime(workload)))
            .anyMatch(each -> each.bound() > ErrorLimits.MAX_FAILED_TIME);
  }

  private static boolean wereQueued(SeriesKey request, Distribution times, Second second) {
    String phase = SeriesKey.nameOfPhase(request.step(), Phase.POOL_WAIT.label());
    Distribution waits =
        second
            .counts()
            .times(key -> key.scenario().equals(request.scenario()) && key.step().equals(phase));
    return waits.countFrom(MIN_STALL_MICROS / 2) >= times.countFrom(MIN_STALL_MICROS);
  }

  /** Counts the measured time for which three requests waited, as far as a limit applies to it. */
  private void count(Silence silence, LoadPeriods periods) {
    if (!silence.hasReachedService) {
      return;
    }
    List<Schedule> load = List.of(periods.plan().schedule(workload));
    double end = silence.until + 0.5;
    silence.waits.forEach(
        (time, waits) -> {
          double start = end - thirdLongest(waits.build()) / 1e6;
          double seconds =
              periods.seconds(
                  load,
                  Math.max(start, (double) time.from().toSeconds()),
                  Math.min(end, time.until().map(it -> (double) it.toSeconds()).orElse(end)));
          if (seconds > silence.counted) {
            if (silence.counted == 0 && starts.size() < FailurePeriod.MAX_BURSTS) {
              starts.add(Duration.ofSeconds(Math.max(silence.from, (long) start)));
            }
            stalledSeconds += seconds - silence.counted;
            silence.counted = seconds;
            lastStallEnd = silence.until;
          }
        });
  }

  /** Returns 0 if there are fewer than three. */
  private static long thirdLongest(Distribution waits) {
    long longer = 0;
    for (Distribution.Bucket bucket : waits.buckets().reversed()) {
      longer += bucket.count();
      if (longer >= Measurements.MIN_CASES) {
        return bucket.upTo();
      }
    }
    return 0;
  }

  @Override
  public ThresholdResult result(Measurements run, long missing, FailurePeriods periods) {
    double seconds = run.periods().seconds(workload);
    if (seconds == 0 || warmSince.isEmpty()) {
      return ThresholdResultData.builder(threshold, origin, State.NO_DATA)
          .remark(new Remark.NotMeasured())
          .build();
    }
    double share = Math.min(1, stalledSeconds / seconds);
    boolean passes =
        threshold.comparison().passes(share, threshold.bound())
            || (origin == Origin.DEFAULT && stalledSeconds < MIN_SECONDS_OF_DEFAULT);
    return ThresholdResultData.builder(threshold, origin, passes ? State.PASSED : State.FAILED)
        .observed(share)
        .period(passes || starts.isEmpty() ? Optional.empty() : Optional.of(period(periods)))
        .build();
  }

  private FailurePeriod period(FailurePeriods periods) {
    Stretch all = new Stretch((int) starts.getFirst().toSeconds(), lastStallEnd);
    return periods.of(all, true, starts.size() > 1 ? List.copyOf(starts) : List.of());
  }

  @Override
  public boolean heldAtEnd(Measurements run) {
    return lastStallEnd <= LastSeconds.start(run.periods())
        || ThresholdEvaluator.super.heldAtEnd(run);
  }
}
