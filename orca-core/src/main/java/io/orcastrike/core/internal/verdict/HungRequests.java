package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds request names that once succeeded, and then only failed until the load ended. While other
 * requests succeed there is no stall, and in a long run the few failures can meet any threshold on
 * errors.
 *
 * <p>Used by one thread at a time.
 */
final class HungRequests {
  /** The status with which a proxy reports that it gave up before the test did. */
  private static final String GATEWAY_TIMEOUT = "504";

  /** The statuses of gRPC that google.rpc.Code maps to a 4xx, apart from 429 and 499. */
  private static final Set<String> GRPC_REFUSALS =
      Set.of(
          "INVALID_ARGUMENT",
          "NOT_FOUND",
          "ALREADY_EXISTS",
          "PERMISSION_DENIED",
          "FAILED_PRECONDITION",
          "ABORTED",
          "OUT_OF_RANGE",
          "UNAUTHENTICATED");

  /** A rate limiter in front of a service answers whether the service works or not. */
  private static final Set<String> RATE_LIMITED = Set.of("429", "RESOURCE_EXHAUSTED");

  /** A service that sheds load fails several calls in a row now and then, by chance. */
  private static final double MAX_CHANCE = 0.001;

  private static final Comparator<LastingFailure> EARLIEST_FIRST =
      Comparator.comparing((LastingFailure each) -> each.hang.since())
          .thenComparing(each -> each.hang.place().scenario())
          .thenComparing(each -> each.hang.place().step())
          .thenComparing(each -> each.hang.workload());

  private final Plan plan;

  /** For each name, those in which its calls count: none if it may always fail. */
  private final Map<Name, List<Name>> counted = new HashMap<>();

  /** Has an entry for each name that has succeeded. */
  private final Map<Name, Silence> silences = new HashMap<>();

  /** The requests of one name or, if the step is empty, all those of a scenario. */
  private record Name(String workload, String scenario, String step) {
    Name ofScenario() {
      return new Name(workload, scenario, "");
    }
  }

  /**
   * Requests that failed until the load ended.
   *
   * @param firstStart the second in which the first of them began
   * @param timedOut whether they all timed out. If not, {@code hang} gives only the place and the
   *     time, and the result shows their errors instead.
   * @param mayBeLag whether the drones' lag could explain them all
   */
  record LastingFailure(Fault.Hang hang, long firstStart, boolean timedOut, boolean mayBeLag) {}

  /**
   * The failures of a name since it last succeeded or was refused. Times are seconds of the run.
   */
  private static final class Silence {
    final int since;
    int firstStart = Integer.MAX_VALUE;
    int lastEnd;
    long failures;
    boolean timedOut = true;
    boolean mayBeLag = true;

    Silence(int since) {
      this.since = since;
    }

    /**
     * Counts only the calls that began in the second of the last response, or later. Timeouts take
     * long, so they are the last calls to end even if later ones succeeded.
     */
    void add(SeriesStats failed, GeneratorLag lag) {
      Second second = lag.second();
      long tooOldMicros = (second.end() - since) * 1_000_000L + 500_000;
      failures += Math.max(0, errors(failed) - failed.times().countFrom(tooOldMicros));
      timedOut &=
          failed.timeouts() + failed.statuses().getOrDefault(GATEWAY_TIMEOUT, 0L) >= errors(failed);
      mayBeLag &= lag.explains(failed);
      firstStart = Math.clamp(second.start(failed.times().max().orElse(0)), since, firstStart);
      lastEnd = second.end();
    }

    /**
     * Users think between their calls, so the failures reach the end of the load if less of it
     * remained than they had lasted. A login that only the ramp-up calls does not.
     */
    boolean lastedUntil(double loadEnd) {
      double length = Math.min(lastEnd, loadEnd) - firstStart;
      return failures >= Measurements.MIN_CASES
          && length >= StallDetector.MIN_SECONDS
          && loadEnd - lastEnd < length;
    }
  }

  HungRequests(Plan plan) {
    this.plan = plan;
  }

