package io.orcastrike.benchmarks;

import io.orcastrike.core.internal.verdict.model.Judge;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Counts wrong verdicts on modelled targets whose truth is known: healthy ones, broken ones, and
 * healthy ones under a disturbed generator. Prints each seed that is wrong.
 */
public final class VerdictErrors {
  private VerdictErrors() {}

  /**
   * Runs it; the arguments are the number of seeds, 10,000 by default, and the first, 0.
   *
   * @throws AssertionError at the end, if a verdict was wrong
   */
  public static void main(String... arguments) {
    long seeds = arguments.length > 0 ? Long.parseLong(arguments[0]) : 10_000;
    long first = arguments.length > 1 ? Long.parseLong(arguments[1]) : 0;
    long wrong =
        LongStream.range(first, first + seeds).parallel().filter(VerdictErrors::isWrong).count();
    System.out.printf("%,d seeds, %,d wrong%n", seeds, wrong);
    if (wrong > 0) {
      throw new AssertionError("wrong verdicts: " + wrong);
    }
  }

  private static boolean isWrong(long seed) {
    Optional<String> problem = Judge.check(seed);
    problem.ifPresent(System.out::println);
    return problem.isPresent();
  }
}
