package io.orcastrike.core.internal.verdict.model;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.IterationOutcome;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws reasonable thresholds of every kind. Their bounds come from the history of the healthy
 * target, which therefore keeps them with a wide margin.
 */
final class Thresholds {
  static final String COUNTED = "visits";
  static final String SIZE = "size";

  /** The share of a retried step's calls that may fail. A quarter do. */
  static final double RETRIES = 0.6;

  /** From this many values on, an outlier decides no percentile. */
  private static final int MIN_VALUES = 40;

  private final RandomGenerator random;
  private final Design design;
  private final History healthy;
  private final int holdingFor;

  /**
   * Creates a source of thresholds.
   *
   * @param holdingFor for all of them; 0 for none
   */
  Thresholds(RandomGenerator random, Design design, History healthy, int holdingFor) {
    this.random = random;
    this.design = design;
    this.healthy = healthy;
    this.holdingFor = holdingFor;
  }

  /** Returns a threshold of any kind, if the healthy target has enough data for it. */
  Optional<Threshold> any() {
    Design.Visit visit = Design.pickOf(random, design.visits().toList());
    Design.Step step = Design.pickOf(random, visit.steps());
    Selector of =
        Design.pick(
            random,
            Selector.ALL,
            new Selector(Optional.of(visit.name()), Optional.empty()),
            new Selector(Optional.empty(), Optional.of(step.name())));
    return switch (random.nextInt(10)) {
      case 0, 1, 2 -> latency(of);
      case 3, 4 -> errorRate(of);
      case 5, 6 -> throughput(of);
      case 7 -> checkRate(step);
      case 8 ->
          healthy.drops().isEmpty()
              ? Optional.of(finish(Metric.dropped().below(0.01), window()))
              : Optional.empty();
      default ->
          Optional.of(
              switch (random.nextInt(4)) {
                case 0 -> finish(Metric.counter("never counted").below(1), window());
                case 1 ->
                    // All visitors may have passed the counter during the warm-up.
                    Metric.counter(COUNTED).above(Math.ceil(healthy.measured().count() / 3.0) - 1);
                case 2 -> finish(Metric.percentileOf(SIZE, 95).below(400), window());
                default -> finish(Metric.meanOf(SIZE).above(50), window());
              });
    };
  }

  /** Returns a threshold on all requests or on each, if the healthy target has enough data. */
  Optional<Threshold> onRequests() {
    Optional<String> scenario =
        Optional.of(Design.pickOf(random, design.visits().toList()).name())
            .filter(name -> random.nextBoolean());
    Selector all = new Selector(scenario, Selector.Scope.ALL_REQUESTS, Optional.empty());
    Selector each = new Selector(scenario, Selector.Scope.EACH_REQUEST, Optional.empty());
    return switch (random.nextInt(6)) {
      case 0, 1 -> latency(all);
      case 2 -> latency(each);
      case 3 -> errorRate(all);
      case 4 -> errorRate(each);
      default -> throughput(all);
    };
  }

  /** Returns the limits that allow the test's own retries. */
  List<Threshold> forRetries() {
    return healthy
        .calls()
        .map(History.Call::step)
        .filter(step -> step.kind() == Design.Kind.RETRIED)
        .distinct()
        .map(
            step ->
                Metric.errorRate()
                    .step(step.name())
                    .atMost(RETRIES)
                    .holdingFor(Duration.ofSeconds(holdingFor)))
        .toList();
  }

  Optional<Threshold> latency(Selector of) {
    double[] sorted =
        times(healthy, of).stream()
            .filter(Value::succeeded)
            .mapToDouble(Value::seconds)
            .sorted()
            .toArray();
    // A dropped iteration counts as slower than any bound, so no bound has a wide margin.
    if (sorted.length < MIN_VALUES || !healthy.drops().isEmpty()) {
      return Optional.empty();
    }
    double normal = sorted[sorted.length - 2];
    boolean hasOutlier = sorted[sorted.length - 1] > 1.5 * normal;
    if (hasOutlier && of.scope() == Selector.Scope.EACH_REQUEST) {
      return Optional.empty(); // it may be the only call of its name
    }
    Statistic statistic =
        hasOutlier
            ? new Statistic.Percentile(Design.pick(random, 50, 90, 95))
            : Design.pick(
                random,
                new Statistic.Percentile(50),
                new Statistic.Percentile(95),
                new Statistic.Percentile(99),
                Statistic.Mean.MEAN,
                Statistic.Max.MAX);
    Duration bound = Duration.ofMillis((long) (1_000 * normal * random.nextDouble(2, 4)) + 10);
    return Optional.of(finish(new Metric.Latency(statistic, of, false).below(bound), window()));
  }

