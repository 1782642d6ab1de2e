package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Cutoffs.HALF;

import io.orcastrike.probes.internal.diagnosis.Link.Flaw;
import io.orcastrike.probes.internal.diagnosis.Link.Statement;
import io.orcastrike.probes.internal.profile.DatabaseRecorder.Usage;
import io.orcastrike.result.StatementResult;
import io.orcastrike.spi.LoadSlot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Judges the statements that a database completed in the slow seconds. */
final class StatementFlaws {
  /** A statement is in a loop if it runs this often for each iteration. */
  private static final int MANY_CALLS = 5;

  /** In a long iteration, a statement that every request runs once is no loop. */
  private static final double CALLS_PER_REQUEST = 1.5;

  /** More rows than a page shows. */
  private static final int MANY_ROWS = 1_000;

  /** Fewer blocks are read within a millisecond or two, whatever the plan. */
  private static final int MANY_BLOCKS = 200;

  /** Through an index, a row takes about four blocks for each table that is joined. */
  private static final int BLOCKS_PER_ROW = 20;

  /** A round trip costs a client roughly as much time as this many rows. */
  private static final int ROWS_PER_TRIP = 100;

  private final List<Statement> statements = new ArrayList<>();

  StatementFlaws(DatabaseHistory database, SlowSeconds seconds) {
    // While a queue grows or drains, a second's statements are not those of its iterations. So
    // calls are counted over the whole load.
    Map<String, Usage> totals = database.statements(Double.MAX_VALUE);
    double requests = Math.max(1, seconds.load().stream().mapToLong(LoadSlot::requests).sum());
    double iterations = Math.max(1, seconds.load().stream().mapToLong(LoadSlot::started).sum());
    long allCalls = totals.values().stream().mapToLong(Usage::calls).sum();
    double many = Math.max(MANY_CALLS * iterations, CALLS_PER_REQUEST * requests);
    Map<String, Double> millis = database.rates(seconds.isSlow(), Usage::millis);
    Map<String, Double> allRows = database.rates(seconds.isSlow(), Usage::rows);
    Map<String, Double> allBlocks = database.rates(seconds.isSlow(), Usage::blocks);
    database
        .rates(seconds.isSlow(), Usage::calls)
        .forEach(
            (text, calls) -> {
              double rows = allRows.getOrDefault(text, 0.0) / calls;
              double blocks = allBlocks.getOrDefault(text, 0.0) / calls;
              long total = totals.getOrDefault(text, Usage.NONE).calls();
              Flaw flaw = flaw(text, total >= many, rows, blocks);
              statements.add(
                  new Statement(
                      text,
                      flaw,
                      total / iterations,
                      allCalls / iterations,
                      millis.getOrDefault(text, 0.0) / calls,
                      rows,
                      blocks));
            });
    statements.removeIf(each -> each.text().equals(StatementResult.OTHER));
  }

  private static Flaw flaw(String text, boolean isRepeated, double rows, double blocks) {
    if (blocks >= Math.max(MANY_BLOCKS, BLOCKS_PER_ROW * rows)) {
      return Flaw.READS_TOO_MUCH;
    }
    if (rows >= MANY_ROWS && text.matches("(?is)\\(*(select|with)\\b.*")) {
      return Flaw.RETURNS_TOO_MUCH;
    }
    return isRepeated ? Flaw.REPEATED : Flaw.NONE;
  }

  Optional<Statement> of(String text) {
    return statements.stream().filter(each -> each.text().equals(text)).findAny();
  }

  /**
   * Returns the statement with the most round trips and rows, if most of them are wasted. They take
   * the client's time, however fast the database is.
   */
  Optional<Statement> mostWasteful() {
    List<Statement> wasteful =
        statements.stream()
            .filter(each -> each.flaw() == Flaw.REPEATED || each.flaw() == Flaw.RETURNS_TOO_MUCH)
            .toList();
    return allTrips(wasteful) > HALF * allTrips(statements)
        ? wasteful.stream().max(Comparator.comparingDouble(StatementFlaws::trips))
        : Optional.empty();
  }

  /** Returns the statement with the most round trips and rows. */
  Optional<Statement> mostUsed() {
    return statements.stream().max(Comparator.comparingDouble(StatementFlaws::trips));
  }

  List<Statement> all() {
    return statements;
  }

  private static double allTrips(List<Statement> statements) {
    return statements.stream().mapToDouble(StatementFlaws::trips).sum();
  }

  private static double trips(Statement statement) {
    return statement.perIteration() * (1 + statement.rows() / ROWS_PER_TRIP);
  }
}
