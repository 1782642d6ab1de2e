package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.api.Iterations;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares Orca's verdict on a modelled run with the truth. The expected answer comes from what the
 * model's target and generator did, never from Orca's rules.
 */
public final class Judge {
  private static final Pattern IMPOSSIBLE =
      Pattern.compile(
          "(?<![\\w-])-\\d|NaN|Infinity|null|(?<!margin"
              + " )(?<![\\d.])(10[1-9]|1[1-9]\\d|[2-9]\\d\\d)\\W?%");
  private static final Pattern FAILED_AT_ITS_LIMIT =
      Pattern.compile(
          "threshold failed: .* was ([\\d.]+(?: ?(?:ms|%|/s))?) \\((?:default )?(?:limit|minimum)"
              + " \\1[ )]");

  private static final Pattern LATE_WITHOUT_LAG =
      Pattern.compile("lag p99 [0-4](\\.\\d+)? ms.*with some lag");

  private Judge() {}

  /** Returns what is wrong with Orca's result for a seed; empty if nothing is. */
  public static Optional<String> check(long seed) {
    return check(ModelRun.of(seed), Judge::checkLaws);
  }

  /** Returns what is wrong with Orca's result for the journeys of a seed. */
  public static Optional<String> checkJourneys(long seed) {
    return check(Journeys.of(seed), Judge::checkLawsOfJourneys);
  }

  private static Optional<String> check(
      ModelRun run, BiFunction<ModelRun, RunReport, Optional<String>> laws) {
    RunReport report = run.report();
    return check(run, report)
        .or(() -> laws.apply(run, report))
        .map(
            problem ->
                "%s%n  %s: %s%n  %s".formatted(problem, report.verdict(), report.reasons(), run));
  }

  /** Returns what is wrong with Orca's result for a seed if the plan has many thresholds. */
  static Optional<String> checkManyThresholds(long seed) {
    return check(
        withManyThresholds(ModelRun.of(seed), new SplittableRandom(seed)),
        (run, report) -> Optional.empty());
  }

  /** Returns what is wrong with the slowdown of users whose target does not change. */
  public static Optional<String> checkHealthyUsers(long seed) {
    UsersRun run = UsersRun.healthy(seed);
    return problemIf(slowdown(run) != ThresholdResult.State.PASSED, "false alarm: " + run);
  }

  /** Returns what is wrong with the slowdown of users whose target slows down. */
  public static Optional<String> checkSlowedUsers(long seed) {
    UsersRun run = UsersRun.slowed(seed);
    return problemIf(slowdown(run) != ThresholdResult.State.FAILED, "missed slowdown: " + run);
  }

  /** A default that has no value is not reported, and counts as passed. */
  private static ThresholdResult.State slowdown(UsersRun run) {
    return run.report().thresholds().stream()
        .filter(each -> each.kind() == Threshold.Kind.SLOWDOWN)
        .map(ThresholdResult::state)
        .findAny()
        .orElse(ThresholdResult.State.PASSED);
  }

  /** Gives a run without a fault thresholds of many kinds, all of which its target keeps. */
  private static ModelRun withManyThresholds(ModelRun run, RandomGenerator random) {
    Thresholds source = new Thresholds(random, run.design(), run.healthy(), 0);
    ModelRun extended = run;
    for (int i = 0; i < 15 && run.fault() == Fault.NONE; i++) {
      extended = source.any().map(extended::with).orElse(extended);
    }
    return extended;
  }

  /** Tells whether the result for a seed is wrong with a mistake planted. */
  public static boolean finds(Mistake mistake, long seed) {
    ModelRun run = ModelRun.of(seed);
    return checkVerdict(run, run.report(run.design().drones(), mistake)).isPresent();
  }

  /** Returns the first impossible or contradictory statement in a text. */
  public static Optional<String> checkText(String text) {
    return Stream.of(IMPOSSIBLE, FAILED_AT_ITS_LIMIT, LATE_WITHOUT_LAG)
        .flatMap(pattern -> text.lines().filter(line -> pattern.matcher(line).find()))
        .findFirst()
        .map(line -> "impossible: " + line);
  }

  private static Optional<String> check(ModelRun run, RunReport report) {
    return checkVerdict(run, report)
        .or(() -> checkFigures(run, report))
        .or(() -> RequestLog.check(run, report))
        .or(
            () ->
                checkText(
                    String.join("\n", report.reasons().stream().map(Notice::toString).toList())
                        + "\n"
                        + String.join(
                            "\n", report.warnings().stream().map(Notice::toString).toList())));
  }

  private static Optional<String> checkVerdict(ModelRun run, RunReport report) {
    boolean hasFixed =
        run.design().loads().stream().anyMatch(load -> load.profile() instanceof Iterations);
    Set<Verdict> right =
        switch (run.family()) {
          case HEALTHY -> Set.of(Verdict.PASSED);
          case BROKEN ->
              hasFixed ? Set.of(Verdict.FAILED, Verdict.NOT_COMPLETED) : Set.of(Verdict.FAILED);
          case DISTURBED -> Set.of(Verdict.PASSED, Verdict.INVALID);
        };
    if (!right.contains(report.verdict())) {
      return Optional.of("the verdict must be one of " + right);
    }
    boolean isNamed =
        report.reasons().stream()
            .anyMatch(reason -> reason.toString().contains(run.fault().culprit()));
    return problemIf(
        run.family() == ModelRun.Family.BROKEN && !isNamed,
        "no reason names " + run.fault().culprit());
  }

