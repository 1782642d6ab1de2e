package io.orcastrike.report.compare;

import static java.util.Comparator.comparingDouble;

import io.orcastrike.report.compare.Comparison.StatementChange;
import io.orcastrike.report.compare.Comparison.StatementChange.Kind;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.StatementResult;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the statements of a run that are new, run more often or read more than in earlier runs.
 *
 * <p>A scan reads more as its table grows, and a lookup as its index gets deeper. So a statement is
 * allowed twice the blocks that the growth of its tables explains, and a few more for each call. A
 * lost index costs far more than that.
 */
final class GrownStatements {
  private static final int MAX_NAMED = 3;
  private static final double FACTOR = 2;

  /**
   * The additional blocks that each call may read. A few more are normal, for example when the
   * planner switches from scanning a tiny table to using its index.
   */
  private static final double SPARE_BLOCKS = 5;

  /** Keeps the growth of an empty table finite. */
  private static final double SPARE_ROWS = 10;

  /** A statement must account for this share of an increase in calls. */
  private static final double MIN_SHARE = 0.15;

  /** Fewer calls may differ by their parameters alone. */
  private static final int MIN_CALLS = 10;

  /**
   * A statement, and the medians of the earlier runs.
   *
   * @param calls per iteration; NaN if that is unknown
   * @param blocks per call
   * @param expected those blocks, after the growth of the tables
   */
  private record Pair(
      StatementResult later, boolean isNew, double calls, double blocks, double expected) {
    boolean readsMore() {
      return calls != 0
          && later.calls() >= MIN_CALLS
          && perCall(later) > FACTOR * expected + SPARE_BLOCKS;
    }

    /**
     * Tells whether the calls more than doubled. {@link #MIN_CALLS} more are allowed, because a
     * rare statement may double by chance.
     */
    boolean runsFarMoreOften() {
      return later.calls() > FACTOR * calls * later.iterations().orElse(Double.NaN) + MIN_CALLS;
    }

    double moreCalls() {
      return perIteration(later) - calls;
    }

    double moreBlocks() {
      return perIteration(later) * perCall(later) - calls * expected;
    }

    double moreBlocksInTotal() {
      return later.blocks() - later.calls() * expected;
    }

    StatementChange ofCalls() {
      Kind kind = isNew ? Kind.NEW : Kind.MORE_CALLS;
      return new StatementChangeData(later.text(), kind, isNew ? 0 : calls, perIteration(later));
    }

    StatementChange ofBlocks() {
      return readsMore()
          ? new StatementChangeData(later.text(), Kind.MORE_BLOCKS, blocks, perCall(later))
          : ofCalls();
    }
  }

  private final List<RunReport> earlier;
  private final Set<String> texts;
  private final long allBlocks;
  private final List<Pair> pairs;

  GrownStatements(List<RunReport> earlier, RunReport later) {
    this.earlier = earlier.stream().filter(run -> !run.statements().isEmpty()).toList();
    this.texts = later.statements().stream().map(StatementResult::text).collect(Collectors.toSet());
    this.allBlocks = later.statements().stream().mapToLong(StatementResult::blocks).sum();
    this.pairs =
        later.statements().stream()
            .filter(each -> !this.earlier.isEmpty() && !each.text().equals(StatementResult.OTHER))
            .map(this::pair)
            .toList();
  }

  /** Returns the statements that account for an increase in calls per iteration. */
  List<StatementChange> calling(double increase) {
    return largest(pair -> pair.moreCalls() >= MIN_SHARE * increase, Pair::moreCalls)
        .map(Pair::ofCalls)
        .toList();
  }

  /** Returns the statements that read more than is allowed, by at least so much per iteration. */
  List<StatementChange> reading(double blocks) {
    Predicate<Pair> isWorse =
        pair -> pair.moreBlocks() >= blocks && (pair.readsMore() || pair.runsFarMoreOften());
    return largest(isWorse, Pair::moreBlocks).map(Pair::ofBlocks).toList();
  }

  /**
   * Returns the statements that read more in each call, by enough to matter among all blocks. That
   * depends neither on the load nor on a count of iterations.
   */
  List<StatementChange> readingPerCall() {
    double least = Allowance.COUNTER.min() * allBlocks;
    Predicate<Pair> isWorse = pair -> pair.readsMore() && pair.moreBlocksInTotal() >= least;
    return largest(isWorse, Pair::moreBlocksInTotal).map(Pair::ofBlocks).toList();
  }

  private Stream<Pair> largest(Predicate<Pair> wanted, ToDoubleFunction<Pair> size) {
    return pairs.stream().filter(wanted).sorted(comparingDouble(size).reversed()).limit(MAX_NAMED);
  }

  private Pair pair(StatementResult later) {
    List<StatementResult> known =
        earlier.stream().flatMap(run -> match(later, run).stream()).toList();
    // A run that lists only its heaviest statements may have had this one.
    Set<String> possible = Set.of(later.text(), StatementResult.OTHER);
    return new Pair(
        later,
        earlier.stream()
            .flatMap(run -> run.statements().stream())
            .noneMatch(each -> possible.contains(each.text())),
        2 * known.size() < earlier.size() ? 0 : median(known, GrownStatements::perIteration),
        median(known, GrownStatements::perCall),
        median(known, each -> perCall(each) * growth(each, later)));
  }

  /**
   * Finds a statement in an earlier run. If the text is new, as when a column was added, it is
   * matched with a similar statement that has disappeared: one of the same kind, on the same
   * tables.
   */
  private Optional<StatementResult> match(StatementResult later, RunReport run) {
    return run.statements().stream()
        .filter(each -> each.text().equals(later.text()))
        .findFirst()
        .or(
            () ->
                run.statements().stream()
                    .filter(each -> !texts.contains(each.text()) && isAlike(each, later))
                    .min(comparingDouble(each -> differenceInCalls(each, later))));
  }

  private static double differenceInCalls(StatementResult one, StatementResult other) {
    double perIteration = perIteration(one) - perIteration(other);
    return Math.abs(Double.isNaN(perIteration) ? one.calls() - other.calls() : perIteration);
  }

  private static boolean isAlike(StatementResult one, StatementResult other) {
    return one.tables().keySet().equals(other.tables().keySet())
        && one.text().regionMatches(true, 0, other.text(), 0, "select".length());
  }

  /**
   * Returns the factor by which growing tables may have raised a statement's blocks. If its tables
   * grew and the rows that it returns grew faster still, the growth of those rows counts.
   */
  private static double growth(StatementResult from, StatementResult to) {
    double ofTables =
        from.tables().entrySet().stream()
            .mapToDouble(
                table ->
                    (to.tables().getOrDefault(table.getKey(), 0L) + SPARE_ROWS)
                        / (table.getValue() + SPARE_ROWS))
            .reduce(1, Math::max);
    double ofRows = (1.0 * to.rows() / to.calls() + 1) / (1.0 * from.rows() / from.calls() + 1);
    return ofTables > 1 ? Math.max(ofTables, ofRows) : 1;
  }

  private static double median(
      List<StatementResult> statements, ToDoubleFunction<StatementResult> value) {
    return statements.stream()
        .mapToDouble(value)
        .sorted()
        .skip(statements.size() / 2)
        .findFirst()
        .orElse(0);
  }

  /** Returns NaN if the iterations are unknown, so that no comparison finds an increase. */
  private static double perIteration(StatementResult statement) {
    return statement.calls() / statement.iterations().orElse(Double.NaN);
  }

  private static double perCall(StatementResult statement) {
    return 1.0 * statement.blocks() / statement.calls();
  }
}
