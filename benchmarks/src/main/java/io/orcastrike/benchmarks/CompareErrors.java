package io.orcastrike.benchmarks;

import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.result.RunReport;
import java.util.List;

/**
 * How often a comparison of two runs errs: pairs of runs whose truth is known, recorded and added
 * up as real ones are, in simulated time.
 */
public final class CompareErrors {
  private record Load(int rate, int seconds) {}

  /** Of 40, 200 and 3,000 iterations. */
  private static final List<Load> LOADS =
      List.of(new Load(4, 10), new Load(5, 40), new Load(50, 60));

  private CompareErrors() {}

  /** Runs it; the argument is how many pairs there are of each kind, 100 by default. */
  public static void main(String... arguments) {
    int pairs = arguments.length == 0 ? 100 : Integer.parseInt(arguments[0]);
    if (pairs < 1 || pairs > 10_000) {
      throw new IllegalArgumentException("pairs must be 1 to 10,000, was " + pairs);
    }
    System.out.printf("%-36s", "worse and better, of %s pairs".formatted(pairs));
    LOADS.forEach(load -> System.out.printf("%12s", load.rate * load.seconds + " values"));
    System.out.println();
    KnownTarget usual = new KnownTarget(1);
    KnownTarget many = new KnownTarget(20);
    show(pairs, "equal", usual, usual);
    show(pairs, "equal, of 20 steps", many, many);
    show(pairs, "all twice as slow", usual, new KnownTarget(1).slower(2));
    show(pairs, "the slowest tenth twice as slow", usual, new KnownTarget(1).tail(2));
    show(pairs, "the slowest tenth 15% slower", usual, new KnownTarget(1).tail(1.15));
    show(pairs, "one step of 20 30% slower", many, new KnownTarget(20).slowStep(1.3));
    show(pairs, "a leak: 1% slower each second", usual, new KnownTarget(1).leak(0.01));
    show(
        pairs,
        "slots that saturate: 50 to 400 ms",
        new KnownTarget(1).crowded(),
        new KnownTarget(1).crowded().slower(8));
    show(pairs, "a fifth fails fast", usual, new KnownTarget(1).errors(0.2));
    show(
        pairs,
        "100 times slower, half fails fast",
        usual,
        new KnownTarget(1).slower(100).errors(0.5));
  }

  private static void show(int pairs, String what, KnownTarget before, KnownTarget after) {
    System.out.printf("%-36s", what);
    for (Load load : LOADS) {
      int worse = 0;
      int better = 0;
      for (int pair = 0; pair < pairs; pair++) {
        RunReport first = RecordedRun.of(before, load.rate, load.seconds, 2L * pair);
        RunReport second = RecordedRun.of(after, load.rate, load.seconds, 2L * pair + 1);
        Outcome outcome = RunComparer.runs(first, second, CompareSettings.DEFAULT).outcome();
        worse += outcome == Outcome.WORSE ? 1 : 0;
        better += outcome == Outcome.BETTER ? 1 : 0;
      }
      System.out.printf("%8d %3d", worse, better);
    }
    System.out.println();
  }
}
