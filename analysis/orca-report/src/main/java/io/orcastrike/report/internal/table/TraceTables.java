package io.orcastrike.report.internal.table;

import io.orcastrike.core.internal.text.TraceLinks;
import io.orcastrike.report.internal.table.Column.Kind;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SlowIteration;
import java.util.ArrayList;
import java.util.List;

/** The traced iterations that are worth looking up. */
public final class TraceTables {
  private TraceTables() {}

  /** An error, and the trace id of an iteration that had it. */
  public record Failure(ErrorGroup error, String trace) {}

  /** Returns those that had errors, the most frequent error first. */
  public static Table<Failure> failed(RunReport report, int max) {
    List<Failure> rows = new ArrayList<>();
    for (ErrorGroup error : report.errors()) {
      error.examples().stream()
          .filter(example -> !example.trace().isEmpty())
          .forEach(example -> rows.add(new Failure(error, example.trace())));
    }
    return Table.first(max, rows, "more")
        .name("scenario", row -> row.error().key().scenario())
        .name("step", row -> row.error().key().step())
        .text("error, for example", row -> row.error().message())
        .column("trace", Kind.TEXT, row -> trace(report, row.trace()));
  }

  /** Returns the slowest of each scenario. */
  public static Table<SlowIteration> slowest(RunReport report, int max) {
    return SlowIterationTable.described(report, report.slowestTraced(), max)
        .column("trace", Kind.TEXT, slow -> trace(report, slow.trace()));
  }

  private static Cell trace(RunReport report, String id) {
    return report
        .info()
        .traceUrl()
        .flatMap(template -> TraceLinks.link(template, id))
        .<Cell>map(url -> new Cell.Link(id, url))
        .orElse(new Cell.Code(id));
  }
}
