package io.orcastrike.api;

import static io.orcastrike.api.Threshold.Comparison.ABOVE;
import static io.orcastrike.api.Threshold.Comparison.AT_LEAST;
import static io.orcastrike.api.Threshold.Comparison.AT_MOST;
import static io.orcastrike.api.Threshold.Comparison.BELOW;

import io.orcastrike.api.AbstractMetric.Definition;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.internal.CheckReturnValue;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * A measurement that a threshold checks. To create the threshold, call {@code below} or {@code
 * atMost} for a maximum, and {@code above} or {@code atLeast} for a minimum.
 *
 * <p>Times, error rates, throughputs and counts are those of all requests, unless they are
 * {@linkplain OfRequests narrowed}:
 *
 * <pre>{@code
 * p95().below(ofMillis(300))                              // all requests together
 * p95().scenario("buy").below(ofMillis(400))              // the requests of one scenario
 * p95().step("pay").below(ofMillis(500))                  // one step
 * p95().eachRequest().below(ofMillis(800))                // the requests of each name
 * p95().scenario("buy").iterations().below(ofSeconds(3))  // the whole journey, without its pauses
 * }</pre>
 *
 * <p>Immutable.
 */
public sealed interface Metric permits AbstractMetric {
  /** Returns the median {@linkplain Latency time} of requests. */
  static Latency p50() {
    return percentile(50);
  }

  /** Returns the 90th percentile of the {@linkplain Latency time} of requests. */
  static Latency p90() {
    return percentile(90);
  }

  /** Returns the 95th percentile of the {@linkplain Latency time} of requests. */
  static Latency p95() {
    return percentile(95);
  }

  /** Returns the 99th percentile of the {@linkplain Latency time} of requests. */
  static Latency p99() {
    return percentile(99);
  }

  /**
   * Returns a percentile of the {@linkplain Latency time} of requests.
   *
   * @param percent above 0, at most 100, such as 99.9; a value from 0.5 to below 1 is rejected,
   *     since it is probably meant as a fraction
   */
  static Latency percentile(double percent) {
    return new Latency(Definition.of(Kind.LATENCY, new Statistic.Percentile(percent)));
  }

  /** Returns the mean {@linkplain Latency time} of requests. */
  static Latency mean() {
    return new Latency(Definition.of(Kind.LATENCY, Statistic.Mean.MEAN));
  }

  /** Returns the longest {@linkplain Latency time} of requests, including those that failed. */
  static Latency max() {
    return new Latency(Definition.of(Kind.LATENCY, Statistic.Max.MAX));
  }

  /**
   * Returns the failed requests divided by all requests, 0 to 1. A failed request counts even if
   * the test catches its exception. An iteration or a group that fails without a failed request, as
   * by a {@link Iteration#require}, counts as one more failed request.
   *
   * <p>A threshold with a limit above 5% allows errors: the default thresholds on the share of
   * errors and on {@link #failedTime} ignore the requests and the time that it covers. One on all
   * requests that aborts the run is only a safety stop, and lifts only the defaults of 5%. A
   * request that never succeeds, or stops succeeding, still fails the run, unless the plan has
   * {@code errorRate().step(name).atMost(1)}.
   */
  static ErrorRate errorRate() {
    return new ErrorRate(Definition.of(Kind.ERROR_RATE, "errorRate"));
  }

  /**
   * Returns the successful requests per second: those that ended between the end of the warm-up and
   * the end of the load, divided by that time. With several workloads, the requests of all are
   * divided by the time in which any of them had measured load.
   */
  static Throughput throughput() {
    return new Throughput(Definition.of(Kind.THROUGHPUT, "throughput"));
  }

  /**
   * Returns the number of requests, whatever their outcome; 0 if there was none. A failure between
   * requests, which {@link #errorRate} counts, is no request.
   */
  static Count count() {
    return new Count(Definition.of(Kind.COUNT, "count"));
  }

  /** Returns the share of checks that passed, 0 to 1, over all checks of that name. */
  static WithMinimum checkRate(String check) {
    return new WithMinimum(Definition.of(Kind.CHECK_RATE, "checkRate").named(check));
  }

  /**
   * Returns the share of {@linkplain Conversation sockets and streams} that were lost, 0 to 1. Only
   * available for the whole run.
   */
  static OfScenarios lostConnections() {
    return new OfScenarios(Definition.of(Kind.LOST_CONNECTIONS, "lostConnections"));
  }

