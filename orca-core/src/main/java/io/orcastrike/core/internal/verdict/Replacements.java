package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.core.internal.verdict.ErrorLimits.Rest;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import io.orcastrike.result.internal.wording.MetricWords;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Decides what the plan's thresholds leave of a default on a share of errors, checks or
 * connections. That depends on the run, which shows the requests inside a group, and when a
 * scenario had load.
 */
record Replacements(Measurements run, Threshold ofDefault) {
  /** What follows if a default is exceeded. */
  enum Effect {
    DECIDES,
    /** The plan has replaced it, but by a threshold that does not speak of what went wrong. */
    WARNS,
    NONE
  }

  /**
   * The figure of a default without the requests that the plan has taken out of it.
   *
   * @param without their names; empty if none of them failed, so that the figure stands
   */
  private record Remainder(List<String> without, long failed, double share) {}

  /**
   * What the plan leaves of a default.
   *
   * @param narrowing takes the errors that the plan accepts out of the default's result
   */
  record Ruling(Effect effect, UnaryOperator<ThresholdResult> narrowing) {
    /** Creates a ruling that leaves the result as it is. */
    Ruling(Effect effect) {
      this(effect, UnaryOperator.identity());
    }
  }

  /** Returns what follows if the default is exceeded. */
  Ruling ruling() {
    return switch (ofDefault.metric().kind()) {
      case ERROR_RATE ->
          of().step().map(name -> new Ruling(ofRequest(name))).orElseGet(this::ofScenario);
      case FAILED_TIME -> ofFailedTime();
      case CHECK_RATE -> new Ruling(decidesIf(isJudged(scenariosOfCheck())));
      case LOST_CONNECTIONS -> new Ruling(ofConnections());
      default -> throw new IllegalArgumentException("not a share of errors: " + ofDefault);
    };
  }

  private Effect ofRequest(String name) {
    ErrorLimits limits = limits();
    if (!limits.times(name).contains(JudgedTime.of(ofDefault))) {
      return Effect.NONE;
    }
    Stats request =
        run.select(new Selector(of().scenario(), Selector.Scope.EACH_REQUEST, of().step()));
    return limits.replaceDefaultOf(name) ? warnsIf(limits.isSurprise(request)) : Effect.DECIDES;
  }

  private Ruling ofScenario() {
    ErrorLimits limits = limits();
    if (!limits.times().contains(JudgedTime.of(ofDefault))) {
      return new Ruling(Effect.NONE);
    }
    Remainder rest = remainingErrors(limits.withoutLimited());
    if (!holds(rest)) {
      return new Ruling(Effect.DECIDES, result -> narrow(result, rest));
    }
    // A few failed requests can end many long iterations.
    boolean isOverlooked = of().scope() == Selector.Scope.ITERATIONS && !limits.speakOfIterations();
    Set<String> surprises = limits.surprises();
    return new Ruling(
        warnsIf(isOverlooked || !surprises.isEmpty()),
        result -> withFaults(result, surprises::contains).build());
  }

  private Ruling ofFailedTime() {
    if (!isTimeOfFailures()) {
      return new Ruling(Effect.NONE);
    }
    Remainder rest = remainingTime();
    return new Ruling(decidesIf(!holds(rest)), result -> narrow(result, rest));
  }

  private Effect ofConnections() {
    List<Threshold> limits = run.limits(Kind.LOST_CONNECTIONS, scenario()).toList();
    if (limits.isEmpty()) {
      return Effect.DECIDES;
    }
    Sample lost = new ShareReader.LostConnections(of()).whole(run).orElseThrow();
    return warnsIf(limits.stream().noneMatch(it -> lost.amount <= it.bound() * lost.total));
  }

  private static Effect decidesIf(boolean condition) {
    return condition ? Effect.DECIDES : Effect.NONE;
  }

  private static Effect warnsIf(boolean condition) {
    return condition ? Effect.WARNS : Effect.NONE;
  }

  /** Tells whether the default's time is one in which the errors of some scenarios are judged. */
  private boolean isJudged(Stream<Stats> scenarios) {
    List<Set<JudgedTime>> times = scenarios.map(it -> new ErrorLimits(run, it).times()).toList();
    return times.isEmpty()
        ? !Selection.hasPeriod(ofDefault)
        : times.stream().anyMatch(each -> each.contains(JudgedTime.of(ofDefault)));
  }

