package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.table.Column.Kind;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.ErrorQuote;
import java.util.List;
import java.util.function.UnaryOperator;

/** The errors of a run, the most frequent first. */
public final class ErrorTable {
  private ErrorTable() {}

  /**
   * Returns all that is known of each error.
   *
   * @param command returns the command that repeats the iteration with an id
   */
  public static Table<ErrorGroup> full(
      List<ErrorGroup> errors, UnaryOperator<String> command, int max) {
    return counted(errors, "count", max)
        .column("message and response", Kind.TEXT, ErrorTable::message)
        .name("scenario", group -> group.key().scenario())
        .name("step", group -> group.key().step())
        .text("line", group -> group.key().place())
        .clock("first seen", group -> group.firstAt().toSeconds())
        .clock("last seen", group -> group.lastAt().toSeconds())
        .column("repeat it", Kind.TEXT, group -> example(group, command));
  }

  /** Returns how often, when and where; the messages are left for lines of their own. */
  public static Table<ErrorGroup> brief(RunReport report, int max) {
    boolean hasExamples = report.errors().stream().anyMatch(group -> !group.examples().isEmpty());
    return counted(report.errors(), "count", max)
        .text(
            "seen",
            group ->
                Formats.clock(group.firstAt().toSeconds())
                    + "-"
                    + Formats.clock(group.lastAt().toSeconds()))
        .text("where", group -> where(group.key()))
        .column(
            hasExamples ? "iteration to repeat" : "", Kind.TEXT, group -> example(group, _ -> ""));
  }

  /** Returns how often and where, with the first message. */
  public static Table<ErrorGroup> messages(List<ErrorGroup> errors, int max) {
    return counted(errors, "errors", max)
        .name("where", group -> StepTable.place(group.key().scenario(), group.key().step()))
        .column("message", Kind.TEXT, ErrorTable::message)
        .text("line", group -> group.key().place());
  }

  /** Returns where in a test errors came from. */
  public static String where(ErrorKey key) {
    return StepTable.place(key.scenario(), key.step())
        + (key.place().isEmpty() ? "" : ", " + key.place());
  }

  private static Table<ErrorGroup> counted(List<ErrorGroup> errors, String title, int max) {
    return Table.first(max, errors, "more error types").count(title, ErrorGroup::count);
  }

  private static Cell message(ErrorGroup group) {
    List<String> others = ErrorQuote.otherMessages(group);
    return new Cell.Expandable(
        group.message(),
        ErrorQuote.of(group),
        Formats.plural(others.size(), "other message"),
        others);
  }

  private static Cell example(ErrorGroup group, UnaryOperator<String> command) {
    if (group.examples().isEmpty()) {
      return Cell.BLANK;
    }
    ErrorGroup.Example first = group.examples().getFirst();
    return new Cell.Repeatable(first.id(), command.apply(first.id()));
  }
}