  /**
   * Returns the share of the successful requests of a name, 0 to 1, that had a redirect which the
   * test did not expect. A threshold on it replaces the warning on such redirects. Only available
   * for the whole run.
   */
  @Experimental
  static WithMaximum redirected(String request) {
    return new WithMaximum(Definition.of(Kind.REDIRECTED, "redirected").named(request));
  }

  /** Returns the share of planned iterations, 0 to 1, that were dropped, whatever the cause. */
  static WithMaximum dropped() {
    return new WithMaximum(Definition.of(Kind.DROPPED, "dropped"));
  }

  /** Returns the share of a workload's planned iterations, 0 to 1, that were dropped. */
  static WithMaximum dropped(String workload) {
    return new WithMaximum(Definition.of(Kind.DROPPED, "dropped").named(workload));
  }

  /**
   * Returns how much was cut off at the end of the grace period, 0 to 1: the share of the arrivals,
   * or the share of the users' time that they spent in such iterations since their last call of
   * {@link Iteration#isActive}, if any. With both kinds of load, the higher share counts. Holds,
   * stopped runs and the trials of a capacity search do not count. Only available for the whole
   * run.
   */
  static OfScenarios interrupted() {
    return new OfScenarios(Definition.of(Kind.INTERRUPTED, "interrupted"));
  }

  /**
   * Returns the share of the users' time, 0 to 1, that a workload spent in failed requests, in the
   * {@linkplain Users waits after failures}, and absent after {@code Iteration.leave}. A user who
   * waits for a timeout starts nothing else, so the error rate alone understates a hang. Only
   * available for the whole run, and not for an arrival rate.
   */
  static WithMaximum failedTime(String workload) {
    return new WithMaximum(Definition.of(Kind.FAILED_TIME, "failedTime").named(workload));
  }

  /**
   * Returns the share of a workload's measured time, 0 to 1, that it spent in stalls: for 2 s or
   * more, requests waited unusually long, and none finished. Only available for the whole run, and
   * not for an arrival rate.
   */
  @Experimental
  static WithMaximum stalledTime(String workload) {
    return new WithMaximum(Definition.of(Kind.STALLED_TIME, "stalledTime").named(workload));
  }

  /**
   * Returns the factor by which the worst step became slower during the run. It is at least 1, and
   * a queue that keeps growing shows as a factor above 2. Times below 500 ms count as 500 ms. How
   * the factor is computed may change. Only available for the whole run.
   */
  static OfScenarios slowdown() {
    return new OfScenarios(Definition.of(Kind.SLOWDOWN, "slowdown"));
  }

  /** Returns the total of a {@linkplain Iteration#count custom counter}; 0 if it has none. */
  static WithBothLimits counter(String name) {
    return new WithBothLimits(Definition.of(Kind.COUNTER, "counter").named(name));
  }

  /** Returns a {@linkplain Iteration#record(String, boolean) custom share}, 0 to 1. */
  static WithBothLimits share(String name) {
    return new WithBothLimits(
        Definition.of(Kind.SHARE, "share").with(Statistic.Mean.MEAN).named(name));
  }

  /**
   * Returns a percentile of a {@linkplain Iteration#record(String, double) custom distribution}.
   */
  static WithBothLimits percentileOf(String distribution, double percent) {
    return new WithBothLimits(
        Definition.of(Kind.DISTRIBUTION, new Statistic.Percentile(percent)).named(distribution));
  }

  /** Returns the mean of a custom distribution. */
  static WithBothLimits meanOf(String distribution) {
    return new WithBothLimits(
        Definition.of(Kind.DISTRIBUTION, Statistic.Mean.MEAN).named(distribution));
  }

  /** Returns the largest value of a custom distribution. */
  static WithBothLimits maxOf(String distribution) {
    return new WithBothLimits(
        Definition.of(Kind.DISTRIBUTION, Statistic.Max.MAX).named(distribution));
  }

  /**
   * Returns the highest value of a metric that a probe reads from the system under test, after the
   * warm-up. If the name matches several series, each must pass. Only available for the whole run.
   *
   * @param metric with or without labels, such as {@code hikaricp_connections_pending}
   */
  @Experimental
  static WithBothLimits targetMax(String metric) {
    return new WithBothLimits(
        Definition.of(Kind.TARGET, "targetMax").with(Statistic.Max.MAX).named(metric));
  }

