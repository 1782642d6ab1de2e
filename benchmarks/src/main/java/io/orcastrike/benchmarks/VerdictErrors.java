package io.orcastrike.benchmarks;

import io.orcastrike.core.internal.verdict.model.Judge;
import io.orcastrike.core.internal.verdict.model.Judge.Finding;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Counts wrong verdicts on simulated runs whose truth is known, healthy runs that failed, and
 * broken targets that passed. Prints each run whose verdict is wrong, whose healthy target failed
 * by default, or whose broken target passed without a warning.
 */
public final class VerdictErrors {
  /** Slowdown and the drones' share in a failure are estimates, which are wrong now and then. */
  private static final double MAX_WRONG = 0.005;

  private VerdictErrors() {}

  /**
   * Runs it; the arguments are the number of seeds, 2,000 by default, and the first, 0.
   *
   * @throws AssertionError at the end, if too many verdicts were wrong
   */
  public static void main(String... arguments) {
    long seeds = arguments.length > 0 ? Long.parseLong(arguments[0]) : 2_000;
    long first = arguments.length > 1 ? Long.parseLong(arguments[1]) : 0;
    List<Finding> all =
        LongStream.range(first, first + seeds).parallel().mapToObj(Judge::of).toList();
    for (Finding each : all) {
      if (each.problem().isPresent()) {
        System.out.println(each.problem().get() + "; was " + each.description());
      } else if (each.isMissed() && !each.isWarned()) {
        System.out.println("no warning; was " + each.description());
      } else if (each.isHealthyButFailed() && !each.breaksALimit()) {
        System.out.println("healthy; was " + each.description());
      }
    }
    count("runs", all, _ -> true);
    count("  too close to a limit", all, each -> !each.isClear());
    count("  INVALID", all, each -> each.verdict() == Verdict.INVALID);
    long wrong = count("  wrong", all, each -> each.problem().isPresent());
    count("healthy targets", all, Finding::isHealthy);
    count(
        "  failed a limit of the plan",
        all,
        each -> each.isHealthyButFailed() && each.breaksALimit());
    count("  failed otherwise", all, each -> each.isHealthyButFailed() && !each.breaksALimit());
    count("  with late drones", all, each -> each.isHealthy() && each.isDisturbed());
    count("  failed only for that", all, Finding::isFailedByLag);
    count("broken targets", all, Finding::isBroken);
    count("  passed with a warning", all, each -> each.isMissed() && each.isWarned());
    count("  passed without one", all, each -> each.isMissed() && !each.isWarned());
    if (wrong > MAX_WRONG * seeds) {
      throw new AssertionError("wrong verdicts: " + wrong);
    }
  }

  private static long count(String what, List<Finding> all, Predicate<Finding> which) {
    long count = all.stream().filter(which).count();
    System.out.printf(Locale.ROOT, "%-28s %,6d%n", what, count);
    return count;
  }
}