  /** A threshold on the share of a step's errors does not see the time that a few timeouts take. */
  private boolean isTimeOfFailures() {
    return isJudged(failingScenarios())
        || failingScenarios()
            .flatMap(it -> new ErrorLimits(run, it).timesOfSteps())
            .anyMatch(JudgedTime.of(ofDefault)::equals);
  }

  private Stream<Stats> scenariosOfCheck() {
    return run.whole().checks().stream()
        .filter(check -> check.name().equals(subject()))
        .filter(check -> check.failed() >= Measurements.MIN_CASES)
        .map(CheckResult::scenario)
        .map(run.measured()::scenario);
  }

  private Stream<Stats> failingScenarios() {
    return run.measured().workload(subject()).children().stream().filter(it -> it.failed() > 0);
  }

  private boolean holds(Remainder rest) {
    return !rest.without.isEmpty()
        && (rest.share <= ofDefault.bound() || rest.failed < run.minCases(ofDefault.metric()));
  }

  private Remainder remainingErrors(Rest rest) {
    Stats iterations = run.measured().scenario(scenario()).iterations();
    boolean ofIterations = of().scope() == Selector.Scope.ITERATIONS;
    long failed = ofIterations ? Math.min(rest.failed(), iterations.failed()) : rest.failed();
    // The rest may be only a few failures between requests, which are no 100% of errors.
    long total = Math.max(iterations.count(), ofIterations ? 0 : rest.count());
    return new Remainder(rest.without(), failed, (double) failed / Math.max(1, total));
  }

  /**
   * The drones report only the sum of the time that users lost outside the failed requests. The
   * pauses in it are shared among the failures, and a user who left counts as away for the whole
   * load.
   */
  private Remainder remainingTime() {
    List<Rest> rests =
        failingScenarios()
            .map(it -> new ErrorLimits(run, it).withoutAllowed(JudgedTime.of(ofDefault)))
            .toList();
    long failed = rests.stream().mapToLong(Rest::failed).sum();
    Stats all = run.measured().workload(subject());
    Sample lost = new ShareReader.FailedTime(subject()).whole(run).orElseThrow();
    double outside = Math.max(0, lost.amount - all.failureTimesMicros().sum() / 1e6);
    double away =
        run.usersLeft(run.plan().schedule(subject()))
            .map(it -> Math.min(outside, lost.total * it.left() / it.total()))
            .orElse(0.0);
    double seconds =
        rests.stream().mapToDouble(Rest::failedSeconds).sum()
            + away
            + (outside - away) * failed / Math.max(1, all.failed());
    return new Remainder(
        rests.stream().flatMap(each -> each.without().stream()).distinct().toList(),
        away > 0 ? Measurements.MIN_CASES : failed,
        seconds == 0 ? 0 : seconds / lost.total);
  }

  /** Returns the default's result with the figure and the faults of the remainder. */
  private ThresholdResult narrow(ThresholdResult result, Remainder rest) {
    List<String> named = rest.without.stream().filter(name -> !name.isEmpty()).toList();
    if (named.isEmpty()) {
      return result;
    }
    ThresholdResultDataBuilder narrowed = withFaults(result, name -> !named.contains(name));
    // The remainder is known only for the whole run.
    if (!Selection.hasPeriod(ofDefault) && result.observed().isPresent()) {
      narrowed
          .observed(Math.min(rest.share, result.observed().getAsDouble()))
          .words(result.description() + MetricWords.except(named))
          .period(Optional.empty());
    }
    return narrowed.build();
  }

  private static ThresholdResultDataBuilder withFaults(
      ThresholdResult result, Predicate<String> steps) {
    List<Fault> faults =
        result.faults().stream().filter(each -> steps.test(ThresholdFaults.stepOf(each))).toList();
    return ThresholdResultData.toBuilder(result)
        .faults(faults.isEmpty() ? result.faults() : faults);
  }

  private ErrorLimits limits() {
    return new ErrorLimits(run, run.measured().scenario(scenario()));
  }

  private Selector of() {
    return Inspection.selector(ofDefault.metric());
  }

  private String scenario() {
    return of().scenario().orElseThrow();
  }

  private String subject() {
    return ofDefault.metric().subject().orElseThrow();
  }
}