  /** Returns the mean of a metric of the system under test; otherwise as {@link #targetMax}. */
  @Experimental
  static WithBothLimits targetMean(String metric) {
    return new WithBothLimits(
        Definition.of(Kind.TARGET, "targetMean").with(Statistic.Mean.MEAN).named(metric));
  }

  /**
   * Returns what an iteration costs the system under test, after the warm-up and summed over all
   * watched processes. It is rounded to a tenth, or to as many decimals as the limit has, but keeps
   * two significant digits unless the limit is 0. Only available for the whole run.
   */
  @Experimental
  static WithMaximum perIteration(Cost cost) {
    return perIteration(cost.id());
  }

  /**
   * Returns the increase of a counter on the target's metrics page; otherwise as {@link
   * #perIteration(Cost)}.
   *
   * @param counter such as {@code cache_gets_total{result="miss"}}; matching series are added up
   */
  @Experimental
  static WithMaximum perIteration(String counter) {
    return new WithMaximum(Definition.of(Kind.COST, "perIteration").named(counter));
  }

  /**
   * Returns the number of a ledger's writes that were acknowledged, but not found. Without a
   * threshold, it must be 0. Only available for the whole run.
   */
  @Experimental
  static OfLedger lost(Ledger ledger) {
    return OfLedger.Anomaly.LOST.of(ledger.name());
  }

  /** Returns the number of writes that were found more than once; otherwise as {@link #lost}. */
  @Experimental
  static OfLedger duplicated(Ledger ledger) {
    return OfLedger.Anomaly.DUPLICATED.of(ledger.name());
  }

  /**
   * Returns the number of ids that were found with the run's prefix, but never written; otherwise
   * as {@link #lost}.
   */
  @Experimental
  static OfLedger unexpected(Ledger ledger) {
    return OfLedger.Anomaly.UNEXPECTED.of(ledger.name());
  }

  /**
   * Returns the time from the planned start of a {@linkplain Plan.Builder#disrupt disruption} until
   * the service has recovered, in whole seconds. The service has recovered once it again meets the
   * plan's thresholds in every window of 5 s, and the defaults on errors and checks. That leaves
   * out the thresholds that only judge the whole run, and minimums on throughputs and counts.
   */
  @Experimental
  static Recovery recovery(String disruption) {
    return new Recovery(Definition.of(Kind.RECOVERY, "recovery").named(disruption));
  }

  /** Returns the kind of this metric's thresholds, which has its unit. */
  Kind kind();

  /**
   * Returns the name of the step, check, workload, custom metric, target's metric, cost, ledger or
   * disruption, if any.
   */
  Optional<String> subject();

  /** Returns the statistic, such as a percentile or the mean, if this metric has one. */
  Optional<Statistic> statistic();

  /**
   * Returns a threshold whose comparison is only known at run time.
   *
   * @param bound the limit, in the {@linkplain Kind#unit unit} of the metric
   * @throws IllegalArgumentException if the metric has no limit in that direction
   */
  @CheckReturnValue
  Threshold compare(Threshold.Comparison comparison, double bound);

  /**
   * A figure of requests. A request is a step without steps inside it, and an iteration without
   * steps is one request. Only one of {@link #step}, {@link #eachRequest} and {@link #iterations}
   * can be used; a second one throws {@link IllegalStateException}.
   *
   * @param <M> the type of the metric
   */
  abstract sealed class OfRequests<M extends OfRequests<M>> extends AbstractMetric {
    private final Function<Definition, M> constructor;

    OfRequests(Definition definition, Function<Definition, M> constructor) {
      super(definition);
      this.constructor = constructor;
    }

    /** Narrows this metric to a scenario, in all workloads that have it. */
    @CheckReturnValue
    public M scenario(String name) {
      return with(selector().inScenario(name));
    }

    /**
     * Narrows this metric to the requests, groups or phases of a name. If a group contains a
     * request of the same name, only the group counts.
     */
    @CheckReturnValue
    public M step(String name) {
      return with(selector().with(Selector.Scope.STEP, Optional.of(name)));
    }