  /** A limit on iterations holds for their requests too, except for those that are retried. */
  Optional<Threshold> errorRate(Selector of) {
    int window = window();
    List<History.Call> calls =
        calls(healthy, of)
            .filter(call -> of.step().isPresent() || call.step().kind() != Design.Kind.RETRIED)
            .toList();
    List<Value> requests = calls.stream().map(Value::of).toList();
    double worst =
        switch (of.scope()) {
          case STEP, ALL_REQUESTS -> worstShare(requests, window);
          case ITERATIONS -> Math.max(worstShare(requests, window), worstOfIterations(of, window));
          case EACH_REQUEST ->
              calls.stream()
                  .collect(groupingBy(History.Call::step, mapping(Value::of, toList())))
                  .values()
                  .stream()
                  .mapToDouble(each -> worstShare(each, window))
                  .max()
                  .orElse(1);
        };
    return requests.size() < MIN_VALUES
        ? Optional.empty()
        : bound(worst).map(bound -> finish(new Metric.ErrorRate(of).below(bound), window));
  }

  /**
   * A loop without an end can only fail, so a team looks at its requests. And while the first
   * visitors are on their way, it does not take those who failed for all.
   */
  private double worstOfIterations(Selector of, int window) {
    List<Value> all =
        healthy
            .measured()
            .filter(trip -> of.covers(trip.visit.name()) && !trip.visit.isEndless())
            .map(trip -> new Value(trip.end, 0, !Limits.wentWrong(trip)))
            .toList();
    double firstEnd = all.stream().filter(Value::succeeded).mapToDouble(Value::end).min().orElse(0);
    List<Value> later = all.stream().filter(value -> value.end >= firstEnd).toList();
    return Math.max(share(all), worstShare(later, window));
  }

  private Optional<Threshold> checkRate(Design.Step step) {
    int window = window();
    List<Value> checks =
        healthy
            .calls()
            .filter(
                call ->
                    call.step() == step && step.kind() == Design.Kind.CHECKED && call.succeeded())
            .map(call -> new Value(call.end(), 0, call.isRight()))
            .toList();
    return checks.size() < MIN_VALUES
        ? Optional.empty()
        : bound(worstShare(checks, window))
            .map(bound -> finish(Metric.checkRate(step.check()).above(1 - bound), window));
  }

  private static double share(List<Value> values) {
    return values.stream().mapToDouble(value -> value.succeeded ? 0 : 1).average().orElse(0);
  }

  /** Returns the share of failures, or that of a window if it is higher. */
  private double worstShare(List<Value> values, int window) {
    long[] all = perSecond(values.stream());
    long[] failed = perSecond(values.stream().filter(value -> !value.succeeded));
    double worst = share(values);
    for (int from = 0; from < all.length; from++) {
      // Without a window, a threshold may look at the run so far.
      int start = window == 0 ? 0 : from;
      int end = from + Math.max(1, window);
      if (sum(failed, start, end) >= 2) {
        worst = Math.max(worst, (double) sum(failed, start, end) / sum(all, start, end));
      }
    }
    return worst;
  }

  /** Returns a bound of 1% to 10% that is twice a share of failures. */
  private Optional<Double> bound(double share) {
    return Stream.of(0.01, 0.02, 0.05, 0.1)
        .skip(random.nextInt(3))
        .filter(bound -> bound > 2 * share)
        .findFirst();
  }

