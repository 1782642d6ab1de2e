package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.PauseSums;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.Unfinished;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.wording.Failures;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads a metric that is a share, 0 to 1. */
sealed interface ShareReader extends MetricReader {
  /** Returns the part of the events whose outcome is known. */
  default double known(Sample sample, long missing) {
    return 1;
  }

  @Override
  default Optional<MetricReading> read(Sample sample, long missing) {
    // An arrival can be dropped in a later second than it was due.
    double total = Math.max(sample.amount, sample.total);
    if (total <= 0) {
      return Optional.empty();
    }
    double share = Math.max(0, sample.amount / total);
    double known = known(sample, missing);
    return Optional.of(new MetricReading(share, share * known, share * known + (1 - known)));
  }

  @Override
  default OptionalDouble excess(Sample sample, Threshold threshold) {
    return OptionalDouble.of(sample.excessOfShare(threshold));
  }

  /** Assumes that each missing iteration had one event. */
  private static double reported(Sample sample, long missing) {
    return missing == 0 ? 1 : sample.total / (sample.total + missing);
  }

  /**
   * The requests, steps or iterations that failed.
   *
   * @param needsSuccess whether the threshold only asks for one success, so that calls that were
   *     cut off or dropped must not keep the share below 100%
   * @param lifts of a default, whose requests and seconds are left out
   */
  record Errors(Selector of, boolean needsSuccess, Coverage lifts) implements ShareReader {
    Errors(Selector of, boolean needsSuccess) {
      this(of, needsSuccess, Coverage.NONE);
    }

    @Override
    public Sample sample(RunPlan plan, Second second) {
      Sample all = sample(second.select(of));
      if (lifts.isEmpty()) {
        return all;
      }
      Step step = Step.request(of.scenario().orElseThrow(), of.step().orElse(""));
      if (lifts.at(second.number()).covers(step, second.whole())) {
        return new Sample();
      }
      if (of.step().isPresent()) {
        return all;
      }
      Sample rest = lifts.rest(second, key -> of.covers(key.scenario()));
      return of.scope() == Selector.Scope.ITERATIONS
          ? Sample.of(all.amount, all.total, rest.badCases)
          : Sample.of(rest.badCases, rest.total, rest.badCases);
    }

    private Sample sample(Stats calls) {
      return Sample.of(calls.failed(), calls.count() - (needsSuccess ? calls.interrupted() : 0));
    }

    /**
     * No more iterations count as failed than requests that are not lifted. And if only failures
     * between requests are left, those are a share of the iterations.
     */
    @Override
    public Optional<Sample> whole(Measurements run, Sample sum) {
      if (lifts.isEmpty()) {
        return Optional.of(sample(run.select(of)));
      }
      double failed = Math.min(sum.amount, sum.badCases);
      long iterations =
          of.scope() == Selector.Scope.REQUESTS && !lifts.hasPeriods()
              ? run.select(of).iterations().count()
              : 0;
      return Optional.of(Sample.of(failed, Math.max(sum.total, (double) iterations), failed));
    }

    @Override
    public double known(Sample sample, long missing) {
      return needsSuccess ? reported(sample, missing) : sample.known(missing);
    }

    @Override
    public OptionalDouble observed(double value, Measurements run) {
      return needsSuccess && lifts.isEmpty()
          ? run.select(of).errorRate()
          : OptionalDouble.of(value);
    }

    @Override
    public boolean failedOnlyBetweenRequests(Measurements run) {
      return of.step().isEmpty()
          && of.scope() != Selector.Scope.ITERATIONS
          && Failures.failedOnlyBetweenRequests(run.select(of));
    }
  }

  /**
   * The checks of a name that passed.
   *
   * @param isDefault whether it leaves out the failures on requests that failed too
   */
  record Checks(String name, boolean isDefault, Coverage lifts) implements ShareReader {
    @Override
    public Sample sample(RunPlan plan, Second second) {
      return lifts.at(second.number()).isEmpty()
          ? sample(second.counts().check(name))
          : new Sample();
    }

    private Sample sample(CheckResult check) {
      long failed = check.failed() - (isDefault ? check.failedWithRequest().orElseThrow() : 0);
      return Sample.of(
          (double) check.passed(), (double) (check.passed() + failed), (double) failed);
    }

    CheckResult counted(Measurements run) {
      return isDefault ? run.withoutFailedRequests(name) : run.whole().check(name);
    }

    @Override
    public Optional<Sample> whole(Measurements run, Sample sum) {
      return Optional.of(sample(counted(run))).filter(_ -> lifts.isEmpty());
    }

    @Override
    public double known(Sample sample, long missing) {
      return reported(sample, missing);
    }
  }

  /** The sockets and streams that were lost. */
  record LostConnections(Selector of) implements ShareReader {
    @Override
    public Sample sample(RunPlan plan, Second second) {
      return sample(second.counts());
    }

    private Sample sample(MetricsAggregator counts) {
      Sample sum = new Sample();
      counts.connections().stream()
          .filter(each -> of.covers(each.scenario()))
          .forEach(each -> sum.add(Sample.of(each.lost(), each.opened())));
      return sum;
    }

    @Override
    public Optional<Sample> whole(Measurements run, Sample sum) {
      return Optional.of(sample(run.whole()));
    }

    @Override
    public double known(Sample sample, long missing) {
      return reported(sample, missing);
    }
  }

