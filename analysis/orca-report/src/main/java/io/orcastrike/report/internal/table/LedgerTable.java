package io.orcastrike.report.internal.table;

import static java.util.stream.Collectors.joining;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.table.Column.Kind;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.LedgerResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** What was written to ledgers, and what was found of it. */
public final class LedgerTable {
  private static final int MAX_EXAMPLES = 3;

  /** What a ledger counts. */
  public enum Writes {
    ATTEMPTED("begun, including the warm-up"),
    ACKNOWLEDGED("confirmed by the target"),
    FOUND("stored after the load, each counted once"),
    LOST("acknowledged, but not found"),
    DUPLICATED("found more than once"),
    UNEXPECTED("found, but never attempted"),
    RECOVERED("not acknowledged, but found; not a fault"),
    RESENT("found twice after Orca's client resent them; not a fault"),
    UNREPORTED("found beyond a drone's last report; not compared"),
    IGNORED("ids of other runs or ledgers");

    private final String meaning;

    Writes(String meaning) {
      this.meaning = meaning;
    }

    /** Tells whether there are writes that did not end as they should. */
    public boolean standsOut(LedgerResult ledger) {
      return affected(ledger).filter(writes -> writes.count() > 0).isPresent();
    }

    private Optional<AffectedWrites> affected(LedgerResult ledger) {
      return switch (this) {
        case LOST -> ledger.lost();
        case DUPLICATED -> ledger.duplicated();
        case UNEXPECTED -> ledger.unexpected();
        case RECOVERED -> ledger.recovered();
        case ATTEMPTED, ACKNOWLEDGED, FOUND, RESENT, UNREPORTED, IGNORED -> Optional.empty();
      };
    }

    private OptionalLong count(LedgerResult ledger) {
      return switch (this) {
        case ATTEMPTED -> OptionalLong.of(ledger.attempted());
        case ACKNOWLEDGED -> OptionalLong.of(ledger.acknowledged());
        case FOUND -> ledger.found();
        case LOST, DUPLICATED, UNEXPECTED, RECOVERED ->
            affected(ledger).stream().mapToLong(AffectedWrites::count).findAny();
        case RESENT -> ledger.resent();
        case UNREPORTED -> ledger.unreported();
        case IGNORED -> ledger.ignored();
      };
    }

    /** Most counts depend on the reader, which may have failed. */
    private boolean isKnown(LedgerResult ledger) {
      return count(ledger).isPresent();
    }

    private boolean isRare() {
      return this == RESENT || this == UNREPORTED || this == IGNORED;
    }
  }

  private LedgerTable() {}

  /** Returns a row for each ledger. Counts that are not known are {@code ?}. */
  public static Table<LedgerResult> brief(
      List<LedgerResult> ledgers, Function<LedgerResult, String> name) {
    Table<LedgerResult> table = Table.of(ledgers).name("ledger", name);
    for (Writes writes : Writes.values()) {
      if (writes != Writes.FOUND && !writes.isRare()) {
        table.column(
            writes.name().toLowerCase(Locale.ROOT),
            Kind.NUMBER,
            ledger ->
                writes.isKnown(ledger)
                    ? Table.count(writes.count(ledger).orElseThrow())
                    : new Cell.Text("?"));
      }
    }
    return table;
  }

  /** Returns a few words on what {@link #brief} leaves out, or an empty string. */
  public static String note(LedgerResult ledger) {
    if (!ledger.failure().isEmpty()) {
      return "nothing was compared";
    }
    List<String> notes = new ArrayList<>();
    if (!ledger.gap().isEmpty()) {
      notes.add("the counts are incomplete");
    }
    if (ledger.unreported().orElse(0) > 0) {
      notes.add(Formats.count(ledger.unreported().orElseThrow()) + " found but unreported");
    }
    if (ledger.resent().orElse(0) > 0) {
      notes.add(
          Formats.count(ledger.resent().orElseThrow()) + " found twice after Orca resent them");
    }
    return String.join("; ", notes);
  }

  /** Returns a row for each count of one ledger. */
  public static Table<Writes> full(LedgerResult ledger) {
    List<Writes> rows =
        Stream.of(Writes.values())
            .filter(
                writes ->
                    writes.isKnown(ledger)
                        && (!writes.isRare() || writes.count(ledger).orElseThrow() > 0))
            .toList();
    return Table.of(rows)
        .word("writes", writes -> writes)
        .count("count", writes -> writes.count(ledger).orElseThrow())
        .text("meaning", writes -> writes.meaning)
        .text("examples", writes -> writes.affected(ledger).map(LedgerTable::examples).orElse(""));
  }

  private static String examples(AffectedWrites writes) {
    String more = writes.examples().size() > MAX_EXAMPLES ? "\nmore in result.json" : "";
    return writes.examples().stream()
        .limit(MAX_EXAMPLES)
        .map(LedgerTable::example)
        .collect(joining("\n", "", more));
  }

  private static String example(AffectedWrites.ExampleWrite write) {
    return write.second().isEmpty()
        ? write.id()
        : write.id() + " at " + Formats.clock(write.second().getAsLong());
  }
}