    /**
     * Applies this metric to the requests of each name separately; the worst name counts. A metric
     * of times skips a name that only the logins of shared tokens have used.
     */
    @CheckReturnValue
    public M eachRequest() {
      return with(selector().with(Selector.Scope.EACH_REQUEST, Optional.empty()));
    }

    /**
     * Exempts the requests with these names from {@link #eachRequest}, as in {@code
     * p95().eachRequest().except("chat")}. The default thresholds still apply to them. A name that
     * matches no step of the run causes a warning.
     *
     * @throws IllegalStateException unless it follows {@link #eachRequest}
     */
    @Experimental
    @CheckReturnValue
    public M except(String... names) {
      if (selector().scope() != Selector.Scope.EACH_REQUEST) {
        throw new IllegalStateException(
            "except must follow eachRequest(), as in p95().eachRequest().except(\"chat\")");
      }
      return constructor.apply(definition.except(List.of(names)));
    }

    /** Applies this metric to whole iterations instead of requests. */
    @CheckReturnValue
    public M iterations() {
      return with(selector().with(Selector.Scope.ITERATIONS, Optional.empty()));
    }

    private M with(Selector other) {
      return with(other, List.of());
    }

    M with(Selector other, List<String> exempted) {
      return constructor.apply(definition.with(other).except(exempted));
    }
  }

  /**
   * The time of successful requests, without pauses. An arrival's first request counts from when
   * the arrival was due, and so do the groups around it and its iteration.
   *
   * <p>Under users, a limit also judges for how long most of them waited beyond it; see {@link
   * Threshold#byCount}.
   */
  final class Latency extends OfRequests<Latency> {
    Latency(Definition definition) {
      super(definition, Latency::new);
    }

    /** Returns this metric over both successes and failures. */
    @CheckReturnValue
    public Latency includingFailures() {
      return new Latency(definition.includingFailures());
    }

    /** Tells whether failures are included, as they always are in {@link #max}. */
    public boolean includesFailures() {
      return definition.failuresToo() || definition.isLongest();
    }

    /** Passes if the metric is below the limit. */
    @CheckReturnValue
    public Threshold below(Duration bound) {
      return compare(BELOW, millis(bound));
    }

    /** Passes if the metric is at most the limit. */
    @CheckReturnValue
    public Threshold atMost(Duration bound) {
      return compare(AT_MOST, millis(bound));
    }

    private static double millis(Duration time) {
      return time.getSeconds() * 1e3 + time.getNano() / 1e6;
    }
  }

  /** The share of requests that failed. */
  final class ErrorRate extends OfRequests<ErrorRate> {
    ErrorRate(Definition definition) {
      super(definition, ErrorRate::new);
    }

    /** Passes if the share is below the limit. 0.01 is 1%, and 1 is rejected. */
    @CheckReturnValue
    public Threshold below(double bound) {
      return compare(BELOW, bound);
    }

    /** Passes if the share is at most the limit. 1 allows everything. */
    @CheckReturnValue
    public Threshold atMost(double bound) {
      return compare(AT_MOST, bound);
    }
  }

  /** The successful requests per second. */
  final class Throughput extends OfRequests<Throughput> {
    Throughput(Definition definition) {
      super(definition, Throughput::new);
    }

    /** Passes if throughput is above the given rate. */
    @CheckReturnValue
    public Threshold above(Rate rate) {
      return compare(ABOVE, rate);
    }

    /** Passes if throughput is at least the given rate. */
    @CheckReturnValue
    public Threshold atLeast(Rate rate) {
      return compare(AT_LEAST, rate);
    }

    /** Passes if throughput is below the given rate. */
    @CheckReturnValue
    public Threshold below(Rate rate) {
      return compare(BELOW, rate);
    }

    /** Passes if throughput is at most the given rate. */
    @CheckReturnValue
    public Threshold atMost(Rate rate) {
      return compare(AT_MOST, rate);
    }

    /** Compares throughput with a rate. Results show both in the rate's unit. */
    @CheckReturnValue
    @Experimental
    public Threshold compare(Threshold.Comparison comparison, Rate rate) {
      return new Threshold(this, comparison, rate);
    }
  }

  /** The number of requests. */
  final class Count extends OfRequests<Count> {
    Count(Definition definition) {
      super(definition, Count::new);
    }

