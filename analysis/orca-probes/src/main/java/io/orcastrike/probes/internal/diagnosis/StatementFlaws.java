package io.orcastrike.probes.internal.diagnosis;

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
  private static final int CALLS_PER_REQUEST = 2;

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
    double requests =
        SlowSeconds.mean(
            seconds.slow(), second -> 1.0 * second.slot().requests() / second.slot().seconds());
    if (requests == 0) {
      return;
    }
    // More iterations start in slow seconds than are served, so they are counted by their requests.
    double steps =
        Math.max(
            1,
            1.0
                * seconds.load().stream().mapToLong(LoadSlot::requests).sum()
                / Math.max(1, seconds.load().stream().mapToLong(LoadSlot::started).sum()));
    Map<String, Double> millis = database.rates(seconds.isSlow(), Usage::millis);
    Map<String, Double> allRows = database.rates(seconds.isSlow(), Usage::rows);
    Map<String, Double> allBlocks = database.rates(seconds.isSlow(), Usage::blocks);
    database
        .rates(seconds.isSlow(), Usage::calls)
        .forEach(
            (text, calls) -> {
              double rows = allRows.getOrDefault(text, 0.0) / calls;
              double blocks = allBlocks.getOrDefault(text, 0.0) / calls;
              Flaw flaw = flaw(text, calls / requests, steps, rows, blocks);
              statements.add(
                  new Statement(
                      text,
                      flaw,
                      steps * calls / requests,
                      millis.getOrDefault(text, 0.0) / calls,
                      rows,
                      blocks));
            });
    statements.removeIf(each -> each.text().equals(StatementResult.OTHER));
  }

  private static Flaw flaw(
      String text, double perRequest, double steps, double rows, double blocks) {
    if (blocks >= Math.max(MANY_BLOCKS, BLOCKS_PER_ROW * rows)) {
      return Flaw.READS_TOO_MUCH;
    }
    if (rows >= MANY_ROWS && text.matches("(?is)\\(*(select|with)\\b.*")) {
      return Flaw.RETURNS_TOO_MUCH;
    }
    return perRequest >= CALLS_PER_REQUEST && perRequest * steps >= MANY_CALLS
        ? Flaw.REPEATED
        : Flaw.NONE;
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
    return wasteful.stream()
        .max(Comparator.comparingDouble(StatementFlaws::trips))
        .filter(any -> allTrips(wasteful) > Accounting.HALF * allTrips(statements));
  }

  private static double allTrips(List<Statement> statements) {
    return statements.stream().mapToDouble(StatementFlaws::trips).sum();
  }

  private static double trips(Statement statement) {
    return statement.perIteration() * (1 + statement.rows() / ROWS_PER_TRIP);
  }
}
