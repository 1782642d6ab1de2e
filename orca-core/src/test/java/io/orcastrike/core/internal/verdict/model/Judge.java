package io.orcastrike.core.internal.verdict.model;

import static io.orcastrike.core.ReportFaults.notices;

import io.orcastrike.core.internal.verdict.model.Truth.Grade;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares Orca's verdict on a simulated run with the {@link Truth}. */
public final class Judge {
  private static final Pattern IMPOSSIBLE =
      Pattern.compile(
          "(?<![\\w-])-\\d|NaN|Infinity|null|(?<!margin"
              + " )(?<![\\d.])(10[1-9]|1[1-9]\\d|[2-9]\\d\\d)\\W?%");
  private static final Pattern FAILED_AT_ITS_LIMIT =
      Pattern.compile(
          "^[a-z].* was ([\\d.]+(?: ?(?:ms|s|%|/s))?), (?:limit|minimum) \\1(?:[,:;] |$)");

  private static final Pattern ROW_AT_ITS_LIMIT =
      Pattern.compile("✗ .*  (\\d[\\d.,]*(?: ?(?:ms|s|%|/s))?)  +(?:at least )?\\1(?:  |$)");

  private Judge() {}

  /**
   * What Orca made of a run.
   *
   * @param isClear false if the run is too close to a limit to have one right verdict
   * @param isHealthy whether the target had no fault
   * @param isDisturbed whether the drones were late
   * @param isFailedByLag whether a healthy target failed, but would not have with idle drones
   * @param breaksALimit whether it may break a threshold of the plan even with idle drones
   * @param isBroken whether the target was clearly broken
   * @param isWarned whether a warning about the target or a default stands beside the verdict
   * @param problem what is wrong with the result; empty if nothing is
   * @param description the result, the truth and the run
   */
  public record Finding(
      boolean isClear,
      boolean isHealthy,
      boolean isDisturbed,
      boolean isFailedByLag,
      boolean breaksALimit,
      boolean isBroken,
      Verdict verdict,
      boolean isWarned,
      Optional<String> problem,
      String description) {
    /** Tells whether a run failed although its target had no fault. */
    public boolean isHealthyButFailed() {
      return isHealthy && verdict == Verdict.FAILED;
    }

    /** Tells whether a broken target passed. */
    public boolean isMissed() {
      return isBroken && verdict == Verdict.PASSED;
    }
  }

  /** Judges Orca's result for a seed. */
  public static Finding of(long seed) {
    ModelRun run = ModelRun.of(seed);
    return of(run, run.report());
  }

  static Finding of(ModelRun run, RunReport report) {
    Truth.Ruling mild = run.truth().mild();
    Truth.Ruling harsh = run.truth().harsh();
    Truth.Ruling idle = run.isDisturbed() ? run.undisturbedTruth().harsh() : harsh;
    Grade best = mild.grade();
    Grade worst = harsh.grade();
    if (run.isDisturbed()) {
      // A late drone must not fail a healthy target. What it does to a faulty one may be real.
      best = Collections.min(List.of(best, run.undisturbedTruth().mild().grade()));
      worst = run.hasFault() ? Collections.max(List.of(worst, idle.grade())) : idle.grade();
    }
    List<Part> kinds = notices(report).stream().map(ReportedFault::part).toList();
    boolean isWarned = kinds.contains(Part.UNJUDGED);
    boolean mayNotPass = worst.compareTo(Grade.UNPROVEN) >= 0;
    boolean isClear = (best.compareTo(Grade.UNPROVEN) >= 0) == mayNotPass;
    boolean isRight =
        switch (report.verdict()) {
          case PASSED -> best == Grade.PASSED || (best == Grade.WARNING && isWarned);
          case FAILED -> mayNotPass;
          case INCONCLUSIVE ->
              best != Grade.FAILED && (harsh.broken().containsValue(Grade.UNPROVEN));
          case INVALID -> run.isDisturbed() || !isClear;
          default -> false;
        };
    String notices =
        notices(report).stream().map(ReportedFault::toString).collect(Collectors.joining("\n"));
    boolean isNoticed = isWarned || kinds.contains(Part.SERVICE_WARNING);
    boolean hasPassed = report.verdict() == Verdict.PASSED;
    Optional<String> problem;
    if (!isRight) {
      problem = Optional.of(best == worst ? "must be " + best : "must be " + best + " to " + worst);
    } else if (hasPassed && mild.breaksALimit()) {
      problem = Optional.of("lag may leave a threshold undecided, but must not make it pass");
    } else if (hasPassed && !isNoticed && !run.isDisturbed() && run.truth().hasStalled()) {
      problem = Optional.of("must warn of a stall");
    } else {
      problem = checkText(notices);
    }
    boolean isFailedByLag =
        !run.hasFault()
            && run.isDisturbed()
            && report.verdict() == Verdict.FAILED
            && run.baseline().verdict() != Verdict.FAILED;
    return new Finding(
        isClear,
        !run.hasFault(),
        run.isDisturbed(),
        isFailedByLag,
        idle.breaksALimit(),
        run.isBroken(),
        report.verdict(),
        isNoticed,
        problem,
        "%s: %s%n  broke %s, at worst %s%n  %s"
            .formatted(report.verdict(), notices(report), mild.broken(), harsh.broken(), run));
  }

  /** Returns the first impossible or contradictory statement in a text. */
  public static Optional<String> checkText(String text) {
    return Stream.of(IMPOSSIBLE, FAILED_AT_ITS_LIMIT, ROW_AT_ITS_LIMIT)
        .flatMap(pattern -> text.lines().filter(line -> pattern.matcher(line).find()))
        .findFirst()
        .map(line -> "impossible: " + line);
  }
}