    /** Passes if the number is above the limit. */
    @CheckReturnValue
    public Threshold above(long bound) {
      return compare(ABOVE, (double) bound);
    }

    /** Passes if the number is at least the limit. */
    @CheckReturnValue
    public Threshold atLeast(long bound) {
      return compare(AT_LEAST, (double) bound);
    }

    /** Passes if the number is below the limit. */
    @CheckReturnValue
    public Threshold below(long bound) {
      return compare(BELOW, (double) bound);
    }

    /** Passes if the number is at most the limit. */
    @CheckReturnValue
    public Threshold atMost(long bound) {
      return compare(AT_MOST, (double) bound);
    }
  }

  /** A plain number or a share that takes an upper limit. */
  sealed class WithMaximum extends AbstractMetric {
    WithMaximum(Definition definition) {
      super(definition);
    }

    /** Passes if the metric is below the limit. For a share, 0.01 is 1%, and 1 is rejected. */
    @CheckReturnValue
    public Threshold below(double bound) {
      return compare(BELOW, bound);
    }

    /** Passes if the metric is at most the limit. For a share, 1 allows everything. */
    @CheckReturnValue
    public Threshold atMost(double bound) {
      return compare(AT_MOST, bound);
    }
  }

  /** A share that takes a lower limit. */
  final class WithMinimum extends AbstractMetric {
    WithMinimum(Definition definition) {
      super(definition);
    }

    /** Passes if the share is above the limit. 0.99 is 99%, and 1 is rejected. */
    @CheckReturnValue
    public Threshold above(double bound) {
      return compare(ABOVE, bound);
    }

    /** Passes if the share is at least the limit. 0 allows everything. */
    @CheckReturnValue
    public Threshold atLeast(double bound) {
      return compare(AT_LEAST, bound);
    }
  }

  /** A plain number or a share that takes an upper or a lower limit. */
  final class WithBothLimits extends WithMaximum {
    WithBothLimits(Definition definition) {
      super(definition);
    }

    /** Passes if the metric is above the limit. For a share, 0.99 is 99%, and 1 is rejected. */
    @CheckReturnValue
    public Threshold above(double bound) {
      return compare(ABOVE, bound);
    }

    /** Passes if the metric is at least the limit. For a share, 0 allows everything. */
    @CheckReturnValue
    public Threshold atLeast(double bound) {
      return compare(AT_LEAST, bound);
    }
  }

  /** A figure of all scenarios that can be narrowed to one of them. */
  final class OfScenarios extends WithMaximum {
    OfScenarios(Definition definition) {
      super(definition);
    }

    /** Narrows this metric to a scenario, in all workloads that have it. */
    @CheckReturnValue
    public OfScenarios scenario(String name) {
      return new OfScenarios(definition.with(selector().inScenario(name)));
    }
  }

  /** The time that the service takes to recover from a disruption. */
  @Experimental
  final class Recovery extends AbstractMetric {
    Recovery(Definition definition) {
      super(definition);
    }

    /** Passes if the time is below the limit, which is whole seconds. */
    @CheckReturnValue
    public Threshold below(Duration bound) {
      return compare(BELOW, Latency.millis(bound));
    }

    /** Passes if the time is at most the limit, which is whole seconds. */
    @CheckReturnValue
    public Threshold atMost(Duration bound) {
      return compare(AT_MOST, Latency.millis(bound));
    }
  }

  /** The number of anomalies of one kind in a ledger. */
  @Experimental
  final class OfLedger extends WithMaximum {
    private final Anomaly anomaly;

    /** A difference between a ledger and what was found. */
    @Experimental
    public enum Anomaly {
      /** Acknowledged, but not found. */
      LOST,
      /** Found more than once. */
      DUPLICATED,
      /** Found, but never written. */
      UNEXPECTED;

      /** Returns the number of these anomalies in the named ledger. */
      public OfLedger of(String ledger) {
        return new OfLedger(this, ledger);
      }
    }

    private OfLedger(Anomaly anomaly, String ledger) {
      super(Definition.of(Kind.LEDGER, anomaly.name().toLowerCase(Locale.ROOT)).named(ledger));
      this.anomaly = anomaly;
    }

    /** Returns the kind of anomaly that is counted. */
    public Anomaly anomaly() {
      return anomaly;
    }
  }
}