  /** Adds a second. Call once for each, in order. */
  void add(GeneratorLag lag) {
    Second second = lag.second();
    for (SeriesCount series : second.counts().counts()) {
      if (isRequest(series.key(), IterationOutcome.SUCCEEDED)) {
        names(series.key()).forEach(name -> silences.put(name, new Silence(second.end())));
      }
    }
    Map<Name, List<SeriesStats>> failures = new HashMap<>();
    for (SeriesStats failed :
        second.counts().series(key -> isRequest(key, IterationOutcome.FAILED))) {
      names(failed.key())
          .forEach(name -> failures.computeIfAbsent(name, _ -> new ArrayList<>()).add(failed));
    }
    failures.forEach((name, failed) -> add(name, failed, lag));
  }

  private List<Name> names(SeriesKey key) {
    return counted.computeIfAbsent(
        new Name(key.workload(), key.scenario(), key.step()),
        name ->
            Default.mayAlwaysFail(plan, name.scenario, name.step)
                ? List.of()
                : Stream.of(name, name.ofScenario()).distinct().toList());
  }

  private void add(Name name, List<SeriesStats> failed, GeneratorLag lag) {
    Silence silence = silences.get(name);
    if (silence == null || silence.since == lag.second().end()) {
      return;
    }
    // A service that mostly refuses requests is working: a sale may sell out.
    if (failed.stream().mapToLong(it -> count(it, HungRequests::isRefusal) - errors(it)).sum()
        > 0) {
      silences.put(name, new Silence(lag.second().end()));
    } else if (!lag.all().explainsSilenceSince(silence.since)) {
      failed.stream().filter(it -> errors(it) > 0).forEach(it -> silence.add(it, lag));
    }
  }

  private static boolean isRequest(SeriesKey key, IterationOutcome outcome) {
    return key.kind() == SeriesKey.Kind.REQUEST && key.outcome() == outcome;
  }

  /** Returns the failures that were no refusals of any kind. */
  private static long errors(SeriesStats failed) {
    return failed.count()
        - count(failed, RATE_LIMITED::contains)
        - count(failed, HungRequests::isRefusal);
  }

  private static long count(SeriesStats failed, Predicate<String> statuses) {
    return failed.statuses().entrySet().stream()
        .filter(each -> statuses.test(each.getKey()))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  private static boolean isRefusal(String status) {
    return (status.length() == 3 && status.startsWith("4") && !RATE_LIMITED.contains(status))
        || GRPC_REFUSALS.contains(status);
  }

  /**
   * Returns the requests that failed until the end, the earliest first. A scenario stands for its
   * requests if each of them is too rare to show that.
   */
  Stream<LastingFailure> lasting(Measurements run) {
    Map<Name, Silence> lasting = new HashMap<>(silences);
    lasting.entrySet().removeIf(each -> !isLasting(each.getKey(), each.getValue(), run));
    List<Name> named = lasting.keySet().stream().filter(name -> !name.step.isEmpty()).toList();
    named.forEach(name -> lasting.remove(name.ofScenario()));
    return lasting.entrySet().stream()
        .map(each -> failure(each.getKey(), each.getValue(), run))
        .sorted(EARLIEST_FIRST);
  }

  private boolean isLasting(Name name, Silence silence, Measurements run) {
    return silence.lastedUntil(run.periods().end(run.plan().schedule(name.workload)))
        && chance(name, silence.failures, run) < MAX_CHANCE;
  }

  private static LastingFailure failure(Name name, Silence silence, Measurements run) {
    Fault.Place place = run.place(name.scenario, name.step);
    Fault.Hang hang =
        new Fault.Hang(name.workload, place, Duration.ofSeconds(silence.since), false);
    return new LastingFailure(hang, silence.firstStart, silence.timedOut, silence.mayBeLag);
  }

  /** Returns how likely the last failures in a row are, at the error rate of the earlier calls. */
  private double chance(Name name, long last, Measurements run) {
    long calls = 0;
    long failures = 0;
    for (SeriesStats each :
        run.whole()
            .series(key -> key.kind() == SeriesKey.Kind.REQUEST && names(key).contains(name))) {
      calls += each.count() - count(each, RATE_LIMITED::contains);
      if (each.key().outcome() == IterationOutcome.FAILED) {
        failures += errors(each);
      }
    }
    return Math.pow((double) (failures - last) / Math.max(1, calls - last), (double) last);
  }
}
