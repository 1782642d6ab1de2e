package io.orcastrike.benchmarks;

import io.orcastrike.core.internal.verdict.model.Judge;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * Counts wrong verdicts on modelled targets whose truth is known: healthy ones, broken ones, and
 * healthy ones under a disturbed generator; the same for journeys of minutes; then users whose
 * target does or does not slow down. Prints each seed that is wrong.
 */
public final class VerdictErrors {
  /**
   * Slowdown, and the failures of a rare step, are statistical tests that are wrong now and then.
   */
  private static final double MAX_WRONG = 0.005;

  private VerdictErrors() {}

  /**
   * Runs it; the arguments are the number of seeds, 10,000 by default, and the first, 0.
   *
   * @throws AssertionError at the end, if a verdict was wrong, or too many on journeys or users
   */
  public static void main(String... arguments) {
    long seeds = arguments.length > 0 ? Long.parseLong(arguments[0]) : 10_000;
    long first = arguments.length > 1 ? Long.parseLong(arguments[1]) : 0;
    int wrong = count("all loads", Judge::check, first, seeds);
    int journeys = count("journeys", Judge::checkJourneys, first, seeds);
    int falseAlarms = count("users, healthy target", Judge::checkHealthyUsers, first, seeds);
    int missed = count("users, slowed target", Judge::checkSlowedUsers, first, seeds);
    if (wrong > 0 || Math.max(journeys, Math.max(falseAlarms, missed)) > MAX_WRONG * seeds) {
      throw new AssertionError("wrong verdicts: " + (wrong + journeys + falseAlarms + missed));
    }
  }

  private static int count(
      String family, LongFunction<Optional<String>> judge, long first, long seeds) {
    List<String> problems =
        LongStream.range(first, first + seeds)
            .parallel()
            .mapToObj(judge)
            .flatMap(Optional::stream)
            .toList();
    problems.forEach(System.out::println);
    System.out.printf("%s: %,d seeds, %,d wrong%n", family, seeds, problems.size());
    return problems.size();
  }
}