  private Optional<Threshold> throughput(Selector of) {
    List<Value> values =
        of.scope() == Selector.Scope.ITERATIONS ? times(healthy, of) : duringLoad(healthy, of);
    double seconds = design.loads().stream().mapToDouble(healthy::seconds).max().orElseThrow();
    double shortest = design.loads().stream().mapToDouble(healthy::seconds).min().orElseThrow();
    long successes = values.stream().filter(Value::succeeded).count();
    if (successes < MIN_VALUES || shortest < 2) {
      return Optional.empty();
    }
    Metric.Throughput metric = new Metric.Throughput(of);
    int window = window();
    if (random.nextInt(5) == 0) {
      // Iterations that are cut off count too, and may be most.
      return design.visits().anyMatch(visit -> visit.longest() > design.measured())
          ? Optional.empty()
          : Optional.of(metric.below(Rate.perSecond(Math.ceil(3 * successes / shortest))));
    }
    if (window == 0) {
      return Optional.of(
          finish(metric.above(Rate.perSecond(rounded(0.85 * successes / seconds))), 0));
    }
    // Windows must have a steady flow: after the first visits have ended, and before the load does.
    long[] ended = perSecond(values.stream().filter(Value::succeeded));
    double longest =
        healthy.trips().stream()
            .mapToDouble(
                trip -> trip.visit.isEndless() ? trip.visit.longest() : trip.end - trip.start)
            .max()
            .orElseThrow();
    OptionalLong lowest =
        IntStream.rangeClosed(
                design.warmUp() + (int) Math.min(longest, design.measured()),
                design.seconds() - window)
            .mapToLong(from -> sum(ended, from, from + window))
            .min();
    return lowest.orElse(0) < 10 || longest > design.measured() / 3.0
        ? Optional.empty()
        : Optional.of(
            finish(
                metric.above(Rate.perSecond(rounded(0.4 * lowest.getAsLong() / window))), window));
  }

  private static double rounded(double rate) {
    return Math.floor(rate * 100) / 100;
  }

  private int window() {
    return Math.min(design.measured() / 2, Design.pick(random, 0, 0, 1, 2, 5, 30));
  }

  private Threshold finish(Threshold threshold, int window) {
    Threshold finished = threshold.holdingFor(Duration.ofSeconds(holdingFor));
    finished = window == 0 ? finished : finished.over(Duration.ofSeconds(window));
    return random.nextInt(4) == 0 ? finished.abort() : finished;
  }

  private long[] perSecond(Stream<Value> values) {
    long[] counts = new long[(int) healthy.end() + 2];
    values.forEach(value -> counts[(int) value.end + 1]++);
    Arrays.parallelPrefix(counts, Long::sum);
    return counts;
  }

  /** Sums seconds of an array of running totals. */
  private static long sum(long[] totals, int from, int to) {
    return totals[Math.min(to, totals.length - 1)] - totals[Math.min(from, totals.length - 1)];
  }

  /** An iteration, call or check that ended. */
  record Value(double end, double seconds, boolean succeeded) {
    static Value of(History.Call call) {
      return new Value(call.end(), call.seconds(), call.succeeded());
    }
  }

  /** Returns the selected calls that ended during the measured load, whenever they began. */
  static List<Value> duringLoad(History history, Selector of) {
    return history.trips().stream()
        .filter(trip -> of.covers(trip.visit.name()))
        .flatMap(
            trip -> trip.calls.stream().filter(call -> history.isDuringLoad(trip.load, call.end())))
        .filter(call -> isSelected(call, of))
        .map(Value::of)
        .toList();
  }

  private static Stream<History.Call> calls(History history, Selector of) {
    return history.trips().stream()
        .filter(trip -> of.covers(trip.visit.name()))
        .flatMap(History.Trip::measuredCalls)
        .filter(call -> isSelected(call, of) && (call.answered() || call.failed() || isHung(call)));
  }

  private static boolean isSelected(History.Call call, Selector of) {
    return of.step().map(call.step().name()::equals).orElse(true);
  }

  /** Returns the selected iterations or calls. One that hangs counts as failed. */
  static List<Value> times(History history, Selector of) {
    if (of.scope() != Selector.Scope.ITERATIONS) {
      return calls(history, of).map(Value::of).toList();
    }
    return history
        .measured()
        .filter(trip -> of.covers(trip.visit.name()))
        .filter(
            trip -> trip.outcome != IterationOutcome.INTERRUPTED || isHung(trip.calls.getLast()))
        .map(
            trip ->
                new Value(trip.end, trip.response(), trip.outcome == IterationOutcome.SUCCEEDED))
        .toList();
  }

  static boolean isHung(History.Call call) {
    return !call.answered() && call.seconds() > 2 * call.step().seconds();
  }
}