  /** The planned iterations that were dropped. Only those at the in-flight limit are bad cases. */
  record Dropped(Predicate<String> workloads, Coverage lifts) implements ShareReader {
    @Override
    public Sample sample(RunPlan plan, Second second) {
      return lifts.at(second.number()).isEmpty() ? sample(second.counts(), 0) : new Sample();
    }

    private Sample sample(MetricsAggregator counts, long minPlanned) {
      IterationTotals load = counts.totals(workloads, false);
      return Sample.of(
          (double) load.dropped().total(),
          (double) Math.max(minPlanned, load.planned()),
          (double) load.dropped().limit());
    }

    /** Users who stay in one iteration have none due after the warm-up. That is 0%, not no data. */
    @Override
    public Optional<Sample> whole(Measurements run, Sample sum) {
      long measured = run.whole().count(key -> !key.warmUp() && workloads.test(key.workload()));
      return Optional.of(sample(run.whole(), Math.min(1, measured))).filter(_ -> lifts.isEmpty());
    }
  }

  /** The time that a workload's users lost to failures. The drones add that up. */
  record FailedTime(String workload, Coverage lifts) implements ShareReader {
    @Override
    public Sample sample(RunPlan plan, Second second) {
      Schedule users = plan.schedule(workload);
      // The last report of the warm-up can already hold a few milliseconds of the time after it.
      if (second.end() <= LoadPeriods.start(users)) {
        return new Sample();
      }
      Sample all = sample(second.pauses(), users.targetAt(second.number() + 0.5), second.counts());
      if (lifts.isEmpty()) {
        return all;
      }
      Sample rest = lifts.rest(second, key -> key.workload().equals(workload));
      return Sample.of(rest.amount, all.total, rest.badCases);
    }

    private Sample sample(
        List<Map<String, PauseSums>> drones, double userSeconds, MetricsAggregator counts) {
      long millis =
          drones.stream()
              .mapToLong(each -> each.getOrDefault(workload, PauseSums.NONE).failedMillis())
              .sum();
      return Sample.of(millis / 1e3, userSeconds, (double) counts.count(this::isFailure));
    }

    boolean isFailure(SeriesKey key) {
      return key.isRequest()
          && key.outcome() == IterationOutcome.FAILED
          && key.workload().equals(workload);
    }

    @Override
    public Optional<Sample> whole(Measurements run, Sample sum) {
      Schedule users = run.plan().schedule(workload);
      double elapsed = run.periods().userSeconds(users);
      double skipped = run.uncut().userSeconds(users) - elapsed;
      Sample all = sample(run.pauses(), elapsed, run.whole()).add(Sample.of(skipped, skipped, 0));
      return Optional.of(lifts.isEmpty() ? all : notLifted(all, sum, run));
    }

    /**
     * The drones report only the sum of the time that users lost outside the failed requests. The
     * pauses in it are shared among the failures, and a user who left counts as away for the whole
     * load.
     */
    private Sample notLifted(Sample all, Sample rest, Measurements run) {
      Stats requests = run.measured().workload(workload);
      double outside = Math.max(0, all.amount - requests.failureTimesMicros().sum() / 1e6);
      double away =
          run.usersLeft(run.plan().schedule(workload))
              .map(it -> Math.min(outside, all.total * it.left() / it.total()))
              .orElse(0.0);
      double paused = (outside - away) * rest.badCases / Math.max(1, requests.failed());
      double seconds = Math.min(all.amount, rest.amount + paused + away);
      return Sample.of(seconds, all.total, rest.badCases);
    }

    /** A user who left is more than one unlucky request, and may have left in the warm-up. */
    @Override
    public boolean needsCases(Measurements run) {
      return run.usersLeft(run.plan().schedule(workload)).isEmpty();
    }
  }

  /** What was cut off, warm-up included: the arrivals or the users' time, whichever is worse. */
  record Interrupted(Selector of, Predicate<String> workloads) implements ShareReader {
    @Override
    public Sample sample(RunPlan plan, Second second) {
      return new Sample();
    }

    @Override
    public boolean needsWholeRun() {
      return true;
    }

    @Override
    public Optional<Sample> whole(Measurements run, Sample sum) {
      Sample arrivals = new Sample();
      Sample users = new Sample();
      for (SeriesStats each :
          run.whole().series(key -> key.isIteration() && covers(key.workload(), key.scenario()))) {
        if (run.plan().schedule(each.key().workload()).hasArrivals()) {
          arrivals.add(Sample.of(0, each.count()));
        } else {
          users.add(Sample.of(0, each.times().sum() + each.pausedMicros(), 0));
        }
      }
      for (Unfinished each : unfinished(run).toList()) {
        if (run.plan().schedule(each.workload()).hasArrivals()) {
          arrivals.add(Sample.of(each.interrupted(), 0));
        } else {
          users.add(Sample.of((double) each.interruptedMicros(), 0, (double) each.interrupted()));
        }
      }
      return Stream.of(arrivals, users)
          .filter(each -> each.total > 0)
          .max(Comparator.comparingDouble(each -> each.amount / each.total));
    }

    Stream<Unfinished> unfinished(Measurements run) {
      return run.whole().unfinished().stream()
          .filter(each -> each.interrupted() > 0 && covers(each.workload(), each.scenario()));
    }

    private boolean covers(String workload, String scenario) {
      return workloads.test(workload) && of.covers(scenario);
    }
  }
}
