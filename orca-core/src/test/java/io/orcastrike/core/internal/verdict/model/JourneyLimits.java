package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.result.IterationOutcome;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a team would say of a run of journeys, given the log of its target. As with {@link Limits},
 * a run about which teams could differ is discarded.
 */
final class JourneyLimits {
  private static final int MIN_CALLS = 100;
  private static final int MIN_BAD = 10;

  /** This many slow calls, and as many normal ones, show that a step has changed. */
  private static final int MIN_COMPARED = 30;

  /** Nobody can tell a call that hangs from a slow one before this many seconds. */
  private static final int PATIENCE = 30;

  private JourneyLimits() {}

  /** Returns about how long a visitor needs for all steps. */
  static double length(Design.Visit visit) {
    return visit.steps().stream()
        .mapToDouble(
            step ->
                step.share()
                    * (step.seconds() + 0.75 * step.pause())
                    * (step.kind() == Design.Kind.POLLED ? 2 : 1))
        .sum();
  }

  /**
   * Arrivals need time to finish: nine minutes at most, or most of them within the plan's grace.
   */
  static boolean fits(Design design) {
    Design.Load load = design.loads().getFirst();
    Optional<Long> grace = load.profile().bounds().grace().map(Duration::toSeconds);
    return !load.hasArrivals()
        || design
            .visits()
            .allMatch(
                visit ->
                    visit.longest()
                        <= grace.map(planned -> planned + design.seconds() / 8.0).orElse(540.0));
  }

  /** Few requests and few visitors fail. In an endless loop, every visitor fails some day. */
  static boolean isHealthy(Design design, History history) {
    List<History.Call> calls = history.calls().toList();
    return calls.size() >= MIN_CALLS
        && Limits.stepsWork(history)
        && design.visits().allMatch(visit -> isHealthy(visit, history))
        && (design.loads().getFirst().hasArrivals()
            || lostTime(design, history, call -> call.failed() || isSlow(call)) <= 0.05);
  }

  private static boolean isHealthy(Design.Visit visit, History history) {
    List<History.Trip> trips =
        history.trips().stream().filter(trip -> trip.visit == visit).toList();
    Stream<History.Call> calls = trips.stream().flatMap(History.Trip::measuredCalls);
    return share(calls.filter(call -> !isRetried(call)), History.Call::failed) <= 0.02
        && (visit.isEndless()
            || (share(trips.stream(), Limits::wentWrong) <= 0.025
                && share(trips.stream().filter(trip -> !trip.isWarmUp()), Limits::wentWrong)
                    <= 0.025));
  }

  static boolean isBroken(ModelRun run) {
    return switch (run.fault().type()) {
      case SLOW, SATURATION -> isTooSlow(run);
      default -> failsTooOften(run);
    };
  }

  /**
   * A step is broken, a fifth of all requests or visitors do, or users wait in vain for a third of
   * their time.
   */
  private static boolean failsTooOften(ModelRun run) {
    Design design = run.design();
    History history = run.history();
    Predicate<History.Call> isBad =
        call ->
            call.struck()
                && (call.answered()
                    ? call.failed()
                    : call.begin() < design.seconds() || call.seconds() >= PATIENCE);
    Stream<History.Trip> visitors =
        history.trips().stream()
            .filter(trip -> !trip.visit.isEndless() && trip.end > design.warmUp());
    return history.calls().filter(isBad).count() >= MIN_BAD
        && (byStep(history.calls()).anyMatch(calls -> isBrokenStep(calls, isBad, run.thresholds()))
            || share(history.calls(), call -> isBad.test(call) && !isRetried(call)) >= 0.2
            || share(
                    visitors,
                    trip ->
                        trip.outcome != IterationOutcome.SUCCEEDED
                            && Limits.wentWrong(trip)
                            && trip.measuredCalls().anyMatch(isBad))
                >= 0.2
            || (!design.loads().getFirst().hasArrivals()
                && lostTime(design, history, isBad) >= 1 / 3.0));
  }

  /** A team that accepts many errors has said so, and only a step that always fails is clear. */
  private static boolean isBrokenStep(
      List<History.Call> calls, Predicate<History.Call> isBad, List<Threshold> thresholds) {
    boolean acceptsMany =
        thresholds.stream()
            .anyMatch(
                each ->
                    each.metric() instanceof Metric.ErrorRate rate
                        && rate.of().step().isEmpty()
                        && each.bound() >= 0.1);
    double clear = acceptsMany ? 1 : isRetried(calls.getFirst()) ? 0.75 : 0.5;
    return calls.size() >= MIN_BAD && share(calls.stream(), isBad) >= clear;
  }

  /**
   * The team's own limit on time is its measure, but one on all requests excuses no step. Without
   * one, a step must become far slower for a third of its calls, under the same load.
   */
  private static boolean isTooSlow(ModelRun run) {
    List<Threshold> onTime =
        run.thresholds().stream().filter(each -> each.metric() instanceof Metric.Latency).toList();
    if (onTime.stream().anyMatch(threshold -> Limits.isClearlyBroken(threshold, run))) {
      return true;
    }
    Stream<History.Call> compared =
        run.history().calls().filter(call -> call.succeeded() && hasFullLoad(run.design(), call));
    return onTime.stream()
            .allMatch(
                each ->
                    ((Metric.Latency) each.metric()).of().scope() == Selector.Scope.ALL_REQUESTS)
        && byStep(compared).anyMatch(JourneyLimits::becameSlow);
  }

  private static boolean hasFullLoad(Design design, History.Call call) {
    return !(design.loads().getFirst().profile() instanceof Users users)
        || (call.begin() >= design.seconds() - users.stages().getLast().duration().toSeconds()
            && call.begin() < design.seconds());
  }

  /** Slow calls that all began within a moment are a hiccup. */
  private static boolean becameSlow(List<History.Call> calls) {
    List<History.Call> slow = calls.stream().filter(JourneyLimits::isSlow).toList();
    DoubleSummaryStatistics began =
        slow.stream().mapToDouble(History.Call::begin).summaryStatistics();
    double shortest = slow.stream().mapToDouble(History.Call::seconds).min().orElse(0);
    long normal = calls.stream().filter(call -> !call.struck()).count();
    return slow.size() >= Math.max(MIN_COMPARED, calls.size() / 3)
        && normal >= Math.max(MIN_COMPARED, calls.size() / 5)
        && began.getMax() - began.getMin() >= Math.max(10, 2 * shortest);
  }

  private static boolean isSlow(History.Call call) {
    return call.seconds() >= Math.max(3, 10 * call.step().seconds());
  }

  private static boolean isRetried(History.Call call) {
    return call.step().kind() == Design.Kind.RETRIED;
  }

  /** Returns the share of the users' time during the load that some calls took. */
  private static double lostTime(Design design, History history, Predicate<History.Call> isLost) {
    double lost =
        history
            .calls()
            .filter(call -> isLost.test(call) && (!isRetried(call) || isSlow(call)))
            .mapToDouble(call -> Math.max(0, Math.min(call.end(), design.seconds()) - call.begin()))
            .sum();
    return lost / ((Users) design.loads().getFirst().profile()).maxUsers() / design.measured();
  }

  private static Stream<List<History.Call>> byStep(Stream<History.Call> calls) {
    return calls.collect(Collectors.groupingBy(History.Call::step)).values().stream();
  }

  private static <T> double share(Stream<T> all, Predicate<T> counted) {
    return all.mapToDouble(each -> counted.test(each) ? 1 : 0).average().orElse(0);
  }
}
