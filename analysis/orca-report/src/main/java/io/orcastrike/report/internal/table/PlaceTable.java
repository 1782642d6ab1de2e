package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Profile;
import io.orcastrike.result.Profile.CodePlace;
import io.orcastrike.result.RunReport;
import java.util.List;

/** The places at which a JVM had the most threads while the run was slow. */
public record PlaceTable(Profile profile) {
  /** Returns a table for each JVM that has such places. */
  public static List<PlaceTable> of(RunReport report) {
    return report.profiles().stream()
        .filter(profile -> !profile.places().isEmpty())
        .map(PlaceTable::new)
        .toList();
  }

  public String title() {
    return "Places with the most threads in " + profile.source();
  }

  /** Returns the table, without columns that would be empty. */
  public Table<CodePlace> table() {
    Table<CodePlace> table =
        Table.of(profile.places())
            .text("place", PlaceTable::place)
            .text("activity", PlaceTable::activity);
    table.number(
        profile.fastDumps() > 0 ? "slow" : "threads", CodePlace::slowThreads, PlaceTable::threads);
    if (profile.fastDumps() > 0) {
      table.number("fast", CodePlace::fastThreads, PlaceTable::threads);
    }
    return table;
  }

  /** Returns a narrow table of some places, with their threads in the slow seconds. */
  public static Table<CodePlace> brief(List<CodePlace> places) {
    return Table.of(places)
        .text("places with the most threads", at -> place(at) + ", " + at.activity())
        .number("threads", CodePlace::slowThreads, PlaceTable::threads);
  }

  private static String place(CodePlace at) {
    return at.label() + at.pool().map(pool -> " in " + pool).orElse("");
  }

  /** A mean over the dumps can be a small fraction of a thread. */
  private static String threads(double mean) {
    return mean > 0 && mean < 0.1 ? "<0.1" : Formats.number(mean, 2);
  }

  /** Names the holder if there is one, which says more than the method in which threads wait. */
  private static String activity(CodePlace place) {
    return place.activity()
        + place
            .holder()
            .map(name -> ", held by " + name)
            .or(() -> place.libraryMethod().map(name -> " in " + name))
            .orElse("");
  }

  /** Says how many dumps the figures rest on, and what they cost the target. */
  public String note() {
    String dumps =
        profile.slowDumps() == 0
            ? Formats.plural(profile.fastDumps(), "thread dump")
            : "%s in slow seconds and %s in fast ones"
                .formatted(
                    Formats.plural(profile.slowDumps(), "thread dump"),
                    Formats.count(profile.fastDumps()));
    return "Average of %s. They paused the JVM %s of the time, at most %s."
        .formatted(
            dumps, Formats.percent(profile.pausedShare()), Formats.time(profile.longestPause()));
  }
}