  private static Optional<String> checkFigures(ModelRun run, RunReport report) {
    if (run.family() != ModelRun.Family.DISTURBED && Validity.of(report) == Validity.LATE) {
      return Optional.of("an idle generator is called late: " + report.warnings());
    }
    for (ThresholdResult threshold : report.thresholds()) {
      boolean isBreached = threshold.margin().orElse(0) < 0;
      boolean isMet = threshold.margin().orElse(0) > 0;
      if ((threshold.state() == ThresholdResult.State.PASSED && isBreached)
          || (threshold.state() == ThresholdResult.State.FAILED && isMet)) {
        return Optional.of("the value contradicts the state: " + threshold);
      }
    }
    if (run.family() == ModelRun.Family.HEALTHY && run.design().loads().size() == 1) {
      long notFailed =
          run.history().measured().filter(trip -> trip.outcome != IterationOutcome.FAILED).count();
      double truth = notFailed / run.history().seconds(run.design().loads().getFirst());
      if (Math.abs(report.rates().throughput().orElse(0) - truth) > 1e-4 * truth) {
        return Optional.of(
            "the throughput was %s, not %s"
                .formatted(truth, report.rates().throughput().orElse(0)));
      }
    }
    return problemIf(!report.totals().balanced(), "the counts do not balance");
  }

  /** Checks one of the laws, since each costs another run. */
  private static Optional<String> checkLaws(ModelRun run, RunReport report) {
    RandomGenerator random = new SplittableRandom(run.seed());
    if (run.family() == ModelRun.Family.DISTURBED) {
      return Optional.empty();
    }
    return switch (random.nextInt(4)) {
      case 0 -> checkOtherTeam(run, report);
      case 1 ->
          run.family() == ModelRun.Family.BROKEN
              ? checkLongerFault(run, random)
              : checkRetriesCount(run);
      case 2 ->
          report.verdict() == Verdict.FAILED
              ? checkAddedThreshold(run, report, random)
              : Optional.empty();
      default ->
          run.family() == ModelRun.Family.BROKEN ? checkDisturbed(run, random) : Optional.empty();
    };
  }

  private static Optional<String> checkLawsOfJourneys(ModelRun run, RunReport report) {
    RandomGenerator random = new SplittableRandom(run.seed());
    boolean isQuiet = run.history().trips().stream().noneMatch(Limits::straggled);
    if (run.family() == ModelRun.Family.HEALTHY
        && isQuiet
        && report.warnings().toString().contains("stalled")) {
      return Optional.of("think time is called a stall");
    }
    if (run.family() == ModelRun.Family.DISTURBED || random.nextBoolean()) {
      return Optional.empty();
    }
    if (random.nextBoolean()) {
      return checkOtherTeam(run, report);
    }
    return run.family() == ModelRun.Family.BROKEN
        ? checkDisturbed(run, random)
        : checkRetriesCount(run);
  }

  private static Optional<String> checkOtherTeam(ModelRun run, RunReport report) {
    int drones = run.design().drones() == 1 ? 2 : 1;
    Verdict other = run.report(drones, Mistake.NONE).verdict();
    return problemIf(other != report.verdict(), "with %s drones it is %s".formatted(drones, other));
  }

  /** Without a limit that allows them, a test's own retries are failed requests. */
  private static Optional<String> checkRetriesCount(ModelRun run) {
    long failed = run.history().calls().filter(History.Call::failed).count();
    return problemIf(
        failed > 0.1 * run.history().calls().count()
            && run.withOnly(List.of()).report().verdict() != Verdict.FAILED,
        "it does not fail without the limits for its retries");
  }

  /** A late generator must not hide a broken target. */
  private static Optional<String> checkDisturbed(ModelRun run, RandomGenerator random) {
    Disturbance generator = Disturbance.draw(random, run.design());
    return problemIf(
        run.with(generator).report().verdict() == Verdict.PASSED, "it passes with " + generator);
  }

  private static Optional<String> checkLongerFault(ModelRun run, RandomGenerator random) {
    Fault fault = run.fault();
    Fault longer =
        fault.during(
            fault.from() * random.nextDouble(),
            fault.to() + random.nextDouble(run.design().seconds()));
    return problemIf(
        run.with(longer).report().verdict() == Verdict.PASSED, "it passes with " + longer);
  }

  private static Optional<String> checkAddedThreshold(
      ModelRun run, RunReport report, RandomGenerator random) {
    return new Thresholds(random, run.design(), run.healthy(), 0)
        .any()
        .flatMap(
            added -> {
              RunReport other = run.with(added).report();
              return problemIf(
                  other.verdict() == Verdict.PASSED && !replacesADefault(added, report),
                  "it passes with " + added);
            });
  }

  /** Tells whether a threshold is of the kind that replaces a default that failed. */
  private static boolean replacesADefault(Threshold added, RunReport report) {
    String replaced =
        switch (added.metric()) {
          case Metric.Latency latency -> "slowdown";
          case Metric.ErrorRate errorRate -> "errorRate";
          case Metric.CheckRate checkRate -> "checkRate";
          case Metric.Dropped dropped -> "dropped";
          default -> "nothing";
        };
    return report.thresholds().stream()
        .filter(each -> each.state() == ThresholdResult.State.FAILED)
        .anyMatch(
            each ->
                each.expression().startsWith(replaced)
                    && each.origin() == ThresholdResult.Origin.DEFAULT);
  }

  private static Optional<String> problemIf(boolean isWrong, String problem) {
    return isWrong ? Optional.of(problem) : Optional.empty();
  }
}
